#include "node/events/stream/event_service.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "base/strings.h"
#include "recovery/replay/written_log_for_test.h"

namespace lockstep {
namespace {

using Outcome = EventPage::Outcome;

class EventServiceTest : public WrittenLogTest {
 protected:
  struct Events {
    std::string lines;  // without those of the cursors
    std::string cursor;
    int incomplete_pages = 0;
  };

  void SetUp() override {
    WrittenLogTest::SetUp();
    Log("create_asset asset=1 name=BTC scale=0");
    Log("create_asset asset=2 name=USD scale=0");
    Log("create_symbol symbol=1 name=BTCUSD base=1 quote_asset=2 trading");
    Log("create_account target=1");
    Log("deposit target=1 asset=1 amount=1000000 source=1 number=1");
    Log("deposit target=1 asset=2 amount=1000000 source=1 number=2");
    Restart();
  }

  void Log(std::string_view command, int times = 1) {
    for (const auto entry = EntryOfText(command); times > 0; --times) {
      while (!journal_->Append(entry)) {
        std::this_thread::yield();  // the next segment is not ready
      }
      ASSERT_EQ(journal_->Commit(), 1U);
      ASSERT_EQ(journal_->ApplyCommitted(original_.engine, 1), 1U);
    }
    end_ = journal_->applied_position();
  }
  void Sell(int orders) { Log("new account=1 symbol=1 sell limit price=10 qty=1 gtc", orders); }
  void Snapshot() {
    while (!journal_->TakeSnapshot(original_.engine).ok()) {
      std::this_thread::yield();
    }
    while (journal_->snapshot_position() != end_) {
      std::this_thread::yield();
    }
  }

  void Restart(std::size_t max_replays = 8) {
    service_ = std::make_unique<EventService>(
        EventService::Options{
            .logs = {RetainedJournal(data(),
                                     [this] { return RetainedLog::End{.position = end_}; })},
            .engine_limits = kSmallEngine,
            .cluster = "A",
            .max_replays = max_replays,
            .has_memory = [this](std::size_t, std::size_t) { return has_memory_.load(); },
            .find_loss = [](std::int64_t, std::int64_t) { return std::nullopt; }},
        TestClock());
  }
  std::future<EventPage> Ask(const std::string& cursor, std::int64_t wait_ns = 0) {
    const auto page = std::make_shared<std::promise<EventPage>>();
    service_->Read({.cursor = cursor, .wait_ns = wait_ns, .done = [page](EventPage result) {
                      page->set_value(std::move(result));
                    }});
    return page->get_future();
  }
  // Asks again while a replay is still on its way to the cursor.
  EventPage Page(const std::string& cursor) {
    EventPage page = Ask(cursor).get();
    const bool is_empty = page.text.starts_with(R"({"type":"cursor")");
    return is_empty && page.text.contains(R"("isCaughtUp":false)") ? Page(page.cursor) : page;
  }
  // `restarts`: each page comes from a new replay, as from another node.
  Events ReadAll(std::string cursor, bool restarts = false) {
    Events events{.lines = "", .cursor = std::move(cursor)};
    for (bool is_caught_up = false; !is_caught_up;) {
      const EventPage page = Page(events.cursor);
      EXPECT_EQ(page.outcome, Outcome::kDone) << page.text;
      events.lines += page.text.substr(0, page.text.rfind(R"({"type":"cursor")"));
      events.cursor = page.cursor;
      events.incomplete_pages += page.text.contains(R"("isComplete":false)") ? 1 : 0;
      is_caught_up = !page.text.contains(R"("isCaughtUp":false)");
      if (restarts) {
        Restart();
      }
    }
    return events;
  }
  static std::size_t Count(const Events& events, std::string_view type) {
    const std::string start = fmt::format(R"({{"type":"{}")", type);
    return static_cast<std::size_t>(
        std::ranges::count_if(SplitAt(events.lines, '\n'),
                              [&](std::string_view line) { return line.starts_with(start); }));
  }

