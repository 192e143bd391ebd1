#include "apps/demo/past_log.h"

#include <array>
#include <cstddef>
#include <filesystem>
#include <system_error>
#include <vector>

#include "admin/actions/action_commands.h"
#include "apps/demo/backdated_log.h"
#include "apps/demo/demo_markets.h"
#include "apps/demo/past_trades.h"
#include "base/power_of_ten.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/command_builder.h"
#include "engine/perpetual/pricing/feed_index.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/Tick.h"
#include "protocol/contracts.h"
#include "protocol/default_bounds.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kUsdtAsset = 1;
constexpr std::array<std::uint32_t, 3> kFeeds = {901, 902, 903};  // as with --dev-feeds
constexpr std::uint64_t kLongAccount = 911;
constexpr std::uint64_t kShortAccount = 912;
constexpr std::array kPastAccounts = {kLongAccount, kShortAccount};
constexpr std::uint64_t kFundAccount = 2'000;
constexpr std::uint64_t kPastSource = 911;
// In USDT. One trade may carry the volume of a busy hour.
constexpr double kCoinFunds = 100e6;
constexpr double kCashFunds = 300e6;
constexpr double kMarginFunds = 100e6;
constexpr double kInsuranceFunds = 250e3;
constexpr double kOpenInterestBtc = 400;
// A funding period needs a premium sample every 5 s; without them its rate is 0.
constexpr std::int64_t kSampleNs = 5 * kNsPerSecond;
constexpr std::int64_t kSampledPastNs = kNsPerDay;

std::uint32_t SymbolIdOf(std::size_t market) { return static_cast<std::uint32_t>(market + 1); }

std::int64_t IndexPriceOf(const PastMoment& moment) {
  return moment.trades[kDemoUnderlying].price_ticks *
         PowerOfTen(kContractScale - kDemoMarkets[kDemoUnderlying].price_scale);
}

class PastWriter {
 public:
  explicit PastWriter(BackdatedLog& log) : log_(log) {}

  void ListMarkets(const PastMoment& first) {
    for (const std::uint64_t account : kPastAccounts) {
      log_.Add(commands_.CreateAccount(account));
    }
    log_.Add(commands_.CreateAsset(kUsdtAsset, "USDT", kDemoAssetScale));
    Deposit(kUsdtAsset, kCashFunds + kMarginFunds);
    std::array<std::uint32_t, kDemoMarkets.size()> bases{};
    std::uint32_t last_asset = kUsdtAsset;
    for (std::size_t i = 0; i < kDemoMarkets.size(); ++i) {
      const DemoMarket& market = kDemoMarkets[i];
      bases[i] = market.is_contract() ? bases[kDemoUnderlying] : ++last_asset;
      if (!market.is_contract()) {
        log_.Add(commands_.CreateAsset(bases[i], market.base, kDemoAssetScale));
        Deposit(bases[i], kCoinFunds / market.price);
      }
      ListSymbol(i, bases[i]);
    }
    OpenContract(IndexPriceOf(first));
    log_.EndEntry(log_.last_entry_ns());
  }

  // `is_sampled`: the index stays live all the way from the previous moment.
  void Write(const PastMoment& moment, bool is_sampled) {
    if (is_sampled) {
      while (log_.last_entry_ns() + kSampleNs < moment.time_ns) {
        const std::int64_t time_ns = log_.last_entry_ns() + kSampleNs;
        PostIndex(moment, time_ns);
        log_.EndEntry(time_ns);
      }
      PostIndex(moment, moment.time_ns);
    } else {
      ReviveIndex(moment);
    }
    for (std::size_t market = 0; market < moment.trades.size(); ++market) {
      if (moment.trades[market].quantity_lots > 0) {
        Trade(market, moment.trades[market]);
      }
    }
    log_.EndEntry(moment.time_ns);
  }

 private:
  void Deposit(std::uint32_t asset, double units) {
    for (const std::uint64_t account : kPastAccounts) {
      log_.Add(commands_.Deposit(account, asset, DemoAmount(units), kPastSource, ++deposits_));
    }
  }

