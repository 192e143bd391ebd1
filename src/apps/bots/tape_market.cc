#include "apps/bots/tape_market.h"

#include <algorithm>
#include <span>
#include <string_view>

#include "apps/bots/single_request.h"
#include "client/wire.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SymbolDefinition.h"

namespace lockstep {
namespace {

// A new quote asset gets the maximum scale, so that notionals are as exact as possible.
constexpr std::uint8_t kQuoteScale = 8;

std::string NameText(const char* name) {
  const std::string_view all(name, 16);
  return std::string(all.substr(0, all.find('\0')));
}

Status EnsureAsset(SbeClient& client, CommandBuilder& commands, Listings& data,
                   const std::string& name, std::uint8_t scale) {
  if (data.assets.contains(name)) {
    return Status::Ok();
  }
  std::uint32_t next = 1;
  for (const auto& [other, info] : data.assets) {
    next = std::max(next, info.asset + 1);
  }
  data.assets[name] = {next, scale};
  return Request<sbe::AssetDefinition>(client, commands.CreateAsset(next, name, scale));
}

// Symbols refer to their assets by id.
void FillScales(Listings& data) {
  for (auto& [name, symbol] : data.symbols) {
    for (const auto& [asset_name, asset] : data.assets) {
      if (asset.asset == symbol.base_asset) {
        symbol.base_scale = asset.scale;
      }
      if (asset.asset == symbol.quote_asset) {
        symbol.quote_scale = asset.scale;
      }
    }
  }
}

}  // namespace

Result<Listings> QueryReferenceData(SbeClient& client, CommandBuilder& commands) {
  Listings data;
  Status status = SendAndWait(
      client, commands.Query(QueryKind::kReference), [&data](std::span<const std::byte> message) {
        if (auto asset = As<sbe::AssetDefinition>(message)) {
          data.assets[NameText(asset->name())] = {asset->asset(), asset->scale()};
        } else if (auto symbol = As<sbe::SymbolDefinition>(message)) {
          data.symbols[NameText(symbol->name())] = {.symbol = symbol->symbol(),
                                                    .base_asset = symbol->baseAsset(),
                                                    .quote_asset = symbol->quoteAsset(),
                                                    .price_scale = symbol->priceScale(),
                                                    .quantity_scale = symbol->quantityScale(),
                                                    .status = symbol->status()};
        } else if (auto end = As<sbe::QueryEnd>(message)) {
          data.position = end->header().position();
          data.digest = end->digest();
          return true;
        }
        return false;
      });
  if (!status.ok()) {
    return std::unexpected(status);
  }
  FillScales(data);
  return data;
}

Result<TapeMarket> EnsureMarket(SbeClient& client, CommandBuilder& commands,
                                const MarketSpec& spec) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto data, QueryReferenceData(client, commands));
  if (const auto found = data.symbols.find(spec.symbol); found != data.symbols.end()) {
    if (found->second.price_scale < spec.price_scale ||
        found->second.quantity_scale < spec.quantity_scale) {
      return Error(StatusCode::kInvalidArgument,
                   spec.symbol + " has fewer decimals than the tape; choose another --symbol");
    }
    if (found->second.status != sbe::TradingStatus::TRADING) {
      return Error(StatusCode::kInvalidArgument,
                   spec.symbol + " has status " + sbe::TradingStatus::c_str(found->second.status) +
                       " and accepts no orders: resume it, or choose another --symbol");
    }
    return found->second;
  }
  LOCKSTEP_RETURN_IF_ERROR(EnsureAsset(client, commands, data, spec.base, spec.quantity_scale));
  LOCKSTEP_RETURN_IF_ERROR(EnsureAsset(client, commands, data, spec.quote, kQuoteScale));
  TapeMarket info;
  for (const auto& [name, other] : data.symbols) {
    info.symbol = std::max(info.symbol, other.symbol);
  }
  ++info.symbol;
  info.base_asset = data.assets[spec.base].asset;
  info.quote_asset = data.assets[spec.quote].asset;
  info.base_scale = data.assets[spec.base].scale;
  info.quote_scale = data.assets[spec.quote].scale;
  info.price_scale = spec.price_scale;
  info.quantity_scale = spec.quantity_scale;
  info.is_new = true;
  LOCKSTEP_RETURN_IF_ERROR(Request<sbe::SymbolDefinition>(
      client, commands.CreateSymbol({.symbol = info.symbol,
                                     .name = spec.symbol,
                                     .base_asset = info.base_asset,
                                     .quote_asset = info.quote_asset,
                                     .price_scale = info.price_scale,
                                     .quantity_scale = info.quantity_scale})));
  return info;
}

}  // namespace lockstep
