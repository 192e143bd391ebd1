// The readers of the reference workload. On each node, one client asks for the busiest symbol's
// recent trades, with pauses of 100 ms, and one subscribes to every symbol's depth and trades.
//
// Threads: one. Each reader runs on a thread of its own until Stop.
#pragma once

#include <cstdint>
#include <future>
#include <stop_token>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"

namespace lockstep {

class ReferenceReaders {
 public:
  struct Tally {
    Histogram query_ns;  // of the queries that succeeded
    std::uint64_t stream_messages = 0;
    std::uint64_t failures = 0;  // of queries and subscriptions, which are then repeated
  };

  // `symbols`: their names, the busiest first.
  ReferenceReaders(const std::vector<std::string>& http_addresses,
                   const std::vector<std::string>& symbols);
  ~ReferenceReaders() { stop_.request_stop(); }
  ReferenceReaders(const ReferenceReaders&) = delete;
  ReferenceReaders& operator=(const ReferenceReaders&) = delete;

  // Call this once.
  [[nodiscard]] Tally Stop();

 private:
  std::stop_source stop_;
  std::vector<std::future<Tally>> readers_;
};

}  // namespace lockstep
