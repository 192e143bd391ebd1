#include "engine/dedup/sequenced_requests.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <random>
#include <utility>
#include <vector>

#include "base/status.h"
#include "engine/dedup/request_quota.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/state/request_outcome.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

using testing_support::MemorySnapshot;
using Verdict = SequencedRequests::Verdict;

constexpr std::size_t kAccounts = 8;

struct Response {
  Verdict verdict;
  std::int64_t position;  // log position of the first execution; 0: not a duplicate
  friend bool operator==(const Response&, const Response&) = default;
};

struct Command {
  std::uint64_t account;
  std::uint64_t high;
  std::uint64_t low;
  std::uint32_t second;
  std::int64_t position;
};

// Drives a SequencedRequests as the engine does.
class Table {
 public:
  Table(std::size_t size, std::uint64_t seed)
      : size_(size),
        seed_(seed),
        arena_(SequencedRequests::ArenaBytes(size) + RequestQuota::ArenaBytes(kAccounts), false),
        quota_(arena_, kAccounts),
        sequenced_(arena_, size, seed, quota_) {}

  Response Send(const Command& command) {
    const SequencedRequests::Request request{
        .hash = SequencedRequests::HashOf(RequestPrefix(seed_, command.account, command.high)),
        .second = command.second,
        .account = command.account,
        .high = command.high,
        .low = command.low};
    RequestOutcome* next = sequenced_.Next(sequenced_.Find(request), request);
    if (next == nullptr) {
      const SequencedRequests::Room room{static_cast<std::uint32_t>(command.account) + 1, size_};
      auto [verdict, outcome] = sequenced_.Admit(request, room, false);
      if (verdict == Verdict::kFull) {
        sequenced_.ForgetIdle(command.second, SIZE_MAX);
        const auto again = sequenced_.Admit(request, room, false);
        verdict = again.verdict;
        outcome = again.outcome;
      }
      if (verdict != Verdict::kNew) {
        return {verdict, outcome == nullptr ? 0 : outcome->log_position};
      }
      next = outcome;
    }
    *next = {};
    next->log_position = command.position;
    next->template_id = 1;
    return {Verdict::kNew, 0};
  }

  SequencedRequests& sequenced() { return sequenced_; }
  [[nodiscard]] std::size_t used() const { return quota_.used(); }

 private:
  std::size_t size_;
  std::uint64_t seed_;
  Arena arena_;
  RequestQuota quota_;
  SequencedRequests sequenced_;
};

// A reference model: the same rules, implemented with maps and without a capacity.
class Model {
 public:
  Response Send(const Command& command) {
    std::erase_if(series_,
                  [&](const auto& one) { return IsPast(one.second.used, command.second); });
    Series& series = series_[{command.account, command.high}];
    series.used = command.second;
    if (command.low + SequencedRequests::kWindow <= series.top) {
      return {Verdict::kTooOld, 0};
    }
    if (const auto first = series.executed.find(command.low); first != series.executed.end()) {
      return IsPast(first->second.second, command.second)
                 ? Response{Verdict::kTooOld, 0}
                 : Response{Verdict::kDone, first->second.position};
    }
    series.executed[command.low] = {command.second, command.position};
    series.top = std::max(series.top, command.low);
    return {Verdict::kNew, 0};
  }
  [[nodiscard]] std::size_t series() const { return series_.size(); }

 private:
  struct Execution {
    std::uint32_t second;
    std::int64_t position;
  };
  struct Series {
    std::uint32_t used = 0;
    std::uint64_t top = 0;
    std::map<std::uint64_t, Execution> executed;
  };
  static bool IsPast(std::uint32_t then, std::uint32_t now) { return now > then + 120; }

  std::map<std::pair<std::uint64_t, std::uint64_t>, Series> series_;
};

Command At(std::uint64_t low, std::uint32_t second, std::int64_t position = 1) {
  return {.account = 1, .high = 7, .low = low, .second = second, .position = position};
}

