// Measures stuck funds for the metrics: the oldest open transfer, the oldest claim, the shortfalls.
//
// The engine stores no time for a claim, so its age counts from when this leader first saw it.
// Threads: the trading loop; any thread may read the ages.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>

#include "base/clock.h"
#include "gateway/api/engine_queries.h"

namespace lockstep {

class PaymentAges {
 public:
  PaymentAges(EngineQueries& queries, const Clock& clock) : queries_(queries), clock_(clock) {}

  // Each call reads at most one page from the engine. A false `is_watched` sets the metric to 0.
  void CheckTransfers(bool is_watched);
  void CheckClaims(bool is_watched);
  void CheckShortfalls(bool is_watched);

  [[nodiscard]] std::int64_t transfer_age_ns() const { return transfer_age_ns_; }
  [[nodiscard]] std::int64_t claim_age_ns() const { return claim_age_ns_; }
  // Counts at most one page.
  [[nodiscard]] std::uint32_t shortfalls() const { return shortfalls_; }

 private:
  void OnWithdrawals(const QueryResponse& page);

  EngineQueries& queries_;
  const Clock& clock_;
  bool awaits_transfers_ = false;
  bool awaits_withdrawals_ = false;
  bool awaits_shortfalls_ = false;
  std::uint64_t next_withdrawal_ = 0;
  // When each claim was first seen, by withdrawal id.
  std::map<std::uint64_t, std::int64_t> last_pass_;
  std::map<std::uint64_t, std::int64_t> this_pass_;
  std::atomic<std::int64_t> transfer_age_ns_{0};
  std::atomic<std::int64_t> claim_age_ns_{0};
  std::atomic<std::uint32_t> shortfalls_{0};
};

}  // namespace lockstep
