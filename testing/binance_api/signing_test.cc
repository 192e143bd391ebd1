// Which requests are accepted, and which error is reported first.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "base/time_units.h"
#include "gateway/api/endpoint.h"
#include "net/address_list.h"
#include "testing/binance_api/gateway_fixture.h"

namespace lockstep {
namespace {

using enum HttpMethod;
constexpr std::string_view kAccount = "/api/v3/account";
constexpr std::string_view kSignedOrder = "/api/v3/order";
constexpr std::string_view kBadSignature =
    R"({"code":-1022,"msg":"Signature for this request is not valid."})";
constexpr std::string_view kBadKey =
    R"({"code":-2015,"msg":"Invalid API-key, IP, or permissions for action."})";

TEST(BinanceSigning, BinancesOwnExampleIsValid) {
  BinanceFixture fixture;
  const TestKey key{"vmPUZE6mv9SD5VNHk4HlWFsOr6aKE2zvsw0MuIgwCIPy6utIco14y7Ju91duEh8A",
                    "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j"};
  fixture.keys.Add(key, AccountId(1), kPermissionRead | kPermissionTrade);
  fixture.clock.StepWallNs(1'499'827'319'559 * kNsPerMs - BinanceFixture::kStartNs);
  const std::string first = "symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC";
  const std::string second = "quantity=1&price=0.1&recvWindow=5000&timestamp=1499827319559";
  const std::string signature =
      "&signature=c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71";
  // The signature is accepted: the only error is that the symbol does not exist here.
  const std::string unknown_symbol = R"({"code":-1121,"msg":"Invalid symbol."})";
  const std::string all = first + "&" + second;
  EXPECT_EQ(fixture.Send(kPost, kSignedOrder, all + signature, {}, key.api_key).body,
            unknown_symbol);
  EXPECT_EQ(fixture.Send(kPost, kSignedOrder, {}, all + signature, key.api_key).body,
            unknown_symbol);
  // If the parameters are split between query and body, the signed text has no '&' between the two
  // parts.
  EXPECT_EQ(
      fixture
          .Send(kPost, kSignedOrder, first,
                second +
                    "&signature=0fd168b8ddb4876a0358a8d14d0c9f3da0e9b20c5d52b2a00fcf7d1c602f9a77",
                key.api_key)
          .body,
      unknown_symbol);
}

TEST(BinanceSigning, TheSignatureMayHaveAnyPositionAndLetterCase) {
  BinanceFixture fixture;
  const std::string text = fixture.Sign("recvWindow=10000", fixture.maker);
  const std::size_t at = text.find("&signature=");
  const std::string head = text.substr(0, at);
  const std::string signature = text.substr(at + 11);
  std::string upper = signature;
  for (char& c : upper) {
    c = static_cast<char>(std::toupper(c));
  }
  for (const std::string& query :
       {head + "&signature=" + signature, head + "&signature=" + upper,
        "signature=" + signature + "&" + head,
        "recvWindow=10000&signature=" + signature + head.substr(head.find("&timestamp"))}) {
    EXPECT_EQ(fixture.Send(kGet, kAccount, query, {}, fixture.maker.api_key).status, 200U) << query;
  }
  // The key after the signature replaces the header's key and is not signed.
  const std::string with_key =
      head + "&signature=" + signature + "&apiKey=" + fixture.maker.api_key;
  EXPECT_EQ(fixture.Send(kGet, kAccount, with_key).status, 200U);
  EXPECT_EQ(fixture
                .Send(kGet, kAccount, head + "&signature=" + signature.substr(1), {},
                      fixture.maker.api_key)
                .body,
            kBadSignature);
  EXPECT_EQ(
      fixture.Send(kGet, kAccount, head + "0&signature=" + signature, {}, fixture.maker.api_key)
          .body,
      kBadSignature);
}

TEST(BinanceSigning, AKeyMayBeBoundToAddresses) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  const auto bind_to = [&](std::string_view network) {
    const auto range = ParseAddressRange(network);
    ASSERT_TRUE(range) << range.error().message();
    fixture.keys.Add(fixture.maker, AccountId(1), kPermissionRead, true, AddressList({*range}));
  };
  const auto by_rest = [&] { return fixture.Signed(kGet, kAccount, "", fixture.maker).status; };
  const auto by_socket = [&] {
    fixture.SendText(*socket, R"({"id":1,"method":"account.status","params":)" +
                                  fixture.SignedParams({}, fixture.maker) + "}");
    return socket->Take();
  };
  // In the fixture, HTTP requests come from 10.0.0.1 and sockets from 10.0.0.2.
  bind_to("10.0.0.1");
  EXPECT_EQ(by_rest(), 200U);
  EXPECT_THAT(by_socket(), ::testing::HasSubstr(R"("code":-2015)"));
  bind_to("10.0.0.2/31");
  EXPECT_EQ(by_rest(), 401U);
  EXPECT_THAT(by_socket(), ::testing::HasSubstr(R"("status":200)"));
}

TEST(BinanceSigning, RemovingAnAddressFromAKeyEndsItsStreams) {
  BinanceFixture fixture;
  const auto socket = fixture.Connect("returnRateLimits=false");
  const auto bind_to = [&](std::string_view network) {
    fixture.keys.Add(fixture.maker, AccountId(1), kPermissionRead | kPermissionTrade, true,
                     AddressList({ParseAddressRange(network).value()}));
  };
  bind_to("10.0.0.0/24");  // the socket's address is 10.0.0.2
  fixture.SendText(*socket, R"({"id":1,"method":"userDataStream.subscribe.signature","params":)" +
                                fixture.SignedParams({}, fixture.maker) + "}");
  EXPECT_THAT(socket->Take(), ::testing::HasSubstr(R"("subscriptionId":0)"));
  bind_to("10.0.0.1");
  while (socket->texts.empty()) {
    fixture.WaitForTimer();
  }
  EXPECT_THAT(socket->Take(), ::testing::HasSubstr("eventStreamTerminated"));
  fixture.Signed(kPost, kSignedOrder,
                 "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=1",
                 fixture.maker);
  EXPECT_TRUE(socket->texts.empty());
}

TEST(BinanceSigning, KeysAndPermissions) {
  BinanceFixture fixture;
  const std::string format = R"({"code":-2014,"msg":"API-key format invalid."})";
  const TestResponse none = fixture.Send(kGet, kAccount, fixture.Sign("", fixture.maker));
  EXPECT_EQ(none.body, format);
  EXPECT_EQ(none.status, 401U);
  EXPECT_EQ(fixture.Send(kGet, kAccount, fixture.Sign("", fixture.maker), {}, "no-key!").body,
            format);
  EXPECT_EQ(fixture.Send(kGet, kAccount, "timestamp=1", {}, fixture.maker.api_key).body,
            R"({"code":-1102,"msg":"Mandatory parameter 'signature' was not sent, was empty/null, )"
            R"(or malformed."})");
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "", fixture.unknown).body, kBadKey);
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "", fixture.unknown).status, 401U);
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "", fixture.disabled).body, kBadKey);
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "", fixture.reader_only).status, 200U);
  EXPECT_EQ(fixture.Signed(kPost, kSignedOrder, "symbol=BTCUSDT", fixture.reader_only).body,
            kBadKey);
  const TestKey wrong{fixture.maker.api_key, "wrong"};
  const TestResponse response = fixture.Signed(kGet, kAccount, "", wrong);
  EXPECT_EQ(response.body, kBadSignature);
  EXPECT_EQ(response.status, 400U);
  // Public requests ignore the key.
  EXPECT_EQ(fixture.Send(kGet, "/api/v3/ping", {}, {}, "no-key!").status, 200U);
}

