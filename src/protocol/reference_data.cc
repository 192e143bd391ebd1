#include "protocol/reference_data.h"

#include <string.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/contracts.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/symbol_limits.h"

namespace lockstep {
namespace {

std::string NameInField(const char* name, std::size_t capacity) {
  return {name, ::strnlen(name, capacity)};
}

FilterInfo FiltersOf(sbe::SymbolFilters& filters) {
  return {.min_price = filters.minPrice(),
          .max_price = filters.maxPrice(),
          .tick_multiple = filters.tickMultiple(),
          .min_quantity = filters.minQuantity(),
          .max_quantity = filters.maxQuantity(),
          .lot_multiple = filters.lotMultiple(),
          .min_notional = filters.minNotional(),
          .max_notional = filters.maxNotional(),
          .bid_multiplier_up_ppm = filters.bidMultiplierUpPpm(),
          .bid_multiplier_down_ppm = filters.bidMultiplierDownPpm(),
          .ask_multiplier_up_ppm = filters.askMultiplierUpPpm(),
          .ask_multiplier_down_ppm = filters.askMultiplierDownPpm(),
          .max_open_orders = filters.maxOpenOrders(),
          .price_range_ppm = filters.priceRangePpm(),
          .limits = {}};
}

}  // namespace

void ReferenceData::Apply(std::span<const std::byte> message) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  if (template_id == sbe::AssetDefinition::sbeTemplateId()) {
    DefineAsset(message);
  } else if (template_id == sbe::SymbolDefinition::sbeTemplateId()) {
    auto definition = Decode<sbe::SymbolDefinition>(message);
    const SymbolId id(definition.symbol());
    SymbolInfo& symbol = symbols_[id];
    symbol.id = id;
    symbol.revision = ++revision_;
    symbol.name = NameInField(definition.name(), sbe::SymbolDefinition::nameLength());
    // An asset is defined before the first symbol that uses it.
    symbol.base = assets_[AssetId(definition.baseAsset())];
    symbol.quote = assets_[AssetId(definition.quoteAsset())];
    symbol.price_scale = definition.priceScale();
    symbol.quantity_scale = definition.quantityScale();
    symbol.maker_fee_ppm = definition.makerFeePpm();
    symbol.taker_fee_ppm = definition.takerFeePpm();
    symbol.status = definition.status();
    symbol.filters = FiltersOf(definition.filters());
    symbol.filters.limits = LimitsOf(message);
    symbol.delist_ns = DelistNsOf(message);
    symbol_by_name_[symbol.name] = id;
  } else if (template_id == sbe::ContractDefinition::sbeTemplateId()) {
    auto definition = Decode<sbe::ContractDefinition>(message);
    if (const auto symbol = symbols_.find(SymbolId(definition.symbol()));
        symbol != symbols_.end()) {
      symbol->second.perpetual =
          PerpetualInfo{.tiers = RowsFrom<TierRows>(std::as_const(definition).tiers()),
                        .funding_hours = definition.fundingHours(),
                        .funding_cap = definition.fundingCap(),
                        .funding_interest = definition.fundingInterest(),
                        .liquidation_fee_ppm = definition.liquidationFeePpm(),
                        .closes_ns = definition.closesNs()};
      symbol->second.revision = ++revision_;
      margin_asset_ = symbol->second.quote.id;
    }
  } else if (template_id == sbe::RulesActivated::sbeTemplateId()) {
    rules_ = Decode<sbe::RulesActivated>(message).rules();
    ++revision_;
    for (auto& [id, symbol] : symbols_) {
      symbol.revision = revision_;
    }
  } else if (template_id == sbe::CustodyTerms::sbeTemplateId()) {
    SetTerms(TakeNetworkTerms(Decode<sbe::CustodyTerms>(message)));
  } else if (template_id == sbe::NetworkRules::sbeTemplateId()) {
    const auto [funds, addresses] = TakeNetworkRules(Decode<sbe::NetworkRules>(message));
    const std::string network(funds.network.view());
    funds_by_network_[network][funds.asset] = funds;
    addresses_by_network_[network] = addresses;
  } else if (template_id == sbe::FeeTier::sbeTemplateId()) {
    const auto tier = Decode<sbe::FeeTier>(message);
    const AssetId asset(tier.asset());
    if (!fee_tiers_.empty() && fee_tiers_.begin()->second.asset.id != asset) {
      fee_tiers_.clear();
    }
    fee_tiers_.erase(tier.tier());
    if (tier.volume() != 0) {
      fee_tiers_[tier.tier()] = {.tier = tier.tier(),
                                 .asset = assets_[asset],
                                 .volume = tier.volume(),
                                 .maker_fee_ppm = tier.makerFeePpm(),
                                 .taker_fee_ppm = tier.takerFeePpm()};
    }
  }
}

