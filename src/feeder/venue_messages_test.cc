#include "feeder/venue_messages.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace lockstep {
namespace {

// "SYMBOL PRICE TIME" for each price, or the error.
std::string Read(Venue venue, std::string_view text) {
  const auto prices = ReadVenueMessage(venue, text);
  if (!prices) {
    return (prices.error().code() == StatusCode::kUnavailable ? "refused: " : "error: ") +
           prices.error().message();
  }
  std::string all;
  for (const VenuePrice& price : *prices) {
    all += (all.empty() ? "" : ", ") + price.symbol + " " + std::to_string(price.price) + " " +
           std::to_string(price.time_ns);
  }
  return all;
}

TEST(VenueMessages, Binance) {
  const auto read = [](std::string_view text) { return Read(Venue::kBinance, text); };
  EXPECT_EQ(read(R"({"e":"trade","E":1777636800124,"s":"BTCUSDT","t":7,"p":"60000.50000000",
                     "q":"0.5","T":1777636800123,"m":true,"M":true})"),
            "BTCUSDT 6000050000000 1777636800123000000");
  // Microseconds, if the connection asked for them.
  EXPECT_EQ(read(R"({"e":"aggTrade","E":1777636800124000,"s":"ETHUSDT","a":7,"p":"3000.01",
                     "q":"0.5","f":1,"l":2,"T":1777636800123456,"m":true,"M":true})"),
            "ETHUSDT 300001000000 1777636800123456000");
  // The spot bookTicker has no timestamp.
  EXPECT_EQ(
      read(R"({"u":9,"s":"BTCUSDT","b":"60000.10000000","B":"1","a":"60000.20000000","A":"2"})"),
      "BTCUSDT 6000015000000 0");
  EXPECT_EQ(read(R"({"stream":"btcusdt@bookTicker","data":{"e":"bookTicker","u":9,"s":"BTCUSDT",
                     "b":"0.00000001","B":"1","a":"0.00000002","A":"2","T":1777636800123,
                     "E":1777636800124}})"),
            "BTCUSDT 1 1777636800123000000");
  EXPECT_EQ(read(R"({"u":9,"s":"BTCUSDT","b":"0.00000000","B":"0","a":"60000.2","A":"2"})"), "");
  // A takeover by the insurance fund.
  EXPECT_EQ(read(R"({"e":"trade","E":2,"T":1777636800123,"s":"BTCUSDT","t":7,"p":"61000","q":"1",
                     "X":"INSURANCE_FUND","m":true})"),
            "");
  EXPECT_EQ(read(R"({"result":null,"id":1})"), "");
  EXPECT_EQ(read(R"({"e":"kline","E":1777636800124,"s":"BTCUSDT","k":{}})"), "");
  EXPECT_EQ(read(R"({"code":2,"msg":"Invalid request: too many parameters","id":1})"),
            "refused: the venue reports 'Invalid request: too many parameters'");
  EXPECT_EQ(read(R"({"error":{"code":3,"msg":"Invalid JSON"},"id":1})"),
            "refused: the venue reports 'Invalid JSON'");
}

TEST(VenueMessages, Coinbase) {
  const auto read = [](std::string_view text) { return Read(Venue::kCoinbase, text); };
  EXPECT_EQ(read(R"({"type":"ticker","sequence":5,"product_id":"BTC-USD","price":"60000.00",
                     "best_bid":"60001.00","best_bid_size":"1","best_ask":"60001.01",
                     "best_ask_size":"1","side":"buy","time":"2026-05-01T12:00:00.123456Z",
                     "trade_id":4,"last_size":"0.1"})"),
            "BTC-USD 6000100500000 1777636800123456000");
  // Batched tickers have no best bid or ask.
  EXPECT_EQ(read(R"({"type":"ticker","product_id":"BTC-USD","price":"60000.00",
                     "time":"2026-05-01T12:00:00Z"})"),
            "BTC-USD 6000000000000 1777636800000000000");
  EXPECT_EQ(read(R"({"type":"heartbeat","sequence":90,"product_id":"BTC-USD",
                     "time":"2026-05-01T12:00:00Z"})"),
            "");
  EXPECT_EQ(read(R"({"type":"error","message":"Failed to subscribe","reason":"X-Y is not valid"})"),
            "refused: the venue reports 'X-Y is not valid'");
  EXPECT_EQ(read(R"({"type":"ticker","product_id":"BTC-USD","price":"60000.00","time":"today"})"),
            "error: time 'today' is not a time such as 2026-05-01T12:00:00Z");
}

TEST(VenueMessages, Kraken) {
  const auto read = [](std::string_view text) { return Read(Venue::kKraken, text); };
  // The prices are numbers. 60000.1 and 60000.3 have no exact binary form.
  EXPECT_EQ(read(R"({"channel":"ticker","type":"update","data":[{"symbol":"BTC/USD","bid":60000.1,
                     "bid_qty":1.5,"ask":60000.3,"ask_qty":2.0,"last":59999.9,"volume":9.1,
                     "vwap":60001.2,"low":1.0,"high":2.0,"change":-1.0,"change_pct":-0.1,
                     "timestamp":"2026-05-01T12:00:00.123456Z"}]})"),
            "BTC/USD 6000020000000 1777636800123456000");
  EXPECT_EQ(read(R"({"channel":"ticker","type":"snapshot","data":[
                     {"symbol":"BTC/USD","bid":0.0,"ask":60000.3,"last":59999.9},
                     {"symbol":"ETH/USD","bid":3001,"ask":3000,"last":3000.5}]})"),
            "BTC/USD 5999990000000 0, ETH/USD 300050000000 0");
  EXPECT_EQ(read(R"({"channel":"heartbeat"})"), "");
  EXPECT_EQ(read(R"({"error":"Currency pair not supported XBT/USD","method":"subscribe",
                     "success":false})"),
            "refused: the venue reports 'Currency pair not supported XBT/USD'");
  // One invalid ticker fails the whole message.
  EXPECT_EQ(read(R"({"channel":"ticker","data":[{"symbol":"BTC/USD","bid":1,"ask":1,"last":1},
                     {"symbol":"X/USD","bid":1e-05,"ask":1,"last":1}]})"),
            "error: bid '1e-05' is in scientific notation: its digits may be incomplete");
}

