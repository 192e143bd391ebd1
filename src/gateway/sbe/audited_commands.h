// Audits the binary gateway's admin commands: each gets a durable line (its intent) before it is
// submitted, and a second line with its outcome.
//
// The session holds a command until its intent is durable (`on_announced`). The outcome comes from
// the event ring, so it is logged even if the session has ended. Matching a reply relies on this:
//
// - Within a session, replies to commands with the same request id arrive in command order.
// - Only admin commands cause these events. A query response looks the same, but ends with a
//   QueryEnd instead of a BatchEnd.
//
// If the reply never arrives (the process exits, storage fails, or this node loses leadership after
// the session has ended), the audit log has no outcome, but the command log does.
//
// Threads: the gateway's I/O thread; the results of Announce are posted to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/audit_lines.h"
#include "gateway/egress_publisher.h"

namespace lockstep {

class AuditedCommands final : public EventObserver {
 public:
  struct Sender {
    SessionId session;
    AccountId account;
    std::string_view api_key;
    std::string peer;
  };
  // Runs work on the I/O thread.
  // Threads: any.
  using Post = std::function<void(std::function<void()>)>;
  // Reports the line number of the session's oldest announced command, or the write error. If the
  // session then does not submit the command, it calls Rejected.
  using OnAnnounced = std::function<void(SessionId session, const Result<std::uint64_t>& number)>;

  AuditedCommands(AuditLog& log, const Clock& clock, NodeId node, Post post,
                  OnAnnounced on_announced);

  void Announce(const Sender& sender, std::span<const std::byte> command);
  // Records that the intent's command was submitted to the engine.
  void Sent(SessionId session, const RequestId& id, std::uint64_t intent);
  // Records that a submitted command never happened. Ignores non-admin commands.
  void NotDone(SessionId session, const RequestId& id, int code, std::string_view reason);
  // Records that the gateway rejected a command after announcing it.
  void Rejected(std::uint64_t intent, int code, std::string_view reason);
  // Records that the gateway rejected a command before announcing it.
  void RecordRejection(const Sender& sender, std::span<const std::byte> command, int code,
                       std::string_view reason);

  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

 private:
  struct SentIntent {
    RequestId id;
    std::uint64_t intent;
  };
  struct Reply {
    std::uint64_t session;
    RequestId id;
    std::int64_t position;
    std::uint16_t reason;  // sbe::RejectReason
    bool already_applied;
  };
  void Hold(std::uint16_t template_id, std::span<const std::byte> message);
  void Conclude(const Reply& reply);
  // Removes and returns the oldest intent with this request id; 0: none.
  std::uint64_t TakeIntent(std::uint64_t session, const RequestId& id);

  AuditLog& log_;
  const Clock& clock_;
  NodeId node_;
  Post post_;
  OnAnnounced on_announced_;
  RejectionLines rejections_;
  std::unordered_map<std::uint64_t, std::deque<SentIntent>> intents_of_session_;  // submitted
  std::vector<Reply> held_;  // replies in the current log entry
};

}  // namespace lockstep
