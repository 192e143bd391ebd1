// Recalculates marks that Binance published in April 2023 from its index, book and trades of the
// same seconds.
#include <gtest/gtest.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"
#include "engine/perpetual/pricing/contract_prices.h"
#include "testing/support/futures_data.h"

namespace lockstep {
namespace {

using testing_futures::Units;

constexpr std::int64_t kFundingTime = 1'680'652'800 * kNsPerSecond;  // 2023-04-05 00:00 UTC

// A second in which a mark was published, with the book at that time.
struct RecordedSecond {
  std::int64_t time_ns;
  std::int64_t mark;
  std::int64_t index;
  std::int64_t funding_rate;
  std::int64_t next_funding_ns;
  BookTop book;
};

// What follows `name` in a message, up to the next quote or comma.
std::string_view Field(std::string_view message, std::string_view name) {
  const std::size_t begin = message.find(name) + name.size();
  return message.substr(begin, message.find_first_of("\",}", begin) - begin);
}

std::int64_t TimeNs(std::string_view message, std::string_view name) {
  return std::strtoll(Field(message, name).data(), nullptr, 10) * kNsPerMs;
}

// One message that changes the best prices, the last trade, or has a mark.
struct Message {
  RecordedSecond second;  // of a mark: all but the book
  BookTop book;           // 0: unchanged
};

// Sorted by time. A mark arrives later than the book that it was based on.
using Messages = std::multimap<std::int64_t, Message>;

void ReadMessages(const std::string& path, Messages& messages) {
  gzFile file = gzopen(path.c_str(), "rb");
  ASSERT_NE(file, nullptr);
  std::vector<char> buffer(std::size_t{1} << 20U);
  while (gzgets(file, buffer.data(), static_cast<int>(buffer.size())) != nullptr) {
    const std::string_view line = buffer.data();
    if (line.contains(R"("e":"bookTicker")")) {
      messages.emplace(TimeNs(line, R"("T":)"),
                       Message{.second = {},
                               .book = {.bid = Units(Field(line, R"("b":")")),
                                        .ask = Units(Field(line, R"("a":")")),
                                        .last_trade = 0}});
    } else if (line.contains(R"("e":"trade")") && line.contains(R"("X":"MARKET")")) {
      // Takeovers by the insurance fund are in the stream too, but they are not trades.
      messages.emplace(
          TimeNs(line, R"("T":)"),
          Message{.second = {},
                  .book = {.bid = 0, .ask = 0, .last_trade = Units(Field(line, R"("p":")"))}});
    } else if (line.contains(R"("e":"markPriceUpdate")")) {
      const std::int64_t time_ns = TimeNs(line, R"("E":)");
      messages.emplace(time_ns, Message{.second = {.time_ns = time_ns,
                                                   .mark = Units(Field(line, R"("p":")")),
                                                   .index = Units(Field(line, R"("i":")")),
                                                   .funding_rate = Units(Field(line, R"("r":")")),
                                                   .next_funding_ns = TimeNs(line, R"("T":)"),
                                                   .book = {}},
                                        .book = {}});
    }
  }
  gzclose(file);
}

// All seconds of the recording; empty if the recording is missing.
std::vector<RecordedSecond> ReadSeconds() {
  Messages messages;
  for (const char* const name : {"btcusdt_20230404_2358", "btcusdt_20230405_0000"}) {
    const std::string path =
        testing_futures::DataFile(std::string("binance_usdm/") + name + ".jsonl.gz");
    if (path.empty()) {
      return {};
    }
    ReadMessages(path, messages);
  }
  std::vector<RecordedSecond> seconds;
  BookTop book{};
  for (const auto& [time_ns, message] : messages) {
    book.bid = message.book.bid != 0 ? message.book.bid : book.bid;
    book.ask = message.book.ask != 0 ? message.book.ask : book.ask;
    book.last_trade = message.book.last_trade != 0 ? message.book.last_trade : book.last_trade;
    if (message.second.mark != 0) {
      seconds.push_back(message.second);
      seconds.back().book = book;
    }
  }
  return seconds;
}

// How far our marks are from the recorded ones, in 1e-8 USDT.
class Distances {
 public:
  void Add(std::int64_t ours, std::int64_t theirs) {
    const std::int64_t distance = std::abs(ours - theirs);
    sum_ += distance;
    largest_ = std::max(largest_, distance);
    ++count_;
  }
  [[nodiscard]] std::int64_t mean() const { return sum_ / std::max<std::int64_t>(1, count_); }
  [[nodiscard]] std::int64_t largest() const { return largest_; }
  [[nodiscard]] std::int64_t count() const { return count_; }

 private:
  std::int64_t sum_ = 0;
  std::int64_t largest_ = 0;
  std::int64_t count_ = 0;
};

constexpr char kMissing[] = "the recording is not there: put it at ../shared/data/binance_usdm";

// Binance took the mean of 60 samples at that time.
TEST(RecordedMarks, TheRuleGivesTheSameMarks) {
  const std::vector<RecordedSecond> seconds = ReadSeconds();
  if (seconds.empty()) {
    GTEST_SKIP() << kMissing;
  }
  constexpr std::size_t kSamples = 60;
  std::vector<std::int64_t> basis;
  std::int64_t last_slot = 0;
  Distances distances;
  for (const RecordedSecond& second : seconds) {
    if (const std::int64_t slot = second.time_ns / kPremiumSampleNs; slot != last_slot) {
      last_slot = slot;
      basis.push_back(BasisOf(second.index, second.book));
    }
    if (basis.size() < kSamples) {
      continue;
    }
    const UpcomingFunding funding = {
        .last_rate = second.funding_rate,
        .left_s =
            (second.next_funding_ns - second.time_ns / kNsPerSecond * kNsPerSecond) / kNsPerSecond,
        .interval_s = 8 * 3'600};
    const std::span newest = std::span(basis).last(kSamples);
    distances.Add(MarkPrice(second.index, funding, newest, second.book), second.mark);
  }
  RecordProperty("mean", std::to_string(distances.mean()));
  RecordProperty("largest", std::to_string(distances.largest()));
  EXPECT_GT(distances.count(), 200);
  EXPECT_LE(distances.mean(), Units("0.10"));
  EXPECT_LE(distances.largest(), Units("1.2"));
}

// End to end, with our 30 samples: feeds post the recorded index, and funding falls due.
TEST(RecordedMarks, AContractFollowsTheRecordedMarket) {
  const std::vector<RecordedSecond> seconds = ReadSeconds();
  if (seconds.empty()) {
    GTEST_SKIP() << kMissing;
  }
  constexpr std::array<FeedSpec, 3> kFeeds = {{{.feed = 1, .weight = 1, .is_own_market = false},
                                               {.feed = 2, .weight = 1, .is_own_market = false},
                                               {.feed = 3, .weight = 1, .is_own_market = false}}};
  ContractPrices prices{};
  prices.Open(kFeeds, {.hours = 8, .interest = 10'000, .cap = 300'000, .max_leverage = 125},
              seconds.front().time_ns);
  Distances distances;
  std::vector<std::int64_t> fundings;
  std::uint64_t number = 0;
  for (const RecordedSecond& second : seconds) {
    ++number;
    for (const FeedSpec& feed : kFeeds) {
      const std::int64_t time_ns = second.time_ns - kNsPerMs;
      ASSERT_EQ(prices.CheckPost(feed.feed, number, time_ns, second.index), PostError::kNone);
      prices.Post(feed.feed, number, time_ns, time_ns, second.index);
    }
    const std::int64_t next_funding_ns = prices.next_funding_ns();
    const auto due = prices.OnSecond(
        second.time_ns,
        {.top = second.book, .impact_bid = second.book.bid, .impact_ask = second.book.ask});
    if (due.has_value()) {
      fundings.push_back(due->due_ns);
    }
    EXPECT_EQ(next_funding_ns, second.next_funding_ns);
    EXPECT_EQ(prices.index(), second.index);
    if (number > BasisSamples::kCount * 5 + 5) {
      distances.Add(prices.mark(), second.mark);
    }
  }
  RecordProperty("mean", std::to_string(distances.mean()));
  RecordProperty("largest", std::to_string(distances.largest()));
  EXPECT_EQ(fundings, std::vector{kFundingTime});
  EXPECT_EQ(prices.next_funding_ns(), kFundingTime + 8 * kNsPerHour);
  EXPECT_GT(distances.count(), 300);
  EXPECT_LE(distances.mean(), Units("0.5"));
  EXPECT_LE(distances.largest(), Units("2"));
}

}  // namespace
}  // namespace lockstep
