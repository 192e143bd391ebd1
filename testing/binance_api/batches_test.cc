// Several orders in one request.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "base/time_units.h"
#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::MatchesRegex;

using enum HttpMethod;
constexpr std::string_view kPath = "/api/v3/batchOrders";

// Percent-encoded, as a client sends JSON in a form.
std::string Encoded(std::string_view text) {
  constexpr std::string_view kHex = "0123456789ABCDEF";
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    encoded += std::isalnum(byte) != 0 ? std::string(1, c)
                                       : std::string{'%', kHex[byte >> 4U], kHex[byte & 15U]};
  }
  return encoded;
}

class BinanceBatches : public ::testing::Test {
 protected:
  std::string Place(const std::string& orders) {
    return fixture_
        .Signed(kPost, kPath, "symbol=BTCUSDT&batchOrders=" + Encoded(orders), fixture_.maker)
        .body;
  }
  std::string Cancel(const std::string& name, const std::string& ids) {
    return fixture_
        .Signed(kDelete, kPath, "symbol=BTCUSDT&" + name + "=" + Encoded(ids), fixture_.maker)
        .body;
  }
  std::string OpenOrders() {
    fixture_.clock.AdvanceNs(kNsPerMs);
    return fixture_.Signed(kGet, "/api/v3/openOrders", "symbol=BTCUSDT", fixture_.maker).body;
  }

  BinanceFixture fixture_;
};

TEST_F(BinanceBatches, EachOrderHasItsOwnResponse) {
  const std::string orders =
      R"([{"side":"SELL","type":"LIMIT","timeInForce":"GTC","quantity":"1","price":101,)"
      R"("newClientOrderId":"one","newOrderRespType":"ACK"},)"
      R"({"side":"SELL","type":"LIMIT","timeInForce":"GTC","quantity":"0","price":"102"},)"
      R"({"symbol":"BTCUSDT","side":"SELL","type":"LIMIT","timeInForce":"GTC","quantity":2.5,)"
      R"("price":"103","newClientOrderId":"three","newOrderRespType":"ACK"}])";
  const std::string placed = Place(orders);
  EXPECT_THAT(placed, MatchesRegex(R"(\[\{"symbol":"BTCUSDT","orderId":1,.*"one".*\},)"
                                   R"(\{"code":-1013,.*\},)"
                                   R"(\{"symbol":"BTCUSDT","orderId":2,.*"three".*\}\])"));
  // The same bytes are the same request.
  EXPECT_EQ(Place(orders), placed);
  EXPECT_THAT(OpenOrders(), HasSubstr(R"("origQty":"2.50000000")"));

  EXPECT_THAT(Cancel("orderIdList", "[1,77]"),
              MatchesRegex(R"(\[\{"symbol":"BTCUSDT".*"status":"CANCELED".*\},)"
                           R"(\{"code":-2011,"msg":"Unknown order sent\."\}\])"));
  EXPECT_THAT(Cancel("origClientOrderIdList", R"(["three"])"), HasSubstr(R"("status":"CANCELED")"));
  EXPECT_EQ(OpenOrders(), "[]");
}

TEST_F(BinanceBatches, RejectsInvalidParameters) {
  EXPECT_THAT(Place("[{"),
              HasSubstr(R"("code":-1135,"msg":"JSON sent for parameter 'batchOrders')"));
  EXPECT_THAT(Place("{}"), HasSubstr(R"("code":-1135)"));
  EXPECT_THAT(Place("[1]"), HasSubstr(R"("code":-1135)"));
  EXPECT_THAT(Place(R"([{"symbol":"ETHUSDT"}])"), HasSubstr(R"("code":-1135)"));
  EXPECT_THAT(Place(R"([{"side":["BUY"]}])"), HasSubstr(R"("code":-1135)"));
  EXPECT_THAT(Place("[]"), HasSubstr("'batchOrders'"));
  std::string many = "[{}";
  for (int i = 0; i < 20; ++i) {
    many += ",{}";
  }
  EXPECT_THAT(Place(many + "]"), HasSubstr("'batchOrders'"));
  EXPECT_THAT(Place("[{}]"), MatchesRegex(R"(\[\{"code":-1102,.*\}\])"));
  EXPECT_THAT(Cancel("orderIdList", "[[1]]"), HasSubstr(R"("code":-1135)"));
}

}  // namespace
}  // namespace lockstep
