// Users of one Auth service on two clusters: an account takes a row only where it has something to
// store, and its owner cannot tell.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "lockstep/sdk.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/auth_user.h"
#include "testing/system/clusters_fixture.h"
#include "testing/system/sdk_order.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class RegisteredAccountsTest : public ClustersTest {
 protected:
  static constexpr std::size_t kA = 0;
  static constexpr std::size_t kB = 1;

  struct Trader {
    std::string account;
    Credentials key;
  };

  void SetUp() override {
    const std::string secret = directory() + "/feed.secret";
    ASSERT_EQ(RunLockstep({"auth", "feed-secret", secret}).exit_code, 0);
    auto auth =
        LocalExchange::Launch(Executable(), {"auth", "serve", "--data", directory() + "/auth",
                                             "--listen", "127.0.0.1:0", "--feed-secret", secret});
    ASSERT_TRUE(auth) << auth.error().message();
    auth_ = std::move(*auth);
    more_settings_ =
        fmt::format("[auth]\nservice = \"{}\"\nsecret = \"{}\"\n", auth_->http_address(), secret);
    ASSERT_NO_FATAL_FAILURE(ClustersTest::SetUp());
    auto edge = LocalExchange::Launch(
        Executable(),
        {"edge", "--coordinator", coordinators_.address(), "--listen", "127.0.0.1:0"});
    ASSERT_TRUE(edge) << edge.error().message();
    edge_ = std::move(*edge);
    AwaitRoutes();
    dev_rows_ = Metric(kB, kRows);
  }

  [[nodiscard]] const std::string& Edge() const { return edge_->http_address(); }
  void AwaitRoutes() const {
    for (const char* symbol : kSymbols) {
      EXPECT_EQ(AwaitHttpStatus(Edge(), fmt::format("/api/v3/depth?symbol={}", symbol), 200).status,
                200);
    }
  }

  static void Eventually(const std::function<bool()>& holds) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!holds()) {
      ASSERT_LT(std::chrono::steady_clock::now(), end);
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
  }
  [[nodiscard]] std::int64_t Metric(std::size_t cluster, const std::string& name) const {
    const std::string body = HttpGet(Http(cluster), "/metrics").body;
    const std::size_t at = body.find("\n" + name + " ");
    return at == std::string::npos ? -1 : std::stoll(body.substr(at + name.size() + 2));
  }
  // Also proves that the cluster has no more rows than that, because rows are never removed.
  void ExpectUserRows(std::size_t cluster, std::int64_t rows) const {
    Eventually([&] { return Metric(cluster, kRows) >= dev_rows_ + rows; });
    EXPECT_EQ(Metric(cluster, kRows), dev_rows_ + rows) << kNames[cluster];
  }

  // Returns when both clusters have the user's key.
  Trader Register(const std::string& name) {
    AuthUser user(auth_->http_address());
    Trader trader{.account = user.RegisterAndLogIn(name), .key = user.CreateKey()};
    ++key_count_;
    for (const std::size_t cluster : {kA, kB}) {
      Eventually([&] { return Metric(cluster, "lockstep_key_feed_keys") == key_count_; });
    }
    return trader;
  }
  [[nodiscard]] Finished Admin(std::size_t cluster, std::vector<std::string> words) const {
    words.insert(words.begin(), {"admin", "--http", Http(cluster), "--keys", KeysFile()});
    return RunLockstep(words);
  }
  [[nodiscard]] Finished Deposit(std::size_t cluster, const std::string& account) const {
    return Admin(cluster,
                 {"deposit", account, "USDT", "1000", "--source", "7", "--number", account});
  }
  [[nodiscard]] static RestResponse Ask(const std::string& address, const Trader& trader,
                                        const std::string& path, RestParameters parameters = {}) {
    return Send(address, Signed(RestMethod::kGet, path, std::move(parameters), trader.key));
  }
  // Bids 500 USDT on cluster B.
  [[nodiscard]] RestRequest BidRequest(const Trader& trader) {
    RestParameters order;
    order.Add("symbol", "ETHUSDT").Add("side", "BUY").Add("type", "LIMIT").Add("price", "100");
    order.Add("timeInForce", "GTC").Add("quantity", "5");
    order.Add("newClientOrderId", std::to_string(++bids_));
    return Signed(RestMethod::kPost, "/api/v3/order", order, trader.key);
  }
  [[nodiscard]] RestResponse BidOnB(const Trader& trader) {
    return Send(Edge(), BidRequest(trader));
  }
  [[nodiscard]] std::unique_ptr<sdk::Client> Connect(const Credentials& key) const {
    sdk::ClientOptions options;
    options.coordinator = "http://" + coordinators_.address();
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    options.deadline = std::chrono::seconds(30);
    std::string error;
    auto client = sdk::Client::Open(options, error);
    EXPECT_NE(client, nullptr) << error;
    return client;
  }
  void AwaitAllFunds(const Trader& trader) const {
    Eventually([&] {
      return Ask(Http(kA), trader, "/api/v3/account").body.contains(R"("free":"1000.00000000")");
    });
  }

  static constexpr const char* kRows = R"(lockstep_engine_pool_used{pool="accounts"})";

  std::unique_ptr<LocalExchange> auth_;
  std::unique_ptr<LocalExchange> edge_;
  std::int64_t dev_rows_ = 0;
  std::int64_t key_count_ = 0;
  int bids_ = 0;
};

