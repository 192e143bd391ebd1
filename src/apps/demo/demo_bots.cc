#include "apps/demo/demo_bots.h"

#include <chrono>
#include <cstddef>
#include <map>
#include <span>
#include <thread>

#include "apps/bots/bots.h"
#include "apps/demo/bot_session.h"
#include "apps/demo/bot_setup.h"
#include "apps/demo/demo_markets.h"
#include "apps/demo/demo_random.h"
#include "apps/demo/market_bot.h"
#include "apps/demo/price_model.h"
#include "base/clock.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::chrono::duration<double> kStep{0.2};
constexpr std::int64_t kStepTimeoutMs = 200;
constexpr std::int64_t kCancelTimeoutMs = 3'000;

class DemoBots {
 public:
  explicit DemoBots(const DemoBotsOptions& options)
      : options_(options),
        random_(options.seed),
        model_(random_),
        maker_(options.addresses, options.keys.maker, ToAllBots(&MarketBot::OnMakerEvent)),
        taker_(options.addresses, options.keys.taker, ToAllBots(&MarketBot::OnTakerEvent)) {}

  Status Prepare() {
    BotSession admin(options_.addresses, options_.keys.admin, {});
    LOCKSTEP_ASSIGN_OR_RETURN(const auto markets, FindDemoMarkets(admin));
    if (markets.empty()) {
      return {StatusCode::kNotFound, "the exchange lists none of the demo's markets"};
    }
    LOCKSTEP_RETURN_IF_ERROR(FundBots(markets, admin, maker_, taker_));
    for (const ListedDemoMarket& listed : markets) {
      const DemoMarket& market = kDemoMarkets[listed.index];
      if (!market.is_contract()) {
        LOCKSTEP_ASSIGN_OR_RETURN(const auto price,
                                  FetchLastPrice(options_.addresses, std::string(market.name)));
        model_.SetPrice(listed.index, price > 0 ? price : market.price);
      }
      bots_.try_emplace(listed.index, market, listed.symbol, maker_, taker_, random_,
                        static_cast<std::uint64_t>(clock_.WallNs() / kNsPerUs));
    }
    return Status::Ok();
  }

  std::string Run(const std::atomic<bool>& stop) {
    const std::int64_t started_ns = clock_.MonotonicNs();
    for (auto& [index, bot] : bots_) {
      bot.CancelQuotes();  // of a run that was killed
      bot.Quote(model_.Price(index));
    }
    if (AwaitResponses(stop)) {
      options_.on_ready();
    }
    while (!stop.load()) {
      Step(stop);
      std::this_thread::sleep_for(kStep);
    }
    std::string text;
    for (auto& [index, bot] : bots_) {
      bot.CancelQuotes();
      BotsSummary summary = bot.summary();
      summary.seconds = static_cast<double>(clock_.MonotonicNs() - started_ns) / kNsPerSecond;
      text +=
          summary.ToText(std::string(kDemoMarkets[index].name), kDemoMarkets[index].price_scale);
    }
    const Status cancelled = maker_.Await(kCancelTimeoutMs);
    return cancelled.ok() ? text : text + "the quotes stay open: " + cancelled.message() + "\n";
  }

 private:
  BotSession::Handler ToAllBots(void (MarketBot::*handle)(std::span<const std::byte>)) {
    return [this, handle](std::span<const std::byte> message) {
      for (auto& [index, bot] : bots_) {
        (bot.*handle)(message);
      }
    };
  }

  void Step(const std::atomic<bool>& stop) {
    model_.Advance(kStep.count());
    for (auto& [index, bot] : bots_) {
      // A busier market updates its quotes more often.
      if (random_.Chance(1.5 * kDemoMarkets[index].orders_per_second * kStep.count())) {
        bot.Quote(model_.Price(index));
      }
      bot.Take(kStep.count() * model_.Activity());
    }
    AwaitResponses(stop);
  }

  // Returns false if `stop` was set first.
  bool AwaitResponses(const std::atomic<bool>& stop) {
    while (!stop.load()) {
      const bool has_quoted = maker_.Await(kStepTimeoutMs).ok();
      if (taker_.Await(kStepTimeoutMs).ok() && has_quoted) {
        return true;
      }
    }
    return false;
  }

  const DemoBotsOptions& options_;
  SystemClock clock_;
  DemoRandom random_;
  PriceModel model_;
  BotSession maker_;
  BotSession taker_;
  std::map<std::size_t, MarketBot> bots_;  // by index into kDemoMarkets
};

}  // namespace

Result<std::string> RunDemoBots(const DemoBotsOptions& options, const std::atomic<bool>& stop) {
  DemoBots bots(options);
  LOCKSTEP_RETURN_IF_ERROR(bots.Prepare());
  return bots.Run(stop);
}

}  // namespace lockstep
