#include "admin/actions/safe_defaults.h"

#include <algorithm>
#include <string>

#include "admin/actions/admin_error.h"
#include "base/limits.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

void RejectIf(bool is_unsafe, ParameterReader& reader, const std::string& reason) {
  if (is_unsafe && reader.rules() >= kRulesOfSolvency) {
    reader.Fail(MakeAdminError(AdminErrorKind::kUnsafeParameters, reason));
  }
}

}  // namespace

FilterInfo DefaultFilters(std::string_view symbol, std::uint32_t rules) {
  FilterInfo filters;
  if (rules < kRulesOfSolvency) {
    return filters;
  }
  filters.max_open_orders = 200;
  if (IsContractName(symbol)) {
    // The band is relative to the mark price, and limits only prices that are worse for the trader.
    filters.bid_multiplier_up_ppm = 1'150'000;
    filters.ask_multiplier_down_ppm = 850'000;
    return filters;
  }
  filters.bid_multiplier_up_ppm = filters.ask_multiplier_up_ppm = 5'000'000;
  filters.bid_multiplier_down_ppm = filters.ask_multiplier_down_ppm = 200'000;
  filters.limits.max_trigger_orders = 20;
  filters.limits.max_icebergs = 20;
  filters.limits.max_order_lists = 20;
  return filters;
}

void CheckSafeFees(ParameterReader& reader, std::int32_t maker_ppm, std::int32_t taker_ppm) {
  RejectIf(maker_ppm + taker_ppm < 0, reader,
           "a rebate must not be above the other side's fee, from which it is paid");
}

void CheckSafeTiers(ParameterReader& reader, const TierRows& tiers, std::int32_t maker_ppm,
                    std::int32_t taker_ppm) {
  RejectIf(std::max(maker_ppm, taker_ppm) >= tiers.front().maintenance_ppm, reader,
           "the fees must be below the first tier's maintenance rate, or a healthy position may be "
           "unable to pay its closing fee");
  for (const TierRow& tier : tiers) {
    RejectIf(std::int64_t{tier.max_leverage} * tier.maintenance_ppm >= limits::kPpm, reader,
             "at a leverage of " + std::to_string(tier.max_leverage) +
                 ", the initial margin is not above the tier's maintenance rate");
  }
}

std::int64_t SafeFundingCap(std::int64_t cap, const TierRows& tiers, std::uint32_t rules) {
  return rules < kRulesOfSolvency ? cap
                                  : std::min(cap, MaxFundingRateOf(tiers.front().maintenance_ppm));
}

}  // namespace lockstep