TEST_F(RegisteredAccountsTest, SdkTransfersOnceAndOnlyBetweenOwnWallets) {
  using Kind = sdk::WalletTransfer::Kind;
  AuthUser user(auth_->http_address());
  const std::string main = user.RegisterAndLogIn("alice");
  const std::string sub =
      JsonMember(user.Send("POST", "account", R"({"label":"bots"})"), "accountId");
  const auto create_key = [&](const std::string& account) {
    ++key_count_;
    const std::string key =
        user.Send("POST", "key",
                  R"({"permissions":["READ","TRADE","TRANSFER"],"accountId":)" + account + "}");
    Credentials credentials;
    credentials.api_key = JsonMember(key, "apiKey");
    credentials.api_secret = JsonMember(key, "secretKey");
    return credentials;
  };
  const Credentials main_key = create_key(main);
  const Credentials sub_key = create_key(sub);
  const Trader bob = Register("bob");
  ASSERT_EQ(Deposit(kA, main).exit_code + Deposit(kA, bob.account).exit_code, 0);
  const auto client = Connect(main_key);
  const auto of_sub = Connect(sub_key);

  sdk::WalletTransfer across{.asset = "USDT", .amount = "100", .cluster = "A", .to_cluster = "B"};
  EXPECT_THAT(Connect(bob.key)->Transfer(across).reason, HasSubstr("TRANSFER permission"));
  across.request_id = client->Transfer(across).request_id;
  sdk::WalletTransfer down{.kind = Kind::kBetweenAccounts,
                           .asset = "USDT",
                           .amount = "50",
                           .to_account = std::stoull(sub)};
  down.request_id = client->Transfer(down).request_id;
  sdk::WalletTransfer up{.kind = Kind::kBetweenAccounts,
                         .asset = "USDT",
                         .amount = "20",
                         .from_account = std::stoull(sub)};
  up.request_id = client->Transfer(up).request_id;
  Kill(kA);
  Start(kA);
  for (sdk::WalletTransfer* const transfer : {&across, &down, &up}) {
    const auto again = client->Transfer(*transfer);
    EXPECT_TRUE(again.ok() && again.is_replayed) << again.reason;
    transfer->request_id = {};
  }

  for (const char* target : {"A", "C"}) {
    across.to_cluster = target;
    EXPECT_EQ(client->Transfer(across).reason, "INVALID_DEFINITION");
  }
  EXPECT_EQ(of_sub->Transfer(down).reason, "UNKNOWN_ACCOUNT");
  EXPECT_EQ(of_sub->Transfer(up).reason, "UNKNOWN_ACCOUNT");
  down.to_account = up.from_account = std::stoull(bob.account);
  EXPECT_EQ(client->Transfer(down).reason, "UNKNOWN_ACCOUNT");
  EXPECT_EQ(client->Transfer(up).reason, "UNKNOWN_ACCOUNT");
  Eventually([&] { return client->Balances().balances.size() == 2; });
  for (const auto& balance : client->Balances().balances) {
    EXPECT_EQ(balance.free, sdk::Decimal(balance.cluster == "A" ? "870" : "100"));
  }
  EXPECT_EQ(of_sub->Balances().balances.at(0).free, "30");
}

