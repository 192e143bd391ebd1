#include "apps/deploy/layout/market_terms.h"

#include <cstddef>

#include "protocol/decimal.h"

namespace lockstep::setup {

Status CheckTerms(const MarketTerms& terms) {
  constexpr std::size_t kMaxSymbolLength = 16;
  const std::string symbol = terms.Symbol();
  if (terms.base.empty() || terms.quote.empty() || terms.base == terms.quote ||
      symbol.size() > kMaxSymbolLength ||
      symbol.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != std::string::npos) {
    return {
        StatusCode::kInvalidArgument,
        "name two different assets in capitals and digits, with at most 16 characters together"};
  }
  std::int64_t notional = 0;
  if (ParseDecimal(terms.min_notional, kNewAssetScale, notional) != DecimalError::kNone ||
      notional < 0 || notional > std::int64_t{1'000'000'000} * 100'000'000) {
    return {StatusCode::kInvalidArgument,
            "the minimum notional must be an amount from 0 to 1000000000"};
  }
  const auto parse_fee = [](const std::string& text, std::int64_t& ppm) {
    return ParseDecimal(text, 6, ppm) == DecimalError::kNone && ppm > -1'000'000 && ppm < 1'000'000;
  };
  std::int64_t maker_ppm = 0;
  std::int64_t taker_ppm = 0;
  if (!parse_fee(terms.maker_fee, maker_ppm) || !parse_fee(terms.taker_fee, taker_ppm) ||
      maker_ppm + taker_ppm < 0) {
    return {StatusCode::kInvalidArgument,
            "a fee must be a fraction with up to 6 decimals, such as 0.001, and a rebate must not "
            "exceed the other side's fee"};
  }
  return Status::Ok();
}

}  // namespace lockstep::setup
