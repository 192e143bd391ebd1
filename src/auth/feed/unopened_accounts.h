// Before rules 8, the engine needs a row for every account. This class holds the accounts of new
// keys that the exchange has not opened yet. Every node learns of a new key, and the leader opens
// its account. If the leader fails first, the next leader does.
// Threads: any.
#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"

namespace lockstep {

enum class MarketLeader : std::uint8_t { kNone, kAnotherNode, kThisNode };

class UnopenedAccounts {
 public:
  // After this time, another leader has certainly opened the account. Time without a leader does
  // not count, because no node opens accounts then.
  static constexpr std::int64_t kOtherLeaderTimeNs = 600'000'000'000;

  explicit UnopenedAccounts(const Clock& clock) : clock_(clock), stepped_ns_(clock.MonotonicNs()) {}

  void Add(AccountId account);
  // Call this regularly. On the leader it passes the accounts to `open` until `open` returns false.
  // Opening an account twice is harmless: the engine rejects the duplicate.
  void Step(MarketLeader leader, const std::function<bool(AccountId)>& open);
  // Drops all accounts, and ignores further ones.
  void Retire();
  // Whether this node has an account left to open, because it is the leader or there is none.
  [[nodiscard]] bool AnyLeft() const;

 private:
  struct Account {
    AccountId id;
    std::int64_t waited_ns;
  };

  const Clock& clock_;
  mutable std::mutex mutex_;  // guards the following members
  std::vector<Account> accounts_;
  MarketLeader leader_ = MarketLeader::kNone;
  std::int64_t stepped_ns_;
  bool is_retired_ = false;
};

}  // namespace lockstep
