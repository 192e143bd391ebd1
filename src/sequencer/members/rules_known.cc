#include "sequencer/members/rules_known.h"

#include <fmt/format.h>

#include <algorithm>

namespace lockstep {

KnownRules RulesKnownByAll(std::uint32_t own, std::span<const MemberAddresses> others,
                           std::span<const NodeStatus> peers) {
  KnownRules known{.by_all = own};
  for (const MemberAddresses& other : others) {
    const auto peer = std::ranges::find(peers, other.id, &NodeStatus::member);
    const std::uint32_t newest = peer == peers.end() ? 0 : peer->newest_rules;
    if (newest < known.by_all) {
      known.by_all = newest;
      known.limit = peer == peers.end()
                        ? fmt::format("member {} at {} is not responding", other.id, other.rest)
                        : fmt::format("the program of member {} at {} knows rules only up to {}",
                                      other.id, other.rest, newest);
    }
  }
  return known;
}

}  // namespace lockstep
