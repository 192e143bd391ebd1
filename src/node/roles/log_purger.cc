#include "node/roles/log_purger.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "base/logging.h"
#include "base/time_units.h"
#include "protocol/rules.h"
#include "sequencer/kept_snapshots.h"
#include "sequencer/members/purge_rule.h"

namespace lockstep {

Status LogPurger::Request(std::int64_t position) {
  const std::int64_t needed = parts_.sequencer.older_snapshot_position();
  if (needed == 0) {
    return {
        StatusCode::kInvalidArgument,
        "nothing can be removed: this node has fewer than two snapshots, so a restart needs the "
        "whole log"};
  }
  if (position <= 0 || position > needed) {
    return {
        StatusCode::kInvalidArgument,
        fmt::format("position must be from 1 to {}: a restart needs the log after that", needed)};
  }
  requested_.store(position);
  return Status::Ok();
}

void LogPurger::Step(std::uint32_t rules) {
  if (const std::int64_t snapshot = parts_.sequencer.snapshot_position();
      std::exchange(kept_for_snapshot_, snapshot) != snapshot) {
    kept_from_ =
        KeptSnapshots(parts_.config.data_directory, parts_.config.event_keep_bytes).Update();
  }
  std::int64_t position = requested_.load();
  // A purge that is requested meanwhile runs on the next call.
  if (position != 0 && Purge(position)) {
    requested_.compare_exchange_strong(position, 0);
  }
  PurgeIfDue();
  ForgetOldSnapshots(rules);
}

void LogPurger::ForgetOldSnapshots(std::uint32_t rules) {
  const std::int64_t older = parts_.sequencer.older_snapshot_position();
  if (older <= forgotten_before_ || parts_.sequencer.role() == Role::kCandidate) {
    return;
  }
  const Status forgotten = parts_.sequencer.ForgetOldSnapshots(rules >= kRulesOfDroppedTerms);
  if (forgotten.code() == StatusCode::kUnavailable) {
    return;
  }
  forgotten_before_ = older;
  if (!forgotten.ok()) {
    LogWarning("cluster", "{}", forgotten.message());
  }
}

void LogPurger::PurgeIfDue() {
  if (parts_.sequencer.log_start() < 0) {
    // This removes nothing, and fails while nothing is recorded.
    return static_cast<void>(parts_.sequencer.PurgeLog(0));
  }
  // A client that has fetched a copy asks for the log after it next. The new members of a cluster of
  // one ask only after its restart.
  const std::int64_t hold_ns = (parts_.config.members.size() == 1 ? 900 : 60) * kNsPerSecond;
  const std::int64_t limit_ns = parts_.config.absence_limit_ns;
  const std::int64_t now_ns = parts_.clock.MonotonicNs();
  // Frequent base backups would otherwise hold the log for ever.
  if (parts_.backup.WasUsedWithin(std::min(hold_ns, limit_ns)) &&
      now_ns - unheld_ns_ < 2 * limit_ns) {
    return;
  }
  unheld_ns_ = now_ns;
  std::vector<LogNeed> needs = parts_.peers.LogNeeds();
  needs.push_back({.older_snapshot = parts_.sequencer.older_snapshot_position()});
  const std::int64_t position =
      std::min({PurgeablePosition(needs, limit_ns), parts_.feed.NeededFrom(), kept_from_});
  // Only whole segments can be removed.
  if (limit_ns != 0 && position > purged_for_ &&
      position - parts_.sequencer.log_start() >=
          static_cast<std::int64_t>(parts_.config.aeron.segment_bytes)) {
    purged_for_ = Purge(position) ? position : purged_for_;
  }
}

bool LogPurger::Purge(std::int64_t position) {
  const std::int64_t before = parts_.sequencer.log_start();
  if (Status purged = parts_.sequencer.PurgeLog(position); !purged.ok()) {
    if (purged.code() == StatusCode::kUnavailable) {
      return false;
    }
    LogWarning("cluster", "{}", purged.message());
  } else if (parts_.sequencer.log_start() != before) {
    LogInfo("cluster", "the log before position {} was removed", parts_.sequencer.log_start());
  }
  return true;
}

}  // namespace lockstep
