// Every real market is listed with the proposed scales, or refused for a reason that holds.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <string_view>

#include "admin/actions/ceilings.h"
#include "admin/actions/scale_proposal.h"
#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "engine/matching_engine.h"
#include "protocol/decimal.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"
#include "testing/real_markets/market_list.h"
#include "testing/support/recording_sink.h"
#include "testing/support/shared_file.h"

namespace lockstep::testing_markets {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr int kSeller = 1;
constexpr int kBuyer = 2;

EngineLimits RoomForAVenue() {
  EngineLimits sizes = EngineLimits::ForTests();
  sizes.max_assets = 1'024;
  sizes.max_symbols = 4'096;
  sizes.max_account_symbols = 65'536;
  return sizes;
}

// An engine that takes commands and returns events in their text form.
class ListingEngine {
 public:
  ListingEngine() : engine_(RoomForAVenue(), sink_) {
    Do(fmt::format("activate_rules rules={0} known_by_all={0}", kNewestRules));
    Do(fmt::format("create_account target={}", kSeller));
    Do(fmt::format("create_account target={}", kBuyer));
  }

  std::string Send(const std::string& line) {
    std::array<std::byte, limits::kMinBatchBytes> buffer{};
    EntryBuilder entry(buffer.data(), buffer.size());
    entry.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    const auto command = CommandFromText(line);
    EXPECT_TRUE(command && entry.Add(*command)) << line;
    engine_.Apply(position_, position_ * 1'000, entry.Finish());
    std::string events;
    for (const auto& event : sink_.Take()) {
      events += ToText(event) + "\n";
    }
    return events;
  }
  void Do(const std::string& line) { EXPECT_THAT(Send(line), Not(HasSubstr("reject"))) << line; }

  // `action` is "deposit" or "withdraw".
  std::string Booking(std::string_view action, int account, int asset, std::int64_t amount) const {
    return fmt::format("{} target={} asset={} amount={} source=1 number={}", action, account, asset,
                       amount, position_);
  }

  [[nodiscard]] Status Audit() { return engine_.Audit(); }

 private:
  testing::RecordingSink sink_;
  MatchingEngine engine_;
  std::int64_t position_ = 0;
};

struct ListedAsset {
  int id = 0;
  int scale = 0;
};

struct ListedMarket {
  int id = 0;
  ListedAsset base;
  ListedAsset quote;
  SymbolScales scales;
};

std::string OrderText(int account, const ListedMarket& market, std::int64_t ticks,
                      std::int64_t lots) {
  return fmt::format("new account={} symbol={} {} limit gtc price={} qty={}", account, market.id,
                     account == kBuyer ? "buy" : "sell", ticks, lots);
}

// The buyer starts with nothing. One unit less than the cost must be too little.
void BuyWithExactlyTheCost(ListingEngine& engine, const ListedMarket& market, std::int64_t ticks,
                           std::int64_t lots) {
  const SymbolScales& scales = market.scales;
  const auto divisor = PowerOfTen<Int128>(scales.price + scales.quantity);
  const auto cost = static_cast<std::int64_t>(
      (Int128{ticks} * lots * PowerOfTen(scales.quote) + divisor - 1) / divisor);
  const std::int64_t bought = lots * PowerOfTen(scales.base - scales.quantity);
  engine.Do(engine.Booking("deposit", kBuyer, market.quote.id, cost - 1));
  EXPECT_THAT(engine.Send(OrderText(kBuyer, market, ticks, lots)),
              HasSubstr("insufficient_balance"));
  engine.Do(engine.Booking("deposit", kBuyer, market.quote.id, 1));
  engine.Do(OrderText(kBuyer, market, ticks, lots));
  engine.Do(engine.Booking("deposit", kSeller, market.base.id, bought));
  engine.Do(OrderText(kSeller, market, ticks, lots));
  engine.Do(engine.Booking("withdraw", kBuyer, market.base.id, bought));
  EXPECT_THAT(engine.Send(engine.Booking("withdraw", kBuyer, market.quote.id, 1)),
              HasSubstr("insufficient_balance"));
}

using Counts = std::map<std::string, int>;

// Lists one venue. An asset has one scale, which must serve the finest step of all its markets.
class VenueListing {
 public:
  VenueListing(const RealVenue& venue, Counts& counts) : venue_(venue), counts_(counts) {
    std::map<std::string, std::string> steps;
    for (const RealMarket& market : venue.markets) {
      std::string& finest = steps[market.base];
      if (Propose(market.base, market.step_size) &&
          (finest.empty() || std::stod(market.step_size) < std::stod(finest))) {
        finest = market.step_size;
      }
    }
    for (const auto& [name, price] : venue.usd_prices) {
      const ListedAsset asset{static_cast<int>(assets_.size()) + 1,
                              Propose(name, steps[name]).value()};
      assets_[name] = asset;
      engine_.Do(fmt::format("create_asset asset={0} name=A{0} scale={1}", asset.id, asset.scale));
    }
  }

