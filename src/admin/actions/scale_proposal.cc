#include "admin/actions/scale_proposal.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "admin/actions/ceilings.h"
#include "base/limits.h"
#include "base/status.h"
#include "protocol/contracts.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

// The alert fires at half of a ceiling, so even the whole supply stays below the alert.
constexpr double kHeadroom = 2;
// What customers may deposit of an asset whose supply is unknown.
constexpr double kWantedUsd = 1e10;
constexpr double kMinCeilingUsd = 1e7;
constexpr double kMaxQuotePerStep = 1;
constexpr int kWantedPriceDigits = 6;
// Some clients read only eight decimals, so a price gets more only to keep this many digits.
constexpr int kMinPriceDigits = 4;

std::unexpected<Status> Refusal(std::string reason) {
  return Error(StatusCode::kInvalidArgument, std::move(reason));
}

// Returns 0 for empty text.
Result<double> ParseEstimate(std::string_view name, std::string_view text) {
  double value = 0;
  if (text.empty()) {
    return value;
  }
  const auto [end, error] = std::from_chars(text.begin(), text.end(), value);
  const bool is_in_range = value >= 1e-30 && value <= 1e40;
  if (error != std::errc() || end != text.end() || !is_in_range) {
    return Refusal(fmt::format(
        "the {} must be a positive number without separators, such as 0.25 or 5.9e14", name));
  }
  return value;
}

// Returns the decimals that multiples of an increment need; nullopt for empty text and for 0.
Result<std::optional<int>> DecimalsOf(std::string_view name, std::string_view text) {
  std::int64_t units = 0;
  if (!text.empty() &&
      (text.starts_with('-') || ParseDecimal(text, 0, units) == DecimalError::kMalformed)) {
    return Refusal(fmt::format("the {} must be a plain decimal, such as 0.001", name));
  }
  if (text.find_first_of("123456789") == std::string_view::npos) {
    return std::nullopt;
  }
  const std::size_t point = text.find('.');
  return point == std::string_view::npos ? 0 : static_cast<int>(text.find_last_not_of('0') - point);
}

int LargestScaleFor(double amount) {
  int scale = limits::kMaxScale;
  while (scale > 0 && AssetCeiling(scale).Estimate() < amount) {
    --scale;
  }
  return scale;
}

int PriceScaleFor(double price, int max_scale) {
  const int whole_digits = static_cast<int>(std::floor(std::log10(price))) + 1;
  const int usual = std::min(kWantedPriceDigits - whole_digits, limits::kMaxScale);
  return std::clamp(std::max(usual, kMinPriceDigits - whole_digits), 0, max_scale);
}

// The largest price scale beside this quantity scale.
int PriceScaleLimit(const SymbolFacts& facts, int quantity_scale) {
  return facts.is_contract ? kContractScale - quantity_scale
                           : MaxPriceScale(facts.rules, facts.quote_scale, quantity_scale);
}

// Needs no rounding if that leaves a step small enough. With a fiat quote asset it seldom does.
int QuantityScaleFor(const SymbolFacts& facts, double price, int price_scale) {
  int scale = std::clamp(facts.quote_scale - price_scale, 0, facts.base_scale);
  // Without a price, only the finest step is sure to be small enough.
  const auto is_coarse = [&] {
    return price == 0 ? facts.quote_scale < limits::kMaxScale
                      : price / std::pow(10, scale) > kMaxQuotePerStep;
  };
  while (scale < facts.base_scale && price_scale <= PriceScaleLimit(facts, scale + 1) &&
         is_coarse()) {
    ++scale;
  }
  return scale;
}

Status CheckScales(const SymbolFacts& facts, const SymbolScales& scales) {
  std::string reason;
  if (facts.is_contract && scales.quote != kContractScale) {
    reason = fmt::format("a contract's quote asset needs scale {}", kContractScale);
  } else if (scales.quantity > scales.base) {
    reason = fmt::format("a quantity would have {} decimals, but the base asset has only {}",
                         scales.quantity, scales.base);
  } else if (scales.price > PriceScaleLimit(facts, 0)) {
    reason = fmt::format("a price would have {} decimals, but it can have only {}", scales.price,
                         PriceScaleLimit(facts, 0));
  } else if (const int limit = PriceScaleLimit(facts, scales.quantity); scales.price > limit) {
    reason = fmt::format(
        "a price and a quantity would have {} decimals together, but they can have only {}: choose "
        "a larger tick size or step size",
        scales.price + scales.quantity, limit + scales.quantity);
  }
  return reason.empty() ? Status::Ok() : Status(StatusCode::kInvalidArgument, reason);
}

