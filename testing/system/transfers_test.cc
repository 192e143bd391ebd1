// Transfers between two clusters while the Coordinator and the leaders are killed: no funds are
// lost or duplicated. Also covers transfers as a user sees them through the edge.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "auth/embedded_key_store.h"
#include "base/os/posix_file.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/transfer_list.h"
#include "testing/launch/local_exchange.h"
#include "testing/system/clusters_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

constexpr std::uint64_t kUser = 2'001;
constexpr int kAccounts = 3;
constexpr std::int64_t kInitialUsdt = 1'000;  // USDT per account on each cluster
constexpr int kScale = 8;

class TransfersTest : public ClustersTest {
 protected:
  void SetUp() override {
    ASSERT_TRUE(MakeDirectories(directory() + "/keys").ok());
    {
      const auto store = EmbeddedKeyStore::Open(directory() + "/keys");
      ASSERT_TRUE(store) << store.error().message();
      const auto key = (*store)->Create(AccountId(kUser),
                                        kPermissionRead | kPermissionTrade | kPermissionTransfer);
      ASSERT_TRUE(key) << key.error().message();
      user_ = {.api_key = key->api_key, .api_secret = key->api_secret};
    }
    ClustersTest::SetUp();
    for (const std::size_t cluster : {0U, 1U}) {
      for (std::uint64_t account = kUser; account < kUser + kAccounts; ++account) {
        Administer(Http(cluster), KeysFile(), {"account", "create", std::to_string(account)});
        Administer(Http(cluster), KeysFile(),
                   {"deposit", std::to_string(account), "USDT", std::to_string(kInitialUsdt),
                    "--source", "7", "--number", std::to_string(account)});
      }
    }
  }

  [[nodiscard]] TransferList Transfers(std::size_t cluster) const {
    const RestResponse response =
        Send(Http(cluster), Signed(RestMethod::kGet, "/admin/v1/transfers", {}, keys_.admin));
    const auto list = ParseTransferList(response.body);
    EXPECT_TRUE(list) << response.body;
    return list.value_or(TransferList());
  }
  void AwaitNoneOpen() const {
    const auto are_open = [this] {
      for (const std::size_t cluster : {0U, 1U}) {
        for (const ClusterPair& pair : Transfers(cluster).clusters) {
          if (pair.open != 0) {
            return true;
          }
        }
      }
      return false;
    };
    for (int i = 0; i < 1'000 && are_open(); ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(30));
    }
    EXPECT_FALSE(are_open());
  }

  // Free USDT in units of 10^-8.
  [[nodiscard]] std::int64_t Free(std::size_t cluster, std::uint64_t account) const {
    RestParameters parameters;
    parameters.Add("accountId", account);
    const RestResponse response =
        Send(Http(cluster), Signed(RestMethod::kGet, "/admin/v1/account", parameters, keys_.admin));
    struct Balance {
      std::int64_t units = 0;
    };
    const auto balance =
        ReadJson<Balance>(response.body, "account", [](JsonReader& from, Balance& to) {
          from.ForEach("balances", [&](JsonReader& one) {
            if (one.Text("asset") == "USDT") {
              EXPECT_EQ(ParseDecimal(one.Text("free"), kScale, to.units), DecimalError::kNone);
            }
          });
          return Status::Ok();
        });
    EXPECT_TRUE(balance) << response.body;
    return balance.value_or(Balance()).units;
  }
  [[nodiscard]] std::int64_t TotalFree(std::uint64_t account) const {
    return Free(0, account) + Free(1, account);
  }

  static constexpr std::int64_t kUnit = 100'000'000;

  Credentials user_;
};

