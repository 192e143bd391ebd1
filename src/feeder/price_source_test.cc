#include "feeder/price_source.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string_view>

namespace lockstep {
namespace {

TEST(PriceSource, ConvertsTheSymbolToTheVenuesCase) {
  const auto binance = ParseSubscription("Binance:BTCUSDT@127.0.0.1:8080");
  ASSERT_TRUE(binance);
  EXPECT_EQ(binance->address, "127.0.0.1:8080");
  EXPECT_EQ(binance->path, "/ws/btcusdt@bookTicker");
  EXPECT_EQ(binance->request, "");
  const auto okx = ParseSubscription("okx:btc-usdt");
  ASSERT_TRUE(okx);
  EXPECT_EQ(okx->address, "wss://ws.okx.com:443");
  EXPECT_EQ(okx->request,
            R"({"op":"subscribe","args":[{"channel":"tickers","instId":"BTC-USDT"}]})");
}

TEST(PriceSource, RejectsAnInvalidSourceWithTheReason) {
  const auto cause = [](std::string_view source) {
    const auto parsed = ParseSubscription(source);
    return parsed ? "none" : parsed.error().message();
  };
  EXPECT_THAT(cause("binance"), ::testing::HasSubstr("is not a source such as"));
  EXPECT_THAT(cause("nowhere:BTCUSDT"), ::testing::HasSubstr("is not a source such as"));
  EXPECT_THAT(cause("kraken:"), ::testing::HasSubstr("a symbol has letters"));
  EXPECT_THAT(cause(R"(kraken:BTC"],"x":[")"), ::testing::HasSubstr("a symbol has letters"));
  EXPECT_THAT(cause("kraken:BTC/USD@127.0.0.1:99999"), ::testing::HasSubstr("99999"));
}

}  // namespace
}  // namespace lockstep
