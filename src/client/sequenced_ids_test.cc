#include "client/sequenced_ids.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

TEST(SequencedIdsTest, UsesOneSeriesWhileResponsesArrive) {
  SequencedIds ids(900);
  for (std::uint64_t number = 1; number <= 1'000; ++number) {
    const auto id = ids.Next();
    ASSERT_TRUE(id.has_value());
    EXPECT_EQ(*id, (RequestId{900, number}));
    ids.Close(*id);
  }
}

TEST(SequencedIdsTest, APendingRequestStaysInItsWindow) {
  SequencedIds ids(900);
  const RequestId first = *ids.Next();
  for (std::uint64_t number = 2; number <= RequestWindow::kNumbers; ++number) {
    const RequestId id = *ids.Next();
    EXPECT_EQ(id, (RequestId{900, number}));
    ids.Close(id);
  }
  EXPECT_EQ(*ids.Next(), (RequestId{901, 1}));
  ids.Close(first);
  EXPECT_EQ(*ids.Next(), (RequestId{900, RequestWindow::kNumbers + 1}));
}

TEST(SequencedIdsTest, HasALimit) {
  SequencedIds ids(900);
  std::set<std::pair<std::uint64_t, std::uint64_t>> all;
  std::vector<RequestId> open;
  while (const auto id = ids.Next()) {
    all.insert({id->high, id->low});
    open.push_back(*id);
  }
  EXPECT_EQ(all.size(), SequencedIds::kMaxSeries * RequestWindow::kNumbers);
  ids.Close(open.back());
  EXPECT_FALSE(ids.Next().has_value());  // the others of that series are still in flight
  ids.Close(open.front());
  EXPECT_EQ(*ids.Next(), (RequestId{900, RequestWindow::kNumbers + 1}));
}

TEST(SequencedIdsTest, ASeriesEndsWithARequestWhoseOutcomeIsUnknown) {
  SequencedIds ids(900);
  const RequestId lost = *ids.Next();
  const RequestId other = *ids.Next();
  ids.GiveUp(lost);
  EXPECT_EQ(*ids.Next(), (RequestId{901, 1}));
  ids.Close(other);  // belongs to the series that has ended
  EXPECT_EQ(*ids.Next(), (RequestId{901, 2}));
}

TEST(RequestWindowTest, AllowsNumbersUntilAPendingOneWouldBeForgotten) {
  RequestWindow window;
  window.Open(5'000);
  EXPECT_TRUE(window.Allows(5'127));
  EXPECT_FALSE(window.Allows(5'128));
  EXPECT_FALSE(window.Allows(UINT64_MAX));
  EXPECT_TRUE(window.Allows(4'999));
  window.Open(4'999);
  EXPECT_FALSE(window.Allows(5'127));
  window.Close(4'999);
  EXPECT_TRUE(window.Allows(5'127));
  window.Open(5'127);
  window.Close(5'000);
  EXPECT_FALSE(window.IsClosed());
  EXPECT_TRUE(window.Allows(5'254));
  window.Close(5'127);
  EXPECT_TRUE(window.IsClosed());
  EXPECT_TRUE(window.Allows(UINT64_MAX));
}

}  // namespace
}  // namespace lockstep
