// Whether this node still computes the same state as the other nodes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/digest_trail.h"

namespace lockstep {

enum class Verdict : std::uint8_t {
  kAgrees,      // all digests that could be compared are equal
  kOthers,      // a minority of other nodes differs: those nodes must stop
  kOpen,        // some node differs, but more nodes must respond to decide which is right
  kMinority,    // a majority of the cluster has a different digest: this node must stop
  kNoMajority,  // all nodes have responded, and no digest has a majority: all must stop
};

// The result of comparing the logs of two nodes whose digests differ.
enum class LogFinding : std::uint8_t {
  kNotKnown,  // the other node sends no hashes, or no earlier position can be compared
  kSame,      // both have executed the same entries: the state differs
  kDiffers,   // they have executed different entries
};

struct DivergenceFinding {
  Verdict verdict = Verdict::kAgrees;
  // How this node's log compares with the logs of the nodes whose digest is `other`.
  LogFinding log = LogFinding::kNotKnown;
  std::int64_t position = 0;  // the first position at which digests differ
  std::uint64_t own = 0;
  std::uint64_t other = 0;
};

// The worst verdict at any position. `peers` holds the digest trails of the nodes that respond.
[[nodiscard]] DivergenceFinding CompareDigests(std::span<const DigestAt> own,
                                               std::span<const std::vector<DigestAt>> peers,
                                               std::size_t cluster_size);

// Like CompareDigests, but for sums that each node started at a different position, as history's
// are. Compares their increase since a position that most nodes have, ignoring the other nodes.
[[nodiscard]] DivergenceFinding CompareSums(std::span<const DigestAt> own,
                                            std::span<const std::vector<DigestAt>> peers,
                                            std::size_t cluster_size);

// The text for an alert: "the log differs: …", "the state differs: …", or that this is unknown.
[[nodiscard]] const char* Describe(LogFinding log);

}  // namespace lockstep