TEST_F(TransfersTest, KillsNeverLoseOrDuplicateFunds) {
  constexpr int kRounds = 3;
  constexpr int kTransfers = 25;  // in each round
  std::mt19937 random(17);
  std::map<std::uint64_t, std::int64_t> sent_to_b;
  for (int round = 0; round < kRounds; ++round) {
    // Kill each of the three processes in turn, with transfers open, credited or almost finished.
    const auto victim = static_cast<std::size_t>(round % 3);
    const int killed_at = static_cast<int>(random() % kTransfers);
    for (int i = 0; i < kTransfers; ++i) {
      const std::size_t from = random() % 2;
      const std::uint64_t account = kUser + random() % kAccounts;
      const std::uint64_t amount = 1 + random() % 5;
      RestParameters parameters;
      parameters.Add("accountId", account).Add("asset", "USDT").Add("amount", amount);
      parameters.Add("to", kNames[1 - from]);
      const RestResponse response = Send(
          Http(from), Signed(RestMethod::kPost, "/admin/v1/transfer", parameters, keys_.admin));
      ASSERT_EQ(response.status, 200U) << response.body;
      sent_to_b[account] += static_cast<std::int64_t>(amount) * (from == 0 ? kUnit : -kUnit);
      if (i == killed_at) {
        if (victim == 2) {
          coordinators_.Kill();
        } else {
          Kill(victim);
          Start(victim);
        }
      }
    }
    if (victim == 2) {
      coordinators_.Start();
    }
  }
  AwaitNoneOpen();
  for (std::uint64_t account = kUser; account < kUser + kAccounts; ++account) {
    EXPECT_EQ(Free(0, account), kInitialUsdt * kUnit - sent_to_b[account]);
    EXPECT_EQ(Free(1, account), kInitialUsdt * kUnit + sent_to_b[account]);
  }
  for (const std::size_t cluster : {0U, 1U}) {
    const TransferList list = Transfers(cluster);
    ASSERT_EQ(list.clusters.size(), 1U);
    EXPECT_EQ(list.clusters.front().last_sent, list.clusters.front().settled_sent);
    EXPECT_EQ(list.clusters.front().refused, 0U);
  }
}

// LOCKSTEP_TRANSFER_SECONDS sets the duration.
TEST_F(TransfersTest, BalancesReconcileAtAThousandTransfersASecond) {
  constexpr int kSenders = 4;
  constexpr std::chrono::milliseconds kGap{4};  // between two transfers of a sender
  constexpr std::chrono::seconds kMaxRun{10};
  const char* const set = std::getenv("LOCKSTEP_TRANSFER_SECONDS");
  std::chrono::seconds left{set == nullptr ? 2 : std::stoi(set)};
  std::atomic<std::int64_t> sent_to_b[kAccounts] = {};
  std::atomic<std::uint64_t> count = 0;
  const auto send = [&](int sender, std::chrono::steady_clock::time_point until) {
    std::mt19937 random(static_cast<unsigned>(sender) + 1);
    RestClient clients[] = {RestClient(Http(0)), RestClient(Http(1))};
    std::int64_t number = sender;
    for (auto due = std::chrono::steady_clock::now(); due < until; due += kGap) {
      std::this_thread::sleep_until(due);
      const std::size_t from = random() % 2;
      const std::size_t account = random() % kAccounts;
      RestParameters parameters;
      // Vary the amount: identical requests in the same millisecond would count as one transfer.
      number = number < 9'990 ? number + kSenders : kSenders + sender;
      const std::string amount = fmt::format("0.{:04}", number);
      parameters.Add("accountId", kUser + account).Add("asset", "USDT").Add("amount", amount);
      parameters.Add("to", kNames[1 - from]);
      const auto response = clients[from].SendWithRetries(
          Signed(RestMethod::kPost, "/admin/v1/transfer", parameters, keys_.admin));
      ASSERT_TRUE(response) << response.error().message();
      ASSERT_EQ(response->status, 200U) << response->body;
      sent_to_b[account] += (from == 0 ? 1 : -1) * number * kUnit / 10'000;
      ++count;
    }
  };
  for (unsigned victim = 0; left.count() > 0;) {
    const std::chrono::seconds length = std::min(left, kMaxRun);
    left -= length;
    const auto until = std::chrono::steady_clock::now() + length;
    std::vector<std::thread> senders;
    senders.reserve(kSenders);
    for (int i = 0; i < kSenders; ++i) {
      senders.emplace_back(send, i, until);
    }
    for (; std::chrono::steady_clock::now() < until; ++victim) {
      std::this_thread::sleep_for(std::chrono::milliseconds(600));
      if (victim % 3 == 2) {
        coordinators_.Kill();
        coordinators_.Start();
      } else {
        Kill(victim % 3);
        Start(victim % 3);
      }
    }
    for (std::thread& sender : senders) {
      sender.join();
    }
    AwaitNoneOpen();
    for (std::size_t i = 0; i < kAccounts; ++i) {
      ASSERT_EQ(Free(0, kUser + i), kInitialUsdt * kUnit - sent_to_b[i]);
      ASSERT_EQ(Free(1, kUser + i), kInitialUsdt * kUnit + sent_to_b[i]);
    }
  }
  fmt::print("{} transfers\n", count.load());
}

