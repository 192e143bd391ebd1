#include "testing/continuity/cluster_sites.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"
#include "testing/continuity/service_programs.h"

namespace lockstep::continuity {

ClusterSites::ClusterSites(const std::string& name, bool waits_for_copy) {
  AddSite({.cluster = name, .waits_for_copy = waits_for_copy, .closes_markets = !Sim().OneIn(3)});
}

void ClusterSites::AddSite(SiteState site) {
  const auto letter = static_cast<char>(site.cluster[0] - 'A' + 'a');
  site.second_site = fmt::format("{}{}", letter, hosts_.size() + 2);
  SiteState& added = states_.emplace_back(std::move(site));
  hosts_.emplace_back(fmt::format("{}{}", letter, hosts_.size() + 1),
                      [&added](Host& own) { return RunNode(own, added); });
}

std::shared_ptr<const LogEntry> ClusterSites::LastEntry(std::int64_t since_ns) const {
  return old_site_ == nullptr && unbroken_since_ns_ < since_ns ? states_.back().log.back()
                                                               : nullptr;
}

bool ClusterSites::HasForked() const {
  const SiteState& site = states_.back();
  return !site.copy.empty() &&
         (site.copy.size() > site.log.size() || site.copy.back() != site.log[site.copy.size() - 1]);
}

bool ClusterSites::MayPromote() const { return std::ssize(hosts_) < kMaxSites; }

void ClusterSites::SnapshotDisk() {
  if (min_entries_ == 0) {
    min_entries_ = state().log.size();
    RenewSecondSite();
  }
  snapshots_.push_back({state().log.size(), host().ReadDisk()});
}

void ClusterSites::Promote(bool old_site_trades_on) {
  FenceOldSite();
  old_site_ = &host();
  Net().Cut(host().name(), state().second_site);
  if (!old_site_trades_on) {
    FenceOldSite();
  }
  // A standby has its own caches of the keys and the map, which may be older.
  const Host::Files caches = snapshots_.back().files;
  AddSite(state());
  host().ReplaceDisk(caches);
  Reseed(state().copy.size(), TimelineCause::kPromotion);
}

void ClusterSites::Restore(bool to_earlier_time) {
  host().ReplaceDisk({});
  const std::int64_t end = std::ssize(state().copy);
  const std::int64_t first = to_earlier_time ? static_cast<std::int64_t>(min_entries_) : end;
  Reseed(static_cast<std::size_t>(Sim().Between(first, end)), TimelineCause::kRestore);
}

void ClusterSites::RollDiskBack(bool to_last_snapshot) {
  const DiskSnapshot snapshot = to_last_snapshot ? snapshots_.back() : AnyOf(snapshots_);
  std::erase_if(snapshots_, [&](const auto& later) { return later.entries > snapshot.entries; });
  host().ReplaceDisk(snapshot.files);
  EntryLog kept = state().log;
  kept.resize(snapshot.entries);
  LoseAllBut(kept, kept);
}

void ClusterSites::FenceOldSite() {
  if (old_site_ != nullptr) {
    old_site_->ReplaceDisk({});
    old_site_ = nullptr;
    unbroken_since_ns_ = Sim().now_ns();
  }
}

void ClusterSites::Reseed(std::size_t entries, TimelineCause cause) {
  SiteState& site = state();
  EntryLog kept = site.copy;
  kept.resize(entries);
  LoseAllBut(kept, site.copy);
  site.log.push_back(MakeSeed(kept, site.copy));
  site.loss = {.cause = cause, .position = std::ssize(site.log)};
  site.is_waived = false;
  RenewSecondSite();
  snapshots_.clear();
  SnapshotDisk();
}

void ClusterSites::LoseAllBut(const EntryLog& kept, const EntryLog& kept_records) {
  EntryLog& log = state().log;
  std::for_each(std::ranges::mismatch(log, kept).in1, log.end(),
                [](const auto& entry) { entry->is_lost = true; });
  std::for_each(std::ranges::mismatch(log, kept_records).in1, log.end(),
                [](const auto& entry) { entry->are_records_lost = true; });
  log = kept;
  unbroken_since_ns_ = Sim().now_ns();
}

}  // namespace lockstep::continuity
