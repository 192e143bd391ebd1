// A request that is resent after a restart gets exactly the original response, whether it executed
// fully, partly or not at all, and even if its orders have changed since.
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kKeptOrder = "/api/v3/order";
constexpr std::string_view kAmend = "/api/v3/order/amend/keepPriority";
constexpr std::string_view kCancelReplace = "/api/v3/order/cancelReplace";
constexpr std::string_view kOpenOrders = "/api/v3/openOrders";

class BinanceRestart : public ::testing::Test {
 protected:
  // Sends a request as the taker, and records it with its response.
  TestResponse Send(HttpMethod method, std::string_view path, const std::string& parameters) {
    Sent& sent = sent_.emplace_back();
    sent.method = method;
    sent.path = path;
    sent.query = fixture_.Sign(parameters, fixture_.taker);
    sent.first = fixture_.Send(method, path, sent.query, {}, fixture_.taker.api_key);
    return sent.first;
  }
  TestResponse Place(const std::string& parameters) {
    return Send(kPost, kKeptOrder, "symbol=BTCUSDT&type=LIMIT&timeInForce=GTC&" + parameters);
  }
  TestResponse Replace(const std::string& cancel, const std::string& order) {
    return Send(kPost, kCancelReplace, "symbol=BTCUSDT&side=BUY&" + cancel + "&" + order);
  }
  void PlaceAsMaker(const std::string& parameters) {
    fixture_.Signed(kPost, kKeptOrder, "symbol=BTCUSDT&timeInForce=GTC&type=LIMIT&" + parameters,
                    fixture_.maker);
  }

  void ExpectTheSameAfterARestart() {
    const std::string open = fixture_.Signed(kGet, kOpenOrders, {}, fixture_.taker).body;
    fixture_.RestartGateway();
    for (const Sent& sent : sent_) {
      const TestResponse again =
          fixture_.Send(sent.method, sent.path, sent.query, {}, fixture_.taker.api_key);
      EXPECT_EQ(again.status, sent.first.status) << sent.query;
      EXPECT_EQ(again.body, sent.first.body) << sent.query;
    }
    EXPECT_EQ(fixture_.Signed(kGet, kOpenOrders, {}, fixture_.taker).body, open);
  }

  BinanceFixture fixture_;

 private:
  struct Sent {
    HttpMethod method;
    std::string_view path;
    std::string query;
    TestResponse first;
  };
  std::vector<Sent> sent_;
};

TEST_F(BinanceRestart, Amends) {
  Place("side=BUY&quantity=5&price=80&newClientOrderId=a");
  PlaceAsMaker("side=SELL&quantity=1&price=80");
  const TestResponse named =
      Send(kPut, kAmend, "symbol=BTCUSDT&orderId=1&newQty=4&newClientOrderId=b");
  EXPECT_TRUE(named.body.contains("executionId")) << named.body;
  EXPECT_TRUE(named.body.contains(R"("origClientOrderId":"a")")) << named.body;
  EXPECT_TRUE(Send(kPut, kAmend, "symbol=BTCUSDT&orderId=1&newQty=3")
                  .body.contains(R"("status":"PARTIALLY_FILLED")"));
  EXPECT_EQ(Send(kPut, kAmend, "symbol=BTCUSDT&orderId=1&newQty=9").status, 400U);
  // The order trades again and is then cancelled.
  PlaceAsMaker("side=SELL&quantity=1&price=80");
  Send(kDelete, kKeptOrder, "symbol=BTCUSDT&orderId=1");
  ExpectTheSameAfterARestart();
}

TEST_F(BinanceRestart, MassCancels) {
  Place("side=BUY&quantity=5&price=80");
  Place("side=BUY&quantity=5&price=81");
  PlaceAsMaker("side=SELL&quantity=1&price=81");
  EXPECT_EQ(Send(kDelete, kOpenOrders, "symbol=BTCUSDT").status, 200U);
  EXPECT_EQ(Send(kDelete, kOpenOrders, "symbol=BTCUSDT&recvWindow=5001").status, 400U);
  ExpectTheSameAfterARestart();
}

TEST_F(BinanceRestart, SuccessfulCancelReplaces) {
  Place("side=BUY&quantity=5&price=80");
  PlaceAsMaker("side=SELL&quantity=1&price=80");
  const std::string rests = "type=LIMIT&timeInForce=GTC&quantity=2&price=79&newClientOrderId=n";
  EXPECT_EQ(Replace("cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=1", rests).status, 200U);
  // The new order reuses the cancelled order's client id, and trades immediately.
  PlaceAsMaker("side=SELL&quantity=1&price=82");
  EXPECT_TRUE(Replace("cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=n",
                      "type=LIMIT&timeInForce=GTC&quantity=3&price=82&newClientOrderId=n")
                  .body.contains("tradeId"));
  PlaceAsMaker("side=SELL&quantity=1&price=82");
  ExpectTheSameAfterARestart();
}

TEST_F(BinanceRestart, PartiallyFailedCancelReplaces) {
  Place("side=BUY&quantity=5&price=80");
  PlaceAsMaker("side=SELL&quantity=1&price=150");
  const std::string good = "type=LIMIT&timeInForce=GTC&quantity=1&price=70";
  EXPECT_EQ(Replace("cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=99", good).status, 409U);
  EXPECT_EQ(Replace("cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=1",
                    "type=LIMIT_MAKER&quantity=1&price=200")
                .status,
            409U);
  ExpectTheSameAfterARestart();
}

TEST_F(BinanceRestart, RejectedCancelReplaces) {
  Place("side=BUY&quantity=5&price=80&newClientOrderId=a");
  Place("side=BUY&quantity=5&price=80&newClientOrderId=b");
  PlaceAsMaker("side=SELL&quantity=1&price=150");
  const std::string good = "type=LIMIT&timeInForce=GTC&quantity=1&price=70";
  const std::string taking = "type=LIMIT_MAKER&quantity=1&price=200";
  const std::string small = "type=LIMIT&timeInForce=GTC&quantity=0.00001&price=90";
  EXPECT_TRUE(Replace("cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=99", good)
                  .body.contains("NOT_ATTEMPTED"));
  EXPECT_TRUE(
      Replace("cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=99", taking).body.contains("-2010"));
  EXPECT_TRUE(
      Replace("cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=1&cancelOrigClientOrderId=b", taking)
          .body.contains("-2039"));
  EXPECT_TRUE(Replace("cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=1", small)
                  .body.starts_with(R"({"code":-1013)"));
  ExpectTheSameAfterARestart();
}

TEST_F(BinanceRestart, OrdersByQuoteQuantity) {
  PlaceAsMaker("side=SELL&quantity=1&price=100");
  EXPECT_EQ(Send(kPost, kKeptOrder, "symbol=BTCUSDT&side=BUY&type=MARKET&quoteOrderQty=20").status,
            200U);
  ExpectTheSameAfterARestart();
}

}  // namespace
}  // namespace lockstep
