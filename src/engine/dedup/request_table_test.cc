#include "engine/dedup/request_table.h"

#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "base/limits.h"
#include "engine/dedup/request_quota.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"

namespace lockstep {
namespace {

constexpr std::size_t kSize = 1U << 18U;
constexpr std::uint64_t kSeed = 5;

class RequestTableTest : public ::testing::Test {
 protected:
  bool Remember(std::uint64_t id, std::int64_t now_ns, std::size_t size = kSize) {
    if (!table_.MakeRoom(now_ns, 8, size)) {
      return false;
    }
    const std::uint32_t hash = HashOf(id);
    const auto [known, vacancy] = table_.Find(hash, 1, 0, id, now_ns);
    EXPECT_EQ(known, nullptr);
    const auto position = static_cast<std::int64_t>(3 * id);
    RequestResult& result = table_.Remember(hash, vacancy, now_ns, position, 2);
    result.account = 1;
    result.request_id_high = 0;
    result.request_id_low = id;
    result.outcome.log_position = position;
    return true;
  }
  std::int64_t PositionOf(std::uint64_t id, std::int64_t now_ns) {
    const auto found = table_.Find(HashOf(id), 1, 0, id, now_ns).result;
    return found == nullptr ? -1 : found->outcome.log_position;
  }
  static std::uint32_t HashOf(std::uint64_t id) {
    return RequestTable::HashOf(RequestPrefix(kSeed, 1, 0), id);
  }
  // How many bytes of the results' memory are resident.
  [[nodiscard]] std::size_t ResidentBytes() const {
    const std::span<const std::byte> results = table_.MemoryFor(kSize);
    const auto page_bytes = static_cast<std::uintptr_t>(sysconf(_SC_PAGESIZE));
    const auto begin =
        (reinterpret_cast<std::uintptr_t>(results.data()) + page_bytes - 1) & ~(page_bytes - 1);
    const std::size_t pages = results.size() / page_bytes - 1;
    std::vector<unsigned char> resident(pages);
    EXPECT_EQ(mincore(reinterpret_cast<void*>(begin), pages * page_bytes, resident.data()), 0);
    std::size_t taken = 0;
    for (const unsigned char page : resident) {
      taken += (page & 1U) * page_bytes;
    }
    return taken;
  }

  Arena arena_{RequestTable::ArenaBytes(kSize) + RequestQuota::ArenaBytes(1), false};
  RequestQuota quota_{arena_, 1};
  RequestTable table_{arena_, kSize, kSeed, quota_};
};

TEST_F(RequestTableTest, FindsTheResultsAfterAPositionInAnyBlock) {
  for (std::uint64_t id = 1; id <= 5'000; ++id) {
    ASSERT_TRUE(Remember(id, 0));
  }
  RequestResult& retried = *table_.Find(HashOf(1'500), 1, 0, 1'500, 0).result;
  retried.outcome.log_position = 20'000;
  table_.NotePosition(retried, 20'000);
  std::vector<std::uint64_t> ids;
  const auto first = [&](const RequestResult& result) {
    ids.push_back(result.request_id_low);
    return false;
  };
  EXPECT_EQ(table_.ForEachAfter(7'500, SIZE_MAX, first), 2'501U);
  for (const std::size_t skipped : {0U, 1U, 2'000U}) {
    table_.ForEachAfter(7'500, skipped, first);
  }
  EXPECT_EQ(ids, (std::vector<std::uint64_t>{1'500, 2'501, 4'500}));
}

TEST_F(RequestTableTest, RemembersEachResultUntilItExpiresUnderChangingLoad) {
  std::deque<std::uint64_t> held;
  std::uint64_t next = 0;
  std::int64_t now_ns = 0;
  // Each wave lasts 120 s and has between 1 and 9,000 requests.
  for (int wave = 0; wave < 60; ++wave) {
    const int requests = wave % 7 == 0 ? 1 : 150 * (wave % 60);
    for (int i = 0; i < requests; ++i) {
      now_ns += limits::kRequestMemoryNs / requests;
      ASSERT_TRUE(Remember(++next, now_ns));
      held.push_back(next);
    }
    while (PositionOf(held.front(), now_ns) < 0) {
      held.pop_front();
    }
    std::size_t at = 0;
    const std::size_t expired = table_.size() - held.size();
    table_.ForEach([&](const RequestResult& result) {
      EXPECT_TRUE(at < expired || result.request_id_low == held[at - expired]);
      ++at;
      return true;
    });
    EXPECT_EQ(at, expired + held.size());
    for (const std::uint64_t id : held) {
      ASSERT_EQ(PositionOf(id, now_ns), static_cast<std::int64_t>(3 * id));
    }
  }
}

TEST_F(RequestTableTest, MemoryUseFollowsTheContentsNotTheCapacity) {
  // Four times as many requests as the table can hold, a thousand at a time.
  for (std::uint64_t id = 1; id <= 4 * kSize; ++id) {
    const auto now_ns = static_cast<std::int64_t>(id) * (limits::kRequestMemoryNs / 1'000);
    ASSERT_TRUE(Remember(id, now_ns));
  }
  EXPECT_LT(ResidentBytes(), std::size_t{1} << 20U);
}

TEST_F(RequestTableTest, IsFullAtTheRequestedSize) {
  for (std::uint64_t id = 1; id <= kSize; ++id) {
    ASSERT_TRUE(Remember(id, 1));
  }
  EXPECT_FALSE(Remember(kSize + 1, 1));
  EXPECT_EQ(table_.size(), kSize);
  EXPECT_EQ(quota_.used(), kSize);
  EXPECT_FALSE(table_.MakeRoom(1, 8, 10));
  // All results have expired, so the table removes as many as it must.
  EXPECT_TRUE(table_.MakeRoom(1 + limits::kRequestMemoryNs, 8, 10));
  EXPECT_LT(table_.size(), 10U);
  EXPECT_EQ(quota_.used(), table_.size());
  EXPECT_TRUE(Remember(kSize + 1, 1 + limits::kRequestMemoryNs, 10));
}

}  // namespace
}  // namespace lockstep
