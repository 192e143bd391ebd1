// One loop's responses that wait until the off-site position covers the state that produced them.
//
// Lifetime: destroy it after the loop has stopped.
// Threads: the loop thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "gateway/offsite_position.h"

namespace lockstep {

class HeldResponses {
 public:
  // Below the 1.2 s of silence after which an edge or a Coordinator considers a cluster dead.
  static constexpr std::int64_t kTimeoutNs = kNsPerSecond;
  static constexpr std::size_t kMaxHeld = 4'096;
  static constexpr std::string_view kTimeoutText =
      "The second site has not confirmed the log: execution status unknown. Retry the same "
      "request.";

  // Runs work on the loop after a delay.
  using After = std::function<void(std::chrono::milliseconds, std::function<void()>)>;
  using Done = std::function<void(bool is_covered)>;

  // `offsite` is null on a standalone exchange.
  HeldResponses(OffsitePosition* offsite, const Clock& clock, After after)
      : offsite_(offsite), clock_(clock), after_(std::move(after)) {}
  HeldResponses(const HeldResponses&) = delete;
  HeldResponses& operator=(const HeldResponses&) = delete;

  [[nodiscard]] bool MustWait() const {
    return offsite_ != nullptr && offsite_->is_required() && !offsite_->is_waived();
  }
  // Call when the response is ready. Calls `done` once, perhaps before Hold returns. `is_covered`
  // is false after the timeout, or if too many responses wait.
  void Hold(Done done);
  [[nodiscard]] bool empty() const { return held_.empty(); }

 private:
  struct Held {
    std::int64_t position;
    std::int64_t until_ns;
    Done done;
  };

  void Release();
  void ReleaseSoon();
  void Finish(const Held& held);

  OffsitePosition* const offsite_;
  const Clock& clock_;
  const After after_;
  std::deque<Held> held_;  // positions and deadlines only rise
  bool is_release_due_ = false;
};

}  // namespace lockstep