Status CheckPrice(const SymbolFacts& facts, double price, const SymbolCeilings& ceilings) {
  const double tick = std::max(ceilings.min_tick_size.Estimate(),
                               ParseEstimate("tick size", facts.tick_size).value_or(0));
  if (price < tick) {
    return {StatusCode::kInvalidArgument,
            fmt::format("the price {} is below one tick: choose a finer tick size, or list the "
                        "asset in thousands or millions",
                        facts.price)};
  }
  if (price > ceilings.max_price.Estimate()) {
    return {StatusCode::kInvalidArgument,
            fmt::format("64 bits hold a price of at most {} at these scales, less than {}",
                        ceilings.max_price.Text(), facts.price)};
  }
  return Status::Ok();
}

}  // namespace

Result<int> ProposeAssetScale(const AssetFacts& facts) {
  LOCKSTEP_ASSIGN_OR_RETURN(const double supply, ParseEstimate("supply", facts.supply));
  LOCKSTEP_ASSIGN_OR_RETURN(const double price, ParseEstimate("price", facts.usd_price));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto step, DecimalsOf("step size", facts.step_size));
  const int min_scale = step.value_or(0);
  if (const int max_scale = facts.scale.value_or(limits::kMaxScale); min_scale > max_scale) {
    return Refusal(fmt::format("the step size has {} decimals, but the asset can have only {}",
                               min_scale, max_scale));
  }
  const auto amount_worth = [&](double usd) {
    return supply != 0 || price == 0 ? supply : usd / price;
  };
  const int proposed = LargestScaleFor(kHeadroom * amount_worth(kWantedUsd));
  const int scale = facts.scale.value_or(std::max(proposed, min_scale));
  const double needed = amount_worth(kMinCeilingUsd);
  if (AssetCeiling(scale).Estimate() >= needed) {
    return scale;
  }
  return Refusal(fmt::format(
      "with {} decimals, 64 bits hold {} for all accounts together, which is {}: {}", scale,
      AssetCeiling(scale).Text(),
      supply != 0 ? fmt::format("less than the supply of {}", GroupedDecimal(facts.supply))
                  : fmt::format("worth only {:.0f} USD", CeilingInUsd(facts.usd_price, scale)),
      AssetCeiling(0).Estimate() < needed
          ? "list the asset in thousands or millions"
          : fmt::format("choose scale {}, and no finer step size", proposed)));
}

double CeilingInUsd(std::string_view usd_price, int scale) {
  return ParseEstimate("price", usd_price).value_or(0) * AssetCeiling(scale).Estimate();
}

Result<SymbolScales> ProposeSymbolScales(const SymbolFacts& facts) {
  LOCKSTEP_ASSIGN_OR_RETURN(const double price, ParseEstimate("price", facts.price));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto tick, DecimalsOf("tick size", facts.tick_size));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto step, DecimalsOf("step size", facts.step_size));
  std::optional<int> price_scale = facts.price_scale ? facts.price_scale : tick;
  const std::optional<int> quantity_scale = facts.quantity_scale ? facts.quantity_scale : step;
  if (!price_scale && price == 0) {
    return Refusal("give a price scale, a tick size or a price");
  }
  if (!price_scale) {
    const int max_scale = PriceScaleLimit(facts, quantity_scale.value_or(0));
    price_scale = PriceScaleFor(price, std::max(max_scale, 0));
  }
  const SymbolScales scales{
      .base = facts.base_scale,
      .quote = facts.quote_scale,
      .price = *price_scale,
      .quantity = quantity_scale.value_or(QuantityScaleFor(facts, price, *price_scale))};
  LOCKSTEP_RETURN_IF_ERROR(CheckScales(facts, scales));
  if (price != 0) {
    LOCKSTEP_RETURN_IF_ERROR(CheckPrice(facts, price, CeilingsOf(scales, facts.is_contract)));
  }
  return scales;
}

}  // namespace lockstep
