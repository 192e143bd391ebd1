// Fetches historical trades from a node's REST API, one request at a time.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/threads/work_queue.h"
#include "lockstep/market_data.h"

namespace lockstep {

class TradeFetcher {
 public:
  static constexpr std::size_t kPage = 1'000;

  struct Request {
    std::string rest_address;  // see NodeAddresses::web
    std::string symbol;
    std::uint64_t from_id = 0;
    std::int64_t pause_ms = 0;  // delay before the request
    // Called on the fetcher's thread with at most kPage trades from `from_id` on, sorted by id.
    std::function<void(Result<std::vector<sdk::Trade>>)> then;
  };

  void Enqueue(Request request);
  // Drops the queued requests without calling them back. Idempotent.
  void Stop() { tasks_.Stop(); }

 private:
  WorkQueue tasks_{"trade-fetcher", ThreadKind::kNormal, WorkQueue::kUnbounded,
                   WorkQueue::Start::kOnFirstTask};
};

// Parses a historicalTrades response. kCorruption: the body is malformed.
[[nodiscard]] Result<std::vector<sdk::Trade>> ParseHistoricalTrades(std::string_view symbol,
                                                                    std::string_view body);

}  // namespace lockstep