TEST(SequencedRequestsTest, AgreesWithTheReferenceModel) {
  for (std::uint32_t seed = 1; seed <= 60; ++seed) {
    std::mt19937_64 random(seed);
    const auto below = [&](std::uint64_t limit) { return random() % limit; };
    auto table = std::make_unique<Table>(1U << 14U, seed);
    Table same(1U << 14U, seed + 1);  // different hash seed, never reloaded
    Model model;
    std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> top;
    // Some clients are so slow that their blocks expire one by one.
    const std::uint64_t pause = std::vector<std::uint64_t>{1, 3, 40}[seed % 3];
    Command command{.account = 1, .high = 1, .low = 1, .second = 1'000, .position = 0};
    for (int i = 0; i < 6'000; ++i) {
      ++command.position;
      command.second += static_cast<std::uint32_t>(below(4) == 0 ? below(pause) : 0);
      command.second += static_cast<std::uint32_t>(below(700) == 0 ? 119 + below(4) : 0);
      command.account = 1 + below(2);
      command.high = below(3);
      std::uint64_t& highest = top[{command.account, command.high}];
      const std::uint64_t kind = below(20);
      command.low = kind < 12   ? highest + 1
                    : kind < 16 ? highest - std::min(highest, below(20))
                    : kind < 18 ? highest - std::min(highest, 120 + below(16))
                    : kind < 19 ? highest + 2 + below(12)
                                : highest + 100 + below(60);
      highest = std::max(highest, command.low);
      const Response expected = model.Send(command);
      ASSERT_EQ(table->Send(command), expected) << "seed " << seed << " step " << i;
      ASSERT_EQ(same.Send(command), expected);
      if (below(500) == 0) {
        MemorySnapshot snapshot;
        ASSERT_TRUE(table->sequenced().Write(snapshot));
        auto loaded = std::make_unique<Table>(1U << 14U, random());
        ASSERT_TRUE(loaded->sequenced().Read(snapshot).ok());
        EXPECT_TRUE(snapshot.AtEnd());
        table = std::move(loaded);
        MemorySnapshot again;
        MemorySnapshot other;
        ASSERT_TRUE(table->sequenced().Write(again));
        ASSERT_TRUE(same.sequenced().Write(other));
        EXPECT_EQ(snapshot.bytes(), again.bytes());
        EXPECT_EQ(snapshot.bytes(), other.bytes());
        EXPECT_EQ(table->used(), same.used());
      }
      ASSERT_EQ(table->sequenced().digest(), same.sequenced().digest());
    }
    EXPECT_EQ(table->sequenced().digest(), table->sequenced().FullDigest());
    table->sequenced().ForgetIdle(command.second, SIZE_MAX);
    EXPECT_EQ(table->sequenced().series(), model.series());
  }
}

TEST(SequencedRequestsTest, RemembersTheLast128Numbers) {
  Table table(1U << 12U, 1);
  for (std::uint64_t low = 1; low <= 300; ++low) {
    ASSERT_EQ(table.Send(At(low, 5, static_cast<std::int64_t>(low))).verdict, Verdict::kNew);
  }
  EXPECT_EQ(table.Send(At(300, 5)), (Response{Verdict::kDone, 300}));
  EXPECT_EQ(table.Send(At(173, 5)), (Response{Verdict::kDone, 173}));
  EXPECT_EQ(table.Send(At(172, 5)).verdict, Verdict::kTooOld);
  // A client may skip numbers, and use them later while they are still in the window.
  EXPECT_EQ(table.Send(At(310, 5)).verdict, Verdict::kNew);
  EXPECT_EQ(table.Send(At(305, 5)).verdict, Verdict::kNew);
  EXPECT_EQ(table.Send(At(305, 5)).verdict, Verdict::kDone);
  EXPECT_EQ(table.Send(At(182, 5)).verdict, Verdict::kTooOld);
  EXPECT_EQ(table.Send(At(183, 5)), (Response{Verdict::kDone, 183}));
}

TEST(SequencedRequestsTest, ForgetsASeriesAfter120IdleSeconds) {
  Table table(1U << 12U, 1);
  ASSERT_EQ(table.Send(At(1, 1'000, 10)).verdict, Verdict::kNew);
  EXPECT_EQ(table.sequenced().NextDeadlineNs(), 1'121'000'000'000);
  EXPECT_EQ(table.Send(At(1, 1'120)), (Response{Verdict::kDone, 10}));
  // The series was used again, but this result has expired.
  EXPECT_EQ(table.Send(At(1, 1'121)).verdict, Verdict::kTooOld);
  table.sequenced().ForgetIdle(1'241, 1);
  EXPECT_EQ(table.sequenced().series(), 1U);
  table.sequenced().ForgetIdle(1'242, 1);
  EXPECT_EQ(table.sequenced().series(), 0U);
  EXPECT_EQ(table.used(), 0U);
  EXPECT_EQ(table.sequenced().digest(), 0U);
  EXPECT_EQ(table.Send(At(1, 1'242)).verdict, Verdict::kNew);
}

TEST(SequencedRequestsTest, QuotaUseDependsOnClientsNotOnRequests) {
  Table table(1U << 12U, 1);
  std::uint64_t fast = 0;
  std::uint64_t slow = 0;
  for (std::uint32_t second = 1; second < 5'000; ++second) {
    for (int i = 0; i < 500; ++i) {
      ASSERT_EQ(table.Send(At(++fast, second)).verdict, Verdict::kNew);
    }
    if (second % 30 == 0) {
      Command command = At(++slow, second);
      command.high = 8;
      ASSERT_EQ(table.Send(command).verdict, Verdict::kNew);
    }
    ASSERT_LE(table.used(), 128U + 16U);
  }
}

TEST(SequencedRequestsTest, AnAccountUsesAtMostHalfOfTheQuota) {
  Table table(1'024, 1);
  Command command = At(1, 5);
  std::uint64_t taken = 0;
  for (command.high = 1; table.Send(command).verdict == Verdict::kNew; ++command.high) {
    ++taken;
  }
  EXPECT_EQ(taken, 1'024U / 8 / 2);
  EXPECT_EQ(table.Send(command).verdict, Verdict::kFull);
  command.account = 2;
  EXPECT_EQ(table.Send(command).verdict, Verdict::kNew);
  // The first account has room again once its series have been idle for too long.
  command.account = 1;
  command.second += 121;
  EXPECT_EQ(table.Send(command).verdict, Verdict::kNew);
  EXPECT_LT(table.used(), 512U);
}

TEST(SequencedRequestsTest, RejectsACorruptSnapshot) {
  Table table(1U << 12U, 1);
  for (std::uint64_t low = 1; low <= 40; ++low) {
    ASSERT_EQ(table.Send(At(low, 5)).verdict, Verdict::kNew);
  }
  MemorySnapshot good;
  ASSERT_TRUE(table.sequenced().Write(good));
  const auto read = [](std::vector<std::byte> bytes) {
    MemorySnapshot snapshot(std::move(bytes));
    return Table(1U << 12U, 1).sequenced().Read(snapshot).code();
  };
  EXPECT_EQ(read(good.bytes()), StatusCode::kOk);
  std::vector<std::byte> bytes = good.bytes();
  bytes.pop_back();
  EXPECT_EQ(read(bytes), StatusCode::kCorruption);
  bytes = good.bytes();
  bytes[8 + 52] = std::byte{17};  // the number of blocks
  EXPECT_EQ(read(bytes), StatusCode::kCorruption);
  bytes = good.bytes();
  bytes[8 + 56] = std::byte{3};  // the first block's position in the ring
  EXPECT_EQ(read(bytes), StatusCode::kCorruption);
}

}  // namespace
}  // namespace lockstep
