#include "node/recovery/history_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <vector>

#include "base/logging.h"
#include "node/recovery/node_heal.h"
#include "node/recovery/restart.h"
#include "sequencer/members/divergence.h"
#include "sequencer/members/heal_rule.h"

namespace lockstep {

HistoryWatch::HistoryWatch(const ExchangeConfig& config, HistoryRecorder& history)
    : config_(config), history_(history) {
  history_.RejectQueriesAfterGap(config.members.size() > 1 && !config.begin_anew);
}

std::string HistoryWatch::Describe() const {
  if (const Status damage = history_.Damage(); !damage.ok()) {
    return "history is damaged: " + damage.message();
  }
  if (const std::int64_t position = differs_at_.load(); position != 0) {
    return fmt::format("history differs from the majority's near position {}", position);
  }
  if (history_.NeedsRestart()) {
    return "history has stopped: " + history_.Problem().message();
  }
  const auto gap = history_.first_gap();
  return gap ? fmt::format("history lacks the positions after {} up to {}", gap->after, gap->up_to)
             : std::string();
}

void HistoryWatch::Compare(std::span<const NodeStatus> others) {
  std::vector<std::vector<DigestAt>> sums;
  std::ranges::transform(others, std::back_inserter(sums), &NodeStatus::history_sums);
  const DivergenceFinding finding =
      CompareSums(history_.trail().Recent(), sums, config_.members.size());
  if (finding.verdict == Verdict::kMinority) {
    differs_at_.store(finding.position);
  }
}

void HistoryWatch::Step(const Newcomer& own, std::span<const NodeStatus> others) {
  Compare(others);
  const std::string fault = Describe();
  if (fault.empty()) {
    faulty_since_ns_.reset();
    return;
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::int64_t since_ns = faulty_since_ns_.value_or(now_ns);
  faulty_since_ns_ = since_ns;
  if (history_.NeedsRestart()) {
    // The node's own log has the missing rows, so it needs no better history.
    if (config_.members.size() < 3 ||
        MayLeaveToHeal(own.member, now_ns - since_ns, others, config_.members.size())) {
      RestartForHistory(history_.Problem());
    }
    return;
  }
  // An earlier version does not report its gaps, and a starting node may not have found them yet.
  const auto is_better = [](const NodeStatus& other) {
    return other.knows_recovery && other.phase == NodePhase::kServing &&
           other.history_fault.empty();
  };
  const auto is_no_better = [](const NodeStatus& other) {
    return !other.knows_recovery || !other.history_fault.empty();
  };
  if (std::ranges::none_of(others, is_better)) {
    if (static_cast<std::size_t>(std::ranges::count_if(others, is_no_better)) >=
        config_.members.size() / 2) {
      history_.RejectQueriesAfterGap(false);
    }
  } else if (!cannot_heal() &&
             MayLeaveToHeal(own.member, now_ns - since_ns, others, config_.members.size())) {
    LogError("cluster", "{}", fault);
    HealByRestart(config_, fault, {});
    cannot_heal_.store(true);
  }
}

}  // namespace lockstep
