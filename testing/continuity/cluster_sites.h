// One cluster, its second site, and the ways in which it loses the end of its log.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "protocol/timeline/timeline.h"
#include "testing/continuity/host.h"
#include "testing/continuity/node_program.h"

namespace lockstep::continuity {

class ClusterSites {
 public:
  // `name` is one capital letter.
  ClusterSites(const std::string& name, bool waits_for_copy);

  [[nodiscard]] const std::string& name() const { return states_.back().cluster; }
  [[nodiscard]] Host& host() { return hosts_.back(); }
  [[nodiscard]] SiteState& state() { return states_.back(); }
  // The site that still trades after a promotion, or null.
  [[nodiscard]] const Host* old_site() const { return old_site_; }
  // The last entry. Null if that does not cover all that the cluster has done since `since_ns`.
  [[nodiscard]] std::shared_ptr<const LogEntry> LastEntry(std::int64_t since_ns) const;
  // Whether the second site has entries that the cluster lacks.
  [[nodiscard]] bool HasForked() const;
  [[nodiscard]] bool MayPromote() const;

  // No loss goes back behind the first snapshot.
  void SnapshotDisk();

  // These three leave the host stopped.
  void Promote(bool old_site_trades_on);
  void Restore(bool to_earlier_time);
  void RollDiskBack(bool to_last_snapshot);

  void FenceOldSite();
  void RenewSecondSite() { state().copy = state().log; }

 private:
  struct DiskSnapshot {
    std::size_t entries;
    Host::Files files;
  };

  void AddSite(SiteState site);
  // Replaces the log by the first entries of the copy, and a seed.
  void Reseed(std::size_t entries, TimelineCause cause);
  void LoseAllBut(const EntryLog& kept, const EntryLog& kept_records);

  std::deque<SiteState> states_;
  std::deque<Host> hosts_;
  Host* old_site_ = nullptr;
  std::vector<DiskSnapshot> snapshots_;  // since the last seed
  std::size_t min_entries_ = 0;
  std::int64_t unbroken_since_ns_ = 0;
};

}  // namespace lockstep::continuity
