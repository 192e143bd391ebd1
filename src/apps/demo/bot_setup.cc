#include "apps/demo/bot_setup.h"

#include <rapidjson/document.h>

#include <cstdlib>
#include <span>

#include "apps/demo/demo_markets.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/wire.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/query_kind.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSetupTimeoutMs = 20'000;
// Each market has its own deposit source, so its deposits have the same numbers at every start.
constexpr std::uint64_t kFirstBotSource = 920;
// In USDT, for each bot and market.
constexpr double kBotFunds = 5e6;
constexpr std::int64_t kMakerLeverage = 10;
// High enough for a liquidation from time to time.
constexpr std::int64_t kTakerLeverage = 100;

// Ignores rejects: an earlier run may have made the same settings.
Status PrepareMargin(BotSession& bot, std::uint32_t symbol, std::int64_t leverage,
                     bool is_isolated) {
  std::int64_t missing = DemoAmount(kBotFunds);
  bot.Submit(bot.commands().Query(QueryKind::kPositions), [&](std::span<const std::byte> message) {
    if (const auto row = As<sbe::FuturesWalletRow>(message)) {
      missing -= row->wallet();
    }
  });
  LOCKSTEP_RETURN_IF_ERROR(bot.Await(kSetupTimeoutMs));
  const auto change = [&](sbe::HoldingChange::Value what, std::int64_t value) {
    bot.Submit(bot.commands().ChangeHolding(symbol, what, value, sbe::HoldingSide::BOTH));
  };
  if (missing > DemoAmount(kBotFunds / 2)) {
    change(sbe::HoldingChange::WALLET, missing);
  }
  if (is_isolated) {
    change(sbe::HoldingChange::MARGIN_TYPE, 1);
  }
  change(sbe::HoldingChange::LEVERAGE, leverage);
  return bot.Await(kSetupTimeoutMs);
}

}  // namespace

Result<std::vector<ListedDemoMarket>> FindDemoMarkets(BotSession& session) {
  std::vector<ListedDemoMarket> markets;
  const auto on_row = [&](std::span<const std::byte> message) {
    const auto symbol = As<sbe::SymbolDefinition>(message);
    for (std::size_t i = 0; symbol && i < kDemoMarkets.size(); ++i) {
      const DemoMarket& market = kDemoMarkets[i];
      if (symbol->getNameAsString() == market.name && symbol->priceScale() == market.price_scale &&
          symbol->quantityScale() == market.quantity_scale) {
        markets.push_back({i, symbol->symbol(), symbol->baseAsset(), symbol->quoteAsset()});
      }
    }
  };
  session.Submit(session.commands().Query(QueryKind::kReference), on_row);
  LOCKSTEP_RETURN_IF_ERROR(session.Await(kSetupTimeoutMs));
  return markets;
}

Status FundBots(const std::vector<ListedDemoMarket>& markets, BotSession& admin, BotSession& maker,
                BotSession& taker) {
  // A session learns its account at the logon, which any request waits for.
  for (BotSession* bot : {&maker, &taker}) {
    bot->Submit(bot->commands().Query(QueryKind::kBalances));
    LOCKSTEP_RETURN_IF_ERROR(bot->Await(kSetupTimeoutMs));
  }
  for (const ListedDemoMarket& market : markets) {
    std::uint64_t number = 0;
    const auto deposit = [&](std::uint32_t asset, double units) {
      for (const BotSession* bot : {&maker, &taker}) {
        admin.Submit(admin.commands().Deposit(bot->account(), asset, DemoAmount(units),
                                              kFirstBotSource + market.index, ++number));
      }
    };
    deposit(market.quote_asset, kBotFunds);
    if (market.index != kDemoPerpetual) {
      deposit(market.base_asset, kBotFunds / kDemoMarkets[market.index].price);
    }
    LOCKSTEP_RETURN_IF_ERROR(admin.Await(kSetupTimeoutMs));
    if (market.index == kDemoPerpetual) {
      LOCKSTEP_RETURN_IF_ERROR(PrepareMargin(maker, market.symbol, kMakerLeverage, false));
      LOCKSTEP_RETURN_IF_ERROR(PrepareMargin(taker, market.symbol, kTakerLeverage, true));
    }
  }
  return Status::Ok();
}

Result<double> FetchLastPrice(const std::vector<std::string>& addresses,
                              const std::string& symbol) {
  const RestRequest request =
      MakePublicRequest("/api/v3/ticker/price", RestParameters().Add("symbol", symbol));
  std::string problem;
  for (const std::string& address : addresses) {
    const auto response = RestClient(address).SendWithRetries(request, kSetupTimeoutMs);
    problem = response ? response->body : response.error().message();
    rapidjson::Document json;
    if (response && ParseJson(response->body, json) && json.IsObject()) {
      const auto price = json.FindMember("price");
      if (price != json.MemberEnd() && price->value.IsString()) {
        return std::strtod(price->value.GetString(), nullptr);
      }
    }
  }
  return Error(StatusCode::kUnavailable, "no last price for " + symbol + ": " + problem);
}

}  // namespace lockstep
