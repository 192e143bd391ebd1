// User data streams: one account's events, as JSON, on one WebSocket.
//
// Shape: a stream is a session of the egress publisher that has joined its account. A
// UserEventWriter, from spot/ or futures/, decides which events it sends and how they look.
// A burst of events is converted in turns, so that other customers' requests run in between.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/session_share.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

class UserStream;
class UserStreams;

// An event that waits for its turn. The account's streams share one copy.
struct WaitingUserEvent {
  PrivateEvent event;
  std::vector<std::byte> bytes;
};

// Converts the events of one stream to messages, and sends them with UserStream::Send.
class UserEventWriter {
 public:
  // `envelope` opens an object around each message, as in `{"event":`. It may be empty.
  UserEventWriter(std::string envelope, bool microseconds)
      : envelope_(std::move(envelope)), microseconds_(microseconds) {}
  virtual ~UserEventWriter() = default;

  virtual void OnEvent(const PrivateEvent& event, UserStream& stream) = 0;
  // Called after the events of one loop iteration.
  virtual void Flush(UserStream& /*stream*/) {}
  // Sends the message that ends the stream.
  virtual void SendTerminated(UserStream& stream) = 0;

  [[nodiscard]] const std::string& envelope() const { return envelope_; }
  [[nodiscard]] bool microseconds() const { return microseconds_; }

 private:
  std::string envelope_;
  bool microseconds_;
};

class UserStream final : public EgressSession {
 public:
  // Registers with the publisher and joins the account, so events start immediately.
  // Without an `owner`, no event waits.
  UserStream(SessionId session, Identity identity, WebSocketChannel& channel,
             std::unique_ptr<UserEventWriter> writer, EgressPublisher& egress,
             GatewayCounters& counters, UserStreams* owner = nullptr);
  ~UserStream() override;
  UserStream(const UserStream&) = delete;
  UserStream& operator=(const UserStream&) = delete;

  [[nodiscard]] const Identity& identity() const { return identity_; }
  [[nodiscard]] SessionShare& slot() { return slot_; }
  // Notifies the client, if it is still connected, that the stream has ended.
  void SendTerminated() { writer_->SendTerminated(*this); }
  // Stops all further messages.
  void Detach() { channel_ = nullptr; }

  // Sends the JSON value that `write(json)` produces, inside the writer's envelope.
  void Send(const auto& write) {
    if (channel_ == nullptr) {
      return;
    }
    std::string text;
    text.reserve(kTypicalEventBytes);
    text.append(writer_->envelope());
    JsonWriter json(text, writer_->microseconds());
    write(json);
    if (!writer_->envelope().empty()) {
      text.push_back('}');
    }
    Count(counters_.private_events_sent);
    channel_->SendText(std::move(text));
  }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  static constexpr std::size_t kTypicalEventBytes = 768;

  void WriteOldest();
  void ScheduleTurn();

  SessionId session_;
  Identity identity_;
  SessionShare slot_;
  WebSocketChannel* channel_;  // null once the stream has ended
  std::unique_ptr<UserEventWriter> writer_;
  EgressPublisher& egress_;
  GatewayCounters& counters_;
  UserStreams* const owner_;
  std::size_t events_since_flush_ = 0;
  std::deque<std::shared_ptr<const WaitingUserEvent>> waiting_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

class UserStreams {
 public:
  // The streams use every `step`-th session id, starting at `first_session`.
  UserStreams(SessionId first_session, std::uint64_t step, EgressPublisher& egress,
              IoThread& trading, GatewayCounters& counters, CustomerShares* shares = nullptr)
      : next_session_(first_session.value()),
        step_(step),
        egress_(egress),
        trading_(trading),
        counters_(counters),
        shares_(shares) {}

  // Whether the customer may open another stream.
  [[nodiscard]] bool HasRoomFor(const Identity& identity) const;
  // Closes the channel if the customer has no room.
  [[nodiscard]] std::unique_ptr<UserStream> Open(const Identity& identity,
                                                 WebSocketChannel& channel,
                                                 std::unique_ptr<UserEventWriter> writer);

  // Detaches the stream now and destroys it later, because the publisher may be the caller.
  void Close(std::unique_ptr<UserStream> stream);

  // For the streams. Consecutive calls with one event return the same copy.
  [[nodiscard]] std::shared_ptr<const WaitingUserEvent> CopyOf(const PrivateEvent& event);
  [[nodiscard]] IoThread& loop() const { return trading_; }

 private:
  [[nodiscard]] bool TakeSlot(const Identity& identity, SessionShare& slot) const;

  std::uint64_t next_session_;
  const std::uint64_t step_;
  EgressPublisher& egress_;
  IoThread& trading_;
  GatewayCounters& counters_;
  CustomerShares* const shares_;  // null: customers have no limits
  std::vector<std::unique_ptr<UserStream>> closing_;
  std::shared_ptr<WaitingUserEvent> last_copy_;
};

}  // namespace lockstep
