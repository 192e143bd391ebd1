// One connection of the binary gateway, from its first byte to its last: handles each message that
// comes in, and collects what goes out.
//
// It knows no socket: bytes come in through OnBytes and leave through outbound(). States
// (docs/protocol.md):
//
//   kAwaitingLogon  until a Logon is accepted
//   kLoggingOn      until the engine has told the account's last private sequence
//   kActive
//   kClosing        nothing comes in and nothing is added; the connection writes what is queued and
//                   closes
//
// All limits of GatewayLimits for a single session are checked here. Nothing that a peer sends can
// fail an assertion.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/authenticator.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/ingress_adapter.h"
#include "gateway/private_event_store.h"
#include "gateway/sbe/audited_commands.h"
#include "gateway/sbe/event_feed.h"
#include "gateway/sbe/frame_parser.h"
#include "gateway/sbe/outbound_queue.h"
#include "gateway/sbe/session_messages.h"
#include "gateway/sbe/session_services.h"
#include "market_data/feed.h"
#include "net/throttle.h"
#include "protocol/request_window.h"
#include "routing/partition_view.h"

namespace lockstep {

// The session's connection.
class SessionTransport {
 public:
  virtual ~SessionTransport() = default;
  // outbound() has grown, or the session is closing: the connection should write.
  virtual void Flush() = 0;
  [[nodiscard]] virtual std::string PeerAddress() const = 0;  // numeric
};

struct SentCommand : WrittenCommand {
  std::uint16_t template_id = 0;
  RequestId request_id;
  bool is_counted = false;
};

class Session final : public EgressSession, private CommandTable<SentCommand>::User {
 public:
  static constexpr std::string_view kMayNotReadText = "this key may not READ";

  enum class State : std::uint8_t { kAwaitingLogon, kLoggingOn, kActive, kClosing };

  // Registers with the egress publisher and queues the Challenge.
  Session(SessionId id, SessionServices& services, SessionTransport& transport);
  ~Session() override;
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // `bytes`: as they were received; the session changes them. The caller flushes afterwards.
  void OnBytes(std::span<std::byte> bytes);
  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override { transport_.Flush(); }
  void OnMarketData(std::shared_ptr<const std::vector<std::byte>> framed_messages);

  // Time-outs, heartbeats, revoked keys. A few times a second. True: there is something to flush.
  [[nodiscard]] bool OnTick();

  // The queue has become short enough for the next events of a resend.
  void OnDrained();

  // The audit log has written the line of the oldest command that waits for it, or could not.
  void OnAnnounced(const Result<std::uint64_t>& intent);

  // Ends the session with a SessionReject.
  void Close(sbe::SessionError::Value error, std::string_view text);

  // Tells a session that is logged on who leads.
  void TellLeader(const LeaderHint& hint);

  // Whether the account's orders must be cancelled since this session ends. True only once, and
  // only if the session was logged on and had asked for it.
  [[nodiscard]] bool TakeCancelOnDisconnect();

  // Sends that cancel now, and counts it as a command in flight. False: it could not be written.
  [[nodiscard]] bool SubmitDisconnectCancel();

  [[nodiscard]] bool cancel_on_disconnect() const { return cancel_on_disconnect_; }
  [[nodiscard]] SessionId id() const { return id_; }
  [[nodiscard]] Origin origin() const { return {id_, account_}; }
  [[nodiscard]] State state() const { return state_; }
  [[nodiscard]] OutboundQueue& outbound() { return outbound_; }
  // Commands and queries without an answer.
  [[nodiscard]] std::size_t InFlightCount() const {
    return commands_.size() + queries_ + held_.size();
  }