// A key with only the permission READ cannot trade anywhere, and one with only TRADE cannot read.
TEST(BinanceSigning, EveryEndpointRequiresItsPermission) {
  BinanceFixture fixture;
  const TestKey trade_only{std::string(64, 'w'), "trade-secret"};
  fixture.keys.Add(trade_only, AccountId(1), kPermissionTrade);
  const auto is_rejected = [&](const Endpoint& endpoint, const TestKey& key) {
    fixture.clock.AdvanceNs(kNsPerMs);  // no two requests may have the same bytes
    bool rejected = false;
    if (endpoint.method != HttpMethod::kOther) {
      rejected = fixture.Signed(endpoint.method, endpoint.path, "", key).body == kBadKey;
    }
    if (!endpoint.name.empty()) {
      const auto socket = fixture.Connect("returnRateLimits=false", {},
                                          IsFutures(endpoint) ? "/ws-fapi/v1" : "/ws-api/v3");
      fixture.SendText(*socket, R"({"id":1,"method":")" + std::string(endpoint.name) +
                                    R"(","params":)" + fixture.SignedParams({}, key) + "}");
      const bool rejected_on_socket = socket->Take().contains(R"("code":-2015)");
      EXPECT_TRUE(endpoint.method == HttpMethod::kOther || rejected == rejected_on_socket);
      rejected = rejected_on_socket;
    }
    return rejected;
  };
  int sent = 0;
  for (const Endpoint& endpoint : Endpoints()) {
    if (endpoint.security != Security::kPublic) {
      const bool reads =
          endpoint.security == Security::kRead || endpoint.security == Security::kKey;
      EXPECT_EQ(is_rejected(endpoint, fixture.reader_only), !reads)
          << endpoint.path << endpoint.name;
      EXPECT_EQ(is_rejected(endpoint, trade_only), endpoint.security != Security::kTrade)
          << endpoint.path << endpoint.name;
      ++sent;
    }
  }
  EXPECT_GT(sent, 15);
}

