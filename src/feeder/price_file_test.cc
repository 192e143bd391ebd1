#include "feeder/price_file.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <string>
#include <string_view>

namespace lockstep {
namespace {

// Returns "PRICE@TIME" for each BTCUSDT price, followed by the error, if any. TIME is in
// milliseconds since 2026-05-01 12:00 UTC.
std::string Read(std::string_view text) {
  constexpr std::int64_t kNoon = 1'777'636'800'000'000'000;
  const std::string path = testing::TempDir() + "prices-" + std::to_string(getpid());
  std::ofstream(path, std::ios::binary) << text;
  std::string all;
  {
    const auto file = PriceFile::Open(path, "BTCUSDT");
    if (!file) {
      return file.error().message();
    }
    VenuePrice price = {.symbol = "unchanged", .price = 7, .time_ns = 7};
    for (;;) {
      const VenuePrice before = price;
      const auto more = (*file)->Next(price);
      if (!more) {
        EXPECT_EQ(price, before);
        std::string message = more.error().message();
        all += message.replace(0, path.size(), "FILE");
      }
      if (!more || !*more) {
        break;
      }
      EXPECT_EQ(price.symbol, "BTCUSDT");
      all += std::to_string(price.price) + "@" +
             std::to_string((price.time_ns - kNoon) / 1'000'000) + " ";
    }
  }
  std::remove(path.c_str());
  return all;
}

TEST(PriceFile, ReadsCommonTableFormats) {
  constexpr std::string_view kBoth = "6000050000000@0 6000100000000@1500 ";
  EXPECT_EQ(Read("time,price\n1777636800000,60000.5\n1777636801500,60001\n"), kBoth);
  EXPECT_EQ(Read("1777636800000,60000.5\n1777636801500,60001"), kBoth);
  EXPECT_EQ(Read("\xEF\xBB\xBFTime;Volume;Price\r\n\r\n1777636800000;1;60000,5\r\n;;\r\n"
                 "1777636801500;2;60001\r\n"),
            kBoth);
  EXPECT_EQ(Read("\"price\"\t\"time\"\n\"60000.50\"\t\"2026-05-01 12:00:00\"\n"
                 "60001\t2026-05-01T12:00:01.500Z\n"),
            kBoth);
  EXPECT_EQ(Read(""), "");
  EXPECT_EQ(Read("time,price\n"), "");
}

TEST(PriceFile, SkipsOtherSymbols) {
  EXPECT_EQ(Read("symbol,time,price\nETHUSDT,1777636800000,3000\nbtcusdt,1777636800000,60000\n"
                 "ETHUSDT,1777636800001,3000\n"),
            "6000000000000@0 ");
  EXPECT_EQ(Read("1777636800000,60000,BTCUSDT\n1777636800001,3000,ETHUSDT\n"), "6000000000000@0 ");
}

TEST(PriceFile, ReadsJsonLines) {
  EXPECT_EQ(Read("\n{\"time\":\"2026-05-01T12:00:00Z\",\"price\":60000.5}\r\n \n"
                 "{\"price\":\"3000\",\"time\":1777636800000,\"symbol\":\"ETHUSDT\"}\n"
                 "{\"price\":\"60001\",\"time\":1777636801500,\"symbol\":\"BTCUSDT\"}"),
            "6000050000000@0 6000100000000@1500 ");
  EXPECT_EQ(Read("{\"time\":1777636800000,\"price\":1}\n{\"time\":1777636800000,\"price\":6e4}\n"),
            "100000000@0 FILE:2: price '6e4' is in scientific notation: its digits may be "
            "incomplete");
  EXPECT_EQ(Read("{\"time\":1777636800000}\n"), "FILE:1: the message has no price");
  EXPECT_EQ(Read("{\"time\":17776368\n"),
            "FILE:1: '{\"time\":17776368' is not a complete JSON object");
}

TEST(PriceFile, ErrorNamesTheInvalidLine) {
  const auto second = [](std::string_view row) {
    return Read("time,price\n1777636800000,1\n" + std::string(row) + "\n");
  };
  EXPECT_EQ(second("1777636800000,6.00005E+04"),
            "100000000@0 FILE:3: '6.00005E+04' is in scientific notation, which may have lost "
            "digits: show the column as plain numbers, and save again");
  EXPECT_TRUE(second("1.77764E+12,60000").contains("FILE:3: '1.77764E+12' is in scientific"));
  EXPECT_EQ(second("1777636800000,0"), "100000000@0 FILE:3: the price is 0");
  EXPECT_TRUE(second("1777636800000,-1").contains("FILE:3: price '-1' is below 0"));
  EXPECT_TRUE(second("1777636800000,0.123456789").contains("has too many decimals"));
  EXPECT_TRUE(second("1777636800000,").contains("FILE:3: the row has no price"));
  EXPECT_TRUE(second("2026-02-30 12:00:00,1").contains("FILE:3: time '2026-02-30 12:00:00'"));
  EXPECT_TRUE(second("1777636800000,1,2").contains("FILE:3: the row has 3 columns"));
}

TEST(PriceFile, ErrorNamesAMissingFile) {
  EXPECT_TRUE(PriceFile::Open("/nowhere/prices.csv", "BTCUSDT")
                  .error()
                  .message()
                  .contains("/nowhere/prices.csv"));
}

}  // namespace
}  // namespace lockstep
