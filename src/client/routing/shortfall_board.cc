#include "client/routing/shortfall_board.h"

#include <algorithm>

#include "base/limits.h"

namespace lockstep {

// A stalled fetch stays current until it is forgotten, because more transfers would not help.
bool ShortfallBoard::Fetch::IsCurrent(std::int64_t now_ns) const {
  return stage == Stage::kEmpty ? now_ns - posted_ns < kEmptyIntervalNs : stage != Stage::kArrived;
}

std::uint64_t ShortfallBoard::Post(std::uint64_t account, std::uint32_t asset, std::int64_t units,
                                   std::int64_t now_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  const auto found = latest_.find({account, asset});
  Fetch* const latest = found == latest_.end() ? nullptr : found->second;
  if (latest != nullptr && latest->IsCurrent(now_ns)) {
    latest->shortfall.units = std::min(latest->shortfall.units + units, limits::kMaxAmount);
    return latest->shortfall.id;
  }
  if (!is_attended_ || !HasRoom(account, latest != nullptr && latest->stage == Stage::kEmpty)) {
    return 0;
  }
  // The time keeps a result for an earlier leader from ending a fetch of this one.
  last_id_ = std::max(last_id_ + 1, static_cast<std::uint64_t>(now_ns / kNsPerUs));
  Fetch& fetch = fetches_[last_id_];
  fetch.shortfall = {.id = last_id_,
                     .account = account,
                     .asset = asset,
                     .units = units,
                     .splits = latest != nullptr && latest->stage == Stage::kArrived};
  fetch.posted_ns = now_ns;
  latest_[{account, asset}] = &fetch;
  return last_id_;
}

ShortfallBoard::Progress ShortfallBoard::ProgressOf(std::uint64_t id, std::int64_t now_ns) {
  const std::lock_guard lock(mutex_);
  Expire(now_ns);
  const auto found = fetches_.find(id);
  if (found == fetches_.end() || found->second.stage == Stage::kEmpty) {
    return Progress::kFailed;
  }
  if (found->second.stage == Stage::kArrived) {
    return Progress::kArrived;
  }
  return now_ns - found->second.posted_ns < kFetchTimeoutNs ? Progress::kUnderWay
                                                            : Progress::kFailed;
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
    last_taken_id_ = next->first;
    taken.push_back(next->second.shortfall);
  }
  return taken;
}

void ShortfallBoard::End(std::uint64_t id, bool has_arrived) {
  const std::lock_guard lock(mutex_);
  const auto found = fetches_.find(id);
  if (found != fetches_.end() && found->second.stage == Stage::kTaken) {
    found->second.stage = has_arrived ? Stage::kArrived : Stage::kEmpty;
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
    const Fetch& oldest = fetches_.begin()->second;
    const auto latest = latest_.find({oldest.shortfall.account, oldest.shortfall.asset});
    if (latest->second == &oldest) {
      latest_.erase(latest);
    }
    fetches_.erase(fetches_.begin());
  }
}

bool ShortfallBoard::HasRoom(std::uint64_t account, bool is_repeated) const {
  const auto current =
      std::count_if(latest_.lower_bound({account, 0}), latest_.upper_bound({account, UINT32_MAX}),
                    [](const auto& wallet) { return wallet.second->stage != Stage::kArrived; });
  return static_cast<std::size_t>(current) <
             (is_repeated ? kMaxRepeatedPerAccount : kMaxPerAccount) &&
         fetches_.size() < kMaxRemembered;
}

}  // namespace lockstep
