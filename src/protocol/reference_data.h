// The exchange's assets and symbols, built from its events. A reader of the event ring uses them to
// turn names into ids and integers into decimals.
//
// Reads RulesActivated, AssetDefinition, SymbolDefinition, ContractDefinition, FeeTier and
// CustodyTerms, NetworkRules, from images and live events. The latest definition of each id wins.
// Threads: single-threaded. Each reader of the ring has its own ReferenceData.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/contracts.h"
#include "protocol/custody.h"
#include "protocol/symbol_limits.h"

namespace lockstep {

struct AssetInfo {
  AssetId id;
  std::string name;
  int scale = 0;
};

// 0 disables a filter. Prices are in ticks, quantities in lots, notionals in quote units, and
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
  SymbolLimits limits{};  // per account
};

// The fields that a perpetual contract adds to its symbol.
struct PerpetualInfo {
  TierRows tiers{};
  int funding_hours = 0;
  std::int64_t funding_cap = 0;  // in 1e-8, like funding_interest
  std::int64_t funding_interest = 0;
  std::int32_t liquidation_fee_ppm = 0;
  std::int64_t closes_ns = 0;  // 0: not being delisted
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
  std::uint64_t revision = 0;  // ReferenceData::revision() after its last change
  std::int64_t delist_ns = 0;  // when a spot symbol was or will be delisted; 0: never

  [[nodiscard]] bool IsDelistedAt(std::int64_t now_ns) const {
    return delist_ns != 0 && delist_ns <= now_ns && status == sbe::TradingStatus::CLOSED;
  }
};

// The fees for accounts that have traded at least `volume`. See §17 of docs/reference/matching.md.
struct FeeTierInfo {
  int tier = 0;
  AssetInfo asset;          // the asset that volume is measured in
  std::int64_t volume = 0;  // in whole units of that asset
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
};

class ReferenceData {
 public:
  // `message`: any event with its message header. Events that define nothing are ignored.
  void Apply(std::span<const std::byte> message);

  // These return null for an unknown id or name. Pointers stay valid for the lifetime of this
  // object; later definitions update the value in place.
  [[nodiscard]] const SymbolInfo* FindSymbol(SymbolId id) const;
  [[nodiscard]] const SymbolInfo* FindSymbol(std::string_view name) const;
  [[nodiscard]] const AssetInfo* FindAsset(AssetId id) const;
  // Also finds an asset by a former name.
  [[nodiscard]] const AssetInfo* FindAsset(std::string_view name) const;
  // Oldest first. Valid until the next Apply.
  [[nodiscard]] std::span<const std::string> FormerNames(AssetId id) const;

  // Returns the quote asset shared by all perpetual contracts, or null if there is no contract.
  [[nodiscard]] const AssetInfo* FindMarginAsset() const { return FindAsset(margin_asset_); }

  // The rules number of the log (protocol/rules.h).
  [[nodiscard]] std::uint32_t rules() const { return rules_; }

  // Grows whenever a symbol or the rules change. New rules count as a change of every symbol.
  [[nodiscard]] std::uint64_t revision() const { return revision_; }

  // Ordered by id.
  [[nodiscard]] const std::map<SymbolId, SymbolInfo>& symbols() const { return symbols_; }
  [[nodiscard]] const std::map<AssetId, AssetInfo>& assets() const { return assets_; }
  [[nodiscard]] const std::map<int, FeeTierInfo>& fee_tiers() const { return fee_tiers_; }
  // In order of creation. An asset's first network is its default.
  [[nodiscard]] const std::vector<NetworkTerms>& custody_terms() const { return custody_terms_; }
  // An empty `network` selects the default. The result is null, or valid until the next Apply.
  [[nodiscard]] const NetworkTerms* FindTerms(AssetId asset, std::string_view network) const;
  // Returns `terms` with the strictest limits of all its asset's networks.
  [[nodiscard]] NetworkTerms WithAssetLimits(NetworkTerms terms) const;
  // Rules that no operator has set have their default values.
  [[nodiscard]] NetworkRules RulesOf(AssetId asset, const NetworkName& network) const;

 private:
  void DefineAsset(std::span<const std::byte> message);
  void SetTerms(const NetworkTerms& terms);

  std::uint64_t revision_ = 0;
  std::uint32_t rules_ = 0;
  AssetId margin_asset_;
  std::map<AssetId, AssetInfo> assets_;
  std::map<SymbolId, SymbolInfo> symbols_;
  std::map<std::string, SymbolId, std::less<>> symbol_by_name_;
  std::map<std::string, AssetId, std::less<>> asset_by_name_;
  std::map<AssetId, std::vector<std::string>> former_names_;
  std::map<int, FeeTierInfo> fee_tiers_;
  std::vector<NetworkTerms> custody_terms_;
  std::map<std::string, std::map<std::uint32_t, NetworkRules::OfAsset>> funds_by_network_;
  std::map<std::string, NetworkRules::OfAddresses> addresses_by_network_;
  std::multimap<std::uint32_t, std::size_t> terms_by_asset_;  // indexes into custody_terms_
};

}  // namespace lockstep
