#include "services/edge/crossings_check.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/api/crossings.h"
#include "protocol/decimal.h"
#include "protocol/text/transfer_list.h"
#include "services/edge/balance_sums.h"

namespace lockstep {
namespace {

using Round = CrossingsCheck::Round;

Int128 ToSum(std::int64_t units, std::int64_t scale) {
  const auto decimals = static_cast<int>(std::clamp<std::int64_t>(scale, 0, kTextDecimals));
  return Int128{units} * PowerOfTen(kTextDecimals - decimals);
}

bool Has(const std::vector<std::string>& symbols, std::string_view symbol) {
  return std::ranges::find(symbols, symbol) != symbols.end();
}

ClusterPair PairWith(const Crossings& crossings, const std::string& peer) {
  const auto& pairs = crossings.transfers.clusters;
  const auto found = std::ranges::find(pairs, peer, &ClusterPair::cluster);
  return found == pairs.end() ? ClusterPair() : *found;
}

bool DoNumbersFit(const Round& round) {
  for (const auto& [source, from] : round) {
    for (const auto& [target, to] : round) {
      if (!from || !to) {
        continue;
      }
      const ClusterPair sent = PairWith(*from, target);
      const ClusterPair received = PairWith(*to, source);
      if (received.last_received > sent.last_sent ||
          received.last_received < sent.last_sent - sent.open ||
          received.settled_received > sent.settled_sent) {
        return false;
      }
    }
  }
  return true;
}

// A transfer's end has no event of the account, but shortens the list.
std::pair<std::uint64_t, std::size_t> StateOf(const std::optional<Crossings>& crossings) {
  return {crossings ? crossings->sequence : 0,
          crossings ? crossings->transfers.transfers.size() : 0};
}

bool IsAccountUnchanged(const Round& earlier, const Round& later) {
  return std::ranges::equal(earlier, later, [](const auto& one, const auto& other) {
    return one.first == other.first && StateOf(one.second) == StateOf(other.second);
  });
}

// Whether the target's balance has the transfer. A node of release 0.4 cannot tell.
bool IsCredited(const Round& round, const std::string& source, const ListedTransfer& transfer) {
  const auto target = round.find(transfer.cluster);
  if (target == round.end() || !target->second) {
    return target != round.end();
  }
  return transfer.number <= PairWith(*target->second, source).last_received &&
         std::ranges::none_of(target->second->transfers.transfers, [&](const ListedTransfer& one) {
           return one.was_refused && one.cluster == source && one.number == transfer.number;
         });
}

}  // namespace

bool CrossingsCheck::Accept(Round round) {
  bool fits = DoNumbersFit(round) || IsAccountUnchanged(last_, round);
  for (const auto& [cluster, crossings] : round) {
    if (crossings) {
      fits = fits && before_[cluster] == crossings->migrations && !crossings->transfers.more;
      known_[cluster] = before_[cluster] = crossings->migrations;
    }
  }
  last_ = std::move(round);
  return fits;
}

BalanceSums CrossingsCheck::Corrections() const {
  BalanceSums corrections;
  for (const auto& [cluster, crossings] : last_) {
    if (!crossings) {
      continue;
    }
    for (const ListedTransfer& transfer : crossings->transfers.transfers) {
      if (!transfer.was_refused && !IsCredited(last_, cluster, transfer)) {
        corrections[transfer.asset_name].free += ToSum(transfer.amount, transfer.asset_scale);
      }
    }
    for (const Crossings::Lock& lock : crossings->locks) {
      if (lock.units != 0 && IsStale(cluster, lock.symbol)) {
        corrections[lock.asset].locked -= ToSum(lock.units, lock.scale);
      }
    }
  }
  return corrections;
}

bool CrossingsCheck::IsStale(const std::string& cluster, std::string_view symbol) const {
  const std::optional<Crossings>& own = last_.at(cluster);
  return own && Has(own->frozen, symbol) && std::ranges::any_of(last_, [&](const auto& other) {
           return other.second && Has(other.second->imported, symbol);
         });
}

}  // namespace lockstep
