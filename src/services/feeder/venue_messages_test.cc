#include "services/feeder/venue_messages.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace lockstep {
namespace {

// Describes each message of one connection: "PRICE@MILLISECONDS" since 2026-05-01 12:00 UTC, "PRICE"
// without a timestamp, "heartbeat", "" for anything else, or the error.
class VenueProbe {
 public:
  VenueProbe(Venue venue, const std::string& symbol) : reader_(venue, symbol) {}

  std::string operator()(std::string_view text) {
    const auto message = reader_.Read(text);
    if (!message) {
      return (message.error().code() == StatusCode::kUnavailable ? "refused: " : "error: ") +
             message.error().message();
    }
    if (message->kind != VenueMessage::Kind::kPrice) {
      return message->kind == VenueMessage::Kind::kHeartbeat ? "heartbeat" : "";
    }
    const std::string price = message->price.transform(&WideDecimal::Text).value_or("none");
    return message->time_ns == 0
               ? price
               : price + "@" + std::to_string(message->time_ns / 1'000'000 - 1'777'636'800'000);
  }

 private:
  VenueReader reader_;
};

TEST(VenueMessages, Binance) {
  VenueProbe read(Venue::kBinance, "btcusdt");
  constexpr std::string_view kTrade =
      R"({"e":"trade","s":"BTCUSDT","p":"60000.50","T":1777636800123})";
  EXPECT_EQ(read(kTrade), "60000.5@123");
  // Microseconds, if the connection asked for them.
  EXPECT_EQ(read(R"({"e":"aggTrade","s":"BTCUSDT","p":"3.01","T":1777636800123456})"), "3.01@123");
  EXPECT_EQ(read(R"({"e":"trade","T":1777636800123,"s":"BTCUSDT","p":"6","X":"INSURANCE_FUND"})"),
            "");
  EXPECT_EQ(read(R"({"u":9,"s":"BTCUSDT","b":"60000.10000000","B":"1","a":"60000.2","A":"2"})"),
            "60000.15");
  EXPECT_EQ(read(kTrade), "") << "the book has arrived";
  EXPECT_EQ(read(R"({"stream":"btcusdt@bookTicker","data":{"e":"bookTicker","u":9,"s":"BTCUSDT",
                     "b":"0.00000001","a":"0.00000002","T":1777636800123}})"),
            "0.000000015@123");
  EXPECT_EQ(read(R"({"u":9,"s":"ETHUSDT","b":"1","a":"2"})"), "");
  EXPECT_EQ(read(R"({"u":9,"s":"BTCUSDT","b":"0.00000000","a":"60000.2"})"), "none");
  EXPECT_EQ(read(R"({"result":["btcusdt@bookTicker"],"id":1})"), "heartbeat");
  EXPECT_EQ(read(R"({"e":"kline","E":1777636800124,"s":"BTCUSDT","k":{}})"), "");
  EXPECT_EQ(read(R"({"code":2,"msg":"Invalid request","id":1})"),
            "refused: the venue reports 'Invalid request'");
  EXPECT_EQ(read(R"({"error":{"code":3,"msg":"Invalid JSON"},"id":1})"),
            "refused: the venue reports 'Invalid JSON'");
}

TEST(VenueMessages, Bitget) {
  VenueProbe read(Venue::kBitget, "BTCUSDT");
  EXPECT_EQ(read(R"({"event":"subscribe","arg":{"channel":"books5","instId":"BTCUSDT"}})"), "");
  EXPECT_EQ(read(R"({"action":"snapshot","arg":{"channel":"books5","instId":"BTCUSDT"},"data":[
      {"asks":[["12","1"],["13","1"]],"bids":[["11","1"],["9","1"]],"ts":"1777636800005"}]})"),
            "11.5@5");
  EXPECT_EQ(read("pong"), "heartbeat");
  EXPECT_EQ(read(R"({"event":"error","code":30001,"msg":"X doesn't exist"})"),
            "refused: the venue reports 'X doesn't exist'");
}

TEST(VenueMessages, Bitstamp) {
  VenueProbe read(Venue::kBitstamp, "btcusd");
  constexpr std::string_view kTrade = R"({"data":{"price":60000.5,"price_str":"60000.51",
      "microtimestamp":"1777636800123456"},"channel":"live_trades_btcusd","event":"trade"})";
  EXPECT_EQ(read(R"({"event":"trade","channel":"live_trades_btcusd","data":"x"})"),
            "error: the message has no price");
  EXPECT_EQ(read(kTrade), "60000.51@123");
  EXPECT_EQ(read(R"({"data":{"microtimestamp":"1777636800200000","bids":[["59","1"]],
                     "asks":[["60","1"]]},"channel":"order_book_btcusd","event":"data"})"),
            "59.5@200");
  EXPECT_EQ(read(kTrade), "") << "the book has arrived";
  EXPECT_EQ(read(R"({"event":"bts:heartbeat","data":{"status":"success"}})"), "heartbeat");
  EXPECT_EQ(read(R"({"event":"bts:request_reconnect","channel":"","data":""})"),
            "refused: the venue asks for a new connection");
  EXPECT_EQ(read(R"({"event":"bts:error","data":{"code":null,"message":"Bad channel."}})"),
            "refused: the venue reports 'Bad channel.'");
}

