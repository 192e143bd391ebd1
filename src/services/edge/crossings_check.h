// Decides whether the clusters' responses to one read fit together, and how to count each unit and
// each order once (gateway/api/crossings.h).
//
// The clusters respond at different moments. Their responses fit together if both of these hold:
// - No cluster has taken a step of a migration since before the read was sent.
// - No cluster has received a transfer that its source has yet to send, or finished one that its
//   target has yet to receive. The numbers cover all accounts, so a busy exchange may fail this
//   test often. Two rounds between which the account has not changed therefore pass it too.
//
// Threads: one loop.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/api/crossings.h"
#include "services/edge/balance_sums.h"

namespace lockstep {

// The last Crossings::migrations that each cluster has reported to this loop.
using KnownMigrations = std::map<std::string, std::uint64_t>;

class CrossingsCheck {
 public:
  // By cluster, for those that have responded. A node of release 0.4 reports none.
  using Round = std::map<std::string, std::optional<Crossings>>;

  // Construct it before the first round is sent. `known` must outlive this object.
  explicit CrossingsCheck(KnownMigrations& known) : known_(known), before_(known) {}

  // Returns whether the round's responses fit together. If not, read again.
  [[nodiscard]] bool Accept(Round round);

  // ---- of the last round ----

  // What to add to the summed balances, so that funds in transit count as free, and the funds that
  // a migrating order locks count only once.
  [[nodiscard]] BalanceSums Corrections() const;
  [[nodiscard]] bool HasFrozenSymbols(const std::string& cluster) const {
    const std::optional<Crossings>& crossings = last_.at(cluster);
    return crossings && !crossings->frozen.empty();
  }
  // Whether `cluster` still shows the symbol's orders, although another has taken them over.
  [[nodiscard]] bool IsStale(const std::string& cluster, std::string_view symbol) const;

 private:
  KnownMigrations& known_;
  KnownMigrations before_;
  Round last_;
};

}  // namespace lockstep
