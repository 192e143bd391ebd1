// The state of one symbol that `lockstep top` shows, built only from public messages.
//
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <vector>

#include "market_data/depth_replica.h"

namespace lockstep {

// A sliding window of the latest latency samples.
class DurationWindow {
 public:
  struct Percentiles {
    std::int64_t p50_ns = 0;
    std::int64_t p99_ns = 0;
    std::int64_t max_ns = 0;
    std::size_t count = 0;
  };

  void Add(std::int64_t duration_ns);
  [[nodiscard]] Percentiles Read() const;

 private:
  static constexpr std::size_t kDurations = 1'024;

  std::vector<std::int64_t> durations_;
  std::size_t next_ = 0;
};

struct TapeRow {
  std::int64_t timestamp_ns;
  std::int64_t price_ticks;
  std::int64_t quantity_lots;
  bool taker_buys;
};

class TopModel {
 public:
  static constexpr std::size_t kTapeRows = 64;

  // Handles any server message except a heartbeat. `wall_ns` is its arrival time. Returns false
  // after a gap in the updates; the caller then needs a new snapshot.
  [[nodiscard]] bool OnMessage(std::span<const std::byte> message, std::int64_t wall_ns);

  std::string address;
  std::string symbol;
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;

  DepthReplica depth;
  std::deque<TapeRow> tape;  // newest first
  std::uint64_t trades = 0;
  std::uint64_t depth_updates = 0;
  std::int64_t position = 0;  // log position of the latest message
  DurationWindow round_trips;
  DurationWindow trade_delays;  // from the log timestamp to arrival here
};

}  // namespace lockstep
