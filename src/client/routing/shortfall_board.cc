#include "client/routing/shortfall_board.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep {

// A stalled fetch stays current until it is forgotten, because more transfers would not help.
bool ShortfallBoard::Fetch::IsCurrent(std::int64_t now_ns, Search search) const {
  return stage == Stage::kEmpty ? search == Search::kRecent && now_ns - posted_ns < kEmptyIntervalNs
                                : stage != Stage::kArrived;
}

void ShortfallBoard::Listen(std::weak_ptr<const void> owner, std::function<void()> changed) {
  const std::lock_guard lock(mutex_);
  std::erase_if(listeners_, [](const Listener& listener) { return listener.owner.expired(); });
  listeners_.push_back({.owner = std::move(owner), .changed = std::move(changed)});
}

void ShortfallBoard::Notify() const {
  for (const Listener& listener : listeners_) {
    if (!listener.owner.expired()) {
      listener.changed();
    }
  }
}

std::uint64_t ShortfallBoard::Post(std::uint64_t account, std::uint32_t asset, std::int64_t units,
                                   std::int64_t now_ns, Search search) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  const auto found = latest_.find({account, asset});
  Fetch* const latest = found == latest_.end() ? nullptr : found->second;
  if (latest != nullptr && latest->IsCurrent(now_ns, search)) {
    latest->shortfall.units = std::min(latest->shortfall.units + units, limits::kMaxAmount);
    return latest->shortfall.id;
  }
  const bool has_arrived = latest != nullptr && latest->stage == Stage::kArrived;
  const bool was_empty = latest != nullptr && !has_arrived;
  if (!is_attended_ || !HasRoom(account, was_empty && search == Search::kRecent)) {
    return 0;
  }
  if (latest != nullptr) {
    fetches_.erase(std::uint64_t{latest->shortfall.id});
  } else if (fetches_.size() >= kMaxRemembered) {
    if (fetches_.begin()->second.stage < Stage::kArrived) {
      return 0;
    }
    ForgetOldest();
  }
  // The time keeps a result for an earlier leader from ending a fetch of this one.
  last_id_ = std::max(last_id_ + 1, static_cast<std::uint64_t>(now_ns / kNsPerUs));
  Fetch& fetch = fetches_[last_id_];
  fetch.shortfall = {
      .id = last_id_, .account = account, .asset = asset, .units = units, .splits = has_arrived};
  fetch.posted_ns = now_ns;
  latest_[{account, asset}] = &fetch;
  Notify();
  return last_id_;
}

ShortfallBoard::Progress ShortfallBoard::ProgressOf(std::uint64_t id, std::int64_t now_ns,
                                                    std::int64_t fresh_after_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  const auto found = fetches_.find(id);
  if (found == fetches_.end()) {  // it has ended, and a later fetch has taken its place
    return id == 0 ? Progress::kFailed : Progress::kArrived;
  }
  if (found->second.stage == Stage::kEmpty) {
    return found->second.taken_ns < fresh_after_ns ? Progress::kArrived : Progress::kFailed;
  }
  if (found->second.stage == Stage::kArrived) {
    return Progress::kArrived;
  }
  return now_ns - found->second.posted_ns < kFetchTimeoutNs ? Progress::kUnderWay
                                                            : Progress::kFailed;
}

void ShortfallBoard::OnTransfer(std::uint64_t account, std::uint32_t asset, bool has_opened,
                                std::int64_t now_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  Outflow& outflow = outflows_[{account, asset}];
  outflow.open = has_opened ? outflow.open + 1 : std::max<std::size_t>(outflow.open, 1) - 1;
  outflow.changed_ns = now_ns;
}

bool ShortfallBoard::WasInTransit(std::uint64_t account, std::uint32_t asset,
                                  std::int64_t since_ns) {
  const std::lock_guard lock(mutex_);
  return HasOutflow({account, asset}, since_ns);
}

bool ShortfallBoard::HasOutflow(const Wallet& wallet, std::int64_t since_ns) const {
  const auto found = outflows_.find(wallet);
  return found != outflows_.end() &&
         (found->second.open != 0 || found->second.changed_ns >= since_ns);
}

bool ShortfallBoard::Poll(std::int64_t now_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  is_attended_ = true;
  return last_taken_id_ != last_id_;
}

std::vector<WalletShortfall> ShortfallBoard::Take(std::int64_t now_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  std::vector<WalletShortfall> taken;
  for (auto next = fetches_.upper_bound(last_taken_id_);
       next != fetches_.end() && taken.size() < kMaxTaken; ++next) {
    next->second.stage = Stage::kTaken;
    next->second.taken_ns = now_ns;
    last_taken_id_ = next->first;
    taken.push_back(next->second.shortfall);
  }
  return taken;
}

void ShortfallBoard::End(std::uint64_t id, bool has_arrived) {
  const std::lock_guard lock(mutex_);
  const auto found = fetches_.find(id);
  if (found != fetches_.end() && found->second.stage == Stage::kTaken) {
    Fetch& fetch = found->second;
    const bool may_have_funds =
        has_arrived || HasOutflow({fetch.shortfall.account, fetch.shortfall.asset}, fetch.taken_ns);
    fetch.stage = may_have_funds ? Stage::kArrived : Stage::kEmpty;
    Notify();
  }
}

void ShortfallBoard::Expire(std::int64_t now_ns) {
  for (auto next = fetches_.upper_bound(last_taken_id_);
       next != fetches_.end() && now_ns - next->second.posted_ns >= kTakeTimeoutNs; ++next) {
    next->second.stage = Stage::kEmpty;
    last_taken_id_ = next->first;
    is_attended_ = false;
  }
  while (!fetches_.empty() && now_ns - fetches_.begin()->second.posted_ns >= kMemoryNs) {
    ForgetOldest();
  }
  if (now_ns - swept_ns_ >= kMemoryNs) {
    std::erase_if(outflows_, [&](const auto& one) { return one.second.changed_ns < swept_ns_; });
    swept_ns_ = now_ns;
  }
}

void ShortfallBoard::ForgetOldest() {
  const WalletShortfall& oldest = fetches_.begin()->second.shortfall;
  latest_.erase({oldest.account, oldest.asset});
  fetches_.erase(fetches_.begin());
}

bool ShortfallBoard::HasRoom(std::uint64_t account, bool is_repeated) const {
  const auto current =
      std::count_if(latest_.lower_bound({account, 0}), latest_.upper_bound({account, UINT32_MAX}),
                    [](const auto& wallet) { return wallet.second->stage != Stage::kArrived; });
  return static_cast<std::size_t>(current) <
         (is_repeated ? kMaxRepeatedPerAccount : kMaxPerAccount);
}

}  // namespace lockstep
