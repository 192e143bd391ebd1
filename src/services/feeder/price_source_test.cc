#include "services/feeder/price_source.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <string>
#include <string_view>

#include "base/time_units.h"
#include "services/feeder/venues.h"

namespace lockstep {
namespace {

TEST(PriceSource, ConvertsTheSymbolToTheVenuesCase) {
  const auto binance = ParseSubscription("Binance:BTCUSDT@127.0.0.1:8080");
  ASSERT_TRUE(binance);
  EXPECT_EQ(binance->address.Url(), "127.0.0.1:8080");
  EXPECT_EQ(binance->path, "/ws/btcusdt@bookTicker");
  EXPECT_EQ(binance->request, "");
  const auto okx = ParseSubscription("okx:btc-usdt");
  ASSERT_TRUE(okx);
  EXPECT_EQ(okx->address.Url(), "wss://ws.okx.com:443");
  EXPECT_EQ(okx->request,
            R"({"op":"subscribe","args":[{"channel":"tickers","instId":"BTC-USDT"}]})");
}

TEST(PriceSource, RejectsAnInvalidSourceWithTheReason) {
  const auto cause = [](std::string_view source) {
    const SystemClock clock;
    const auto parsed = OpenPriceSource(source, "BTCUSDT", clock);
    return parsed ? "none" : parsed.error().message();
  };
  EXPECT_THAT(cause("binance"), ::testing::HasSubstr("is not a source such as"));
  EXPECT_THAT(cause("nowhere:BTCUSDT"), ::testing::HasSubstr("is not a source such as"));
  EXPECT_THAT(cause("kraken:"), ::testing::HasSubstr("a symbol has letters"));
  EXPECT_THAT(cause(R"(kraken:BTC"],"x":[")"), ::testing::HasSubstr("a symbol has letters"));
  EXPECT_THAT(cause("kraken:BTC/USD@127.0.0.1:99999"), ::testing::HasSubstr("99999"));
  EXPECT_THAT(cause("okx:X,times=2"), ::testing::HasSubstr("only ,multiply= and ,divide="));
  EXPECT_THAT(cause("okx:X,divide=0"), ::testing::HasSubstr("'divide=0' needs a number above 0"));
  EXPECT_THAT(cause("okx:X,multiply=1,000"), ::testing::HasSubstr("needs a number above 0"));
  EXPECT_THAT(cause("okx:X,divide=nowhere:Y"), ::testing::HasSubstr("'nowhere:Y' is not a source"));
  EXPECT_THAT(cause("file:x,decimal=dot"), ::testing::HasSubstr("'decimal=dot' is not an option"));
}

TEST(PriceSource, ReplaysAndConvertsFiles) {
  const std::string path = testing::TempDir() + "a,b-" + std::to_string(getpid());
  std::ofstream(path) << "1777636800,0.000012345678,0.5\n1777636805,0.00002,0.25\n";
  SimulatedClock clock(kNsPerDay);
  const auto source = OpenPriceSource(
      "file:" + path + ",time=1,price=2,multiply=1000,divide=file:" + path + ",time=1,price=3",
      "1000PEPEUSDT", clock);
  std::remove(path.c_str());
  ASSERT_TRUE(source) << source.error().message();
  EXPECT_EQ((*source)->Current()->price.Text(), "0.024691356");
  clock.AdvanceNs(4 * kNsPerSecond);
  EXPECT_EQ((*source)->Current()->price.Text(), "0.024691356");
  EXPECT_EQ((*source)->Current()->time_ns, clock.WallNs());
  clock.AdvanceNs(kNsPerSecond);
  EXPECT_EQ((*source)->Current()->price.Text(), "0.08");
  EXPECT_EQ((*source)->Current().error().code(), StatusCode::kNotFound);
}

}  // namespace
}  // namespace lockstep
