// Reads how much of each asset's ceiling this cluster uses, for the metric that warns of it.
//
// The engine compares the ceiling with the asset's net deposits: all that has entered the cluster
// by a deposit, a transfer or a migration, less all that has left.
// Threads: the trading loop; any thread may call ratios().
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "base/clock.h"
#include "gateway/api/engine_queries.h"

namespace lockstep {

class CeilingWatch {
 public:
  using Ratios = std::map<std::string, double>;  // by asset

  CeilingWatch(EngineQueries& queries, const Clock& clock) : queries_(queries), clock_(clock) {}

  // Starts a pass over all assets, unless one is running. A false `is_watched` clears the ratios.
  void Check(bool is_watched);

  // Omits the assets below a thousandth of their ceiling, which are nearly all.
  [[nodiscard]] Ratios ratios() const;

 private:
  void ReadPage(std::uint64_t place);
  void OnPage(const QueryResponse& page);
  void Publish(Ratios ratios);

  EngineQueries& queries_;
  const Clock& clock_;
  bool awaits_page_ = false;
  Ratios this_pass_;
  mutable std::mutex mutex_;
  Ratios ratios_;  // guarded by `mutex_`
};

}  // namespace lockstep
