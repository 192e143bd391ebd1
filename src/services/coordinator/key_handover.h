// Decides when a restarted cluster has every key revocation that a peer knows.
//
// The cluster's disks and the Auth service's store may have been restored together. A node syncs
// its keys with the store only after it has added the revocations that the store lacks. So each
// peer must sync after the restart, and the restarted cluster must sync after all of them.
// Threads: one. All times are monotonic.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace lockstep {

class KeyHandover {
 public:
  // Records that the cluster's keys were in sync with the store at this time or later.
  void OnSynced(const std::string& cluster, std::int64_t synced_ns) {
    synced_ns_[cluster] = synced_ns;
  }
  // Call when the cluster no longer waits, or may have restarted again.
  void Reset(const std::string& cluster) { waits_.erase(cluster); }

  // Call repeatedly while `cluster`, one of `all`, waits. Returns true once it has the revocations.
  [[nodiscard]] bool Advance(const std::string& cluster, const std::set<std::string>& all,
                             std::int64_t now_ns) {
    Wait& wait = waits_.try_emplace(cluster, Wait{.began_ns = now_ns}).first->second;
    const auto has_repaired = [&](const std::string& peer) {
      return peer == cluster || synced_ns_[peer] > wait.began_ns;
    };
    if (!wait.repaired_ns && std::ranges::all_of(all, has_repaired)) {
      wait.repaired_ns = now_ns;
    }
    return all.size() == 1 || (wait.repaired_ns && synced_ns_[cluster] > *wait.repaired_ns);
  }

 private:
  struct Wait {
    std::int64_t began_ns = 0;
    std::optional<std::int64_t> repaired_ns{};
  };

  std::map<std::string, std::int64_t> synced_ns_;  // by cluster
  std::map<std::string, Wait> waits_;              // by cluster
};

}  // namespace lockstep
