// Tells when a cluster that has started again has every revocation that a peer knows.
//
// The cluster's disks may have gone back together with the Auth service's store. A node agrees with
// the store only after it has repaired it. So each peer must agree with the store after the start,
// and the cluster itself after that.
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
  // The cluster's keys agreed with the store at this time, or later.
  void OnSynced(const std::string& cluster, std::int64_t synced_ns) {
    synced_ns_[cluster] = synced_ns;
  }
  // The cluster no longer waits, or may have started once more.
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
