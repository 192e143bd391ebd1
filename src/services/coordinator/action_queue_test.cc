#include "services/coordinator/action_queue.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "base/time_units.h"
#include "services/store/record_node_for_test.h"
#include "services/store/sqlite_store.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using Numbers = std::vector<std::uint64_t>;

class ActionQueueTest : public testing::Test {
 protected:
  std::uint64_t Add(AdminEndpointId id, const std::string& account = "7",
                    const std::string& status = "DISABLED") {
    last_ = {.time_ms = 1,
             .endpoint = &*std::ranges::find(AdminEndpoints(), id, &AdminEndpoint::id),
             .parameters = {{"accountId", account}, {"status", status}},
             .request = std::to_string(++requests_)};
    return queue_.Append(members_, last_).value_or(0);
  }
  // Concludes everything that the cluster awaits.
  Numbers Drain(const std::string& cluster, DeliveryState state = DeliveryState::kDone) {
    for (Numbers numbers;;) {
      const auto list = queue_.Next(members_).value();
      const auto due = std::ranges::find(list, cluster, &ActionQueue::Due::cluster);
      if (due == list.end() || !due->action) {
        return numbers;
      }
      numbers.push_back(due->action->number);
      const ActionQueue::Progress after{due->expected.timeline, due->action->Mark()};
      EXPECT_TRUE(queue_.Conclude(*due->action, {.cluster = cluster, .state = state}, after).ok());
    }
  }
  ActionQueue::Due DueAt(const std::string& cluster) {
    const auto list = queue_.Next(members_).value();
    return *std::ranges::find(list, cluster, &ActionQueue::Due::cluster);
  }
  // The cluster shows account 7 with this status. Returns whether that is settled.
  bool Show(const std::string& cluster, const std::string& status, std::int64_t changed_ms,
            std::uint64_t marks_behind = 0) {
    const QueuedAction action = {
        .time_ms = 1'000,
        .endpoint = &*std::ranges::find(AdminEndpoints(), AdminEndpointId::kAccountStatus,
                                        &AdminEndpoint::id),
        .parameters = {{"accountId", "7"}, {"status", status}},
        .origin = {.cluster = cluster, .changed_ns = changed_ms * kNsPerMs}};
    return queue_.AdoptStatus(action, DueAt(cluster).expected.mark - marks_behind).value();
  }

  TemporaryDirectory directory_;
  std::unique_ptr<SqliteStore> store_ = SqliteStore::Open(directory_.path() + "/queue.db").value();
  ActionQueue queue_{*store_};
  ActionQueue::Members members_{.epoch = 1, .clusters = {"A", "B"}};
  QueuedAction last_;
  int requests_ = 0;
};

TEST_F(ActionQueueTest, ARestrictionIsQueuedOnceAndEndsOnlyAfterItWasExecuted) {
  const auto action = [](const std::string& status) {
    return QueuedAction{.endpoint = &*std::ranges::find(
                            AdminEndpoints(), AdminEndpointId::kAccountStatus, &AdminEndpoint::id),
                        .parameters = {{"accountId", "7"}, {"status", status}}};
  };
  Add(AdminEndpointId::kAccountStatus);
  EXPECT_EQ(Drain("A"), (Numbers{1}));
  const std::uint64_t early_mark = DueAt("A").expected.mark;
  ASSERT_TRUE(queue_.Restrict(action("RESTRICTED")).ok() &&
              queue_.Restrict(action("RESTRICTED")).ok());
  EXPECT_EQ(queue_.Restricted(early_mark).value(), Numbers());
  ASSERT_TRUE(queue_.Release(action("UNRESTRICTED"), early_mark).ok());
  EXPECT_EQ(Drain("A"), (Numbers{2}));
  members_ = {.epoch = 2, .clusters = {"A", "B", "C"}};
  EXPECT_EQ(Drain("C"), (Numbers{1, 2}));

  const std::uint64_t mark = DueAt("A").expected.mark;
  EXPECT_EQ(queue_.Restricted(mark).value(), (Numbers{7}));
  ASSERT_TRUE(queue_.Release(action("UNRESTRICTED"), mark).ok() &&
              queue_.Release(action("UNRESTRICTED"), mark).ok());
  EXPECT_EQ(Drain("A"), (Numbers{3}));
  // The operator's freeze is still in force.
  members_ = {.epoch = 3, .clusters = {"A", "B", "C", "D"}};
  EXPECT_EQ(Drain("D"), (Numbers{1}));
}

