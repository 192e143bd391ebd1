// The fees that an account pays, in the dialect's JSON.
#pragma once

#include <cstdint>
#include <string>

#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Fees are in parts per million: a fraction with six decimals.
inline constexpr int kPpmScale = 6;

// What applies to one account only: the engine's AccountTerms.
struct TermsInfo {
  int tier = 0;                    // 0: none
  std::int64_t volume = 0;         // of the 30 days before today, in whole units
  std::int32_t maker_fee_ppm = 0;  // of the tier, or the account's own
  std::int32_t taker_fee_ppm = 0;
  bool has_own_fees = false;
  std::uint32_t trade_group = 0;  // 0: none
};

struct FeesOnSymbol {
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
};
[[nodiscard]] FeesOnSymbol FeesOf(const SymbolInfo& symbol, const TermsInfo& terms);

// The answer of account/commission.
void WriteCommission(std::string& out, const SymbolInfo& symbol, const TermsInfo& terms);

// One element of asset/tradeFee: the same rates.
void WriteTradeFee(JsonWriter& json, const SymbolInfo& symbol, const TermsInfo& terms);

// The answer of order/test with computeCommissionRates.
void WriteOrderCommission(std::string& out, const SymbolInfo& symbol, const TermsInfo& terms);

}  // namespace lockstep