  std::atomic<std::int64_t> end_{0};
  std::atomic<bool> has_memory_{true};
  std::unique_ptr<EventService> service_;
};

TEST_F(EventServiceTest, AnEntryLargerThanAPageContinuesOnAnyReplay) {
  Sell(1'000);
  Log("new account=1 symbol=1 buy limit price=10 qty=1000 ioc");
  Sell(1);
  const Events events = ReadAll("oldest");
  EXPECT_EQ(Count(events, "trade"), 1'000U);
  EXPECT_EQ(Count(events, "action"), 6U);
  EXPECT_GT(events.incomplete_pages, 0);
  EXPECT_EQ(ReadAll("oldest", true).lines, events.lines);
  EXPECT_EQ(ReadAll(events.cursor).lines, "");
}

TEST_F(EventServiceTest, ANewReaderBeginsWithTheStateAtASnapshot) {
  Sell(1'000);
  Snapshot();
  Log("cancel account=1 symbol=1 order=1");
  const Events events = ReadAll("newest");
  EXPECT_TRUE(events.lines.starts_with(R"({"type":"stateBegin")"));
  EXPECT_EQ(Count(events, "order"), 1'001U);
  EXPECT_EQ(Count(events, "stateEnd"), 1U);
  EXPECT_TRUE(events.lines.contains(R"("free":"999000.00000000","locked":"1000.00000000")"));

  // The same state from its third event on: after both assets.
  const auto position = SplitAt(SplitAt(events.lines, '\n')[0], ':');
  const std::string within = fmt::format("{}-{}-0-1-3", LeadingNumber<std::int64_t>(position[2]),
                                         LeadingNumber<std::int64_t>(position[3]));
  const std::string rest = ReadAll(within).lines;
  EXPECT_TRUE(rest.starts_with(R"({"type":"symbol")") && events.lines.ends_with(rest));
}

TEST_F(EventServiceTest, AWaitingReaderGetsTheNextEntry) {
  auto page = Ask(ReadAll("oldest").cursor, INT64_MAX / 2);
  Log("tick");
  Sell(1);
  EXPECT_TRUE(page.get().text.starts_with(R"({"type":"order")"));
  page = Ask(ReadAll("oldest").cursor, INT64_MAX / 2);
  service_.reset();
  EXPECT_EQ(page.get().outcome, Outcome::kUnavailable);
}

TEST_F(EventServiceTest, ARemovedLogGivesAnErrorAndNoGap) {
  const std::string early = ReadAll("oldest").cursor;
  for (int round = 0; round < 2; ++round) {
    Sell(500);
    Snapshot();
  }
  while (Journal().start() == 0) {
    std::this_thread::yield();
  }
  // The first request finds the replay that has stopped there.
  EventPage page = Page(early);
  page = page.outcome == Outcome::kUnavailable ? Page(early) : page;
  EXPECT_EQ(page.outcome, Outcome::kTooOld);
  EXPECT_EQ(Count(ReadAll(page.cursor), "order"), 1'000U);
}

TEST_F(EventServiceTest, ACursorOfALostEntryNamesTheFork) {
  const EventCursor kept = EventCursor::Parse(ReadAll("oldest").cursor).value_or(EventCursor());
  EventCursor lost = kept;
  lost.entry = {.position = kept.entry.position + 800, .time_ns = TestClock().WallNs()};
  EXPECT_EQ(Page(lost.Text()).outcome, Outcome::kUnavailable);  // the node may only be behind
  for (const int orders : {1, 100}) {
    Sell(orders);
    Restart();
    const EventPage page = Page(lost.Text());
    ASSERT_EQ(page.outcome, Outcome::kForked) << page.text;
    EXPECT_EQ(page.fork_position, kept.entry.position);
    EXPECT_EQ(Count(ReadAll(page.cursor), "stateBegin"), 1U);
  }

  EventCursor foreign = lost;
  foreign.cluster = ClusterTag("B");
  EXPECT_EQ(Page(foreign.Text()).outcome, Outcome::kInvalid);
  // A node with the lost tail must not send a reader of the new timeline back.
  EventCursor newer = lost;
  newer.entry.time_ns = TestClock().WallNs();
  EXPECT_EQ(Page(newer.Text()).outcome, Outcome::kUnavailable);
}

TEST_F(EventServiceTest, ReadersShareAReplayWithinTheLimits) {
  Restart(1);
  const std::string cursor = ReadAll("oldest").cursor;
  Sell(10);
  EXPECT_EQ(Count(ReadAll(cursor), "order"), 10U);
  EXPECT_EQ(Count(ReadAll(cursor), "order"), 10U);
  Restart(0);
  EXPECT_EQ(Page(cursor).outcome, Outcome::kUnavailable);
  has_memory_ = false;
  Restart();
  EXPECT_TRUE(Page(cursor).text.contains("too little memory"));
}

TEST_F(EventServiceTest, ALiveReaderTakesTheReplayOfOneThatCatchesUp) {
  Sell(1);
  const std::string early = ReadAll("oldest").cursor;
  Log("new account=1 symbol=1 sell limit price=10 qty=1 ioc", 3'000);
  const std::string live = ReadAll(early).cursor;
  Restart(1);
  EXPECT_EQ(Page(early).outcome, Outcome::kDone);
  Sell(1);
  EXPECT_EQ(Count(ReadAll(live), "order"), 1U);
  EventCursor beyond = EventCursor::Parse(live).value_or(EventCursor());
  beyond.entry = {.position = end_ + 800, .time_ns = INT64_MAX};
  Restart(1);
  EXPECT_EQ(Page(beyond.Text()).outcome, Outcome::kUnavailable);
  EXPECT_EQ(Count(ReadAll(live), "order"), 1U);
}

}  // namespace
}  // namespace lockstep
