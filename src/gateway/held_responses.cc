#include "gateway/held_responses.h"

#include <chrono>
#include <utility>

namespace lockstep {

void HeldResponses::Hold(Done done) {
  if (!MustWait()) {
    return done(true);
  }
  Held held{.position = offsite_->Demand(),
            .until_ns = clock_.MonotonicNs() + kTimeoutNs,
            .done = std::move(done)};
  if (held_.size() >= kMaxHeld || (held_.empty() && offsite_->Covers(held.position))) {
    return Finish(held);
  }
  held_.push_back(std::move(held));
  ReleaseSoon();
}

void HeldResponses::ReleaseSoon() {
  constexpr std::chrono::milliseconds kInterval{2};  // short against a round trip between sites
  if (!held_.empty() && !std::exchange(is_release_due_, true)) {
    after_(kInterval, [this] { Release(); });
  }
}

void HeldResponses::Release() {
  while (!held_.empty() && (offsite_->Covers(held_.front().position) ||
                            clock_.MonotonicNs() >= held_.front().until_ns)) {
    const Held oldest = std::move(held_.front());
    held_.pop_front();
    Finish(oldest);
  }
  is_release_due_ = false;
  ReleaseSoon();
}

void HeldResponses::Finish(const Held& held) {
  const bool is_covered = offsite_->Covers(held.position);
  if (!is_covered) {
    offsite_->CountTimeout();
  }
  held.done(is_covered);
}

}  // namespace lockstep
