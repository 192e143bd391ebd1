// A real engine whose entries go into a journal and into chunks, for the tests to replay.
#pragma once

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/event_sink.h"
#include "base/limits.h"
#include "engine/matching_engine.h"
#include "protocol/text/text.h"
#include "recovery/replay/replayer.h"
#include "recovery/replay/stored_log.h"
#include "sequencer/journal/journal_for_test.h"

namespace lockstep {

inline constexpr EngineLimits kSmallEngine{
    .max_accounts = 64, .max_orders = 1'024, .max_account_symbols = 256, .max_requests = 1'024};

inline std::vector<std::byte> EntryOfText(std::string_view command) {
  std::vector<std::byte> entry(kEntryHeaderBytes + limits::kMaxCommandBytes);
  EntryBuilder builder(entry.data(), entry.size());
  builder.Begin(1, 1, 1);
  const auto message = CommandFromText(command);
  EXPECT_TRUE(message && builder.Add(*message)) << command;
  entry.resize(builder.Finish().size());
  return entry;
}

class ReplayedEngine final : private EventSink {
 public:
  // Applies one more command, and returns its events as text.
  std::string Execute(std::string_view command) {
    events_.clear();
    engine.Apply(replayer.moment().position + ++executed_, replayer.moment().time_ns,
                 EntryOfText(command));
    return events_;
  }

  MatchingEngine engine{kSmallEngine, *this};
  Replayer replayer{engine};

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override {
    events_ += ToText(std::span(event_).first(length)) + "\n";
  }

  std::int64_t executed_ = 0;
  std::string events_;
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> event_{};
};

class WrittenLogTest : public JournalTest {
 protected:
  struct Written {
    std::int64_t position;
    std::uint64_t digest;
  };

  void SetUp() override { ASSERT_TRUE(journal_->Recover(original_.engine).ok()); }

  Written Write(std::string_view command) {
    EXPECT_TRUE(journal_->Append(EntryOfText(command)));
    EXPECT_EQ(journal_->Commit(), 1U);
    EXPECT_EQ(journal_->ApplyCommitted(original_.engine, 1), 1U);
    return {.position = journal_->applied_position(), .digest = original_.engine.Digest()};
  }

  [[nodiscard]] const std::string& data() const { return directory_.path(); }
  [[nodiscard]] StoredLog Journal() const { return StoredLog::Open(data()).value(); }

  // The entries after `from`, up to `last`, with its digest.
  [[nodiscard]] LogChunk Chunk(std::int64_t from, const Written& last) const {
    LogChunkWriter writer;
    const auto add = [&](const LogMoment& at, std::span<const std::byte> entry) {
      writer.Add({.position = at.position, .time_ns = at.time_ns, .bytes = entry});
    };
    EXPECT_TRUE(Journal().Read(from, {.position = last.position}, add));
    return writer.Finish({.from = from,
                          .to = last.position,
                          .digest_position = last.position,
                          .digest = last.digest});
  }

  ReplayedEngine original_;
  std::unique_ptr<JournalSequencer> journal_ = std::make_unique<JournalSequencer>(Options());
};

}  // namespace lockstep