void ReferenceData::DefineAsset(std::span<const std::byte> message) {
  auto definition = Decode<sbe::AssetDefinition>(message);
  const AssetId id(definition.asset());
  const std::string name = NameInField(definition.name(), sbe::AssetDefinition::nameLength());
  const auto add_former = [&](const std::string& former) {
    if (std::ranges::count(FormerNames(id), former) == 0) {
      former_names_[id].push_back(former);
    }
  };
  asset_by_name_[name] = id;
  if (definition.reserved8() != 0) {
    add_former(name);
    return;
  }
  AssetInfo& asset = assets_[id];
  const std::string before = asset.name;
  asset = {.id = id, .name = name, .scale = definition.scale()};
  if (before.empty() || before == name) {
    return;
  }
  add_former(before);
  std::erase(former_names_[id], name);
  for (auto& [symbol_id, symbol] : symbols_) {
    if (symbol.base.id == id || symbol.quote.id == id) {
      (symbol.base.id == id ? symbol.base : symbol.quote) = asset;
      symbol.revision = ++revision_;
    }
  }
  for (auto& [number, tier] : fee_tiers_) {
    tier.asset = assets_[tier.asset.id];
  }
}

std::span<const std::string> ReferenceData::FormerNames(AssetId id) const {
  const auto found = former_names_.find(id);
  return found == former_names_.end() ? std::span<const std::string>() : found->second;
}

const SymbolInfo* ReferenceData::FindSymbol(SymbolId id) const {
  const auto found = symbols_.find(id);
  return found == symbols_.end() ? nullptr : &found->second;
}

const SymbolInfo* ReferenceData::FindSymbol(std::string_view name) const {
  const auto found = symbol_by_name_.find(name);
  return found == symbol_by_name_.end() ? nullptr : FindSymbol(found->second);
}

void ReferenceData::SetTerms(const NetworkTerms& terms) {
  for (auto [entry, end] = terms_by_asset_.equal_range(terms.asset); entry != end; ++entry) {
    if (NetworkTerms& known = custody_terms_[entry->second]; known.network == terms.network) {
      known = terms;
      return;
    }
  }
  terms_by_asset_.emplace(terms.asset, custody_terms_.size());
  custody_terms_.push_back(terms);
}

const NetworkTerms* ReferenceData::FindTerms(AssetId asset, std::string_view network) const {
  for (auto [entry, end] = terms_by_asset_.equal_range(asset.value()); entry != end; ++entry) {
    const NetworkTerms& terms = custody_terms_[entry->second];
    if (network.empty() || terms.network.view() == network) {
      return &terms;
    }
  }
  return nullptr;
}

NetworkTerms ReferenceData::WithAssetLimits(NetworkTerms terms) const {
  for (auto [entry, end] = terms_by_asset_.equal_range(terms.asset); entry != end; ++entry) {
    TightenLimits(terms, custody_terms_[entry->second]);
  }
  return terms;
}

NetworkRules ReferenceData::RulesOf(AssetId asset, const NetworkName& network) const {
  NetworkRules rules{.funds = {.asset = asset.value(), .network = network}};
  const auto known = funds_by_network_.find(std::string(network.view()));
  if (known != funds_by_network_.end()) {
    rules.addresses = addresses_by_network_.at(known->first);
    if (const auto funds = known->second.find(asset.value()); funds != known->second.end()) {
      rules.funds = funds->second;
    }
  }
  return rules;
}

const AssetInfo* ReferenceData::FindAsset(AssetId id) const {
  const auto found = assets_.find(id);
  return found == assets_.end() ? nullptr : &found->second;
}

const AssetInfo* ReferenceData::FindAsset(std::string_view name) const {
  const auto found = asset_by_name_.find(name);
  return found == asset_by_name_.end() ? nullptr : FindAsset(found->second);
}

}  // namespace lockstep
