#include "services/feeder/price_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <fstream>
#include <ios>
#include <string>
#include <string_view>

#include "services/feeder/venue_price.h"

namespace lockstep {
namespace {

using testing::HasSubstr;

constexpr std::string_view kBoth = "60000.5@0 60001@1500 ";

// Returns "PRICE@TIME" for each price, or the error. TIME is in milliseconds since 2026-05-01 12:00
// UTC.
std::string Read(std::string_view text, const PriceFileOptions& options = {.symbol = "BTCUSDT"}) {
  constexpr std::int64_t kNoonMs = 1'777'636'800'000;
  const std::string path = testing::TempDir() + "prices-" + std::to_string(getpid());
  std::ofstream(path, std::ios::binary) << text;
  const auto prices = ReadPriceFile(path, options);
  std::remove(path.c_str());
  if (!prices) {
    return "FILE" + prices.error().message().substr(path.size());
  }
  std::string all;
  for (const VenuePrice& price : *prices) {
    all += price.price.Text() + "@" + std::to_string(price.time_ns / 1'000'000 - kNoonMs) + " ";
  }
  return all;
}

TEST(PriceFile, ReadsCommonTableFormats) {
  for (const char* const text : {
           "time,price\n1777636800000,60000.5\n1777636801500,60001\n",
           "1777636800000,60000.5\n1777636801500,60001",
           "\xEF\xBB\xBFTime;Volume;Price\r\n\r\n1777636800000;1;60000,5\r\n;;\r\n1777636801500;2;"
           "60001\r\n",
           "\"price\"\t\"time\"\n\"60000.50\"\t\"2026-05-01 "
           "12:00:00\"\n60001\t2026-05-01T12:00:01.500Z\n",
           "timestamp,price,volume\n1777636800,60000.5,0.25\n1777636801.5,60001,3\n",
           "timestamp,open,high,low,close\n1777636800,1,9,1,60000.5\n1777636801.5,2,9,1,60001\n",
           "My prices\nExported;2026-05-02\nTime (UTC);Price "
           "(USDT)\n1777636800;60.000,5\n1777636801,5;60001\n",
           "Date,Time,Price\n2026/05/01,12:00,\"60,000.50\"\n2026/05/01,12:00:01.5,60001\n",
           "time,price\n2026-05-01 14:00:00+02,60000.5\ntime,price\n2026-05-01 12:00:01.5 "
           "UTC,6.0001e4\n",
           "\"time\" \"price\"\n\"1\" 1777636800 60000.5\n\"2\"  1777636801.5  60001\n",
           ",0,1\n0,1777636800,60000.5\n1,1777636801.5,60001\n",
           "0,1\n1777636800,60000.5\n1777636801.5,60001\n",
       }) {
    EXPECT_EQ(Read(text), kBoth) << text;
  }
  EXPECT_EQ(Read("1777636800,61000.149999999994"), "61000.149999999994@0 ");
  EXPECT_EQ(Read("2026-05-01,\n1777636800,6.100015E+04"), "61000.15@0 ");
  EXPECT_EQ(Read("0,1\n1000,2\n"), "1@-1777636800000 2@-1777636799000 ");
}

TEST(PriceFile, ReadsTheVenuesDownloads) {
  for (const char* const text : {
           // Kraken's trades
           "1777636800.000000001,60000.5,0.25,b,l,,7\n1777636801.5000001,60001,3,s,m,,8\n",
           // Binance's aggTrades of spot and of futures, trades and klines
           "7,60000.5,0.25,1,2,1777636800000000,True,True\n8,60001,3,3,3,1777636801500000,False,"
           "True\n",
           "0,60000.5,0.25,1,2,1777636800000,true\n1,60001,3,3,3,1777636801500,false\n",
           "agg_trade_id,price,quantity,first_trade_id,last_trade_id,transact_time,is_buyer_maker\n"
           "7,60000.5,0.25,1,2,1777636800000,true\n8,60001,3,3,3,1777636801500,false\n",
           "7,60000.5,0.25,15000,1777636800000,True,True\n8,60001,3,180003,1777636801500,False,"
           "True\n",
           "1777636799000,1,9,1,60000.5,5,1777636800000,6,7,8,9,0\n"
           "1777636800001,2,9,1,60001,5,1777636801500,6,7,8,9,0\n",
           "open_time,open,high,low,close,volume,close_time,count\n"
           "1777636799000,1,9,1,60000.5,5,1777636800000,6\n1777636800001,2,9,1,60001,5,"
           "1777636801500,6\n",
       }) {
    EXPECT_EQ(Read(text), kBoth) << text;
  }
}

TEST(PriceFile, NeverGuessesAColumn) {
  constexpr std::string_view kUnnamed = "1777636800,60000.5,0.25\n1777636801.5,60001,3\n";
  EXPECT_THAT(Read(kUnnamed), HasSubstr("FILE:1: the table has 3 columns and no header"));
  EXPECT_EQ(Read(kUnnamed, {.time_column = "1", .price_column = "2"}), kBoth);
  EXPECT_EQ(Read(kUnnamed, {.time_column = "1", .price_column = "4"}),
            "FILE:1: price=4: the columns are 1 to 3");
  EXPECT_THAT(Read(kUnnamed, {.time_column = "1", .price_column = "1"}), HasSubstr("same column"));
  EXPECT_THAT(Read("timestamp,volume\n1777636800,0.25\n"),
              HasSubstr("FILE:1: no column is named 'price'"));
  EXPECT_THAT(Read("when,amount\n1777636800,0.25\n"), HasSubstr("no column is named 'time'"));
  EXPECT_EQ(
      Read("Zeit;Menge;Kurs\n1777636800;1;5\n", {.time_column = "zeit", .price_column = "Kurs"}),
      "5@0 ");
  EXPECT_THAT(Read("time,price (USD),price (BTC)\n1777636800,1,2\n"),
              HasSubstr("several columns are named 'price'"));
  EXPECT_THAT(Read("60000.5,1777636800\n"), HasSubstr("2 columns and no header"));
  EXPECT_EQ(Read("time,price\n1777636800,60000,5\n"), "FILE:2: the row has 3 columns; expected 2");
  EXPECT_EQ(Read("time,price,volume\n1777636800,60000,1\n1777636801,600"),
            "FILE:3: the row has 2 columns; expected 3");
}

TEST(PriceFile, NeverGuessesTheDecimalSign) {
  constexpr std::string_view kText = "time;price\n1777636800;1.234\n";
  EXPECT_THAT(Read(kText), HasSubstr("FILE:2: price '1.234' may have a thousands separator"));
  EXPECT_EQ(Read(kText, {.decimal_sign = '.'}), "1.234@0 ");
  EXPECT_EQ(Read(kText, {.decimal_sign = ','}), "1234@0 ");
  EXPECT_EQ(Read("time,price\n1777636800,1.234\n"), "1.234@0 ");
  EXPECT_THAT(Read("time;price\n1777636800;1.5\n", {.decimal_sign = ','}),
              HasSubstr("price '1.5' is not a number such as 236,47"));
}

TEST(PriceFile, ReadsTheContractsRowsIfThePairHasNone) {
  EXPECT_EQ(Read("symbol,time,price\nBTCUSDT.P,1777636800,5\nETHUSDT.P,1777636800,6\n"), "5@0 ");
  EXPECT_EQ(Read("1777636800,5,btcusdt.p\n"), "5@0 ");
  EXPECT_EQ(Read("{\"symbol\":\"BTCUSDT.P\",\"time\":1777636800,\"price\":5}\n"), "5@0 ");
  EXPECT_EQ(Read("symbol,time,price\nBTCUSDT.P,1777636800,5\nBTCUSDT,1777636800,6\n"), "6@0 ");
  EXPECT_EQ(Read("symbol,time,price\nBTCUSDP,1777636800,5\nBTCUSD.P,1777636800,6\n",
                 {.symbol = "BTCUSD"}),
            "6@0 ");
}

TEST(PriceFile, SkipsOtherSymbols) {
  constexpr std::string_view kTwo =
      "symbol,time,price\nETHUSDT,1777636800000,3000\nbtc/usdt,1777636800000,60000\n";
  EXPECT_EQ(Read(kTwo), "60000@0 ");
  EXPECT_THAT(Read(kTwo, {}), HasSubstr("as in ,symbol=btc/usdt"));
  EXPECT_EQ(Read("1777636800000,60000,BTCUSDT\n1777636800001,3000,ETHUSDT\n"), "60000@0 ");
  EXPECT_EQ(Read("pair,time,price\nXBTUSD,1777636800,5\n"), "5@0 ");
  EXPECT_THAT(Read("pair,time,price\nXBTUSD,1777636800,5\nETHUSD,1777636800,6\n"),
              HasSubstr("FILE has no price of BTCUSDT"));
  EXPECT_THAT(Read("symbol,time,price\nETHUSDT,1777636800,5\n"), HasSubstr("no price of BTCUSDT"));
}

TEST(PriceFile, ReadsJsonLines) {
  EXPECT_EQ(Read("\n{\"time\":\"2026-05-01T12:00:00Z\",\"price\":60000.5}\r\n \n"
                 "{\"price\":\"3000\",\"time\":1777636800000,\"symbol\":\"ETHUSDT\"}\n"
                 "{\"price\":6.0001E4,\"timestamp\":1777636801500,\"symbol\":\"BTCUSDT\"}"),
            kBoth);
  EXPECT_EQ(Read(R"({"T":1777636800000,"t":7,"p":"5"})", {.time_column = "T", .price_column = "p"}),
            "5@0 ");
  EXPECT_THAT(Read("{\"time\":1777636800000}\n"), HasSubstr("FILE:1: no column is named 'price'"));
  EXPECT_EQ(Read("{\"time\":17776368\n"),
            "FILE:1: '{\"time\":17776368' is not a complete JSON object");
  EXPECT_THAT(Read("[[1777636800,5]]"), HasSubstr("is a JSON array"));
}

TEST(PriceFile, ErrorNamesTheInvalidLine) {
  const auto second = [](std::string_view row) {
    return Read("time,price\n1777636800000,1\n" + std::string(row) + "\n");
  };
  EXPECT_THAT(second("1777636800000,6.00005E+04"),
              HasSubstr("FILE:3: price '6.00005E+04' is in scientific notation"));
  EXPECT_THAT(second("1.77764E+12,60000"), HasSubstr("FILE:3: time '1.77764E+12' has lost digits"));
  EXPECT_EQ(second("1777636800000,0"), "FILE:3: the price is 0");
  EXPECT_EQ(second("1777636800000,-1"), "FILE:3: price '-1' is below 0");
  EXPECT_EQ(second("1777636800000,"), "FILE:3: the row has no price");
  EXPECT_THAT(second("2026-02-30 12:00:00,1"), HasSubstr("FILE:3: time '2026-02-30 12:00:00'"));
  EXPECT_THAT(second("01/05/2026 12:00,1"), HasSubstr("with the year first"));
  EXPECT_THAT(second("1777636700000,1"), HasSubstr("FILE:3: the price is older"));
  EXPECT_THAT(Read("1777636800,cheap\n1777636801,5\n"), HasSubstr("FILE:1: price 'cheap'"));
  EXPECT_EQ(Read("1777636800,\n1777636801,5\n"), "FILE:1: the row has no price");
  EXPECT_EQ(Read(""), "FILE has no price of BTCUSDT");
  EXPECT_THAT(Read("time,price\n"), HasSubstr("no price"));
  EXPECT_THAT(ReadPriceFile("/nowhere/prices.csv", {}).error().message(),
              HasSubstr("/nowhere/prices.csv"));
}

}  // namespace
}  // namespace lockstep
