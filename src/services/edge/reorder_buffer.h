// Reorders the messages of a numbered stream (trades, depth updates).
//
// During a migration, messages come from two clusters, and the target may be ahead. A node may also
// skip messages that another node has. So a message after a gap waits for the missing ones. If they
// do not arrive, it is delivered with its own numbers, and the sessions close their connections.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/time_units.h"
#include "market_data/stream_feed.h"

namespace lockstep {

class ReorderBuffer {
 public:
  // Longer than an election, and longer than it takes to replace a stalled node.
  static constexpr std::int64_t kMaxWaitNs = 2 * kNsPerSecond;
  static constexpr std::size_t kMaxMessages = 16'384;

  // Requires a stream with a SequenceKeyOf.
  explicit ReorderBuffer(std::string stream);

  void Add(std::string payload, std::int64_t now_ns);
  // Adds a message from a cluster's backup line. It is delivered only to fill a gap, because depth
  // updates from two nodes would double the stream's rate.
  void AddSpare(std::string_view payload);
  // Returns the next message to deliver. Drain it after each Add, and as time passes.
  [[nodiscard]] std::optional<StreamMessage> Take(std::int64_t now_ns);

  [[nodiscard]] bool is_waiting() const { return !waiting_.empty(); }

 private:
  struct Message {
    std::int64_t first = 0;
    std::int64_t arrived_ns = 0;
    std::string payload;
  };
  using Messages = std::map<std::int64_t, Message>;  // keyed by last sequence number

  void Put(Messages& messages, std::string payload, std::int64_t now_ns) const;
  [[nodiscard]] bool Continues(const Messages& messages) const;
  [[nodiscard]] StreamMessage PopFirst(Messages& messages);

  std::string stream_;
  std::string_view key_;
  std::int64_t last_ = 0;  // of the last delivered message; 0: none
  Messages waiting_;
  Messages spares_;
};

}  // namespace lockstep
