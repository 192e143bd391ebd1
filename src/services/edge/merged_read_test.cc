#include "services/edge/merged_read.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gateway/api/crossings.h"
#include "gateway/api/endpoint.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

using testing::HasSubstr;

constexpr const char* kAgain = "again";

// What a cluster knows of one transfer of 30 USDT from A to B, which has the number 5.
Crossings Unsent() {
  return {.transfers = {.clusters = {{.cluster = "B", .last_sent = 4, .settled_sent = 4}},
                        .transfers = {}}};
}
Crossings Open() {
  return {.sequence = 1,
          .transfers = {
              .clusters = {{.cluster = "B", .last_sent = 5, .settled_sent = 4, .open = 1}},
              .transfers = {{.cluster = "B", .number = 5, .asset_name = "USDT", .amount = 30}}}};
}
Crossings Finished() {
  return {.sequence = 1,
          .transfers = {.clusters = {{.cluster = "B", .last_sent = 5, .settled_sent = 5}},
                        .transfers = {}}};
}
Crossings Received(std::uint64_t number, std::uint64_t sequence) {
  return {.sequence = sequence,
          .transfers = {.clusters = {{.cluster = "A", .last_received = number}}, .transfers = {}}};
}

ClusterResponse Holds(const char* cluster, int free, int locked, const Crossings& crossings) {
  return {cluster, 200,
          R"({"balances":[{"asset":"USDT","free":")" + std::to_string(free) + R"(","locked":")" +
              std::to_string(locked) + R"("}]})",
          ToJson(crossings)};
}
std::string Sum(int free, int locked = 0) {
  return R"({"balances":[{"asset":"USDT","free":")" + std::to_string(free) +
         R"(.00000000","locked":")" + std::to_string(locked) + R"(.00000000"}]})";
}
ClusterResponse Down(const char* cluster) { return {cluster, 503, "down"}; }

class MergedReadTest : public ::testing::Test {
 protected:
  void Begin(const char* path, bool allows_partial = false, HttpMethod method = HttpMethod::kGet) {
    read_.emplace(MergedRead::Request{*FindEndpoint(method, path).endpoint, allows_partial},
                  known_);
  }
  std::string Round(std::vector<ClusterResponse> responses) {
    const auto merged =
        read_->Take(std::move(responses));  // NOLINT(bugprone-unchecked-optional-access)
    return merged ? merged->body : kAgain;
  }
  std::string Account(std::vector<ClusterResponse> responses) {
    Begin("/api/v3/account");
    return Round(std::move(responses));
  }

  KnownMigrations known_;
  std::optional<MergedRead> read_;
};

TEST_F(MergedReadTest, ATransferCountsOnceAtEachStep) {
  EXPECT_EQ(Account({Holds("A", 100, 0, Unsent()), Holds("B", 0, 0, Received(4, 0))}), Sum(100));
  EXPECT_EQ(Account({Holds("A", 70, 0, Open()), Holds("B", 0, 0, Received(4, 0))}), Sum(100));
  EXPECT_EQ(Account({Holds("A", 70, 0, Open()), Holds("B", 30, 0, Received(5, 1))}), Sum(100));
  EXPECT_EQ(Account({Holds("A", 70, 0, Finished()), Holds("B", 30, 0, Received(5, 1))}), Sum(100));
  Crossings refused = Received(5, 0);
  refused.transfers.transfers = {
      {.cluster = "A", .number = 5, .asset_name = "USDT", .amount = 30, .was_refused = true}};
  EXPECT_EQ(Account({Holds("A", 70, 0, Open()), Holds("B", 0, 0, refused)}), Sum(100));
}

TEST_F(MergedReadTest, ResponsesFromBeforeAndAfterATransferAreReadAgain) {
  EXPECT_EQ(Account({Holds("A", 100, 0, Unsent()), Holds("B", 30, 0, Received(5, 1))}), kAgain);
  EXPECT_EQ(Round({Holds("A", 70, 0, Finished()), Holds("B", 30, 0, Received(5, 1))}), Sum(100));
  EXPECT_EQ(Account({Holds("A", 70, 0, Finished()), Holds("B", 0, 0, Received(4, 0))}), kAgain);
}

TEST_F(MergedReadTest, OtherAccountsTransfersCostOneMoreRound) {
  EXPECT_EQ(Account({Holds("A", 100, 0, Unsent()), Holds("B", 0, 0, Received(9, 0))}), kAgain);
  EXPECT_EQ(Round({Holds("A", 100, 0, Unsent()), Holds("B", 0, 0, Received(12, 0))}), Sum(100));
}