 private:
  // False: stop reading messages.
  bool OnMessage(std::span<std::byte> message);
  void OnLogon(std::span<const std::byte> message);
  void CompleteLogon(std::uint64_t last_private_sequence);
  void OnHeartbeat(std::span<const std::byte> message);
  void OnResendRequest(std::span<const std::byte> message);
  void OnSubscribe(std::span<const std::byte> message);
  void OnQuery(std::span<std::byte> message);
  void OnCommand(std::span<std::byte> message);
  // False: the message's symbol belongs to another cluster, and the message has been answered.
  [[nodiscard]] bool IsServedHere(std::span<const std::byte> message);
  void SendToOwner(const RequestId& request_id, std::uint16_t template_id,
                   const PartitionView::Found& owner);
  // The engine has refused this because the symbol is moving to another cluster: the client sends it
  // again, here or there.
  void RespondMigrating(const PrivateEvent& event);
  // Ends subscriptions for symbols that have moved to another cluster, with the Redirect that a new
  // subscription would get.
  void EndMovedSubscriptions();
  // Answers a message that this node may not serve.
  void Divert(const RequestId& request_id, std::uint16_t template_id);
  // Removes the command that this event answers from commands_.
  void NoteAnswered(const PrivateEvent& event);
  void OnResolution(Resolution resolution, CommandTable<SentCommand>::Commands& commands) override;
  void Hold(std::span<const std::byte> message, bool announced);
  // Sends the commands that wait for nothing more.
  void SendHeld();
  // False: the message is a counted request, and one of its series that it would push out of the
  // engine's memory has no answer yet.
  [[nodiscard]] bool FitsItsSeries(std::span<const std::byte> message) const;
  // `intent` 0: the command was not announced. False: it was refused.
  enum class Sending : std::uint8_t {
    kDone,
    kRefused,  // the client knows
    kNoRoom,   // only for counted requests: hold the command, or those behind it overtake it
  };
  [[nodiscard]] Sending SendCommand(std::span<std::byte> message, std::int64_t received_ns,
                                    std::uint64_t intent);
  // Whether the message is a counted request. Under old rules, the engine remembers its id like any
  // other, but it keeps its place among the others.
  [[nodiscard]] bool IsSequenced(std::span<const std::byte> message) const;
  // The client sends everything again that has no answer, beginning with this message.
  void BeginAgain(std::span<const std::byte> message);
  // Whether no earlier command may still be dropped or sent again, so that this one does not
  // overtake it.
  [[nodiscard]] bool KeepsOrder();
  void NoteEnd(const SentCommand& command);
  [[nodiscard]] AuditedCommands::Sender sender() const;
  void OnSessionMessage(std::uint16_t template_id, std::span<const std::byte> message);

  // Does nothing once the session is closing.
  void Send(std::span<const std::byte> framed_message);
  // outbound_ has grown: ends the session if its reader is too slow.
  void NoteSent();
  void RefuseMessage(std::span<const std::byte> message, sbe::SessionError::Value error,
                     std::string_view text, std::uint32_t retry_after_ms = 0);
  void CloseMalformed(std::string_view text);
  void EnterClosing();
  void PumpEvents();
  void CheckKeyStillValid();
  // Without READ, a session gets only the answers to its own commands.
  [[nodiscard]] bool MayRead() const { return (permissions_ & kPermissionRead) != 0; }

  SessionId id_;
  SessionServices& services_;
  SessionTransport& transport_;
  State state_ = State::kAwaitingLogon;
  LogonChallenge challenge_;
  FrameParser parser_;
  Throttle throttle_;
  OutboundQueue outbound_;
  EventFeed event_feed_;
  CommandTable<SentCommand> commands_;
  // Position and command index of the last answered command.
  std::int64_t answered_position_ = -1;
  std::uint16_t answered_command_index_ = 0;
  // Commands that wait for the audit log or for their series, and the commands after them, which must
  // keep their order.
  struct Held {
    std::vector<std::byte> message;
    bool waits;  // for its line in the audit log
    std::uint64_t intent;
    std::int64_t received_ns;  // wall
  };
  std::deque<Held> held_;
  // For each series of counted requests, by the high half of their ids: those without an answer.
  std::map<std::uint64_t, RequestWindow> series_;
  std::size_t queries_ = 0;

  // Set when a Logon is accepted.
  AccountId account_;
  std::string api_key_;
  std::uint64_t key_generation_ = 0;
  std::uint32_t permissions_ = 0;
  bool cancel_wanted_ = false;
  bool cancel_on_disconnect_ =
      false;  // cancel_wanted_, from the logon until TakeCancelOnDisconnect
  bool counts_requests_ = false;
  bool begins_again_ = false;  // the client says when it does so (kCommandBeginsAgain)
  bool was_diverted_ = false;  // and has not begun again since
  // The tenure in which the counted requests follow each other.
  std::uint64_t ordered_epoch_ = Leadership::kNoIngressEpoch;
  bool resend_wanted_ = false;
  std::uint64_t resend_after_ = 0;

  // By symbol and kind: the request that made the subscription.
  std::map<std::pair<std::uint32_t, std::uint8_t>, RequestId> subscriptions_;
  std::uint64_t map_epoch_ = 0;  // of the partition map that they were last compared with
  std::int64_t received_wall_ns_ = 0;
  std::int64_t started_ns_;  // these three: monotonic
  std::int64_t last_received_ns_;
  std::int64_t last_sent_ns_;
};

}  // namespace lockstep
