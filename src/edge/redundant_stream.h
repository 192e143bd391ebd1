// Merges one market stream of two nodes into a stream that continues when one of the nodes fails.
//
// All nodes execute the same log, so trades, order books and their numbers are equal on each node.
// The messages of the first line are delivered. Messages that only the second line has sent are kept,
// and delivered when the first line ends.
// - Events (trades) have numbers: each is delivered once.
// - A depth update may begin before the end of the last delivered one. Its first number is then
//   changed to follow that end. Levels are whole quantities, so nothing is counted twice.
// - Values (best prices, tickers, candles, the top of the book) replace each other. A node repeats the
//   present value for each new subscription, and two nodes send a value at different times, so a value
//   is delivered only when it has changed. Of an array of values, only the changed ones are delivered.
// - The mark price is delivered once for each period, also when it has not changed.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

class RedundantStream {
 public:
  // Bound for kept messages. A first line that lacks more has failed, so the oldest are dropped.
  static constexpr std::size_t kMaxKept = 4'096;

  // `name`: the stream's name, as "btcusdt@trade".
  explicit RedundantStream(std::string_view name);

  // Takes a message of the first line, and returns it as it must be delivered. Nothing: it was
  // delivered before.
  [[nodiscard]] std::optional<std::string> Take(std::string_view payload);
  // Takes a message of the second line.
  void Keep(std::string_view payload, std::int64_t now_ns);
  // The first line has ended. Returns the kept messages of the other line, which is now the first.
  [[nodiscard]] std::vector<std::string> Switch();

  // Whether the stream has a present value for new subscribers.
  [[nodiscard]] bool tells_values() const { return form_ == Form::kArray || TellsValue(); }
  // Whether `payload`, the last message taken, is complete for a new subscriber: a value, or an array
  // with the values of all symbols.
  [[nodiscard]] bool IsWholeValue(std::string_view payload) const;

  // When the oldest message arrived that the first line has not sent yet; INT64_MAX: none is missing.
  // Streams with one message in each period are not considered.
  [[nodiscard]] std::int64_t BehindSince() const;

 private:
  enum class Form : std::uint8_t { kEvents, kDiffs, kBestPrices, kValue, kArray };
  struct Kept {
    std::int64_t number;
    std::int64_t arrived_ns;
    std::string payload;
  };

  [[nodiscard]] bool TellsValue() const {
    return form_ == Form::kBestPrices || form_ == Form::kValue;
  }
  // The part of `payload` that differs when there is something new to deliver.
  [[nodiscard]] std::string ValueOf(std::string_view payload) const;
  // `payload` as the next message to be delivered; `number` is its number.
  [[nodiscard]] std::string Next(std::int64_t number, std::string payload);
  [[nodiscard]] RedundantStream& PartOf(std::string_view element);

  Form form_ = Form::kValue;
  bool is_periodic_;        // each period has a message
  std::string_view key_;    // of the member whose number grows
  bool is_exact_ = true;    // the number is the same on all nodes; otherwise it is a time
  std::int64_t last_ = 0;   // number of the last delivered message
  std::string told_value_;  // the last delivered value; empty for events
  std::deque<Kept> kept_;
  std::map<std::string, std::unique_ptr<RedundantStream>, std::less<>>
      parts_;  // an array's, by symbol
};

}  // namespace lockstep