TEST_F(ActionQueueTest, EachClusterAdvancesOnItsOwnAndTheFirstOutcomeCounts) {
  Add(AdminEndpointId::kAccountStatus);
  Add(AdminEndpointId::kCancelOrders);
  EXPECT_EQ(Drain("A"), (Numbers{1, 2}));
  EXPECT_EQ(queue_.List(true)->size(), 2U);
  ASSERT_TRUE(
      queue_
          .Conclude(queue_.Find(1).value(), {.cluster = "A", .state = DeliveryState::kRefused}, {})
          .ok());
  EXPECT_FALSE(queue_.Find(1)->HasOutcome(DeliveryState::kRefused));
  EXPECT_EQ(Drain("B"), (Numbers{1, 2}));
  EXPECT_TRUE(queue_.List(true)->empty());
  EXPECT_EQ(queue_.List(false)->size(), 2U);
}

TEST_F(ActionQueueTest, TheOutcomeOfALostActionDoesNotCountForAnotherWithItsNumber) {
  QueuedAction lost = queue_.Find(Add(AdminEndpointId::kAccountStatus)).value();
  lost.nonce = "lost";
  ASSERT_TRUE(queue_.Conclude(lost, {.cluster = "A", .state = DeliveryState::kDone}, {}).ok());
  EXPECT_FALSE(queue_.Find(1)->HasOutcome(DeliveryState::kDone));
  EXPECT_EQ(Drain("A"), Numbers{1});
}

TEST_F(ActionQueueTest, KeepsTheTimeOfTheFirstAttemptForEachClusterAndAction) {
  Add(AdminEndpointId::kCancelOrders);
  const auto due = queue_.Next(members_).value();
  EXPECT_EQ(queue_.RecordAttempt(due.front(), 10).value(), 10);
  EXPECT_EQ(queue_.RecordAttempt(due.front(), 20).value(), 10);
  EXPECT_EQ(queue_.RecordAttempt(due.back(), 30).value(), 30);
  Drain("A");
  Add(AdminEndpointId::kCancelOrders);
  EXPECT_FALSE(queue_.RecordAttempt(due.front(), 40).has_value());
  EXPECT_EQ(queue_.RecordAttempt(queue_.Next(members_)->front(), 50).value(), 50);
}

TEST_F(ActionQueueTest, AfterALossAnActionMayHaveBeenTriedSinceItWasQueued) {
  Add(AdminEndpointId::kCancelOrders);
  RecordNode node;
  const auto log = node.Open();
  ActionQueue queue(*log);
  ASSERT_TRUE(queue.Append(members_, last_));
  const auto due = queue.Next(members_).value();
  node.BeginTimeline();
  EXPECT_EQ(queue.RecordAttempt(due.front(), INT64_MAX).value(), due.front().action->time_ms);
}

TEST_F(ActionQueueTest, ARecentDuplicateIsNotQueuedAgain) {
  Add(AdminEndpointId::kAccountStatus);
  QueuedAction first = last_;
  for (std::size_t i = 0; i < ActionQueue::kPage; ++i) {
    Add(AdminEndpointId::kCancelOrders);
  }
  EXPECT_EQ(queue_.Append(members_, first).value(), 1U);
  first.time_ms += 3'600'000;
  EXPECT_EQ(queue_.Append(members_, first).value(), ActionQueue::kPage + 2);
}

TEST_F(ActionQueueTest, ALaterClusterGetsOnlyAssetsAndFreezesInForce) {
  Add(AdminEndpointId::kCreateAsset);
  Drain("A", DeliveryState::kRefused);
  const std::uint64_t asset = Add(AdminEndpointId::kCreateAsset);
  const std::uint64_t renaming = Add(AdminEndpointId::kRenameAsset);
  const std::uint64_t freeze = Add(AdminEndpointId::kAccountStatus);
  Add(AdminEndpointId::kAccountStatus, "8");
  Add(AdminEndpointId::kAccountStatus, "8", "ACTIVE");
  Add(AdminEndpointId::kSymbolStatus);
  Add(AdminEndpointId::kClosePositions);
  Drain("A");
  const auto stale = std::exchange(members_, {.epoch = 2, .clusters = {"A", "C"}});
  EXPECT_EQ(Drain("C"), (Numbers{asset, renaming, freeze}));
  EXPECT_EQ(queue_.Next(stale)->back().cluster, "C");
  EXPECT_TRUE(queue_.List(true)->empty());
}

