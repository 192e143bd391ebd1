// Tells the members how far their off-site store reaches, and learns when a payment waits for an
// upload: docs/recover/standby.md#payments-wait.
//
// Each member has a thread of its own, so a dead member delays nothing, and no leader must be found.
// Lifetime: after Start, until the process exits.
// Threads: any.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>
#include <utility>

#include "apps/store/backup_state.h"
#include "base/status.h"
#include "base/threads/condition.h"

namespace lockstep {

class RestClient;

class StoreReporter {
 public:
  StoreReporter(BackedUpCluster cluster, std::string location)
      : cluster_(std::move(cluster)), location_(std::move(location)) {}

  void Start();
  // Whether a member's settings name this store.
  [[nodiscard]] bool is_named() const { return is_named_; }
  // Reports the last entry that a restore or a promotion would get from the store.
  void Confirm(std::int64_t position, std::int64_t time_ns);
  // Returns true as soon as a member wants more than is confirmed, and false after the timeout.
  [[nodiscard]] bool AwaitDemand(std::chrono::milliseconds timeout);

 private:
  [[noreturn]] void ReportForever(const std::string& address);
  // Returns the position that the member wants; -1: it does not wait for this store.
  [[nodiscard]] Result<std::int64_t> Report(RestClient& client);

  const BackedUpCluster cluster_;
  const std::string location_;
  std::atomic<bool> is_named_{false};
  std::mutex mutex_;  // guards the members below
  Condition changed_;
  std::int64_t position_ = 0;
  std::int64_t time_ns_ = 0;
  std::int64_t wanted_ = 0;  // since AwaitDemand last returned true
};

}  // namespace lockstep
