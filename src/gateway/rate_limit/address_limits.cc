#include "gateway/rate_limit/address_limits.h"

#include "gateway/customer_address.h"

namespace lockstep {

std::shared_ptr<AddressCounts::Count> AddressCounts::Find(const std::string& customer,
                                                          std::int64_t interval) {
  const std::lock_guard lock(mutex_);
  // Near the end of an interval, another loop may already be counting in the next one.
  if (interval != interval_ && interval + 1 != interval_) {
    interval_ = interval;
    counts_.clear();
    overflow_ = std::make_shared<Count>(0);
  }
  const auto found = counts_.find(customer);
  if (found != counts_.end()) {
    return found->second;
  }
  return counts_.size() < kMaxTracked
             ? counts_.emplace(customer, std::make_shared<Count>(0)).first->second
             : overflow_;
}

AddressCounts::Count& LocalAddressCounts::At(const std::string& customer, std::int64_t wall_ns) {
  const std::int64_t interval = wall_ns / interval_ns_;
  if (interval != interval_ || cached_.size() >= AddressCounts::kMaxTracked) {
    interval_ = interval;
    cached_.clear();
  }
  const auto found = cached_.find(customer);
  return *(found != cached_.end() ? found
                                  : cached_.emplace(customer, all_.Find(customer, interval)).first)
              ->second;
}

std::int64_t SharedBans::BannedUntil(std::string_view address, std::int64_t wall_ns) const {
  if (!any_.load(std::memory_order_relaxed)) {
    return 0;
  }
  const std::lock_guard lock(mutex_);
  return bans_.BannedUntil(CustomerKey(address), wall_ns);
}

bool SharedBans::RecordRejection(const std::string& customer, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const bool begins = bans_.RecordRejection(customer, wall_ns);
  any_.store(!bans_.empty(), std::memory_order_relaxed);
  return begins;
}

}  // namespace lockstep
