#include "node/history_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <utility>

#include "node/node_heal.h"
#include "sequencer/members/heal_rule.h"

namespace lockstep {

HistoryWatch::HistoryWatch(const ExchangeConfig& config, HistoryRecorder& history)
    : config_(config), history_(history) {
  history_.RefuseQuestionsAfterGap(config.members.size() > 1 && !config.begin_anew);
}

std::string HistoryWatch::Describe() const {
  if (const Status damage = history_.Damage(); !damage.ok()) {
    return "history is damaged: " + damage.message();
  }
  const auto gap = history_.first_gap();
  return gap ? fmt::format("history lacks the positions after {} up to {}", gap->after, gap->up_to)
             : std::string();
}

void HistoryWatch::Step(const Newcomer& own, std::span<const NodeStatus> others) {
  const std::string fault = Describe();
  if (fault.empty()) {
    return;
  }
  // An earlier version does not report its gaps, and a starting node may not have found them yet.
  const auto is_better = [](const NodeStatus& other) {
    return other.knows_recovery && other.phase == "serving" && other.history_fault.empty();
  };
  const auto is_no_better = [](const NodeStatus& other) {
    return !other.knows_recovery || !other.history_fault.empty();
  };
  if (std::ranges::none_of(others, is_better)) {
    if (static_cast<std::size_t>(std::ranges::count_if(others, is_no_better)) >=
        config_.members.size() / 2) {
      history_.RefuseQuestionsAfterGap(false);
    }
  } else if (!WhoCanHeal(own, others, config_.members.size()).donors.empty() &&
             !std::exchange(has_tried_, true)) {
    std::fprintf(stderr, "cluster: %s\n", fault.c_str());
    HealByRestart(config_, fault, {});
  }
}

}  // namespace lockstep