TEST_F(TransfersTest, RejectedTransferIsRefunded) {
  coordinators_.Kill();  // it would spread the freeze to A, which would then refuse the transfer
  Administer(Http(1), KeysFile(), {"account", "disable", std::to_string(kUser)});
  Administer(Http(0), KeysFile(), {"transfer", std::to_string(kUser), "USDT", "25", "--to", "B"});
  coordinators_.Start();
  AwaitNoneOpen();
  EXPECT_EQ(Free(0, kUser), kInitialUsdt * kUnit);
  EXPECT_EQ(Free(1, kUser), kInitialUsdt * kUnit);
  const Finished shown =
      RunLockstep({"admin", "--http", Http(0), "--keys", KeysFile(), "transfers"});
  EXPECT_THAT(shown.output,
              HasSubstr("B                           1            0        0        0"));
}

TEST_F(TransfersTest, OrderThroughTheEdgeUsesFundsFromAllWallets) {
  const auto edge = LocalExchange::Launch(
      Executable(), {"edge", "--coordinator", coordinators_.address(), "--listen", "127.0.0.1:0"});
  ASSERT_TRUE(edge) << edge.error().message();
  const std::string& address = (*edge)->http_address();
  ASSERT_EQ(AwaitHttpStatus(address, "/api/v3/depth?symbol=ETHUSDT", 200).status, 200);

  // The parameters that ccxt's transfer(code, amount, 'A', 'B') sends.
  RestParameters transfer;
  transfer.Add("asset", "USDT").Add("amount", "100.5").Add("type", "ISOLATEDMARGIN_ISOLATEDMARGIN");
  transfer.Add("fromSymbol", "A").Add("toSymbol", "B");
  const RestRequest request = Signed(RestMethod::kPost, "/sapi/v1/asset/transfer", transfer, user_);
  const RestResponse sent = Send(address, request);
  EXPECT_EQ(sent.status, 200U) << sent.body;
  EXPECT_THAT(sent.body, HasSubstr(R"({"tranId":)"));
  EXPECT_EQ(Send(address, request).body, sent.body);  // an identical request is the same transfer
  AwaitNoneOpen();
  EXPECT_EQ(Free(1, kUser), kInitialUsdt * kUnit + 100 * kUnit + kUnit / 2);

  RestParameters history_query;
  history_query.Add("type", "ISOLATEDMARGIN_ISOLATEDMARGIN")
      .Add("fromSymbol", "A")
      .Add("toSymbol", "B");
  EXPECT_THAT(
      Send(address, Signed(RestMethod::kGet, "/sapi/v1/asset/transfer", history_query, user_)).body,
      HasSubstr(R"({"total":1,"rows":[{"asset":"USDT","amount":"100.50000000",)"
                R"("type":"ISOLATEDMARGIN_ISOLATEDMARGIN","status":"CONFIRMED",)" +
                sent.body.substr(1, sent.body.size() - 2) + ","));

  const auto place = [&](const std::string& quantity) {
    RestParameters order;
    order.Add("symbol", "ETHUSDT").Add("side", "BUY").Add("type", "LIMIT").Add("price", "100");
    order.Add("timeInForce", "GTC").Add("quantity", quantity);
    return Send(address, Signed(RestMethod::kPost, "/api/v3/order", order, user_));
  };
  // Of the 2,000 USDT, B holds 1,100.5 and A holds the rest.
  const RestResponse placed = place("15");
  EXPECT_EQ(placed.status, 200U) << placed.body;
  EXPECT_THAT(placed.body, HasSubstr(R"("status":"NEW")"));
  EXPECT_EQ(TotalFree(kUser), 500 * kUnit);
  EXPECT_EQ(Free(1, kUser), 0);
  const RestResponse refused = place("5.1");
  EXPECT_EQ(refused.status, 400U);
  EXPECT_THAT(refused.body, HasSubstr("Account has insufficient balance for requested action."));
  AwaitNoneOpen();
  EXPECT_EQ(TotalFree(kUser), 500 * kUnit);
}

}  // namespace
}  // namespace lockstep::testing_system
