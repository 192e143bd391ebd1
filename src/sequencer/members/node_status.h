// The status that a node reports to operators and to the other nodes. docs/operate/operations.md
// explains each field.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest_trail.h"
#include "base/log_state.h"
#include "base/status.h"

namespace lockstep {

struct MemberAddresses {
  std::int32_t id = -1;
  std::string rest;  // host:port
  std::string sbe;
  // The member's peer port. Only the settings name it, because only members can reach it.
  std::string peer{};
  // Sent in place of an API key, to get the whole status; only a member knows it.
  std::string token{};

  // Where to send requests for the route /cluster.
  [[nodiscard]] const std::string& HttpAddress() const { return peer.empty() ? rest : peer; }
};

// How a node reaches the other members and the standby (docs/operate/network.md#wireguard).
struct MemberLinks {
  bool are_local = false;       // no traffic leaves this machine
  bool use_wireguard = false;   // the routes to all other machines lead through WireGuard
  bool use_peer_ports = false;  // no HTTP request goes to a `rest` address
};

struct PoolSize {
  std::string name;
  std::int64_t size = 0;
};

// What a node says about skipping one entry: see skip_vote.h.
struct SkipVote {
  std::int64_t position = 0;
  bool halts = false;
  std::string answer{};
};

// kUnknown stands for a word that only another version knows.
enum class NodePhase : std::uint8_t { kUnknown, kStarting, kServing, kStopping };
enum class ClusterRole : std::uint8_t { kUnknown, kCandidate, kFollower, kLeader, kStandby };

// The word in the JSON, such as "serving" or "leader".
[[nodiscard]] std::string_view PhaseName(NodePhase phase);
[[nodiscard]] std::string_view RoleName(ClusterRole role);

struct NodeStatus {
  std::int32_t member = -1;
  NodePhase phase = NodePhase::kUnknown;
  ClusterRole role = ClusterRole::kUnknown;
  std::int64_t term = -1;
  std::int32_t leader = -1;  // member id; -1: unknown
  bool takes_commands = false;
  // The node has shown only the fields of ToPublicJson.
  bool is_public_part = false;
  // The node waits until it may take part in elections: see join_gate.h.
  bool is_held = false;
  std::int64_t committed = 0;  // log positions
  std::int64_t applied = 0;
  std::int64_t applied_ns = 0;      // the log time at `applied`; 0: an earlier version
  std::int64_t snapshot = 0;        // of the newest valid snapshot; 0: none
  std::int64_t older_snapshot = 0;  // of the previous snapshot; the log after it is still needed
  std::int64_t log_start = -1;      // where this node's recorded log begins; -1: not known yet
  std::int64_t log_base = 0;        // where the cluster's own log began; equal on all nodes
  std::uint64_t digest = 0;         // at about `applied`
  std::int64_t wall_ns = 0;         // the node's clock when it responded
  // The newest entry format that the node can read; 0: a release without entry formats.
  std::uint32_t entry_form = 0;
  std::string version;             // the program version; empty: a release that does not report it
  std::uint32_t rules = 0;         // the active rules number (protocol/rules.h)
  std::uint32_t newest_rules = 0;  // the highest rules number that the node supports
  // The newest rules that all of the cluster's founding programs supported, as far as the node
  // knows; 0: a release without rules numbers may be among them.
  std::uint32_t first_rules = 0;
  std::vector<DigestAt> digests;
  std::vector<MemberAddresses> members;  // all members of the cluster, including this one
  // The node's configured pool sizes. Empty: an older release, in which the log cannot set sizes.
  std::vector<PoolSize> pools;
  // False: an earlier version, which reports none of the following.
  bool knows_recovery = false;
  std::optional<LogState> log{};         // empty: the node has not examined its files yet
  std::string log_doubt{};               // why the log may be incomplete; empty: it is complete
  std::string cluster_id{};              // see identity_rule.h
  std::string waits_for{};               // why the node is held
  std::string history_fault{};           // what the node's history lacks; empty: nothing
  bool cannot_heal = false;              // the node keeps its faulty history until an operator acts
  std::vector<DigestAt> history_sums{};  // see history/history_trail.h
  std::int64_t round_trip_ns = 0;        // to the farthest responding member; 0: none responds
  bool is_direct = false;  // no proxy can stand between its `rest` address and its HTTP port
  std::optional<MemberLinks> links{};  // empty: an earlier version
  std::vector<SkipVote> skips{};
  std::int64_t timeline = 0;  // its id; 0: the log has lost nothing
  bool is_unreconciled = false;
  // A loss that has no timeline yet: see loss_rule.h.
  std::int64_t lost_after = -1;
  std::uint32_t loss_cause = 0;  // a TimelineCause
};

[[nodiscard]] std::string ToJson(const NodeStatus& status);
// What a client needs to find the leader: member, phase, role, term, leader, takes_commands,
// applied, wall_ns and members.
[[nodiscard]] std::string ToPublicJson(const NodeStatus& status);
inline constexpr char kOnlyPublicStatus[] =
    "shows only its public status: pass an operator's --keys, or use one of its [operators] "
    "internal_addresses";
// kCorruption: the text is not a valid status; the message names the JSON field.
[[nodiscard]] Result<NodeStatus> ParseNodeStatus(std::string_view json);

}  // namespace lockstep