TEST(VenueMessages, Bitstamp) {
  const auto read = [](std::string_view text) { return Read(Venue::kBitstamp, text); };
  EXPECT_EQ(
      read(R"({"data":{"id":1,"timestamp":"1777636800","amount":0.01,"amount_str":"0.01000000",
                     "price":60000.5,"price_str":"60000.50","type":0,
                     "microtimestamp":"1777636800123456","buy_order_id":1,"sell_order_id":2},
                     "channel":"live_trades_btcusd","event":"trade"})"),
      "btcusd 6000050000000 1777636800123456000");
  EXPECT_EQ(
      read(R"({"event":"bts:subscription_succeeded","channel":"live_trades_btcusd","data":{}})"),
      "");
  EXPECT_EQ(read(R"({"event":"bts:request_reconnect","channel":"","data":""})"), "");
  EXPECT_EQ(
      read(R"({"event":"bts:error","channel":"","data":{"code":null,"message":"Bad channel."}})"),
      "refused: the venue reports 'Bad channel.'");
  EXPECT_EQ(read(R"({"event":"trade","channel":"live_trades_btcusd","data":"x"})"),
            "error: the message has no price");
}

TEST(VenueMessages, Okx) {
  const auto read = [](std::string_view text) { return Read(Venue::kOkx, text); };
  EXPECT_EQ(read(R"({"arg":{"channel":"tickers","instId":"BTC-USDT"},"data":[{"instType":"SPOT",
                     "instId":"BTC-USDT","last":"60000.1","lastSz":"0.1","askPx":"60000.4",
                     "askSz":"11","bidPx":"60000.2","bidSz":"5","ts":"1777636800123"}]})"),
            "BTC-USDT 6000030000000 1777636800123000000");
  // There are no bids.
  EXPECT_EQ(read(R"({"arg":{"channel":"tickers","instId":"BTC-USDT"},"data":[
                     {"instId":"BTC-USDT","last":"60000.1","askPx":"60000.4","bidPx":"",
                      "ts":"1777636800123"}]})"),
            "BTC-USDT 6000010000000 1777636800123000000");
  EXPECT_EQ(read(R"({"event":"subscribe","arg":{"channel":"tickers","instId":"BTC-USDT"}})"), "");
  EXPECT_EQ(read(R"({"arg":{"channel":"trades","instId":"BTC-USDT"},"data":[{"px":"1"}]})"), "");
  EXPECT_EQ(read("pong"), "");
  EXPECT_EQ(read(R"({"event":"error","code":"60018","msg":"X-Y doesn't exist."})"),
            "refused: the venue reports 'X-Y doesn't exist.'");
}

TEST(VenueMessages, ErrorsNameTheInvalidField) {
  const auto price = [](std::string_view text) {
    return Read(Venue::kBinance,
                R"({"e":"trade","s":"X","T":1777636800123,"p":)" + std::string(text) + "}");
  };
  EXPECT_EQ(price(R"("1")"), "X 100000000 1777636800123000000");
  EXPECT_EQ(price(R"("0.123456789")"), "error: p '0.123456789' has more than 8 decimals");
  EXPECT_EQ(price(R"("92233720368.5")"), "error: p '92233720368.5' is too large");
  EXPECT_EQ(price(R"("46116860184")"), "X 4611686018400000000 1777636800123000000");
  EXPECT_EQ(price(R"("46116860185")"), "error: p '46116860185' is too large");
  EXPECT_EQ(price(R"("-1")"), "error: p '-1' is below 0");
  EXPECT_EQ(price(R"("0")"), "error: p '0' is not above 0");
  EXPECT_EQ(price(R"("1,5")"), "error: p '1,5' is not a decimal number");
  EXPECT_EQ(price(R"("")"), "error: the message has no p");
  EXPECT_EQ(price("null"), "error: the message has no p");
  EXPECT_EQ(price("{}"), "error: the message has no p");
  for (const Venue venue :
       {Venue::kBinance, Venue::kCoinbase, Venue::kKraken, Venue::kBitstamp, Venue::kOkx}) {
    EXPECT_EQ(Read(venue, "[1]"), "error: '[1]' is not a complete JSON object");
    EXPECT_EQ(Read(venue, R"({"e":"trade")"),
              R"(error: '{"e":"trade"' is not a complete JSON object)");
    EXPECT_TRUE(Read(venue, "").starts_with("error: "));
    EXPECT_TRUE(Read(venue, std::string(100'000, '[')).starts_with("error: "));
  }
}

}  // namespace
}  // namespace lockstep
