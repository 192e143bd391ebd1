// The exchange's assets and symbols, built from its events. A reader of the event ring uses them to
// turn names into ids and integers into decimals.
//
// Reads RulesActivated, AssetDefinition, SymbolDefinition, ContractDefinition and FeeTier, from images and live; the newest
// definition of each id counts.
// Threads: one. Each reader of the ring has its own ReferenceData.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/contracts.h"
#include "protocol/symbol_limits.h"

namespace lockstep {

struct AssetInfo {
  AssetId id;
  std::string name;
  int scale = 0;
};

// 0 switches a filter off. Prices are in ticks, quantities in lots, notionals in quote units,
// multipliers in parts per million.
struct FilterInfo {
  std::int64_t min_price = 0;
  std::int64_t max_price = 0;
  std::int64_t tick_multiple = 0;
  std::int64_t min_quantity = 0;
  std::int64_t max_quantity = 0;
  std::int64_t lot_multiple = 0;
  std::int64_t min_notional = 0;
  std::int64_t max_notional = 0;
  std::uint32_t bid_multiplier_up_ppm = 0;
  std::uint32_t bid_multiplier_down_ppm = 0;
  std::uint32_t ask_multiplier_up_ppm = 0;
  std::uint32_t ask_multiplier_down_ppm = 0;
  std::uint32_t max_open_orders = 0;
  std::uint32_t price_range_ppm = 0;
  SymbolLimits limits{};  // for each account
};

// What a perpetual contract has besides its symbol.
struct PerpetualInfo {
  TierRows tiers{};
  int funding_hours = 0;
  std::int64_t funding_cap = 0;  // in 1e-8, as the interest
  std::int64_t funding_interest = 0;
  std::int32_t liquidation_fee_ppm = 0;
  std::int64_t closes_ns = 0;  // 0: it is not delisted
};

struct SymbolInfo {
  SymbolId id;
  std::string name;  // "BTCUSDT"
  AssetInfo base;
  AssetInfo quote;
  int price_scale = 0;     // a tick is 10^-price_scale of the quote asset
  int quantity_scale = 0;  // a lot is 10^-quantity_scale of the base asset
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  sbe::TradingStatus::Value status = sbe::TradingStatus::NONE;
  FilterInfo filters;
  std::optional<PerpetualInfo> perpetual = std::nullopt;
};

// The fees of accounts that have traded this much. §17 of docs/matching.md has the rules.
struct FeeTierInfo {
  int tier = 0;
  AssetInfo asset;          // in which volume counts
  std::int64_t volume = 0;  // in its whole units
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
};

class ReferenceData {
 public:
  // `message`: any event with its message header. Events that define nothing are ignored.
  void Apply(std::span<const std::byte> message);

  // Null: unknown. The address stays the same during the life of this object; later definitions
  // change the value there.
  [[nodiscard]] const SymbolInfo* FindSymbol(SymbolId id) const;
  [[nodiscard]] const SymbolInfo* FindSymbol(std::string_view name) const;
  [[nodiscard]] const AssetInfo* FindAsset(AssetId id) const;
  [[nodiscard]] const AssetInfo* FindAsset(std::string_view name) const;

  // The quote asset of all perpetual contracts. Null: there is none.
  [[nodiscard]] const AssetInfo* FindContractMoney() const { return FindAsset(contract_money_); }

  // The rules number of the log (protocol/rules.h).
  [[nodiscard]] std::uint32_t rules() const { return rules_; }

  // Ordered by id.
  [[nodiscard]] const std::map<SymbolId, SymbolInfo>& symbols() const { return symbols_; }
  [[nodiscard]] const std::map<AssetId, AssetInfo>& assets() const { return assets_; }
  [[nodiscard]] const std::map<int, FeeTierInfo>& fee_tiers() const { return fee_tiers_; }

 private:
  std::uint32_t rules_ = 0;
  AssetId contract_money_;
  std::map<AssetId, AssetInfo> assets_;
  std::map<SymbolId, SymbolInfo> symbols_;
  std::map<std::string, SymbolId, std::less<>> symbol_of_name_;
  std::map<int, FeeTierInfo> fee_tiers_;
};

}  // namespace lockstep
