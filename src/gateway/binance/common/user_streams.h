// User data streams: the events of one account, as JSON, on one WebSocket.
//
// Shape: a stream is a session of the egress publisher that has joined its account. Changed
// balances are sent once for each turn of the loop, after the reports that changed them.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class UserStream final : public EgressSession {
 public:
  struct Target {
    WebSocketChannel* channel;  // null once the stream has ended
    std::uint32_t subscription_id;
    bool microseconds;
    bool of_futures = false;  // the events of perpetual contracts instead of those of spot
    std::string name = {};    // of futures: of the stream, if messages are wrapped with it
  };

  // Registers with the publisher and joins the account: events follow from now on.
  UserStream(SessionId session, Identity identity, const Target& target, const GatewayState& state,
             EgressPublisher& egress, GatewayCounters& counters);
  ~UserStream() override;
  UserStream(const UserStream&) = delete;
  UserStream& operator=(const UserStream&) = delete;

  [[nodiscard]] const Identity& identity() const { return identity_; }
  // Tells the client that the stream has ended, if it is still connected.
  void SendTerminated();
  // From now on nothing is sent.
  void Detach() { target_.channel = nullptr; }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  struct Balance {
    std::int64_t free;
    std::int64_t locked;
  };

  void OnReport(sbe::ExecutionReport& report);
  void OnFuturesEvent(const PrivateEvent& event);
  void OnBalanceUpdate(sbe::BalanceUpdate& update);
  // Sends the JSON that `write` writes, in the stream's envelope.
  template <class Write>
  void Send(Write&& write);

  SessionId session_;
  Identity identity_;
  Target target_;
  const GatewayState& state_;
  EgressPublisher& egress_;
  GatewayCounters& counters_;
  std::map<AssetId, Balance> changed_;  // since the last flush
  std::int64_t changed_at_ns_ = 0;
};

class UserStreams {
 public:
  // The streams have every `step`-th session id from `first_session` on.
  UserStreams(SessionId first_session, std::uint64_t step, const GatewayState& state,
              EgressPublisher& egress, IoThread& trading, GatewayCounters& counters)
      : next_session_(first_session.value()),
        step_(step),
        state_(state),
        egress_(egress),
        trading_(trading),
        counters_(counters) {}

  [[nodiscard]] std::unique_ptr<UserStream> Open(const Identity& identity,
                                                 const UserStream::Target& target);

  // Ends a stream. It leaves the publisher later, since the publisher may be calling this function.
  void Close(std::unique_ptr<UserStream> stream);

 private:
  std::uint64_t next_session_;
  const std::uint64_t step_;
  const GatewayState& state_;
  EgressPublisher& egress_;
  IoThread& trading_;
  GatewayCounters& counters_;
  std::vector<std::unique_ptr<UserStream>> closing_;
};

}  // namespace lockstep
