#include "base/leadership.h"

#include <algorithm>
#include <iterator>

namespace lockstep {

void Leadership::MakeSole(Leadership& leadership, std::int32_t member) {
  leadership.SetLeader(member);
  leadership.lease_until_ns_.store(INT64_MAX);
  // No later term can end this ingress epoch.
  leadership.Open(INT64_MAX);
}

std::uint64_t Leadership::Open(std::int64_t term) {
  std::uint64_t number = 0;
  {
    const std::lock_guard lock(mutex_);
    number = ++last_number_;
    if (epochs_.size() == kRemembered) {
      epochs_.erase(epochs_.begin());
    }
    epochs_.push_back({.number = number, .term = term});
    // Store under the lock, so that LastClosed does not mistake the new epoch for a closed one.
    ingress_epoch_.store(number, std::memory_order_seq_cst);
  }
  NotifyListeners();
  return number;
}

void Leadership::Close() {
  const bool was_open =
      ingress_epoch_.exchange(kNoIngressEpoch, std::memory_order_seq_cst) != kNoIngressEpoch;
  lease_until_ns_.store(INT64_MIN);
  if (was_open) {
    NotifyListeners();
  }
}

void Leadership::SetLeader(std::int32_t member, std::int64_t term) {
  if (term > term_.load(std::memory_order_relaxed)) {
    term_.store(term, std::memory_order_release);
  }
  if (leader_.exchange(member, std::memory_order_acq_rel) != member) {
    NotifyListeners();
  }
}

void Leadership::NotifyListeners() const {
  for (const Listener& listener : listeners_) {
    if (const auto owner = listener.owner.lock()) {
      listener.changed();
    }
  }
}

void Leadership::ExpectLease(std::uint64_t batch_sequence, std::int64_t until_ns) {
  const std::lock_guard lock(mutex_);
  expected_until_ns_ = until_ns;
  expected_batch_.store(batch_sequence, std::memory_order_release);
}

void Leadership::RenewLease(std::uint64_t batch_sequence) {
  const std::lock_guard lock(mutex_);
  // ExpectLease may have registered a later batch in the meantime.
  if (batch_sequence >= expected_batch_.load(std::memory_order_relaxed)) {
    lease_until_ns_.store(expected_until_ns_, std::memory_order_release);
    expected_batch_.store(UINT64_MAX, std::memory_order_release);
  }
}

std::uint64_t Leadership::LastBefore(std::int64_t term) const {
  const std::lock_guard lock(mutex_);
  const auto first_not_before = std::ranges::find_if(
      epochs_, [term](const IngressEpoch& ingress_epoch) { return ingress_epoch.term >= term; });
  return first_not_before == epochs_.begin() ? kNoIngressEpoch
                                             : std::prev(first_not_before)->number;
}

std::uint64_t Leadership::LastClosed() const {
  const std::lock_guard lock(mutex_);
  return ingress_epoch() == last_number_ && last_number_ != 0 ? last_number_ - 1 : last_number_;
}

}  // namespace lockstep
