// Writes one connection's SessionSteps to the command ring, in order.
//
// A step that finds the ring full waits here, so no caller has to undo anything. The session takes
// no input meanwhile, which keeps the backlog short.
// Cost: no allocation unless the ring is full.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/session/fix_services.h"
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

  // Writes the waiting steps. Returns whether none is left.
  bool Retry();
  // Drops the waiting steps, because the engine has no connection that could take them.
  void Abandon();

  // True after a CLOSE step, and after Abandon.
  [[nodiscard]] bool is_closed() const { return is_closed_; }
  [[nodiscard]] bool IsFinished() const { return is_closed_ && backlog_.empty(); }

 private:
  Services& services_;
  Origin origin_;
  std::uint64_t connection_ = 0;
  bool is_closed_ = false;
  std::deque<std::vector<std::byte>> backlog_;
};

}  // namespace lockstep::fix
