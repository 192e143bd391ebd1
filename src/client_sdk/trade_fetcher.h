// Fetches past trades from a node's REST API, one request after the other.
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
#include "client_sdk/task_queue.h"
#include "lockstep/market_data.h"

namespace lockstep {

class TradeFetcher {
 public:
  static constexpr std::size_t kPage = 1'000;

  struct Question {
    std::string rest_address;  // see NodeAddresses::web
    std::string symbol;
    std::uint64_t from_id = 0;
    std::int64_t pause_ms = 0;  // time before the request
    // Called on the fetcher's thread with at most kPage trades from `from_id` on, sorted by id.
    std::function<void(Result<std::vector<sdk::Trade>>)> then;
  };

  void Ask(Question question);
  // Requests without an answer never get one. Idempotent.
  void Stop() { tasks_.Stop(); }

 private:
  TaskQueue tasks_;
};

// Parses an answer of historicalTrades. kCorruption: this is something else.
[[nodiscard]] Result<std::vector<sdk::Trade>> ParseTradesOf(std::string_view symbol,
                                                            std::string_view body);

}  // namespace lockstep
