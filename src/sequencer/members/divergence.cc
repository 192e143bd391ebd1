#include "sequencer/members/divergence.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

namespace lockstep {
namespace {

std::optional<DigestAt> At(std::span<const DigestAt> trail, std::int64_t position) {
  const auto found = std::ranges::find(trail, position, &DigestAt::position);
  return found == trail.end() ? std::nullopt : std::optional(*found);
}

// The sums of two nodes started at different entries. So compare only their increase since the last
// position at which the states were equal.
LogFinding CompareLogs(std::span<const DigestAt> own, std::span<const DigestAt> peer,
                       std::int64_t position) {
  const auto own_end = At(own, position);
  const auto peer_end = At(peer, position);
  if (!own_end || !peer_end || own_end->log == 0 || peer_end->log == 0) {
    return LogFinding::kNotKnown;
  }
  std::int64_t last_equal = -1;
  std::uint64_t own_grown = 0;
  std::uint64_t peer_grown = 0;
  for (const DigestAt& at : own) {
    const auto other = At(peer, at.position);
    if (at.position < position && at.position > last_equal && other && other->digest == at.digest) {
      last_equal = at.position;
      own_grown = own_end->log - at.log;
      peer_grown = peer_end->log - other->log;
    }
  }
  if (last_equal < 0) {
    return LogFinding::kNotKnown;
  }
  return own_grown == peer_grown ? LogFinding::kSame : LogFinding::kDiffers;
}

DivergenceFinding CompareAtPosition(const DigestAt& own,
                                    std::span<const std::vector<DigestAt>> peers,
                                    std::size_t cluster_size) {
  std::map<std::uint64_t, std::size_t> votes = {{own.digest, 1}};
  std::size_t heard = 1;
  std::uint64_t other = own.digest;
  for (const auto& peer : peers) {
    if (const auto at = At(peer, own.position)) {
      ++votes[at->digest];
      ++heard;
      other = at->digest != own.digest ? at->digest : other;
    }
  }
  DivergenceFinding finding{.position = own.position, .own = own.digest, .other = other};
  const std::size_t majority = cluster_size / 2 + 1;
  const auto winner =
      std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; });
  if (votes.size() == 1) {
    finding.verdict = Verdict::kAgrees;
  } else if (winner->second >= majority) {
    const bool is_right = winner->first == own.digest;
    finding.verdict = is_right ? Verdict::kOthers : Verdict::kMinority;
    finding.other = is_right ? other : winner->first;
  } else {
    finding.verdict = heard == cluster_size ? Verdict::kNoMajority : Verdict::kOpen;
  }
  return finding;
}

}  // namespace

DivergenceFinding CompareDigests(std::span<const DigestAt> own,
                                 std::span<const std::vector<DigestAt>> peers,
                                 std::size_t cluster_size) {
  DivergenceFinding worst;
  for (const DigestAt& at : own) {
    const DivergenceFinding finding = CompareAtPosition(at, peers, cluster_size);
    const bool earlier = finding.verdict == worst.verdict && finding.position < worst.position;
    if (finding.verdict > worst.verdict || (earlier && finding.verdict != Verdict::kAgrees)) {
      worst = finding;
    }
  }
  for (const auto& peer : peers) {
    const auto at = At(peer, worst.position);
    if (worst.verdict != Verdict::kAgrees && at && at->digest == worst.other) {
      worst.log = std::max(worst.log, CompareLogs(own, peer, worst.position));
    }
  }
  return worst;
}

DivergenceFinding CompareSums(std::span<const DigestAt> own,
                              std::span<const std::vector<DigestAt>> peers,
                              std::size_t cluster_size) {
  // The earliest of the positions that most nodes have.
  const auto base = std::ranges::max_element(own, {}, [&](const DigestAt& at) {
    return std::pair(
        std::ranges::count_if(peers,
                              [&](const auto& peer) { return At(peer, at.position).has_value(); }),
        -at.position);
  });
  if (base == own.end()) {
    return {};
  }
  const auto increases_of = [&](std::span<const DigestAt> sums) {
    std::vector<DigestAt> increases;
    if (const auto first = At(sums, base->position)) {
      for (const DigestAt& at : sums) {
        increases.push_back({.position = at.position, .digest = at.digest - first->digest});
      }
    }
    return increases;
  };
  std::vector<std::vector<DigestAt>> others;
  std::ranges::transform(peers, std::back_inserter(others), increases_of);
  return CompareDigests(increases_of(own), others, cluster_size);
}

const char* Describe(LogFinding log) {
  switch (log) {
    case LogFinding::kSame:
      return "the state differs, although both nodes executed the same log entries";
    case LogFinding::kDiffers:
      return "the log differs: this node executed different entries";
    case LogFinding::kNotKnown:
      break;
  }
  return "it is not known whether the log or the state differs";
}

}  // namespace lockstep
