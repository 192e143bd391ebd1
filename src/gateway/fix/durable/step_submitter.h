// Writes one connection's SessionSteps to the command ring, in order.
//
// A step that finds the ring full waits here, so no caller has to undo anything. The session takes
// no input meanwhile, which keeps the backlog short.
//
// An order that lacks funds on this cluster waits here too. The engine does not count its step, and
// so refuses all later ones. They are written again when the wait ends, marked so that the engine
// rejects the orders that a mass cancel or a countdown has ended meanwhile. After a failover, the
// client resends the same messages, like any others that the log has not counted.
//
// Cost: no allocation unless a step waits. With several clusters, a copy of each step in flight.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <vector>

#include "gateway/egress_publisher.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/funding/command_copies.h"
#include "gateway/funding/funds_wait.h"
#include "gateway/ingress_adapter.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

class StepSubmitter {
 public:
  StepSubmitter(Services& services, const Origin& origin) : services_(services), origin_(origin) {}

  void set_connection(std::uint64_t connection) { connection_ = connection; }
  [[nodiscard]] std::uint64_t connection() const { return connection_; }

  // Both fill in the connection. They do nothing once is_closed().
  void Submit(SessionStep step);
  void Submit(SessionStep step, const SessionNote& note);

  // `number` is the incoming message that the step counts; 0: none.
  void Send(const SessionNote& note, std::uint64_t number = 0) {
    Submit({.kind = StepKind::SEND, .number = number}, note);
  }
  void Skip(std::uint64_t number) { Submit({.kind = StepKind::SKIP, .number = number}); }

  // Call first for each event. Returns true if its step will be written again: ignore the event.
  [[nodiscard]] bool Intercept(const PrivateEvent& event) {
    return fetches_funds_ && OnEvent(event);
  }

  // Writes the waiting steps. Returns whether none is left.
  bool Retry();
  // Drops the waiting steps, because the engine has no connection that could take them.
  void Abandon();

  // True after a CLOSE step, and after Abandon.
  [[nodiscard]] bool is_closed() const { return is_closed_; }
  [[nodiscard]] bool IsFinished() const { return is_closed_ && backlog_.empty() && sent_.empty(); }

 private:
  struct SentStep {
    bool may_wait = false;  // for funds
  };

  // Both return false if the step must wait.
  [[nodiscard]] bool Write(std::span<std::byte> command);
  [[nodiscard]] bool WriteAndCopy(std::span<std::byte> command);
  [[nodiscard]] bool OnEvent(const PrivateEvent& event);
  void TakeBackSent(std::uint64_t shortfall_place);

  Services& services_;
  Origin origin_;
  std::uint64_t connection_ = 0;
  bool is_closed_ = false;
  std::deque<std::vector<std::byte>> backlog_;

  bool fetches_funds_ = false;
  bool is_leaving_ = false;  // the connection is ending, and its cancel on disconnect must not wait
  CommandCopies<SentStep> sent_;       // from the oldest unanswered step that may wait
  std::optional<FundsWait> wait_;      // of the first step of sent_, or else of backlog_
  std::int64_t taken_back_stamp_ = 0;  // of the last step that returned to the backlog
  // The max size of sent_. It restarts at 1 after a shortfall. Otherwise, in a series of orders
  // without funds, each shortfall would write all later orders again.
  std::size_t window_ = UINT32_MAX;
};

}  // namespace lockstep::fix
