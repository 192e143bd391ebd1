#include "node/cluster/cluster_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/logging.h"
#include "lockstep_sbe/ActivateRules.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "recovery/backup/release_mark.h"
#include "sequencer/members/rules_known.h"

namespace lockstep {

void ClusterRules::Step(std::span<const NodeStatus> peers, bool leads) {
  parts_.sequencer.SetRules(parts_.driver.rules());
  if (parts_.driver.rules() != 0) {
    LockOutOldBuilds();
  }
  if (parts_.driver.rules() >= kNewestRules) {
    return;
  }
  LearnFirstRules(peers);
  const std::uint32_t known = RulesKnownByAll(kNewestRules, parts_.others, peers).by_all;
  if (leads && first_rules() >= kNewestRules && known == kNewestRules) {
    // The command may be submitted repeatedly until it is applied, which is harmless.
    static_cast<void>(Submit(kNewestRules, known));
  }
}

void ClusterRules::LockOutOldBuilds() {
  if (std::exchange(is_marked_, true)) {
    return;
  }
  // Without the marker, an older build still exits, a little later, when it reads the log.
  if (const Status marked = WriteReleaseMark(parts_.data_directory); !marked.ok()) {
    LogWarning("cluster", "{}", marked.message());
  }
}

// Adopts the peers' initial rules. A node cannot know them itself if it joins an old cluster, or
// was created together with members of an older release.
void ClusterRules::LearnFirstRules(std::span<const NodeStatus> peers) {
  const auto oldest = std::ranges::min_element(peers, {}, &NodeStatus::first_rules);
  if (oldest == peers.end() || oldest->first_rules >= first_rules()) {
    return;
  }
  first_rules_.store(oldest->first_rules);
  if (const Status written = WriteFirstRules(parts_.data_directory, oldest->first_rules);
      !written.ok()) {
    LogWarning("cluster", "{}", written.message());
  }
}

Status ClusterRules::Activate(std::int64_t rules, std::span<const NodeStatus> peers) const {
  if (rules < 0 || rules > kNewestRules) {
    return {StatusCode::kInvalidArgument,
            fmt::format("this program knows rules only up to {}, not {}", kNewestRules, rules)};
  }
  if (const std::uint32_t present = parts_.driver.rules(); rules < present) {
    return {StatusCode::kInvalidArgument,
            fmt::format("the log already follows rules {}: there is no way back to rules {}",
                        present, rules)};
  }
  const KnownRules known = RulesKnownByAll(kNewestRules, parts_.others, peers);
  if (rules > known.by_all) {
    return {StatusCode::kUnavailable,
            fmt::format("rules {} cannot be activated yet: {}", rules, known.limit)};
  }
  return Submit(rules, known.by_all)
             ? Status::Ok()
             : Status(StatusCode::kUnavailable, "too many commands are waiting: try again");
}

bool ClusterRules::Submit(std::int64_t rules, std::uint32_t known_by_all) const {
  constexpr std::size_t kBytes = kMessageHeaderBytes + sbe::ActivateRules::sbeBlockLength();
  std::array<std::byte, kBytes> message{};
  Encode<sbe::ActivateRules>(message.data(), message.size())
      .rules(static_cast<std::uint32_t>(rules))
      .knownByAll(known_by_all);
  return parts_.submit(message);
}

}  // namespace lockstep
