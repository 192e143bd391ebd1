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
constexpr std::string_view kOrder = "/api/v3/order";
constexpr std::string_view kBadSignature =
    R"({"code":-1022,"msg":"Signature for this request is not valid."})";
constexpr std::string_view kBadKey =
    R"({"code":-2015,"msg":"Invalid API-key, IP, or permissions for action."})";

TEST(BinanceSigning, BinancesOwnExampleIsValid) {
  World world;
  const TestKey key{"vmPUZE6mv9SD5VNHk4HlWFsOr6aKE2zvsw0MuIgwCIPy6utIco14y7Ju91duEh8A",
                    "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j"};
  world.keys.Add(key, AccountId(1), kPermissionRead | kPermissionTrade);
  world.clock.StepWallNs(1'499'827'319'559 * kNsPerMs - World::kStartNs);
  const std::string first = "symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC";
  const std::string second = "quantity=1&price=0.1&recvWindow=5000&timestamp=1499827319559";
  const std::string signature =
      "&signature=c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71";
  // The signature is accepted: the only error is that the symbol does not exist here.
  const std::string unknown_symbol = R"({"code":-1121,"msg":"Invalid symbol."})";
  const std::string all = first + "&" + second;
  EXPECT_EQ(world.Send(kPost, kOrder, all + signature, {}, key.api_key).body, unknown_symbol);
  EXPECT_EQ(world.Send(kPost, kOrder, {}, all + signature, key.api_key).body, unknown_symbol);
  // If the parameters are split between query and body, the signed text has no '&' between the two
  // parts.
  EXPECT_EQ(
      world
          .Send(kPost, kOrder, first,
                second +
                    "&signature=0fd168b8ddb4876a0358a8d14d0c9f3da0e9b20c5d52b2a00fcf7d1c602f9a77",
                key.api_key)
          .body,
      unknown_symbol);
}

TEST(BinanceSigning, EveryPlaceOfTheSignatureAndItsLetterCase) {
  World world;
  const std::string text = world.Sign("recvWindow=10000", world.maker);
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
    EXPECT_EQ(world.Send(kGet, kAccount, query, {}, world.maker.api_key).status, 200U) << query;
  }
  // The key after the signature replaces the header's key and is not signed.
  const std::string with_key = head + "&signature=" + signature + "&apiKey=" + world.maker.api_key;
  EXPECT_EQ(world.Send(kGet, kAccount, with_key).status, 200U);
  EXPECT_EQ(
      world
          .Send(kGet, kAccount, head + "&signature=" + signature.substr(1), {}, world.maker.api_key)
          .body,
      kBadSignature);
  EXPECT_EQ(
      world.Send(kGet, kAccount, head + "0&signature=" + signature, {}, world.maker.api_key).body,
      kBadSignature);
}

TEST(BinanceSigning, AKeyMayBeBoundToAddresses) {
  World world;
  const auto socket = world.Connect("returnRateLimits=false");
  const auto bind_to = [&](std::string_view network) {
    const auto range = ParseAddressRange(network);
    ASSERT_TRUE(range) << range.error().message();
    world.keys.Add(world.maker, AccountId(1), kPermissionRead, true, AddressList({*range}));
  };
  const auto by_rest = [&] { return world.Signed(kGet, kAccount, "", world.maker).status; };
  const auto by_socket = [&] {
    world.Say(*socket, R"({"id":1,"method":"account.status","params":)" +
                           world.SignedParams({}, world.maker) + "}");
    return socket->Take();
  };
  // In this World, HTTP requests come from 10.0.0.1 and sockets from 10.0.0.2.
  bind_to("10.0.0.1");
  EXPECT_EQ(by_rest(), 200U);
  EXPECT_THAT(by_socket(), ::testing::HasSubstr(R"("code":-2015)"));
  bind_to("10.0.0.2/31");
  EXPECT_EQ(by_rest(), 401U);
  EXPECT_THAT(by_socket(), ::testing::HasSubstr(R"("status":200)"));
}