TEST(BinanceSigning, TheTimestampMustBeCloseAndTheWindowBounded) {
  BinanceFixture fixture;
  constexpr std::int64_t kNow = BinanceFixture::kStartNs / kNsPerMs;
  const auto send = [&](std::int64_t timestamp, const std::string& query = {}) {
    return fixture.Send(kGet, kAccount, BinanceFixture::SignAt(timestamp, query, fixture.maker), {},
                        fixture.maker.api_key);
  };
  EXPECT_EQ(send(kNow - 5'000).status, 200U);
  EXPECT_EQ(send(kNow - 5'001).body,
            R"({"code":-1021,"msg":"Timestamp for this request is outside of the recvWindow."})");
  EXPECT_EQ(send(kNow - 59'000, "recvWindow=60000").status, 200U);
  EXPECT_EQ(send(kNow - 100, "recvWindow=99.999").status, 400U);
  EXPECT_EQ(send(kNow + 5'000).status, 200U);
  EXPECT_EQ(send(kNow + 5'001).body,
            R"({"code":-1021,"msg":"Timestamp for this request was 5001ms ahead of the server's )"
            R"(time."})");
  EXPECT_EQ(send(kNow, "recvWindow=60000.001").body,
            R"({"code":-1131,"msg":"recvWindow must be less than 60000."})");
  EXPECT_EQ(send(kNow, "recvWindow=500000000000000").body,
            R"({"code":-1131,"msg":"recvWindow must be less than 60000."})");
  EXPECT_EQ(send(kNow, "recvWindow=1.0001").status, 400U);
  EXPECT_EQ(send(kNow, "recvWindow=-1").status, 400U);
  EXPECT_EQ(send(kNow * 1'000).status, 200U) << "microseconds";
}

TEST(BinanceSigning, AnyChangeInvalidatesTheSignature) {
  BinanceFixture fixture;
  const std::string head = "symbol=BTCUSDT&newClientOrderId=a%2Db&side=BUY";
  const std::string text = fixture.Sign(head, fixture.maker);
  const auto error_of = [&](const std::string& query) {
    return fixture.Send(kPost, kSignedOrder, query, {}, fixture.maker.api_key).body;
  };
  const std::string rest = text.substr(head.size());
  const std::string baseline = error_of(text);
  EXPECT_THAT(baseline, ::testing::HasSubstr("\"code\":-1102"))
      << "only the missing parameter is an error";
  const struct {
    std::string what;
    std::string query;
  } changed[] = {
      {"reordered", "side=BUY&symbol=BTCUSDT&newClientOrderId=a%2Db" + rest},
      {"truncated at the end", "symbol=BTCUSDT&newClientOrderId=a%2Db" + rest},
      {"truncated at the start", text.substr(text.find('&') + 1)},
      {"an equivalent encoding", "symbol=BTCUSDT&newClientOrderId=a-b&side=BUY" + rest},
      {"a lower-case escape", "symbol=BTCUSDT&newClientOrderId=a%2db&side=BUY" + rest},
      {"one value changed", "symbol=ETHUSDT&newClientOrderId=a%2Db&side=BUY" + rest},
      {"something added", head + "&quantity=1" + rest},
      {"something added after the signature", text + "&quantity=1"},
      {"an empty pair added", "&" + text},
  };
  for (const auto& [what, query] : changed) {
    EXPECT_EQ(error_of(query), kBadSignature) << what;
  }
  EXPECT_EQ(fixture.Send(kPost, kSignedOrder, text, "quantity=1", fixture.maker.api_key).body,
            kBadSignature);
  // A duplicate name is rejected even with a valid signature, because two readers could pick
  // different values.
  EXPECT_THAT(error_of(fixture.Sign(head + "&side=SELL", fixture.maker)),
              ::testing::HasSubstr("\"code\":-1101"));
  EXPECT_THAT(error_of(text + text.substr(text.find("&signature="))),
              ::testing::HasSubstr("\"code\":-1101"));
  EXPECT_EQ(error_of(text), baseline) << "no rejected request may have an effect";
}

TEST(BinanceSigning, AReplayGetsTheOriginalResponse) {
  BinanceFixture fixture;
  const std::string text = fixture.Sign(
      "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100", fixture.maker);
  const auto send = [&] {
    return fixture.Send(kPost, kSignedOrder, text, {}, fixture.maker.api_key).body;
  };
  const std::string first = send();
  EXPECT_THAT(first, ::testing::HasSubstr("\"orderId\":1,"));
  EXPECT_EQ(send(), first);
  fixture.clock.AdvanceNs(5'001 * kNsPerMs);
  EXPECT_THAT(send(), ::testing::HasSubstr("\"code\":-1021"));
}

TEST(BinanceSigning, ANonceMakesAResignedRequestADuplicate) {
  BinanceFixture fixture;
  const auto place = [&](const std::string& more) {
    fixture.clock.AdvanceNs(kNsPerMs);  // another timestamp and another signature
    return fixture
        .Signed(kPost, kSignedOrder,
                "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100" + more,
                fixture.maker)
        .body;
  };
  const std::string first = place("&nonce=try-1");
  EXPECT_THAT(first, ::testing::HasSubstr("\"orderId\":1,"));
  EXPECT_EQ(place("&nonce=try-1"), first);
  EXPECT_THAT(place("&nonce=try-2"), ::testing::HasSubstr("\"orderId\":2,"));
  EXPECT_THAT(place(""), ::testing::HasSubstr("\"orderId\":3,"));
  // Nonces belong to one account and one endpoint.
  EXPECT_THAT(fixture
                  .Signed(kPost, kSignedOrder,
                          "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100"
                          "&nonce=try-1",
                          fixture.taker)
                  .body,
              ::testing::HasSubstr("\"orderId\":4,"));
  EXPECT_THAT(fixture
                  .Signed(HttpMethod::kDelete, kSignedOrder, "symbol=BTCUSDT&orderId=1&nonce=try-1",
                          fixture.maker)
                  .body,
              ::testing::HasSubstr("CANCELED"));
  // A restarted gateway can rebuild the response, because the engine remembers the request.
  fixture.RestartGateway();
  EXPECT_THAT(place("&nonce=try-2"), ::testing::HasSubstr("\"orderId\":2,"));
  for (const std::string& bad :
       {std::string("&nonce="), std::string("&nonce=a%20b"), "&nonce=" + std::string(65, 'a')}) {
    EXPECT_THAT(place(bad), ::testing::HasSubstr("\"code\":-110")) << bad;
  }
}

TEST(BinanceSigning, AQueryAndACancelWithTheSameBytesAreDistinct) {
  BinanceFixture fixture;
  fixture.Signed(kPost, kSignedOrder,
                 "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100",
                 fixture.maker);
  const std::string text = fixture.Sign("symbol=BTCUSDT&orderId=1", fixture.maker);
  EXPECT_TRUE(fixture.Send(kGet, kSignedOrder, text, {}, fixture.maker.api_key)
                  .body.contains(R"("status":"NEW")"));
  EXPECT_TRUE(fixture.Send(HttpMethod::kDelete, kSignedOrder, text, {}, fixture.maker.api_key)
                  .body.contains(R"("status":"CANCELED")"));
  EXPECT_TRUE(fixture.Send(kGet, kSignedOrder, text, {}, fixture.maker.api_key)
                  .body.contains(R"("status":"CANCELED")"));
}

}  // namespace
}  // namespace lockstep