TEST_F(MergedReadTest, ResponsesThatNeverFitAreAnError) {
  Begin("/api/v3/account");
  std::string last;
  for (int round = 1; round <= MergedRead::kMaxRounds; ++round) {
    last = Round({Holds("A", 100, 0, Unsent()),
                  Holds("B", 30, 0, Received(5, static_cast<std::uint64_t>(round)))});
    EXPECT_EQ(last == kAgain, round < MergedRead::kMaxRounds);
  }
  EXPECT_THAT(last, HasSubstr("-1008"));
}

TEST_F(MergedReadTest, AMigratingOrderCountsOnce) {
  const Crossings frozen{
      .migrations = 9, .frozen = {"BTCUSDT"}, .locks = {{"BTCUSDT", "USDT", 0, 50}}};
  const Crossings opened{.migrations = 10, .imported = {"BTCUSDT"}};
  EXPECT_EQ(Account({Holds("A", 50, 50, frozen), Holds("B", 0, 0, {.migrations = 8})}), kAgain);
  EXPECT_EQ(Round({Holds("A", 50, 50, frozen), Holds("B", 0, 0, {.migrations = 8})}), Sum(50, 50));
  // The source has responded late, and has dropped the order that the target had yet to open.
  EXPECT_EQ(Account({Holds("A", 50, 0, {.migrations = 11}), Holds("B", 0, 0, {.migrations = 8})}),
            kAgain);
  known_ = {{"A", 9}, {"B", 10}};
  EXPECT_EQ(Account({Holds("A", 50, 50, frozen), Holds("B", 0, 50, opened)}), Sum(50, 50));

  Begin("/api/v3/openOrders");
  EXPECT_EQ(Round({{"A", 200, R"([{"symbol":"BTCUSDT","on":"A"},{"symbol":"X"}])", ToJson(frozen)},
                   {"B", 200, R"([{"symbol":"BTCUSDT","on":"B"}])", ToJson(opened)}}),
            R"([{"symbol":"X"},{"symbol":"BTCUSDT","on":"B"}])");
  Begin("/api/v3/orderList");
  EXPECT_EQ(Round({{"A", 200, R"({"symbol":"BTCUSDT","on":"A"})", ToJson(frozen)},
                   {"B", 200, R"({"symbol":"BTCUSDT","on":"B"})", ToJson(opened)}}),
            R"({"symbol":"BTCUSDT","on":"B"})");
}

TEST_F(MergedReadTest, AResponseIsWholeUnlessAPartIsAllowed) {
  EXPECT_EQ(Account({Holds("A", 70, 0, Open()), Down("B")}), "down");
  Begin("/api/v3/account", true);
  EXPECT_EQ(Round({Holds("A", 70, 0, Open()), Down("B")}), Sum(100));

  // "No such list" is true only of all clusters.
  Begin("/api/v3/orderList");
  EXPECT_EQ(Round({{"A", 400, "no such list"}, Down("B")}), "down");
  Begin("/api/v3/orderList");
  EXPECT_EQ(Round({Down("A"), {"B", 200, "{}"}}), "{}");
  Begin("/api/v3/openOrders");
  EXPECT_EQ(Round({{"A", 200, "[]"}, {"B", 400, "refused"}}), "refused");
}

TEST_F(MergedReadTest, TheCoinsOutlastAnOutageWithoutTheirBalances) {
  const ClusterResponse custody{"A", 200, R"([{"coin":"X","free":"1","locked":"0","name":"x"}])"};
  Begin("/sapi/v1/capital/config/getall");
  EXPECT_EQ(Round({custody, {"B", 200, R"([{"coin":"X","free":"2","locked":"4"}])"}}),
            R"([{"coin":"X","free":"3.00000000","locked":"4.00000000","name":"x"}])");
  Begin("/sapi/v1/capital/config/getall");
  EXPECT_EQ(Round({custody, Down("B")}), R"([{"coin":"X","free":null,"locked":null,"name":"x"}])");
}

TEST_F(MergedReadTest, ACommandThatSomeClustersHaveExecutedIsNotRefused) {
  for (const ClusterResponse& other : {Down("B"), ClusterResponse{"B", 400, "too old"}}) {
    Begin("/api/v3/countdownCancelAll", true, HttpMethod::kPost);
    EXPECT_THAT(Round({{"A", 200, "{}"}, other}), HasSubstr("-1007"));
  }
}

}  // namespace
}  // namespace lockstep
