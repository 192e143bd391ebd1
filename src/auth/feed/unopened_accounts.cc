#include "auth/feed/unopened_accounts.h"

#include <utility>

namespace lockstep {

void UnopenedAccounts::Add(AccountId account) {
  const std::lock_guard lock(mutex_);
  if (is_retired_) {
    return;
  }
  // The next Step adds the whole time since the last one: subtract the part before this call.
  accounts_.push_back({.id = account, .waited_ns = stepped_ns_ - clock_.MonotonicNs()});
}

void UnopenedAccounts::Step(MarketLeader leader, const std::function<bool(AccountId)>& open) {
  const std::lock_guard lock(mutex_);
  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::int64_t passed_ns = now_ns - std::exchange(stepped_ns_, now_ns);
  leader_ = leader;
  if (leader == MarketLeader::kThisNode) {
    while (!accounts_.empty() && open(accounts_.back().id)) {
      accounts_.pop_back();
    }
  } else if (leader == MarketLeader::kAnotherNode) {
    for (Account& account : accounts_) {
      account.waited_ns += passed_ns;
    }
    std::erase_if(accounts_,
                  [](const Account& account) { return account.waited_ns > kOtherLeaderTimeNs; });
  }
}

void UnopenedAccounts::Retire() {
  const std::lock_guard lock(mutex_);
  is_retired_ = true;
  accounts_ = std::vector<Account>();
}

bool UnopenedAccounts::AnyLeft() const {
  const std::lock_guard lock(mutex_);
  return !accounts_.empty() && leader_ != MarketLeader::kAnotherNode;
}

}  // namespace lockstep
