// Merges one market stream from two nodes into a stream that survives the failure of either.
//
// All nodes execute the same log, so trades, order books and their sequence numbers are identical
// on each. The primary line's messages are delivered. Messages seen only on the backup line are
// buffered, and delivered if the primary fails.
// - Events (trades) are numbered, and each is delivered once.
// - A depth update may overlap the last delivered one. Its first update id is then rewritten to
//   follow on. Levels carry absolute quantities, so nothing is counted twice.
// - Values (best prices, tickers, candles, partial depth) supersede each other. A node repeats the
//   current value for each new subscription, and two nodes send a value at different times, so only
//   changed values are delivered. In an array, only the changed elements are delivered.
// - The mark price is delivered once per period, even if it has not changed.
// Threads: not thread-safe.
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
  // Max buffered messages. A primary line that lags further has failed, so the oldest are dropped.
  static constexpr std::size_t kMaxBuffered = 4'096;

  // `name` is the stream name, such as "btcusdt@trade".
  explicit RedundantStream(std::string_view name);

  // Returns the message to deliver, or nullopt for a duplicate.
  [[nodiscard]] std::optional<std::string> OnPrimary(std::string_view payload);
  void OnBackup(std::string_view payload, std::int64_t now_ns);
  // Promotes the backup line after the primary has failed, and returns the buffered messages.
  [[nodiscard]] std::vector<std::string> Switch();

  // Whether the stream has a current value for new subscribers.
  [[nodiscard]] bool has_current_value() const { return form_ == Form::kArray || IsValueStream(); }
  // Whether `payload`, the last primary message, is complete for a new subscriber: a value, or an
  // array with the values of all symbols.
  [[nodiscard]] bool IsWholeValue(std::string_view payload) const;

  // The arrival time of the oldest message that the primary line has not sent yet; INT64_MAX if
  // none. Streams with one message per period never count as behind.
  [[nodiscard]] std::int64_t BehindSince() const;

 private:
  enum class Form : std::uint8_t { kEvents, kDiffs, kBestPrices, kValue, kArray };
  struct Buffered {
    std::int64_t number;
    std::int64_t arrived_ns;
    std::string payload;
  };

  [[nodiscard]] bool IsValueStream() const {
    return form_ == Form::kBestPrices || form_ == Form::kValue;
  }
  // Returns the part of `payload` that changes only when there is something new to deliver.
  [[nodiscard]] std::string ValueOf(std::string_view payload) const;
  // Returns `payload`, numbered `number`, adjusted to follow the last delivered message.
  [[nodiscard]] std::string Next(std::int64_t number, std::string payload);
  [[nodiscard]] RedundantStream& PartOf(std::string_view element);

  Form form_ = Form::kValue;
  bool is_periodic_;        // every period has a message
  std::string_view key_;    // the JSON key of the increasing number
  bool is_exact_ = true;    // the number is the same on all nodes; otherwise it is a timestamp
  std::int64_t last_ = 0;   // number of the last delivered message
  std::string last_value_;  // the last delivered value; empty for events
  std::deque<Buffered> buffered_;
  // For an array stream: one stream per symbol, each of the kind `part_name_`.
  std::string_view part_name_;
  std::map<std::string, std::unique_ptr<RedundantStream>, std::less<>> parts_;
};

}  // namespace lockstep
