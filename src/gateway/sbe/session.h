// The protocol state of one binary gateway connection: handles each inbound message and queues the
// outbound ones.
//
// A session has no socket: bytes enter through OnBytes and leave through outbound(). States
// (docs/trade/protocol.md):
//
//   kAwaitingLogon  until a Logon is accepted
//   kLoggingOn      until the engine has reported the account's last private sequence
//   kActive
//   kClosing        nothing is read or queued; the connection flushes the queue and closes
//
// The session enforces all per-session GatewayLimits. No input from a peer can fail an assertion.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/authenticator.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/ingress_adapter.h"
#include "gateway/private_event_store.h"
#include "gateway/sbe/audited_commands.h"
#include "gateway/sbe/event_feed.h"
#include "gateway/sbe/frame_parser.h"
#include "gateway/sbe/outbound_queue.h"
#include "gateway/sbe/session_commands.h"
#include "gateway/sbe/session_input.h"
#include "gateway/sbe/session_messages.h"
#include "gateway/sbe/session_services.h"
#include "gateway/shares/session_share.h"
#include "market_data/feed.h"
#include "net/throttle.h"

namespace lockstep {

class SessionTransport {
 public:
  virtual ~SessionTransport() = default;
  // outbound() has grown, or the session is closing: the connection should write.
  virtual void Flush() = 0;
  [[nodiscard]] virtual std::string PeerAddress() const = 0;  // numeric
};

class Session final : public EgressSession {
 public:
  static constexpr std::string_view kMayNotReadText = "this key may not READ";

  enum class State : std::uint8_t { kAwaitingLogon, kLoggingOn, kActive, kClosing };

  // Registers with the egress publisher and queues the Challenge.
  Session(SessionId id, SessionServices& services, SessionTransport& transport);
  ~Session() override;
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Handles received bytes, modifying them in place. The caller flushes afterwards.
  void OnBytes(std::span<std::byte> bytes);
  [[nodiscard]] SessionInput& input() { return input_; }
  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override { transport_.Flush(); }
  void OnMarketData(std::shared_ptr<const std::vector<std::byte>> framed_messages);

  // Checks timeouts, heartbeats and key revocation. Call a few times per second. Returns true if
  // there is something to flush.
  [[nodiscard]] bool OnTick();

  // The outbound queue has room for the next events of a resend.
  void OnDrained();

  // The audit log has written the intent of the oldest waiting command, or has failed to.
  void OnAnnounced(const Result<std::uint64_t>& intent) { commands_.OnAnnounced(intent); }

  // Ends the session with a SessionReject.
  void Close(sbe::SessionError::Value error, std::string_view text);

  // Sends a NewLeaderEvent if the session is logged on.
  void NotifyLeader(const LeaderHint& hint);

  // Ends the session, and returns whether that must cancel orders. Returns true only once, and only
  // if the session was logged on and requested cancel on disconnect.
  [[nodiscard]] bool TakeCancelOnDisconnect();

  // Submits that cancel now and tracks it as in flight. False: it could not be written.
  [[nodiscard]] bool SubmitDisconnectCancel();

  [[nodiscard]] bool cancel_on_disconnect() const { return cancel_on_disconnect_; }
  [[nodiscard]] SessionId id() const { return id_; }
  [[nodiscard]] Origin origin() const {
    return {.session = id_,
            .account = account_,
            .flags = guard_flag_,
            .is_operator = input_.share() == nullptr};
  }
  [[nodiscard]] State state() const { return state_; }
  [[nodiscard]] OutboundQueue& outbound() { return outbound_; }
  [[nodiscard]] const OutboundQueue& outbound() const { return outbound_; }
  [[nodiscard]] std::size_t InFlightCount() const { return commands_.InFlightCount(); }

 private:
  // Both read the logon's account and permissions, and respond through this session.
  friend class SessionCommands;
  friend class SessionInput;

  // Returns false to stop reading messages.
  bool OnMessage(std::span<std::byte> message, std::int64_t now_ns);
  void OnLogon(std::span<const std::byte> message);
  void CompleteLogon(std::uint64_t last_private_sequence);
  void OnHeartbeat(std::span<const std::byte> message);
  void OnResendRequest(std::span<const std::byte> message);
  void OnFeedResendRequest(std::span<const std::byte> message);
  void OnSubscribe(std::span<const std::byte> message);
  // Returns false, after responding to the client, if this cluster does not own the symbol.
  [[nodiscard]] bool IsServedHere(std::span<const std::byte> message);
  void RedirectToOwner(const RequestId& request_id, std::uint16_t template_id,
                       const PartitionView::Found& owner);
  // Handles an engine reject for a symbol that is migrating. The client retries, either here or on
  // the target cluster.
  void RespondMigrating(const PrivateEvent& event);
  // Ends subscriptions to symbols that have migrated, with the Redirect that a new subscription
  // would get.
  void EndMigratedSubscriptions();
  [[nodiscard]] AuditedCommands::Sender sender() const;
  void OnSessionMessage(std::uint16_t template_id, std::span<const std::byte> message);

  // Does nothing once the session is closing.
  void Send(std::span<const std::byte> framed_message);
  // Called after outbound_ has grown. Ends the session if the client reads too slowly.
  void OnQueued();
  void RejectMessage(std::span<const std::byte> message, sbe::SessionError::Value error,
                     std::string_view text, std::uint32_t retry_after_ms = 0);
  void CloseMalformed(std::string_view text);
  void EnterClosing();
  void PumpEvents();
  void CheckKeyStillValid();
  // Without READ, a session gets only the responses to its own commands.
  [[nodiscard]] bool MayRead() const { return (permissions_ & kPermissionRead) != 0; }

  SessionId id_;
  SessionServices& services_;
  SessionTransport& transport_;
  State state_ = State::kAwaitingLogon;
  LogonChallenge challenge_;
  FrameParser parser_;
  Throttle throttle_;
  Throttle feed_resend_throttle_;
  OutboundQueue outbound_;
  EventFeed event_feed_;
  SessionCommands commands_;
  SessionInput input_;
  SessionShare slot_;

  // Set when a Logon is accepted.
  AccountId account_;
  std::string api_key_;
  std::uint64_t key_generation_ = 0;
  std::uint32_t permissions_ = 0;
  std::uint16_t guard_flag_ = 0;  // for CommandHeader; 0: no cancel on disconnect
  // With a guard flag, true from logon until TakeCancelOnDisconnect.
  bool cancel_on_disconnect_ = false;
  bool resend_requested_ = false;
  std::uint64_t resend_after_ = 0;

  // The request id of each subscription, by symbol and kind.
  std::map<std::pair<std::uint32_t, std::uint8_t>, RequestId> subscriptions_;
  bool has_used_feed_ = false;
  std::uint64_t map_epoch_ = 0;  // partition map epoch at the last subscription check
  std::int64_t received_wall_ns_ = 0;
  std::int64_t started_ns_;  // these three use the monotonic clock
  std::int64_t last_received_ns_;
  std::int64_t last_sent_ns_;
};

}  // namespace lockstep
