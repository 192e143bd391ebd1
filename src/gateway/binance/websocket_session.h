// One connection of the WebSocket API.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string_view>

#include "gateway/api/websocket_request.h"
#include "gateway/binance/api_core.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/websocket_api.h"
#include "gateway/binance/websocket_reply.h"
#include "gateway/streams/server_shutdown.h"
#include "net/web_handler.h"

namespace lockstep {

class WebSocketApiSession final : public WebSocketSession {
 public:
  struct Options {
    bool microseconds = false;
    bool return_rate_limits = true;
    bool is_futures = false;
    std::int64_t opened_ns = 0;
    std::uint64_t ingress_epoch = 0;  // when the session opened; 0 on a standalone node
    std::optional<Identity> logon = std::nullopt;  // from a token in the handshake
  };

  WebSocketApiSession(WebSocketApi& owner, WebSocketChannel& channel, const Options& options);
  ~WebSocketApiSession() override;
  WebSocketApiSession(const WebSocketApiSession&) = delete;
  WebSocketApiSession& operator=(const WebSocketApiSession&) = delete;

  void OnText(std::string_view text, std::int64_t received_ns) override;
  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return ApiShutdownEvent(wall_ns, options_.microseconds);
  }
  void OnClosed() override;

  // Closes the session if `ingress_epoch` is not the session's and no request is in flight.
  void CloseIfStale(std::uint64_t ingress_epoch);

  // Revalidates the keys of the logon and of all streams.
  void CheckKeys();

 private:
  // Handles the methods that act on the session itself. Returns false for all other methods.
  bool RunSessionMethod(ApiCall& call, Parameters& parameters, const SignedText& text);
  void Subscribe(ApiCall& call, ParameterReader& reader, const SignedText& text);
  // Opens the user data stream of `identity` and responds. Returns false if it is already open.
  bool OpenStream(const ApiCall& call, const Identity& identity);
  void Unsubscribe(const ApiCall& call, ParameterReader& reader);
  void ListSubscriptions(const ApiCall& call) const;
  void EndStreams();

  // websocket_balances.cc: kStreamBalancesMethod, which has no weight.
  [[nodiscard]] bool MayReadBalances(std::int64_t now_ns);
  void SendStreamBalances(WebSocketRequest& request, std::int64_t received_ns);

  // websocket_logon.cc
  void LogOn(ApiCall& call, ParameterReader& reader, const SignedText& text);
  void LogOnByToken(ApiCall& call, ParameterReader& reader);
  // Replaces the previous logon.
  void AcceptLogon(const ApiCall& call, const Identity& identity);
  void LogOut(const ApiCall& call);
  void SubscribeByLogon(const ApiCall& call, ParameterReader& reader);
  void SendStatus(const ApiCall& call) const;
  // Removes the logon. Returns its stream, if it has one, for EndStream.
  [[nodiscard]] std::unique_ptr<UserStream> ClearLogon();
  // Notifies the client and closes `stream`, which may be null.
  void EndStream(std::unique_ptr<UserStream> stream);

  WebSocketApi& owner_;
  WebSocketChannel& channel_;
  Options options_;
  // Shared with pending replies. Its channel is null once the connection has closed.
  std::shared_ptr<WebSocketLink> link_;
  std::map<std::uint32_t, std::unique_ptr<UserStream>> streams_;
  std::uint32_t next_subscription_ = 0;
  std::optional<Identity> logon_;
  std::int64_t logon_ns_ = 0;                        // wall clock
  std::optional<std::uint32_t> logon_subscription_;  // opened by userDataStream.subscribe
  bool is_ending_ = false;
  std::int64_t balance_reads_ns_ = 0;  // MayReadBalances refuses reads before this time
};

}  // namespace lockstep