TEST(VenueMessages, Bybit) {
  VenueProbe read(Venue::kBybit, "BTCUSDT");
  EXPECT_EQ(read(R"({"success":true,"ret_msg":"subscribe","op":"subscribe"})"), "");
  EXPECT_EQ(read(R"({"topic":"orderbook.1.BTCUSDT","type":"snapshot","ts":1777636800001,
                     "data":{"s":"BTCUSDT","b":[["10","1"]],"a":[["12","1"]]}})"),
            "11@1");
  EXPECT_EQ(read(R"({"topic":"orderbook.1.BTCUSDT","type":"delta","ts":1777636800002,
                     "data":{"s":"BTCUSDT","b":[["10","0"],["9","2"]],"a":[]}})"),
            "10.5@2");
  EXPECT_EQ(read(R"({"topic":"orderbook.1.BTCUSDT","type":"snapshot","ts":1777636800003,
                     "data":{"s":"BTCUSDT","b":[["8","1"]],"a":[["20","1"]]}})"),
            "14@3");
  EXPECT_EQ(read(R"({"success":true,"ret_msg":"pong","op":"ping"})"), "heartbeat");
  EXPECT_EQ(read(R"({"success":false,"ret_msg":"Invalid symbol","op":"subscribe"})"),
            "refused: the venue reports 'Invalid symbol'");
}

TEST(VenueMessages, Coinbase) {
  VenueProbe read(Venue::kCoinbase, "BTC-USD");
  const auto update = [&read](const std::string& changes) {
    return read(
        R"({"type":"l2update","product_id":"BTC-USD","time":"2026-05-01T12:00:01Z","changes":)" +
        changes + "}");
  };
  constexpr std::string_view kTicker = R"({"type":"ticker","product_id":"BTC-USD","price":"60000",
      "best_bid":"60001.00","best_ask":"60001.01","time":"2026-05-01T12:00:00.123456Z"})";
  EXPECT_EQ(read(kTicker), "60001.005@123");
  EXPECT_EQ(update(R"([["buy","99","1"]])"), "") << "no snapshot yet";
  EXPECT_EQ(read(R"({"type":"snapshot","product_id":"BTC-USD","bids":[["10.00","1"],["9.00","1"]],
                     "asks":[["11.00","1"],["9999999999999.00","1"]]})"),
            "10.5");
  EXPECT_EQ(read(kTicker), "") << "the book has arrived";
  EXPECT_EQ(update(R"([["buy","10.0","0.00000000"],["sell","10.5","2"]])"), "9.75@1000");
  EXPECT_EQ(update(R"([["buy","12","1"]])"), "none@1000");
  EXPECT_EQ(update(R"([["buy","12"]])"), "error: the level '12', '' is not a price and a quantity");
  EXPECT_EQ(update("[7]"), "error: the side '' is neither buy nor sell");
  EXPECT_EQ(read(R"({"type":"heartbeat","product_id":"BTC-USD","time":"2026-05-01T12:00:00Z"})"),
            "heartbeat");
  EXPECT_EQ(read(R"({"type":"heartbeat","product_id":"BTC-USD","time":"today"})"),
            "error: time 'today' is not a time such as 2026-05-01T12:00:00Z");
  EXPECT_EQ(read(R"({"type":"error","message":"Failed to subscribe","reason":"X-Y is not valid"})"),
            "refused: the venue reports 'X-Y is not valid'");
}

TEST(VenueMessages, Gate) {
  VenueProbe read(Venue::kGate, "BTC_USDT");
  EXPECT_EQ(read(R"({"channel":"spot.book_ticker","event":"subscribe","error":null,
                     "result":{"status":"success"}})"),
            "");
  EXPECT_EQ(read(R"({"channel":"spot.book_ticker","event":"update",
                     "result":{"t":1777636800007,"s":"BTC_USDT","b":"1.5","a":"1.6"}})"),
            "1.55@7");
  EXPECT_EQ(read(R"({"event":"subscribe","error":{"code":2,"message":"unknown currency pair"}})"),
            "refused: the venue reports 'unknown currency pair'");
}