TEST_F(RegisteredAccountsTest, SdkOrdersAreFundedAndCancelReplaceReportsBothHalves) {
  using Restriction = sdk::OrderCancelRestriction;
  const Trader alice = Register("alice");
  ASSERT_EQ(Deposit(kA, alice.account).exit_code, 0);
  const auto client = Connect(alice.key);
  const sdk::NewOrder bid{
      .symbol = "ETHUSDT", .price = "100", .quantity = "1", .client_order_id = "a"};
  const sdk::OrderRef open{.client_order_id = "a"};
  EXPECT_EQ(client->PlaceOrder(bid).reason, "");
  EXPECT_EQ(client->ReplaceOrder(bid.symbol, open, "100", "2").reason, "");
  EXPECT_EQ(client->CancelOrderIf(bid.symbol, open, Restriction::kOnlyPartiallyFilled).reason,
            "CANCEL_RESTRICTED");

  sdk::OrderCancelReplace request{.cancel = open, .order = bid};
  const auto expect = [&](const char* quantity, const char* reason, std::uint64_t cancelled,
                          sdk::OrderStatus status = sdk::OrderStatus::kUnknown) {
    request.order.quantity = quantity;
    request.order.request_id = {};
    for (const bool is_repeat : {false, true}) {
      SCOPED_TRACE(fmt::format("quantity {}, repeat {}", quantity, is_repeat));
      const auto response = client->CancelReplace(request);
      EXPECT_EQ(response.reason, reason);
      EXPECT_EQ(response.cancelled_count, cancelled);
      EXPECT_EQ(response.status, status);
      EXPECT_EQ(response.is_replayed, is_repeat);
      request.order.request_id = response.request_id;
    }
  };
  expect("9", "", 1, sdk::OrderStatus::kNew);
  expect("0", "INVALID_QUANTITY", 0);
  request.restriction = Restriction::kOnlyPartiallyFilled;
  expect("8", "CANCEL_RESTRICTED", 0);
  request.restriction = Restriction::kOnlyNew;
  expect("11", "INSUFFICIENT_BALANCE", 1);
  expect("7", "UNKNOWN_ORDER", 0);
  request.allow_failure = true;
  expect("12", "INSUFFICIENT_BALANCE", 0);
  expect("6", "", 0, sdk::OrderStatus::kNew);
  request.order.time_in_force = sdk::TimeInForce::kImmediateOrCancel;
  expect("5", "", 1, sdk::OrderStatus::kExpired);
}

TEST_F(RegisteredAccountsTest, SdkFillsTheFuturesWalletFromAnotherCluster) {
  coordinators_.Administer({"symbol", "create", "BTCUSDT.P", "--base", "BTC", "--quote", "USDT",
                            "--price-scale", "2", "--quantity-scale", "3", "--id", "3", "--cluster",
                            "B"});
  coordinators_.Administer({"contract", "set", "BTCUSDT.P", "--feeds", "901,902,903", "--fund",
                            "2000", "--mark", "60000", "--tiers", "0:50:0.01"});
  const Trader alice = Register("alice");
  ASSERT_EQ(Deposit(kA, alice.account).exit_code, 0);
  const auto client = Connect(alice.key);
  using Kind = sdk::WalletTransfer::Kind;
  sdk::WalletTransfer in{
      .kind = Kind::kToFuturesWallet, .asset = "USDT", .amount = "600", .request_id = {7, 1}};
  EXPECT_EQ(client->Transfer(in).reason, "");
  EXPECT_TRUE(client->Transfer(in).is_replayed);
  in.asset = "BTC";
  EXPECT_EQ(client->Transfer(in).outcome, sdk::Outcome::kInvalid);
  EXPECT_EQ(
      client->Transfer({.kind = Kind::kFromFuturesWallet, .asset = "USDT", .amount = "100"}).reason,
      "");
  EXPECT_EQ(client->Positions().wallet, "500");
}

