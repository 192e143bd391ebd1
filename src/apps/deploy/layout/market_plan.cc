#include "apps/deploy/layout/market_plan.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"
#include "apps/deploy/layout/market_terms.h"
#include "client/routing/partition_map.h"

namespace lockstep::setup {
namespace {

// The insurance funds' accounts count down from the first id of the Auth service.
constexpr std::int64_t kFirstUserAccount = 10'001;

AdminWords CreateAssetWords(const std::string& name, const LiveAsset& asset) {
  return {"asset", "create", name, "--scale=" + std::to_string(asset.scale),
          "--id=" + std::to_string(asset.id)};
}

AdminWords CreateSymbolWords(const PlannedMarket& market, std::int64_t id) {
  const MarketTerms& terms = market.terms;
  return {"symbol",
          "create",
          market.Symbol(),
          "--base=" + terms.base,
          "--quote=" + terms.quote,
          "--price-scale=" + std::to_string(terms.price_scale),
          "--quantity-scale=" + std::to_string(terms.quantity_scale),
          "--min-notional=" + terms.min_notional,
          "--maker-fee=" + terms.maker_fee,
          "--taker-fee=" + terms.taker_fee,
          "--id=" + std::to_string(id)};
}

std::string FeedsOption(const PlannedMarket& market, const ExchangeDirectory& exchange) {
  std::string feeds;
  for (std::size_t feed = 0; feed < market.feeds.size(); ++feed) {
    const auto key = exchange.service_keys.find(FeedKeyName(market, feed));
    feeds += (feeds.empty() ? "" : ",") +
             (key == exchange.service_keys.end() ? "NEW" : key->second.account) +
             (market.feeds[feed].is_own ? ":1:own" : "");
  }
  return "--feeds=" + feeds;
}

}  // namespace

std::vector<AdminWords> MapCommands(const Layout& layout, const LiveState& live) {
  std::vector<AdminWords> commands;
  if (!layout.HasCoordinators()) {
    return commands;
  }
  for (const PlannedCluster& cluster : layout.clusters) {
    AdminWords words = {"cluster", "set", cluster.name};
    std::vector<PartitionNode> nodes;
    for (const PlannedHost& host : layout.MembersOf(cluster.name)) {
      words.push_back(host.Url("https", kRestPort) + "/" + host.Url("", kBinaryPort));
      nodes.push_back(
          NodeAt(host.member, host.Url("", kRestPort), host.Url("", kBinaryPort), true));
    }
    const PartitionCluster* const listed = live.map.FindCluster(cluster.name);
    if (listed == nullptr || listed->nodes != nodes) {
      commands.push_back(std::move(words));
    }
  }
  // Custody comes last, so an interrupted first run is recognised and repeated.
  if (!live.map.custody_cluster.empty()) {
    return commands;
  }
  for (const auto& [name, asset] : live.assets) {
    commands.push_back(CreateAssetWords(name, asset));
  }
  for (const auto& [name, id] : live.symbol_ids) {
    if (live.map.FindSymbol(name) == nullptr) {
      commands.push_back(
          {"symbol", "place", name, "--id=" + std::to_string(id), "--cluster=" + layout.home()});
    }
  }
  commands.push_back({"cluster", "custody", layout.home()});
  return commands;
}

std::vector<AdminWords> MarketCommands(const Layout& layout, const Layout& applied,
                                       const ExchangeDirectory& exchange, const LiveState& live) {
  std::map<std::string, LiveAsset> assets = live.assets;
  std::map<std::string, std::int64_t> ids = live.symbol_ids;
  for (const PlacedSymbol& symbol : live.map.symbols) {
    ids[symbol.symbol] = symbol.id;
  }
  std::int64_t last_asset = 0;
  for (const auto& [name, asset] : assets) {
    last_asset = std::max(last_asset, asset.id);
  }
  std::int64_t last_symbol = 0;
  for (const auto& [name, id] : ids) {
    last_symbol = std::max(last_symbol, id);
  }

  std::vector<AdminWords> commands;
  for (const PlannedMarket& market : layout.markets) {
    const std::string symbol = market.Symbol();
    for (const std::string& name : {market.terms.base, market.terms.quote}) {
      if (!assets.contains(name) && std::ranges::count(live.former_assets, name) == 0) {
        assets[name] = {.id = ++last_asset, .scale = kNewAssetScale};
        commands.push_back(CreateAssetWords(name, assets[name]));
      }
    }
    const PlacedSymbol* const placed = live.map.FindSymbol(symbol);
    if (!ids.contains(symbol)) {
      commands.push_back(CreateSymbolWords(market, ids[symbol] = ++last_symbol));
      if (layout.HasCoordinators()) {
        commands.back().push_back("--cluster=" + market.cluster);
      }
    } else if (market.cluster != (placed == nullptr ? layout.home() : placed->cluster)) {
      commands.push_back({"symbol", "move", symbol, "--to=" + market.cluster});
    }
    if (!market.IsContract()) {
      continue;
    }
    const std::string feeds = FeedsOption(market, exchange);
    const auto before = std::ranges::find(applied.markets, symbol, &PlannedMarket::Symbol);
    if (!live.contracts.contains(symbol)) {
      commands.push_back({"contract", "set", symbol, feeds, "--tiers=" + market.tiers,
                          "--mark=" + market.first_mark,
                          "--fund=" + std::to_string(kFirstUserAccount - ids[symbol])});
    } else if (before == applied.markets.end() || FeedsOption(*before, exchange) != feeds ||
               before->tiers != market.tiers) {
      commands.push_back({"contract", "set", symbol, feeds, "--tiers=" + market.tiers});
    }
  }
  return commands;
}

}  // namespace lockstep::setup