  void ListSymbol(std::size_t index, std::uint32_t base_asset) {
    const DemoMarket& market = kDemoMarkets[index];
    const AssetInfo base{.id = AssetId(base_asset), .name = {}, .scale = kDemoAssetScale};
    const AssetInfo quote{.id = AssetId(kUsdtAsset), .name = {}, .scale = kDemoAssetScale};
    const NewSymbol symbol{
        .id = SymbolId(SymbolIdOf(index)),
        .name = std::string(market.name),
        .base = &base,
        .quote = &quote,
        .price_scale = market.price_scale,
        .quantity_scale = market.quantity_scale,
        .status = sbe::TradingStatus::TRADING,
        .rules = {.filters = {.max_price = DefaultUpperBound(market.price_scale),
                              .max_quantity = DefaultUpperBound(market.quantity_scale),
                              .min_notional = DemoAmount(5),
                              .max_notional = DefaultUpperBound(kDemoAssetScale)},
                  .maker_fee_ppm = market.is_contract() ? 200 : 1'000,
                  .taker_fee_ppm = market.is_contract() ? 500 : 1'000}};
    log_.Add(AdminCommand::CreateSymbol(symbol, {}).bytes());
  }

  void OpenContract(std::int64_t first_mark) {
    const std::uint32_t symbol = SymbolIdOf(kDemoPerpetual);
    const ContractRequest contract{
        .symbol = SymbolId(symbol),
        .first_mark = first_mark,
        .fund = kFundAccount,
        .interest = 10'000,
        .cap = 300'000,
        .hours = 8,
        .liquidation_fee_ppm = 1'000,
        .tiers = {{{0, 200, 4'000},
                   {DemoAmount(250e3), 50, 10'000},
                   {DemoAmount(5e6), 10, 50'000}}},
        .feeds = {{{kFeeds[0], 1, 0}, {kFeeds[1], 1, 0}, {kFeeds[2], 1, 0}}}};
    log_.Add(AdminCommand::SetContract(contract, {}).bytes());
    for (const std::uint64_t account : kPastAccounts) {
      const auto change = [&](sbe::HoldingChange::Value what, std::int64_t value) {
        log_.Add(commands_.ChangeHolding(symbol, what, value, sbe::HoldingSide::BOTH), account);
      };
      change(sbe::HoldingChange::WALLET, DemoAmount(kMarginFunds));
      change(sbe::HoldingChange::LEVERAGE, 10);
      change(sbe::HoldingChange::FUND, DemoAmount(kInsuranceFunds));
    }
  }

  void PostIndex(const PastMoment& moment, std::int64_t time_ns) {
    auto command = AdminCommand::Of<sbe::PostPrice>({}, [&](sbe::PostPrice& post) {
      post.number(++posts_).feedTimeNs(time_ns).price(IndexPriceOf(moment));
      post.symbol(SymbolIdOf(kDemoPerpetual));
    });
    for (const std::uint32_t feed : kFeeds) {
      log_.Add(command.bytes(), feed);
    }
  }

  // The index goes stale between distant moments, and the contract then accepts no opening orders.
  void ReviveIndex(const PastMoment& moment) {
    const std::int64_t live_ns = moment.time_ns - FeedIndex::kRecoveryNs;
    PostIndex(moment, live_ns - kNsPerSecond);
    log_.EndEntry(live_ns - kNsPerSecond);
    log_.Add(AdminCommand::Of<sbe::Tick>({}, [](sbe::Tick&) {}).bytes());
    log_.EndEntry(live_ns);
  }

  // Either account can be the taker, so the buyer is chosen to keep the inventory near its target.
  void Trade(std::size_t market, const PastTrade& trade) {
    const double target = market == kDemoPerpetual ? kOpenInterestBtc : 0;
    const bool long_buys = kDemoMarkets[market].Quantity(bought_lots_[market]) < target;
    bought_lots_[market] += long_buys ? trade.quantity_lots : -trade.quantity_lots;
    for (const bool is_buy : {!trade.taker_buys, trade.taker_buys}) {
      log_.Add(commands_.NewOrder({.symbol = SymbolIdOf(market),
                                   .side = is_buy ? sbe::Side::BUY : sbe::Side::SELL,
                                   .price_ticks = trade.price_ticks,
                                   .quantity_lots = trade.quantity_lots}),
               is_buy == long_buys ? kLongAccount : kShortAccount);
    }
  }

  BackdatedLog& log_;
  CommandBuilder commands_ = CommandBuilder::WithoutRequestIds();
  std::array<std::int64_t, kDemoMarkets.size()> bought_lots_{};  // net, by kLongAccount
  std::uint64_t deposits_ = 0;
  std::uint64_t posts_ = 0;
};

}  // namespace

Result<std::uint64_t> WritePastLog(const PastLogOptions& options, std::int64_t now_ns) {
  std::error_code error;
  if (std::filesystem::exists(options.directory, error) &&
      !std::filesystem::is_empty(options.directory, error)) {
    return Error(StatusCode::kAlreadyExists,
                 options.directory + " is not empty; only a new exchange can get generated trades");
  }
  const std::vector<PastMoment> moments = GeneratePastTrades(now_ns, options.days, options.seed);
  BackdatedLog log(options.directory, moments.front().time_ns - kNsPerMinute);
  PastWriter writer(log);
  writer.ListMarkets(moments.front());
  for (const PastMoment& moment : moments) {
    writer.Write(moment, now_ns - log.last_entry_ns() < kSampledPastNs);
  }
  log.Flush();
  LOCKSTEP_RETURN_IF_ERROR(log.status());
  return log.trades();
}

}  // namespace lockstep
