// History must return each message of a durable session under its number, or say that it is gone.
#include "history/api/session_messages.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/time_units.h"
#include "history/history_recorder.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSessionDayNs = 86'400 * kNsPerSecond;

class SessionMessagesTest : public RecordingFixture {
 protected:
  using Event = std::vector<std::byte>;
  // What a client receives that never disconnects.
  struct Stream {
    std::uint64_t account = 0;
    std::uint64_t connection = 0;
    bool has_ended = false;
    std::vector<Event> events;
  };

  SessionMessagesTest() {
    market_.SetUp();
    market_.Lead();
  }

  // Without the times that each process takes from its own clock.
  static Event Comparable(std::span<const std::byte> bytes) {
    Event event(bytes.begin(), bytes.end());
    Decode<sbe::BalanceUpdate>(event).reply().matchedNs(0);
    return event;
  }

  void Receive(std::span<const std::byte> event) {
    const std::uint16_t kind = ReadMessageHeader(event).template_id;
    if (kind == sbe::SessionEvent::sbeTemplateId()) {
      const SessionEvent own = DecodeSessionEvent(event);
      ASSERT_NE(own.kind, SessionEventKind::REFUSED);
      Stream& stream = streams_[own.stream];
      stream.account = own.account;
      stream.connection = own.connection;
      stream.has_ended = own.kind == SessionEventKind::FORGOTTEN;
      if (own.number != 0) {
        stream.events.push_back(Comparable(event));
        EXPECT_EQ(own.number, stream.events.size());
      }
    } else if (kind == sbe::ExecutionReport::sbeTemplateId() ||
               kind == sbe::BalanceUpdate::sbeTemplateId()) {
      for (auto& [id, stream] : streams_) {
        if (!stream.has_ended &&
            stream.account == Decode<sbe::BalanceUpdate>(event).header().account()) {
          stream.events.push_back(Comparable(event));
        }
      }
    }
  }
  void ReceiveAll() {
    while (live_.Poll([this](std::span<const std::byte> event) { Receive(event); }, 1'000) > 0) {
    }
  }
  void Apply(const testing::Command& command) {
    market_.Apply({&command, 1});
    ReceiveAll();
  }
  void Step(std::uint64_t account, const SessionStep& step) {
    std::array<std::byte, limits::kMaxCommandBytes> buffer{};
    const auto bytes = EncodeSessionStep(step, buffer);
    Decode<sbe::SessionStep>(bytes).header().account(account);
    Apply(testing::Command(bytes.begin(), bytes.end()));
  }
  // Returns the new stream.
  std::uint64_t Reset(std::uint64_t account, std::string_view name, std::uint64_t connection = 0) {
    Step(account, {.kind = sbe::SessionStepKind::OPEN,
                   .connection = connection,
                   .number = 1,
                   .payload = std::as_bytes(std::span(name))});
    return streams_.rbegin()->first;
  }
  void Send(std::uint64_t stream, std::size_t note_bytes = 4) {
    const Event note(note_bytes, std::byte{7});
    Step(streams_[stream].account, {.kind = sbe::SessionStepKind::SEND,
                                    .connection = streams_[stream].connection,
                                    .note = note});
  }
  void Trade(int entries) {
    for (int i = 0; i < entries; ++i) {
      market_.ApplyRandomEntry(10, kNsPerSecond);
      ReceiveAll();
    }
  }

  Result<SessionWindow> Read(HistoryRecorder& recorder, const SessionWindowQuery& query) {
    const auto window = std::make_shared<std::promise<Result<SessionWindow>>>();
    auto future = window->get_future();
    recorder.ReadSessionWindow(market_.position(), query, [window](Result<SessionWindow> read) {
      window->set_value(std::move(read));
    });
    return future.get();
  }
  SessionWindowQuery From(std::uint64_t stream, std::uint64_t first) {
    return {.account = AccountId(streams_[stream].account),
            .stream = stream,
            .first = first,
            .last = streams_[stream].events.size(),
            .max_bytes = 3'000};
  }
  // Reads a window from every number. Only numbers below `first_kept` may be gone, and no window
  // may have a wrong event. Returns how many numbers are gone.
  std::size_t CountGone(HistoryRecorder& recorder, std::uint64_t stream,
                        std::uint64_t first_kept = 1) {
    const std::vector<Event>& expected = streams_[stream].events;
    std::size_t gone = 0;
    for (std::uint64_t first = 1; first <= expected.size() && !HasFailure(); ++first) {
      const SessionWindowQuery query = From(stream, first);
      const auto window = Read(recorder, query);
      if (!window) {
        EXPECT_EQ(window.error().code(), StatusCode::kNotFound);
        EXPECT_LT(first, first_kept);
        ++gone;
        continue;
      }
      EXPECT_LT(window->bytes(), query.max_bytes + limits::kMaxEventBytes);
      EXPECT_TRUE(first < first_kept || window->bytes() >= query.max_bytes ||
                  first + window->size() == query.last + 1);
      for (std::size_t i = 0; i < window->size(); ++i) {
        EXPECT_EQ(Comparable((*window)[i]), expected.at(first - 1 + i)) << first << " + " << i;
      }
    }
    return gone;
  }

  HistoryMarket market_{31};
  EventRing::Reader& live_ = market_.Attach();
  std::unique_ptr<HistoryRecorder> recorder_ = Open(market_);
  std::map<std::uint64_t, Stream> streams_;
};

TEST_F(SessionMessagesTest, EveryNumberOfEveryStreamHasItsEvent) {
  Trade(5);
  const std::uint64_t first = Reset(1, "A");
  Trade(5);
  std::uint64_t second = Reset(1, "B");
  const std::uint64_t other = Reset(2, "A");
  for (std::uint64_t round = 0; round < 12; ++round) {
    Trade(4);
    for (std::uint64_t i = 0; i < round % 6; ++i) {
      Send(first, i == 2 ? kMaxNoteBytes : 4);
    }
    Apply(testing::Bytes(
        testing::AdjustBalance{.target = 1, .asset = 1, .amount = 5, .number = 7 + round}));
    Send(round % 2 == 0 ? second : other);
    if (round == 5) {
      second = Reset(1, "B", streams_[second].connection);
    }
    if (round < 3) {
      EXPECT_TRUE(Read(*recorder_, From(first, 1)));  // a small write stores single rows
    }
  }
  Trade(3);
  ASSERT_EQ(streams_.size(), 4U);
  ASSERT_GT(streams_[first].events.size(), 150U);
  for (const auto& [id, stream] : streams_) {
    EXPECT_EQ(CountGone(*recorder_, id), 0U);
  }
}

TEST_F(SessionMessagesTest, AWindowStaysWithinItsQuery) {
  const std::uint64_t stream = Reset(1, "A");
  Reset(2, "A");
  Trade(10);
  const auto read = [&](std::uint64_t account, std::uint64_t first, std::uint64_t last) {
    return Read(*recorder_,
                {.account = AccountId(account), .stream = stream, .first = first, .last = last});
  };
  EXPECT_EQ(read(1, 2, 4).value().size(), 3U);
  EXPECT_TRUE(read(1, 4, 3).value().empty());
  EXPECT_EQ(read(1, 1, UINT64_MAX).value().size(), streams_[stream].events.size());
  EXPECT_FALSE(read(1, 0, 4));
  EXPECT_FALSE(read(2, 1, 4));
  EXPECT_FALSE(read(2, 2, 4));
  const std::uint64_t later = Reset(1, "B");
  EXPECT_FALSE(
      Read(*recorder_,
           {.account = AccountId(1), .stream = later, .first = UINT64_MAX, .last = UINT64_MAX}));
}

// A healed node and a restored backup start like this.
TEST_F(SessionMessagesTest, ACopyContinuesSessionsThatOnlyTheSnapshotOrTheStoredLogKnows) {
  const std::uint64_t in_snapshot = Reset(1, "A");
  Trade(5);
  const auto snapshot = market_.Snapshot();
  const std::size_t snapshot_entries = market_.entries().size();
  const std::uint64_t in_log = Reset(2, "A");
  Trade(5);
  ASSERT_TRUE(Read(*recorder_, From(in_log, 1)));
  HistoryOptions options = Options();
  options.directory = directory() + "/copy";
  ASSERT_TRUE(recorder_->CopyTo(options.directory).ok());
  Trade(10);

  HistoryMarket restarted(32);
  const auto recorder = Open(restarted, options);
  restarted.Load(snapshot);
  restarted.Replay(std::span(market_.entries()).subspan(snapshot_entries));
  EXPECT_EQ(CountGone(*recorder, in_snapshot), 0U);
  EXPECT_EQ(CountGone(*recorder, in_log), 0U);
}

TEST_F(SessionMessagesTest, AGapNeverShiftsTheNumbers) {
  const std::uint64_t stream = Reset(1, "A");
  const std::uint64_t silent = Reset(1, "B");
  Trade(5);
  ASSERT_TRUE(Read(*recorder_, From(stream, 1)));
  recorder_->Stop();
  Send(stream);
  Send(silent);
  const auto behind = Read(*recorder_, From(stream, 1));
  ASSERT_FALSE(behind);
  EXPECT_EQ(behind.error().code(), StatusCode::kUnavailable);
  recorder_.reset();
  const auto snapshot = market_.Snapshot();
  const std::size_t snapshot_entries = market_.entries().size();
  const std::uint64_t first_kept = streams_[stream].events.size() + 1;
  Trade(5);
  Send(stream);
  Trade(2);

  HistoryMarket restarted(32);
  const auto recorder = Open(restarted);
  restarted.Load(snapshot);
  restarted.Replay(std::span(market_.entries()).subspan(snapshot_entries));
  EXPECT_GT(CountGone(*recorder, stream, first_kept), 0U);
  EXPECT_GT(CountGone(*recorder, silent, UINT64_MAX), 0U);
}

TEST_F(SessionMessagesTest, AReportLastsSevenDays) {
  const std::uint64_t stream = Reset(1, "A");
  Trade(5);
  const std::uint64_t first_kept = streams_[stream].events.size() + 1;
  market_.Apply({}, kSessionDayNs);
  Trade(5);
  market_.Apply({}, 7 * kSessionDayNs);
  Send(stream);
  EXPECT_GE(CountGone(*recorder_, stream, first_kept), first_kept - 2);
}

TEST_F(SessionMessagesTest, AClientIdStaysUsedAfterItsOrderIsRenamed) {
  testing::NewOrder order{.account = 1, .symbol = 1};
  order.side = testing::kBuy;
  order.price = 900;
  order.quantity = 10;
  order.client_order_id = "old";
  Apply(testing::Bytes(order));
  Apply(testing::Bytes(testing::AmendOrder{
      .account = 1, .symbol = 1, .order_id = 1, .new_quantity = 5, .client_order_id = "new"}));
  recorder_->Stop();  // queries now run on this thread
  const auto was_used = [&](std::uint64_t account, std::string_view id) {
    bool result = false;
    recorder_->WasClientIdUsed(market_.position(), AccountId(account), SymbolId(1), id,
                               [&](const Result<bool>& used) { result = used.value(); });
    return result;
  };
  EXPECT_TRUE(was_used(1, "old"));
  EXPECT_TRUE(was_used(1, "new"));
  EXPECT_FALSE(was_used(2, "old"));
  EXPECT_FALSE(was_used(1, std::string(200, 'x')));
}

}  // namespace
}  // namespace lockstep
