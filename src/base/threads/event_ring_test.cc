#include "base/threads/event_ring.h"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstring>
#include <optional>
#include <span>
#include <thread>
#include <vector>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::size_t kCapacity = std::size_t{1} << 16U;

class EventRingTest : public ::testing::Test {
 protected:
  // Claims more than it commits, as the engine does.
  void Write(std::uint64_t number, std::size_t length) {
    std::byte* const at = ring_.Claim(limits::kMaxEventBytes);
    std::memset(at, static_cast<int>(number % 251), length);
    std::memcpy(at, &number, sizeof(number));
    ring_.Commit(length);
  }
  // Returns the numbers of all published events, and checks that their other bytes are intact.
  std::vector<std::uint64_t> Read() {
    std::vector<std::uint64_t> numbers;
    reader_.Poll(
        [&](std::span<const std::byte> event) {
          std::uint64_t number = 0;
          std::memcpy(&number, event.data(), sizeof(number));
          for (const std::byte byte : event.subspan(sizeof(number))) {
            EXPECT_EQ(std::to_integer<std::uint64_t>(byte), number % 251);
          }
          numbers.push_back(number);
        },
        SIZE_MAX);
    return numbers;
  }

  int stalls_ = 0;
  EventRing ring_{kCapacity, 0, [this] {
                    // The reader is a whole ring behind: every event so far must be readable.
                    ++stalls_;
                    const std::vector<std::uint64_t> numbers = Read();
                    read_while_full_.insert(read_while_full_.end(), numbers.begin(), numbers.end());
                  }};
  EventRing::Reader& reader_ = ring_.Attach();
  std::vector<std::uint64_t> read_while_full_;
};

TEST_F(EventRingTest, PreservesOrderAndContentsAcrossWraparound) {
  std::uint64_t next = 0;
  for (std::size_t round = 0; round < 2'000; ++round) {
    std::vector<std::uint64_t> written;
    for (std::size_t i = 0; i < round % 7; ++i) {
      written.push_back(next);
      Write(next++, 8 + (round * 37 + i) % (limits::kMaxEventBytes - 8));
    }
    ring_.Publish();
    ASSERT_EQ(Read(), written);
  }
  EXPECT_EQ(stalls_, 0);
}

TEST_F(EventRingTest, AFullRingWaitsForItsReader) {
  constexpr std::uint64_t kEvents = 1'000;
  for (std::uint64_t number = 0; number < kEvents; ++number) {
    Write(number, limits::kMaxEventBytes);
  }
  ring_.Publish();
  EXPECT_GT(stalls_, 0);
  for (const std::uint64_t number : Read()) {
    read_while_full_.push_back(number);
  }
  ASSERT_EQ(read_while_full_.size(), kEvents);
  for (std::uint64_t number = 0; number < kEvents; ++number) {
    ASSERT_EQ(read_while_full_[number], number);
  }
}

TEST_F(EventRingTest, SilentEventsAreNotPublished) {
  Write(1, 100);
  EXPECT_FALSE(ring_.SetSilent(true));
  for (std::uint64_t number = 2; number < 1'000; ++number) {
    Write(number, limits::kMaxEventBytes);
  }
  ring_.Publish();
  EXPECT_TRUE(Read().empty());
  EXPECT_TRUE(ring_.SetSilent(false));
  Write(1'000, 200);
  ring_.Publish();
  EXPECT_EQ(Read(), (std::vector<std::uint64_t>{1, 1'000}));
  EXPECT_EQ(stalls_, 0);
}

TEST_F(EventRingTest, OnlyAReaderThatRespondsMustStayClose) {
  const auto write = [this](int count) {
    for (int i = 0; i < count; ++i) {
      Write(0, limits::kMaxEventBytes);
    }
    ring_.Publish();
  };
  write(4);
  EXPECT_EQ(ring_.FindLaggingPosition(1'000), 0U);
  reader_.Doze(true);
  EXPECT_EQ(ring_.FindLaggingPosition(1'000), std::nullopt);
  reader_.Doze(false);
  reader_.SetBackground();
  EXPECT_EQ(ring_.FindLaggingPosition(1'000), std::nullopt);
  write(40);
  EXPECT_EQ(ring_.FindLaggingPosition(SIZE_MAX), 0U);
}

// The test's thread is the reader, and another thread writes more than the ring holds.
class EventRingStallTest : public ::testing::Test {
 protected:
  static constexpr std::size_t kEvents = 200;

  ~EventRingStallTest() override {
    for (std::size_t read = 0; read < kEvents;) {
      read += Read();
    }
    writer_.join();
  }
  std::size_t Read() {
    return reader_.Poll([](std::span<const std::byte> /*event*/) {}, SIZE_MAX);
  }
  void Fill() {
    Read();
    writer_ = std::thread([this] {
      for (std::size_t i = 0; i < kEvents; ++i) {
        std::memset(ring_.Claim(limits::kMaxEventBytes), 0, limits::kMaxEventBytes);
        ring_.Commit(limits::kMaxEventBytes);
      }
      ring_.Publish();
    });
    while (reader_.Empty()) {
      std::this_thread::yield();
    }
  }

  std::atomic<bool> has_stalled_{false};
  EventRing ring_{kCapacity, 20 * kNsPerMs, [this] { has_stalled_ = true; }};
  EventRing::Reader& reader_ = ring_.Attach();
  std::thread writer_;
};

TEST_F(EventRingStallTest, ASleepingReaderIsAFaultOnlyAfterTheStart) {
  ring_.SetStarting(true);
  Fill();
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  EXPECT_FALSE(has_stalled_);
  ring_.SetStarting(false);
  while (!has_stalled_) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

// A busy machine can only lengthen the wait.
TEST_F(EventRingStallTest, ABusyReaderGetsFarLongerButNotForever) {
  const auto began = std::chrono::steady_clock::now();
  Fill();
  while (!has_stalled_) {
    std::this_thread::yield();
  }
  EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(500));
}

}  // namespace
}  // namespace lockstep
