// What the threads of a continuous backup share.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct BackedUpCluster {
  std::string id;
  std::vector<MemberAddresses> members;
  Credentials credentials;
};

struct BackupState {
  // LogUploader writes these. The store has the log in (log_start, log_end] without a gap.
  std::atomic<std::int64_t> log_start{INT64_MAX};
  std::atomic<std::int64_t> log_end{0};
  std::atomic<std::int64_t> rounds{0};         // successful ones
  std::atomic<std::int64_t> restorable_ns{0};  // the latest time that a restore can reach
  // BaseUploader writes these.
  std::atomic<std::int64_t> base_snapshot{0};  // of the newest base
  std::atomic<std::int64_t> base_due_ns{0};
  std::atomic<std::int64_t> gaps{0};

  std::atomic<std::int64_t> unreadable{0};  // 1: StoreChecker's last check has failed
  std::atomic<std::int64_t> errors{0};

  [[nodiscard]] bool HasBaseForLog() const { return base_snapshot >= log_start; }
};

}  // namespace lockstep