  void ListAndTrade(const RealMarket& real) {
    SCOPED_TRACE(real.name);
    ListedMarket market{++last_symbol_, assets_.at(real.base), assets_.at(real.quote), {}};
    const std::string price = fmt::format("{}", kTypicalTicks * std::stod(real.tick_size));
    SymbolFacts facts{market.base.scale, market.quote.scale, real.tick_size, real.step_size, price};
    const auto scales = ProposeSymbolScales(facts);
    if (const auto asset = Propose(real.base, real.step_size); !asset) {
      EXPECT_THAT(asset.error().message(), HasSubstr("64 bits hold"));
      EXPECT_FALSE(scales);
      fmt::print("{}: {}\n", real.name, asset.error().message());
      ++counts_["refused: 64 bits"];
      return;
    }
    ASSERT_TRUE(scales) << scales.error().message();
    market.scales = *scales;
    facts.rules = kRulesOfFineTicks - 1;
    counts_["listed, but not under rules 8"] += ProposeSymbolScales(facts) ? 0 : 1;
    counts_["listed, and rounds"] += CeilingsOf(*scales, false).rounds ? 1 : 0;
    ++counts_["listed"];
    Trade(real, market);
  }

  [[nodiscard]] Status Audit() { return engine_.Audit(); }

 private:
  [[nodiscard]] Result<int> Propose(const std::string& asset, const std::string& step_size) const {
    const std::string price = fmt::format("{}", venue_.usd_prices.at(asset));
    return ProposeAssetScale({.usd_price = price, .step_size = step_size});
  }

  // Buys for about 100 USD, at a price and a quantity whose digits are all in use.
  void Trade(const RealMarket& real, const ListedMarket& market) {
    std::int64_t tick = 0;
    std::int64_t step = 0;
    ASSERT_EQ(ParseDecimal(real.tick_size, market.scales.price, tick), DecimalError::kNone);
    ASSERT_EQ(ParseDecimal(real.step_size, market.scales.quantity, step), DecimalError::kNone);
    engine_.Do(
        fmt::format("create_symbol symbol={0} name=S{0} base={1} quote_asset={2} "
                    "price_scale={3} qty_scale={4} tick={5} lot={6} trading",
                    market.id, market.base.id, market.quote.id, market.scales.price,
                    market.scales.quantity, tick, step));
    const double step_usd = venue_.usd_prices.at(real.base) * std::stod(real.step_size);
    const std::int64_t steps = static_cast<std::int64_t>(100 / step_usd) + 1 + Roll();
    BuyWithExactlyTheCost(engine_, market, tick * (kTypicalTicks + Roll()), step * steps);
  }

  std::int64_t Roll() { return static_cast<std::int64_t>(random_() % 1'000); }

  const RealVenue& venue_;
  Counts& counts_;
  ListingEngine engine_;
  std::map<std::string, ListedAsset> assets_;
  int last_symbol_ = 0;
  std::mt19937_64 random_{1};
};

TEST(RealMarketsTest, ACustomerBuysWithExactlyTheCostOnEveryMarketThat64BitsHold) {
  const std::string path = testing_system::SharedFile("data/markets/spot_markets.csv");
  if (path.empty()) {
    GTEST_SKIP() << "../shared/data/markets is missing";
  }
  Counts counts;
  for (const auto& [name, venue] : ReadRealVenues(path)) {
    SCOPED_TRACE(name);
    VenueListing listing(venue, counts);
    for (const RealMarket& market : venue.markets) {
      listing.ListAndTrade(market);
      ASSERT_FALSE(HasFailure());
    }
    const Status audit = listing.Audit();
    EXPECT_TRUE(audit.ok()) << audit.message();
  }
  EXPECT_EQ(counts, (Counts{{"listed", 5877},
                            {"listed, and rounds", 1659},
                            {"listed, but not under rules 8", 37},
                            {"refused: 64 bits", 6}}));
}

TEST(RealMarketsTest, TheEngineHasTheLimitsThatThePreviewShows) {
  ListingEngine engine;
  int id = 0;
  for (int scale = 0; scale <= limits::kMaxScale; ++scale) {
    engine.Do(fmt::format("create_asset asset={0} name=Q{0} scale={1}", scale + 1, scale));
  }
  const ListedAsset base{100, 8};
  engine.Do("create_asset asset=100 name=BASE scale=8");
  engine.Do(engine.Booking("deposit", kSeller, base.id, AssetCeiling(base.scale).units));
  EXPECT_THAT(engine.Send(engine.Booking("deposit", kBuyer, base.id, 1)),
              HasSubstr("invalid_amount"));
  for (int quote = 0; quote <= limits::kMaxScale; ++quote) {
    for (int quantity = 0; quantity <= base.scale; ++quantity) {
      const int max_scale = MaxPriceScale(kNewestRules, quote, quantity);
      for (const int price : {0, max_scale, max_scale + 1}) {
        const ListedMarket market{
            ++id, base, {quote + 1, quote}, {base.scale, quote, price, quantity}};
        const std::string events =
            engine.Send(fmt::format("create_symbol symbol={0} name=S{0} base=100 quote_asset={1} "
                                    "price_scale={2} qty_scale={3} trading",
                                    id, quote + 1, price, quantity));
        ASSERT_EQ(events.contains("invalid_definition"), price > max_scale) << events;
        if (price > max_scale) {
          continue;
        }
        const SymbolCeilings ceilings = CeilingsOf(market.scales, false);
        const std::string cancel = fmt::format("cancel_all account={} symbol={}", kSeller, id);
        engine.Do(OrderText(kSeller, market, ceilings.max_price.units, 1));
        engine.Do(cancel);
        const std::int64_t max_lots = ceilings.max_quantity.units;
        EXPECT_THAT(engine.Send(OrderText(kSeller, market, 1, max_lots + 1)), HasSubstr("reject"));
        engine.Do(OrderText(kSeller, market, 1, max_lots));
        engine.Do(cancel);
      }
    }
  }
}

}  // namespace
}  // namespace lockstep::testing_markets
