// One session's commands and queries, from admission to response: checks permissions and limits,
// writes to the ingress rings, and tracks what is in flight.
//
// Commands reach the ring in the order received. A command that waits for the audit log, or a
// sequenced request that waits for its series or for room in the ring, holds back all later ones.
// A command that waits for funds from another cluster does not (funding/funded_commands.h).
//
// Lifetime: a member of its Session.
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "base/leadership.h"
#include "base/status.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/funding/funded_commands.h"
#include "gateway/sbe/held_queries.h"
#include "gateway/sbe/session_services.h"
#include "protocol/request_window.h"

namespace lockstep {

class Session;

struct SentCommand : WrittenCommand {
  std::uint16_t template_id = 0;
  RequestId request_id;
  bool is_sequenced = false;
};

class SessionCommands final : private CommandTable<SentCommand>::User,
                              private HeldQueries::Sender,
                              private FundedCommands::User {
 public:
  SessionCommands(Session& session, SessionServices& services)
      : session_(session),
        services_(services),
        commands_(services.in_flight, *this),
        funded_({.partition = services.partition,
                 .clock = services.clock,
                 .ingress = services.ingress,
                 .in_flight = services.in_flight,
                 .has_client_ids = true},
                *this) {}
  ~SessionCommands() override;
  SessionCommands(const SessionCommands&) = delete;
  SessionCommands& operator=(const SessionCommands&) = delete;

  // Applies the sequencing options of the client's Logon.
  void OnLogon(bool sequences_requests, bool flags_resends) {
    sequences_requests_ = sequences_requests;
    flags_resends_ = flags_resends;
  }

  // Both require an active session and a message that has passed the shape check.
  void OnCommand(std::span<std::byte> message);
  void OnQuery(std::span<std::byte> message);

  // Stops tracking the command that this event responds to.
  void OnCommandEvent(const PrivateEvent& event);
  [[nodiscard]] std::uint16_t answered_template_id() const { return answered_template_id_; }
  // Call before OnCommandEvent. Returns true if the event responds to a credit or a debit, and is
  // held until the second site has its log entry. Later responses overtake it.
  [[nodiscard, gnu::noinline]] bool HoldForOffsite(const PrivateEvent& event);
  // Stops tracking a CancelAll that has ended in a later entry. Returns false if this session had
  // not sent it, or has already reported its outcome as unknown.
  [[nodiscard]] bool OnCancelAllEnd(const PrivateEvent& report);
  void OnQueryEnd() {
    if (queries_ > 0) {
      --queries_;
    }
  }

  // The audit log has written the intent of the oldest waiting command, or has failed to.
  void OnAnnounced(const Result<std::uint64_t>& intent);

  // Submits the held commands that are no longer blocked.
  void SendHeld();

  // Submits the account's cancel on disconnect. Returns false if it could not be written.
  [[nodiscard]] bool SubmitDisconnectCancel();
  // If the session's cancel on disconnect covers the whole account, tells the engine once per
  // ingress epoch. Orders may come from other connections, so this cannot wait for a command.
  void GuardAccount();

  [[nodiscard]] FundedCommands& funded() { return funded_; }
  [[nodiscard]] std::size_t queries() const { return queries_; }
  [[nodiscard]] std::size_t InFlightCount() const {
    return commands_.size() + queries_ + held_.size();
  }

 private:
  void OnResolution(Resolution resolution, CommandTable<SentCommand>::Commands& commands) override;
  void OnReleased(std::span<std::byte> query, std::int64_t received_ns, bool may_serve) override;
  [[nodiscard]] WrittenCommand* FindWaiting(const RequestId& id) override;
  void OnGivenUp(const PrivateEvent& rejection) override;
  void SubmitQuery(std::span<std::byte> message, std::int64_t received_ns);
  void RedirectToLeader(const RequestId& request_id, std::uint16_t template_id);
  // Counts the command's new orders. Returns false, after responding, if they exceed a limit.
  [[nodiscard]] bool CountOrders(std::span<const std::byte> message);
  void Hold(std::span<const std::byte> message, bool announced);
  // Returns false if the message is a sequenced request that would evict an outstanding request of
  // its series from the engine's deduplication window.
  [[nodiscard]] bool FitsItsSeries(std::span<const std::byte> message) const;
  // The result of SendCommand, whose `intent` is 0 for a command that is not audited.
  enum class SendResult : std::uint8_t {
    kDone,
    kRejected,  // the client has been notified
    kNoRoom,    // sequenced requests only: hold the command, or later ones would overtake it
  };
  [[nodiscard]] SendResult SendCommand(std::span<std::byte> message, std::int64_t received_ns,
                                       std::uint64_t intent);
  // Whether the message is a sequenced request. Under older rules the engine deduplicates it like
  // any other request, but the gateway still keeps it in order.
  [[nodiscard]] bool IsSequenced(std::span<const std::byte> message) const;
  // Handles kCommandResumes: the client resends all outstanding requests, starting here.
  void HandleResendFlag(std::span<const std::byte> message);
  // Whether no earlier command can still be dropped or resent, so the next cannot overtake one.
  [[nodiscard]] bool KeepsOrder();
  void ReleaseFromSeries(const SentCommand& command);

  Session& session_;
  SessionServices& services_;
  CommandTable<SentCommand> commands_;
  FundedCommands funded_;
  // Position, command index and template of the last answered command.
  std::int64_t answered_position_ = -1;
  std::uint16_t answered_command_index_ = 0;
  std::uint16_t answered_template_id_ = 0;
  // A command that waits for the audit log or for its series, or is queued behind one that does.
  struct Held {
    std::vector<std::byte> message;
    bool waits;  // for its audit log line
    std::uint64_t intent;
    std::int64_t received_ns;  // wall clock
  };
  std::deque<Held> held_;
  // The outstanding sequenced requests of each series, keyed by the high half of the request id.
  std::map<std::uint64_t, RequestWindow> series_;
  std::size_t queries_ = 0;      // held or submitted
  std::shared_ptr<bool> alive_;  // held responses may outlive the session

  bool sequences_requests_ = false;
  bool flags_resends_ = false;   // the client flags its resends (kCommandResumes)
  bool was_redirected_ = false;  // redirected, and the client has not resent since
  // The ingress epoch in which the sequenced requests are known to be in order.
  std::uint64_t ordered_epoch_ = Leadership::kNoIngressEpoch;
  std::uint64_t guarded_epoch_ = UINT64_MAX;  // the ingress epoch of the last GuardAccount
};

}  // namespace lockstep
