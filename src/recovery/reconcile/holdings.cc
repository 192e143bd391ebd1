#include "recovery/reconcile/holdings.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/decimal.h"
#include "protocol/timeline/timeline.h"
#include "recovery/reconcile/comparison.h"
#include "recovery/reconcile/fact_index.h"

namespace lockstep {
namespace {

using UnitsByAsset = std::map<std::uint32_t, std::int64_t>;

// Returns the asset's id and the units, rounded down.
std::optional<std::pair<std::uint32_t, std::int64_t>> ParseFunds(const ClusterFacts& custodian,
                                                                 const std::string& name,
                                                                 const std::string& amount) {
  const TimelineFact* const asset = FindAssetFact(custodian, name);
  ExactAmount exact;
  if (asset == nullptr ||
      ParseExactAmount(amount, static_cast<int>(asset->detail), exact) != DecimalError::kNone) {
    return std::nullopt;
  }
  return std::pair(asset->asset, exact.units);
}

void AddUnits(UnitsByAsset& sums, std::uint32_t asset, std::int64_t units) {
  const auto bounded = [](std::int64_t value) {
    return std::clamp(value, -limits::kMaxAmount, limits::kMaxAmount);
  };
  sums[asset] = bounded(sums[asset] + bounded(units));
}

Result<UnitsByAsset> HeldUnits(const ClusterFacts& custodian, const CustodyRecord& record) {
  UnitsByAsset held;
  for (const auto& [name, amount] : record.holdings) {
    const auto funds = ParseFunds(custodian, name, amount);
    if (!funds) {
      return Error(StatusCode::kInvalidArgument,
                   fmt::format("the holding of {} needs a known asset and an amount", name));
    }
    AddUnits(held, funds->first, funds->second);
  }
  return held;
}

// What the custody must hold at least.
UnitsByAsset BookedUnits(std::span<const ClusterFacts> clusters) {
  using Kind = sbe::TimelineRowKind;
  UnitsByAsset booked;
  std::vector<FactIndex> indexes(clusters.begin(), clusters.end());
  for (FactIndex& cluster : indexes) {
    for (const TimelineFact& fact : cluster.facts().rows) {
      const bool may_be_paid = fact.kind == Kind::WITHDRAWAL &&
                               fact.state == sbe::PaymentState::CLAIMED &&
                               fact.detail != kParkingClaimant;
      if (fact.kind == Kind::ASSET) {
        AddUnits(booked, fact.asset, fact.amount);
      } else if (may_be_paid || fact.kind == Kind::SHORTFALL) {
        AddUnits(booked, fact.asset, -fact.amount);
      }
    }
    // Both clusters count a credited transfer until its source has ended it.
    for (FactIndex& target : indexes) {
      const ChannelEnd& arrivals = target.End(cluster, 0, false);
      for (const auto& [number, open] : cluster.End(target, 0, true).pending) {
        if (number <= arrivals.last && !arrivals.pending.contains(number)) {
          AddUnits(booked, open.asset, -open.amount);
        }
      }
    }
  }
  return booked;
}

}  // namespace

Status ValidateHoldings(const ClusterFacts& custodian, const CustodyRecord& record) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto held, HeldUnits(custodian, record));
  for (const TimelineFact& fact : custodian.rows) {
    if (fact.kind == sbe::TimelineRowKind::WITHDRAWAL && fact.detail == kParkingClaimant &&
        !held.empty() && !held.contains(fact.asset)) {
      return {StatusCode::kInvalidArgument,
              fmt::format("the custody's record has no holding for withdrawal {} of {}",
                          fact.number, DescribeFunds({&custodian, 1}, fact.asset, fact.amount))};
    }
  }
  return Status::Ok();
}

Status CheckHoldings(std::span<const ClusterFacts> clusters, const ClusterFacts& custodian,
                     const CustodyRecord& record,
                     std::span<const CustodyRecord::Deposit> uncredited) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto held, HeldUnits(custodian, record));
  UnitsByAsset booked = BookedUnits(clusters);
  // As a surplus, they would hide a missing withdrawal.
  for (const CustodyRecord::Deposit& deposit : uncredited) {
    if (const auto funds = ParseFunds(custodian, deposit.asset, deposit.amount)) {
      AddUnits(booked, funds->first, funds->second);
    }
  }
  std::string lacking;
  for (const auto& [asset, units] : held) {
    if (units < booked[asset]) {
      lacking +=
          (lacking.empty() ? "" : " and ") + DescribeFunds(clusters, asset, booked[asset] - units);
    }
  }
  if (lacking.empty()) {
    return Status::Ok();
  }
  return {StatusCode::kInvalidArgument,
          "the custody holds " + lacking +
              " less than the books, so its record may lack a paid withdrawal. Export it again. "
              "If you know another cause, such as a manual credit, add that amount to the holding"};
}

}  // namespace lockstep