TEST(BinanceSigning, AnAddressThatIsTakenFromTheKeyEndsItsStreams) {
  World world;
  const auto socket = world.Connect("returnRateLimits=false");
  const auto bind_to = [&](std::string_view network) {
    world.keys.Add(world.maker, AccountId(1), kPermissionRead | kPermissionTrade, true,
                   AddressList({ParseAddressRange(network).value()}));
  };
  bind_to("10.0.0.0/24");  // the socket's address is 10.0.0.2
  world.Say(*socket, R"({"id":1,"method":"userDataStream.subscribe.signature","params":)" +
                         world.SignedParams({}, world.maker) + "}");
  EXPECT_THAT(socket->Take(), ::testing::HasSubstr(R"("subscriptionId":0)"));
  bind_to("10.0.0.1");
  while (socket->texts.empty()) {
    world.WaitForTimer();
  }
  EXPECT_THAT(socket->Take(), ::testing::HasSubstr("eventStreamTerminated"));
  world.Signed(kPost, kOrder,
               "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=1",
               world.maker);
  EXPECT_TRUE(socket->texts.empty());
}

TEST(BinanceSigning, KeysAndPermissions) {
  World world;
  const std::string format = R"({"code":-2014,"msg":"API-key format invalid."})";
  const Answer none = world.Send(kGet, kAccount, world.Sign("", world.maker));
  EXPECT_EQ(none.body, format);
  EXPECT_EQ(none.status, 401U);
  EXPECT_EQ(world.Send(kGet, kAccount, world.Sign("", world.maker), {}, "no-key!").body, format);
  EXPECT_EQ(world.Send(kGet, kAccount, "timestamp=1", {}, world.maker.api_key).body,
            R"({"code":-1102,"msg":"Mandatory parameter 'signature' was not sent, was empty/null, )"
            R"(or malformed."})");
  EXPECT_EQ(world.Signed(kGet, kAccount, "", world.unknown).body, kBadKey);
  EXPECT_EQ(world.Signed(kGet, kAccount, "", world.unknown).status, 401U);
  EXPECT_EQ(world.Signed(kGet, kAccount, "", world.disabled).body, kBadKey);
  EXPECT_EQ(world.Signed(kGet, kAccount, "", world.reader_only).status, 200U);
  EXPECT_EQ(world.Signed(kPost, kOrder, "symbol=BTCUSDT", world.reader_only).body, kBadKey);
  const TestKey wrong{world.maker.api_key, "wrong"};
  const Answer response = world.Signed(kGet, kAccount, "", wrong);
  EXPECT_EQ(response.body, kBadSignature);
  EXPECT_EQ(response.status, 400U);
  // Public requests ignore the key.
  EXPECT_EQ(world.Send(kGet, "/api/v3/ping", {}, {}, "no-key!").status, 200U);
}

// A key with only the permission READ cannot trade anywhere, and one with only TRADE cannot read.
TEST(BinanceSigning, EveryEndpointAsksForItsOwnPermission) {
  World world;
  const TestKey trade_only{std::string(64, 'w'), "trade-secret"};
  world.keys.Add(trade_only, AccountId(1), kPermissionTrade);
  const auto is_refused = [&](const Endpoint& endpoint, const TestKey& key) {
    world.clock.AdvanceNs(kNsPerMs);  // no two requests may have the same bytes
    bool refused = false;
    if (endpoint.method != HttpMethod::kOther) {
      refused = world.Signed(endpoint.method, endpoint.path, "", key).body == kBadKey;
    }
    if (!endpoint.name.empty()) {
      const auto socket = world.Connect("returnRateLimits=false", {},
                                        IsOfFutures(endpoint) ? "/ws-fapi/v1" : "/ws-api/v3");
      world.Say(*socket, R"({"id":1,"method":")" + std::string(endpoint.name) + R"(","params":)" +
                             world.SignedParams({}, key) + "}");
      const bool refused_there = socket->Take().contains(R"("code":-2015)");
      EXPECT_TRUE(endpoint.method == HttpMethod::kOther || refused == refused_there);
      refused = refused_there;
    }
    return refused;
  };
  int asked = 0;
  for (const Endpoint& endpoint : Endpoints()) {
    if (endpoint.security != Security::kPublic) {
      const bool reads =
          endpoint.security == Security::kRead || endpoint.security == Security::kKey;
      EXPECT_EQ(is_refused(endpoint, world.reader_only), !reads) << endpoint.path << endpoint.name;
      EXPECT_EQ(is_refused(endpoint, trade_only), endpoint.security != Security::kTrade)
          << endpoint.path << endpoint.name;
      ++asked;
    }
  }
  EXPECT_GT(asked, 15);
}