TEST(VenueMessages, Kraken) {
  VenueProbe read(Venue::kKraken, "BTC/USD");
  // The prices are numbers. 60000.1 and 60000.3 have no exact binary form.
  EXPECT_EQ(read(R"({"channel":"ticker","type":"update","data":[{"symbol":"BTC/USD","bid":60000.1,
                     "ask":60000.3,"last":59999.9,"timestamp":"2026-05-01T12:00:00.123456Z"}]})"),
            "60000.2@123");
  EXPECT_EQ(read(R"({"channel":"ticker","type":"snapshot","data":[
                     {"symbol":"BTC/USD","bid":0.0,"ask":60000.3,"last":59999.9},
                     {"symbol":"ETH/USD","bid":3001,"ask":3000,"last":3000.5}]})"),
            "59999.9");
  EXPECT_EQ(
      read(R"({"channel":"ticker","data":[{"symbol":"BTC/USD","bid":1e-05,"ask":0.000010001}]})"),
      "0.0000100005");
  EXPECT_EQ(read(R"({"channel":"heartbeat"})"), "heartbeat");
  EXPECT_EQ(read(R"({"channel":"status","data":[{"system":"online"}]})"), "");
  EXPECT_EQ(read(R"({"channel":"status","data":[{"system":"maintenance"}]})"),
            "refused: the venue reports 'maintenance'");
  EXPECT_EQ(read(R"({"error":"Currency pair not supported","method":"subscribe","success":false})"),
            "refused: the venue reports 'Currency pair not supported'");
}

TEST(VenueMessages, Kucoin) {
  VenueProbe read(Venue::kKucoin, "BTC-USDT");
  EXPECT_EQ(read(R"({"id":"1","type":"ack"})"), "");
  EXPECT_EQ(read(R"({"type":"message","topic":"/spotMarket/level2Depth5:BTC-USDT","data":
                     {"asks":[["3","1"]],"bids":[["2","1"]],"timestamp":1777636800009}})"),
            "2.5@9");
  EXPECT_EQ(read(R"({"id":"2","type":"pong"})"), "heartbeat");
  EXPECT_EQ(read(R"({"type":"error","code":401,"data":"token is expired"})"),
            "refused: the venue reports 'token is expired'");
}

TEST(VenueMessages, Okx) {
  VenueProbe read(Venue::kOkx, "BTC-USDT");
  EXPECT_EQ(read(R"({"arg":{"channel":"tickers"},"data":[{"instId":"BTC-USDT","last":"60000.1",
                     "askPx":"60000.4","bidPx":"60000.2","ts":"1777636800123"}]})"),
            "60000.3@123");
  EXPECT_EQ(read(R"({"arg":{"channel":"tickers"},"data":[{"instId":"BTC-USDT","last":"60000.1",
                     "askPx":"60000.4","bidPx":"","ts":"1777636800123"}]})"),
            "60000.1@123");
  EXPECT_EQ(read(R"({"event":"subscribe","arg":{"channel":"tickers","instId":"BTC-USDT"}})"), "");
  EXPECT_EQ(read(R"({"arg":{"channel":"trades","instId":"BTC-USDT"},"data":[{"px":"1"}]})"), "");
  EXPECT_EQ(read("pong"), "heartbeat");
  EXPECT_EQ(read(R"({"event":"error","code":"60018","msg":"X-Y doesn't exist."})"),
            "refused: the venue reports 'X-Y doesn't exist.'");
}

TEST(VenueMessages, ErrorsNameTheInvalidField) {
  const auto price = [](const std::string& text) {
    return VenueProbe(Venue::kBinance,
                      "x")(R"({"e":"trade","s":"X","T":1777636800123,"p":)" + text + "}");
  };
  EXPECT_EQ(price(R"("-1")"), "error: p '-1' is below 0");
  EXPECT_EQ(price(R"("0")"), "error: p '0' is not above 0");
  EXPECT_EQ(price(R"("1,5")"), "error: p '1,5' is not a decimal number");
  for (const char* const missing : {R"("")", "null", "{}"}) {
    EXPECT_EQ(price(missing), "error: the message has no p");
  }
  VenueProbe read(Venue::kKraken, "X");
  EXPECT_EQ(read("[1]"), "error: '[1]' is not a complete JSON object");
  EXPECT_EQ(read(R"({"e":"trade")"), R"(error: '{"e":"trade"' is not a complete JSON object)");
  EXPECT_EQ(read(R"({"channel":"ticker"})"), "error: the message has no data");
  EXPECT_TRUE(read("").starts_with("error: "));
  EXPECT_TRUE(read(std::string(100'000, '[')).starts_with("error: "));
}

}  // namespace
}  // namespace lockstep