TEST_F(RegisteredAccountsTest, OnlyFundsTakeARowAndTheFirstOrderIsFunded) {
  const Trader idle = Register("ida");
  const Trader alice = Register("alice");
  for (const char* path : {"/api/v3/account", "/api/v3/openOrders", "/api/v3/openOrderList"}) {
    const RestResponse response = Ask(Edge(), idle, path);
    EXPECT_EQ(response.status, 200U) << path << response.body;
  }
  EXPECT_THAT(Ask(Http(kB), idle, "/api/v3/account").body, HasSubstr(R"("canTrade":true)"));
  EXPECT_THAT(BidOnB(idle).body, HasSubstr("insufficient balance"));
  sdk::ClientOptions options;
  options.nodes = {{.sbe = Binary(kA), .rest = Http(kA)}};
  options.api_key = idle.key.api_key;
  options.api_secret = idle.key.api_secret;
  EXPECT_THAT(PlaceWithSdk(options), HasSubstr("INSUFFICIENT_BALANCE"));
  EXPECT_THAT(Admin(kB, {"account", "show", idle.account}).output, HasSubstr("ACTIVE"));
  EXPECT_NE(Admin(kB, {"account", "create", idle.account}).exit_code, 0);
  const std::string unissued = std::to_string(std::stoull(alice.account) + 1);
  EXPECT_THAT(Deposit(kA, unissued).output, HasSubstr("No such account"));

  // A node that restarts without the service still knows which accounts are registered.
  auth_->Kill();
  for (const std::size_t cluster : {kA, kB}) {
    Kill(cluster);
    ASSERT_NO_FATAL_FAILURE(Start(cluster));
  }
  ASSERT_EQ(Deposit(kA, alice.account).exit_code, 0);
  ExpectUserRows(kA, 1);
  ExpectUserRows(kB, 0);
  AwaitRoutes();
  EXPECT_THAT(BidOnB(alice).body, HasSubstr(R"("status":"NEW")"));
  ExpectUserRows(kB, 1);
}

TEST_F(RegisteredAccountsTest, StatusAndProfileApplyWhereTheAccountHasNotBeenYet) {
  const Trader banned = Register("mallory");
  const Trader maker = Register("maria");
  for (const Trader& trader : {banned, maker}) {
    ASSERT_EQ(Deposit(kA, trader.account).exit_code, 0);
  }
  coordinators_.Kill();  // it would spread the freeze to A, which would then refuse the transfer
  ASSERT_EQ(Admin(kB, {"account", "disable", banned.account}).exit_code, 0);
  EXPECT_THAT(BidOnB(banned).body, HasSubstr("This action is disabled on this account."));
  ASSERT_EQ(Admin(kA, {"transfer", banned.account, "USDT", "25", "--to", "B"}).exit_code, 0);
  coordinators_.Start();
  AwaitAllFunds(banned);

  const auto set = [&](const std::string& path, RestParameters parameters) {
    parameters.Add("accountId", maker.account);
    const RestResponse done =
        Send(Http(kB), Signed(RestMethod::kPut, path, parameters, keys_.admin));
    EXPECT_EQ(done.status, 200U) << done.body;
  };
  set("/admin/v1/account/fees", RestParameters().Add("makerFee", "0.000123").Add("takerFee", "0"));
  set("/admin/v1/account/group", RestParameters().Add("tradeGroupId", "77"));
  EXPECT_THAT(BidOnB(maker).body, HasSubstr(R"("status":"NEW")"));
  EXPECT_THAT(
      Ask(Edge(), maker, "/api/v3/account/commission", RestParameters().Add("symbol", "ETHUSDT"))
          .body,
      HasSubstr(R"("maker":"0.00012300")"));
  EXPECT_THAT(Ask(Http(kB), maker, "/api/v3/account").body, HasSubstr(R"("tradeGroupId":77)"));
}

TEST_F(RegisteredAccountsTest, AFullClusterLosesNoFunds) {
  const Trader alice = Register("alice");
  ASSERT_EQ(Deposit(kA, alice.account).exit_code, 0);
  const std::string settings = more_settings_;
  const auto restart_b = [&](std::int64_t rows) {
    more_settings_ = fmt::format("{}[engine]\nmax_accounts = {}\n", settings, rows);
    Kill(kB);
    ASSERT_NO_FATAL_FAILURE(Start(kB));
    Eventually([&] { return Metric(kB, R"(lockstep_engine_pool_size{pool="accounts"})") == rows; });
    AwaitRoutes();
  };
  ASSERT_NO_FATAL_FAILURE(restart_b(dev_rows_));
  Eventually([&] {  // without the client's retries of a 503
    const auto response = RestClient(Edge()).Send(BidRequest(alice), 20'000);
    return response && response->body.contains("-1008");
  });
  ASSERT_EQ(Admin(kA, {"transfer", alice.account, "USDT", "25", "--to", "B"}).exit_code, 0);
  AwaitAllFunds(alice);

  ASSERT_NO_FATAL_FAILURE(restart_b(dev_rows_ + 1));
  EXPECT_THAT(BidOnB(alice).body, HasSubstr(R"("status":"NEW")"));
}

}  // namespace
}  // namespace lockstep::testing_system
