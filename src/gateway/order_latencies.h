// Latency metrics for orders, cancels and amends in this process, computed from the timestamps that
// their events carry (docs/trade/protocol.md).
//
// Cost: two histogram updates per log entry, and two per distinct receive time in that entry.
// Commands received together are recorded together.
// Threads: one gateway loop records, any thread reads.
#pragma once

#include <cstdint>

#include "base/latency_histogram.h"

namespace lockstep {

struct OrderLatencies {
  LatencyHistogram to_sequenced;  // from received
  LatencyHistogram to_matched;    // from sequenced
  LatencyHistogram to_sent;       // from matched
  LatencyHistogram total;         // from received to sent
};

// Records the commands of one log entry that this gateway responds to.
class EntryLatencies {
 public:
  struct Stamps {
    std::int64_t sequenced_ns;
    std::int64_t matched_ns;
    std::int64_t sent_ns;
  };

  EntryLatencies(OrderLatencies& into, const Stamps& stamps) : into_(into), stamps_(stamps) {}

  // Call for each event. The events of one command are contiguous.
  void OnEvent(std::uint16_t command_index, std::int64_t received_ns) {
    if (command_index == command_index_) {
      return;
    }
    command_index_ = command_index;
    if (received_ns != received_ns_) {
      RecordGroup();
      received_ns_ = received_ns;
    }
    ++group_size_;
  }

  // Call after the last event.
  void Finish() {
    RecordGroup();
    if (commands_ != 0) {
      into_.to_matched.RecordMany(stamps_.matched_ns - stamps_.sequenced_ns, commands_);
      into_.to_sent.RecordMany(stamps_.sent_ns - stamps_.matched_ns, commands_);
    }
  }

 private:
  void RecordGroup() {
    if (group_size_ != 0) {
      into_.to_sequenced.RecordMany(stamps_.sequenced_ns - received_ns_, group_size_);
      into_.total.RecordMany(stamps_.sent_ns - received_ns_, group_size_);
      commands_ += group_size_;
      group_size_ = 0;
    }
  }

  OrderLatencies& into_;
  const Stamps stamps_;
  std::int32_t command_index_ = -1;
  std::int64_t received_ns_ = 0;
  std::uint64_t group_size_ = 0;  // commands received at received_ns_, not yet recorded
  std::uint64_t commands_ = 0;    // recorded
};

}  // namespace lockstep
