#include "services/store/store_move.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "services/store/active_store.h"
#include "services/store/log_store.h"
#include "services/store/record_node_for_test.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

class StoreMoveTest : public ::testing::Test {
 protected:
  static Status Add(RecordStore& store, const std::string& prefix, int count = 1) {
    std::vector<RecordWrite> writes;
    while (count-- != 0) {
      writes.push_back(
          {.name = prefix + std::to_string(count), .value = std::vector{std::byte{1}}});
    }
    return store.Commit(writes);
  }
  std::unique_ptr<RecordStore> ServiceOn(RecordNode& node) const {
    return std::make_unique<ActiveStore>(
        node.Open(), [](RecordStore&) { return Status::Ok(); }, clock_);
  }
  // Fails every request once `requests` has run out.
  LogStore Crashing(RecordNode& node, int& requests) const {
    const auto link = [&](const std::string& request, std::int64_t) -> Result<std::string> {
      if (--requests < 0) {
        return Error(StatusCode::kIoError, "killed");
      }
      return node.Send(request).body;
    };
    return {{.own_node = link}, RecordNode::Secret(), clock_};
  }

  const SystemClock clock_;
};

TEST_F(StoreMoveTest, ContinuesAfterACrashAtAnyRequest) {
  bool has_finished = false;
  for (int allowed = 0; !has_finished; ++allowed) {
    ASSERT_LT(allowed, 100);
    RecordNode from;
    RecordNode to;
    const auto running = ServiceOn(from);
    ASSERT_TRUE(Add(*running, "user/a", 3).ok());
    const StorePoint known = running->Last().value();
    int requests = allowed;
    LogStore source = Crashing(from, requests);
    LogStore target = Crashing(to, requests);
    has_finished = MoveRecords(source, target, "user/").has_value();
    const bool is_confirmed = Add(*running, "user/late").ok();
    ASSERT_TRUE(MoveRecords(*from.Open(), *to.Open(), "user/")) << allowed;

    EXPECT_EQ(Add(*running, "user/lost").code(), StatusCode::kNotFound);
    const auto moved = ServiceOn(to);
    EXPECT_EQ(moved->List("", "", 10)->size(), is_confirmed ? 4U : 3U) << allowed;
    EXPECT_TRUE(moved->HasForgotten(known.version).value()) << "so it has not gone back";
    EXPECT_FALSE(moved->HasForgotten(moved->Last()->version).value());
    EXPECT_TRUE(moved->WasAt(moved->Last().value()).value());
  }
}

TEST_F(StoreMoveTest, ReplacesOnlyATargetWithoutUsers) {
  RecordNode from;
  RecordNode to;
  for (char letter = 'a'; letter < 'm'; ++letter) {
    ASSERT_TRUE(Add(*from.Open(), std::string("user/") + letter, 100).ok());
    ASSERT_TRUE(Add(*to.Open(), std::string("log/") + letter, 100).ok());
  }
  EXPECT_EQ(MoveRecords(*to.Open(), *from.Open(), "user/").error().code(),
            StatusCode::kInvalidArgument);
  EXPECT_EQ(MoveRecords(*to.Open(), *to.Open(), "user/").error().code(),
            StatusCode::kInvalidArgument);
  EXPECT_EQ(MoveRecords(*from.Open(), *to.Open(), "user/").value(), 1'200U);
  EXPECT_EQ(ServiceOn(to)->List("", "", 5'000)->size(), 1'200U);
}

}  // namespace
}  // namespace lockstep