TEST_F(ActionQueueTest, AClusterThatWentBackGetsTheLostActionsThatAreSafeToRepeat) {
  const std::uint64_t kept = Add(AdminEndpointId::kCreateAsset);
  const std::uint64_t last_kept = Add(AdminEndpointId::kAccountStatus, "6");
  const std::uint64_t freeze = Add(AdminEndpointId::kAccountStatus);
  Add(AdminEndpointId::kAccountStatus, "8");
  Add(AdminEndpointId::kAccountStatus, "8", "ACTIVE");
  Add(AdminEndpointId::kClosePositions);
  const std::uint64_t halt = Add(AdminEndpointId::kSymbolStatus, "", "HALT");
  EXPECT_EQ(Drain("A").front(), kept);
  const std::uint64_t pending = Add(AdminEndpointId::kCancelOrders);
  const ActionQueue::Due before = queue_.Next(members_)->front();
  const ActionQueue::Progress restored{.timeline = 5, .mark = queue_.Find(last_kept)->Mark()};
  ASSERT_TRUE(queue_.Align(before, restored).ok());
  EXPECT_EQ(Drain("A"), (Numbers{freeze, halt, pending}));
  ASSERT_TRUE(queue_.Align(before, restored).ok());  // a slower Coordinator
  EXPECT_EQ(Drain("A"), Numbers());
}

TEST_F(ActionQueueTest, AQueueThatWentBackTakesAClustersFreezeUnlessItHasALaterDecision) {
  Add(AdminEndpointId::kAccountStatus);
  const QueuedAction freeze = last_;
  const std::uint64_t lifted =
      queue_.Find(Add(AdminEndpointId::kAccountStatus, "7", "ACTIVE"))->Mark();
  Drain("A");
  EXPECT_TRUE(queue_.Knows(lifted).value());
  ASSERT_TRUE(queue_.RecoverFreeze(freeze, lifted - 1).ok());
  EXPECT_EQ(Drain("A"), Numbers());
  const std::uint64_t lost = lifted + 100;
  EXPECT_FALSE(queue_.Knows(lost).value());
  ASSERT_TRUE(queue_.RecoverFreeze(freeze, lost).ok());
  ASSERT_TRUE(queue_.RecoverFreeze(freeze, lost).ok());
  EXPECT_EQ(Drain("A"), Numbers{3});
  EXPECT_GT(queue_.Find(3)->Mark(), lost);
}

TEST_F(ActionQueueTest, AStatusFromANodeIsQueuedOnceAndNotSentBack) {
  EXPECT_TRUE(Show("A", "ACTIVE", 100));
  EXPECT_TRUE(Show("A", "DISABLED", 200));
  EXPECT_TRUE(Show("A", "DISABLED", 200));
  EXPECT_TRUE(DueAt("A").needs_only_mark);
  EXPECT_FALSE(DueAt("B").needs_only_mark);
  // The operator was faster than the queue, whose time is later.
  EXPECT_FALSE(Show("A", "ACTIVE", 300));
  EXPECT_EQ(Drain("A"), Numbers{1});
  EXPECT_TRUE(Show("A", "ACTIVE", 300));
  EXPECT_EQ(Drain("A"), Numbers{2});
  EXPECT_TRUE(Show("A", "DISABLED", 200));  // a slower Coordinator
  EXPECT_EQ(Drain("B"), (Numbers{1, 2}));
}

TEST_F(ActionQueueTest, AClusterThatMissesAFreezeDoesNotLiftIt) {
  Add(AdminEndpointId::kAccountStatus, "7", "ACTIVE");
  Drain("B");
  Add(AdminEndpointId::kAccountStatus);
  const ActionQueue::Progress before = DueAt("B").expected;
  EXPECT_FALSE(Show("B", "ACTIVE", 900));  // it has executed the first action late
  Drain("B");
  EXPECT_FALSE(Show("B", "ACTIVE", 900, 1));  // it has lost the second
  ASSERT_TRUE(queue_.Align(DueAt("B"), {.timeline = 5, .mark = before.mark}).ok());
  EXPECT_FALSE(Show("B", "ACTIVE", 900));
  EXPECT_EQ(Drain("B"), Numbers{2});
}

TEST_F(ActionQueueTest, AnOriginThatHasLostItsFreezeGetsItBack) {
  EXPECT_TRUE(Show("A", "DISABLED", 200));
  ASSERT_TRUE(queue_.Align(DueAt("A"), {.timeline = 5, .mark = 0}).ok());
  EXPECT_TRUE(DueAt("A").action.has_value());
  EXPECT_FALSE(DueAt("A").needs_only_mark);
}

}  // namespace

}  // namespace lockstep