TEST(BinanceSigning, TheTimestampMustBeCloseAndTheWindowBounded) {
  World world;
  constexpr std::int64_t kNow = World::kStartNs / kNsPerMs;
  const auto ask = [&](std::int64_t timestamp, const std::string& query = {}) {
    return world.Send(kGet, kAccount, World::SignAt(timestamp, query, world.maker), {},
                      world.maker.api_key);
  };
  EXPECT_EQ(ask(kNow - 5'000).status, 200U);
  EXPECT_EQ(ask(kNow - 5'001).body,
            R"({"code":-1021,"msg":"Timestamp for this request is outside of the recvWindow."})");
  EXPECT_EQ(ask(kNow - 59'000, "recvWindow=60000").status, 200U);
  EXPECT_EQ(ask(kNow - 100, "recvWindow=99.999").status, 400U);
  EXPECT_EQ(ask(kNow + 5'000).status, 200U);
  EXPECT_EQ(ask(kNow + 5'001).body,
            R"({"code":-1021,"msg":"Timestamp for this request was 5001ms ahead of the server's )"
            R"(time."})");
  EXPECT_EQ(ask(kNow, "recvWindow=60000.001").body,
            R"({"code":-1131,"msg":"recvWindow must be less than 60000."})");
  EXPECT_EQ(ask(kNow, "recvWindow=500000000000000").body,
            R"({"code":-1131,"msg":"recvWindow must be less than 60000."})");
  EXPECT_EQ(ask(kNow, "recvWindow=1.0001").status, 400U);
  EXPECT_EQ(ask(kNow, "recvWindow=-1").status, 400U);
  EXPECT_EQ(ask(kNow * 1'000).status, 200U) << "microseconds";
}

TEST(BinanceSigning, NothingOfWhatIsSignedCanBeChanged) {
  World world;
  const std::string head = "symbol=BTCUSDT&newClientOrderId=a%2Db&side=BUY";
  const std::string text = world.Sign(head, world.maker);
  const auto error_of = [&](const std::string& query) {
    return world.Send(kPost, kOrder, query, {}, world.maker.api_key).body;
  };
  const std::string behind = text.substr(head.size());
  const std::string believed = error_of(text);
  EXPECT_THAT(believed, ::testing::HasSubstr("\"code\":-1102"))
      << "only the missing parameter is an error";
  const struct {
    std::string what;
    std::string query;
  } changed[] = {
      {"reordered", "side=BUY&symbol=BTCUSDT&newClientOrderId=a%2Db" + behind},
      {"cut off at its end", "symbol=BTCUSDT&newClientOrderId=a%2Db" + behind},
      {"cut off at its beginning", text.substr(text.find('&') + 1)},
      {"encoded otherwise, to the same meaning",
       "symbol=BTCUSDT&newClientOrderId=a-b&side=BUY" + behind},
      {"escaped in other letters", "symbol=BTCUSDT&newClientOrderId=a%2db&side=BUY" + behind},
      {"one value changed", "symbol=ETHUSDT&newClientOrderId=a%2Db&side=BUY" + behind},
      {"something added", head + "&quantity=1" + behind},
      {"something added behind the signature", text + "&quantity=1"},
      {"an empty pair added", "&" + text},
  };
  for (const auto& [what, query] : changed) {
    EXPECT_EQ(error_of(query), kBadSignature) << what;
  }
  EXPECT_EQ(world.Send(kPost, kOrder, text, "quantity=1", world.maker.api_key).body, kBadSignature);
  // A repeated name is refused even with a valid signature, because two readers could use different
  // values.
  EXPECT_THAT(error_of(world.Sign(head + "&side=SELL", world.maker)),
              ::testing::HasSubstr("\"code\":-1101"));
  EXPECT_THAT(error_of(text + text.substr(text.find("&signature="))),
              ::testing::HasSubstr("\"code\":-1101"));
  EXPECT_EQ(error_of(text), believed) << "none of the refused requests may have an effect";
}

TEST(BinanceSigning, AReplayGetsTheFirstAnswerAndNothingHappensTwice) {
  World world;
  const std::string text = world.Sign(
      "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100", world.maker);
  const auto send = [&] { return world.Send(kPost, kOrder, text, {}, world.maker.api_key).body; };
  const std::string first = send();
  EXPECT_THAT(first, ::testing::HasSubstr("\"orderId\":1,"));
  EXPECT_EQ(send(), first);
  world.clock.AdvanceNs(5'001 * kNsPerMs);
  EXPECT_THAT(send(), ::testing::HasSubstr("\"code\":-1021"));
}

TEST(BinanceSigning, ANonceMakesARequestSignedAnewTheSame) {
  World world;
  const auto place = [&](const std::string& more) {
    world.clock.AdvanceNs(kNsPerMs);  // another timestamp and another signature
    return world
        .Signed(kPost, kOrder,
                "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100" + more,
                world.maker)
        .body;
  };
  const std::string first = place("&nonce=try-1");
  EXPECT_THAT(first, ::testing::HasSubstr("\"orderId\":1,"));
  EXPECT_EQ(place("&nonce=try-1"), first);
  EXPECT_THAT(place("&nonce=try-2"), ::testing::HasSubstr("\"orderId\":2,"));
  EXPECT_THAT(place(""), ::testing::HasSubstr("\"orderId\":3,"));
  // Nonces belong to one account and one endpoint.
  EXPECT_THAT(world
                  .Signed(kPost, kOrder,
                          "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100"
                          "&nonce=try-1",
                          world.taker)
                  .body,
              ::testing::HasSubstr("\"orderId\":4,"));
  EXPECT_THAT(
      world.Signed(HttpMethod::kDelete, kOrder, "symbol=BTCUSDT&orderId=1&nonce=try-1", world.maker)
          .body,
      ::testing::HasSubstr("CANCELED"));
  // A gateway that has forgotten the answer can restore it, because the engine remembers the
  // request.
  world.RestartGateway();
  EXPECT_THAT(place("&nonce=try-2"), ::testing::HasSubstr("\"orderId\":2,"));
  for (const std::string& bad :
       {std::string("&nonce="), std::string("&nonce=a%20b"), "&nonce=" + std::string(65, 'a')}) {
    EXPECT_THAT(place(bad), ::testing::HasSubstr("\"code\":-110")) << bad;
  }
}

TEST(BinanceSigning, AQueryAndACancelOfTheSameBytesAreTwoRequests) {
  World world;
  world.Signed(kPost, kOrder,
               "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=100",
               world.maker);
  const std::string text = world.Sign("symbol=BTCUSDT&orderId=1", world.maker);
  EXPECT_TRUE(
      world.Send(kGet, kOrder, text, {}, world.maker.api_key).body.contains(R"("status":"NEW")"));
  EXPECT_TRUE(world.Send(HttpMethod::kDelete, kOrder, text, {}, world.maker.api_key)
                  .body.contains(R"("status":"CANCELED")"));
  EXPECT_TRUE(world.Send(kGet, kOrder, text, {}, world.maker.api_key)
                  .body.contains(R"("status":"CANCELED")"));
}

}  // namespace
}  // namespace lockstep
