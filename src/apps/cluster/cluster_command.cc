// lockstep cluster: shows the state of a cluster and sends operator commands to its nodes. See
// docs/operate/operations.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_route.h"
#include "apps/cluster/cluster_action.h"
#include "apps/cluster/cluster_backup_commands.h"
#include "apps/cluster/cluster_promote_command.h"
#include "apps/cluster/cluster_recover_command.h"
#include "apps/cluster/cluster_upgrade_command.h"
#include "apps/common/all_nodes.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "apps/common/subcommands.h"
#include "apps/deploy/setup_commands.h"
#include "apps/store/store_command.h"
#include "base/digest_trail.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"
#include "sequencer/aeron/jvm/aeron_jars.h"
#include "sequencer/aeron/jvm/class_archive.h"
#include "sequencer/aeron/jvm/java_machine.h"
#include "sequencer/members/divergence.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/purge_rule.h"

namespace lockstep {
namespace {

using Arguments = ClusterArguments;

std::int64_t HighestCommitted(const std::vector<SurveyedNode>& all) {
  std::int64_t highest = 0;
  for (const SurveyedNode& seen : all) {
    highest = std::max(highest, seen.status ? seen.status->committed : 0);
  }
  return highest;
}

void PrintRow(const SurveyedNode& seen, std::int64_t highest) {
  if (!seen.status) {
    fmt::print("{:>6}  {:<21}  {}\n", seen.addresses.id, seen.addresses.rest, seen.trouble);
    return;
  }
  const NodeStatus& status = *seen.status;
  fmt::print("{:>6}  {:<21}  {:<9}  {:>5}  {:>13}  {:>9}  {:>13}  {:016x}  {:>+8.1f}\n",
             status.member, seen.addresses.rest,
             status.takes_commands ? "LEADER" : RoleName(status.role), status.term, status.applied,
             highest - status.applied, status.snapshot, status.digest,
             static_cast<double>(seen.clock_offset_ns) / kNsPerMs);
}

void PrintProblems(const SurveyedNode& seen) {
  if (!seen.status) {
    return;
  }
  for (const auto& [what, text] :
       {std::pair("'s log may be incomplete", &seen.status->log_doubt),
        std::pair(" waits", &seen.status->waits_for), std::pair("", &seen.status->history_fault)}) {
    if (!text->empty()) {
      fmt::print("member {}{}: {}\n", seen.addresses.id, what, *text);
    }
  }
}

int ShowStatus(const Arguments& arguments) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  if (all.empty()) {
    return kExitFailed;
  }
  const SurveyedNode* const leader = LeaderOf(all);
  if (arguments.json) {
    std::string list;
    for (const SurveyedNode& seen : all) {
      list += list.empty() ? "" : ",";
      list += seen.status ? fmt::format("{{\"clockOffsetNs\":{},\"status\":{}}}",
                                        seen.clock_offset_ns, seen.json)
                          : fmt::format("{{\"member\":{},\"rest\":\"{}\",\"status\":null}}",
                                        seen.addresses.id, seen.addresses.rest);
    }
    fmt::print("{{\"nodes\":[{}]}}\n", list);
  } else {
    fmt::print(
        "member  address                role        term       position        lag"
        "       snapshot  digest            clock ms\n");
    const std::int64_t highest = HighestCommitted(all);
    for (const SurveyedNode& seen : all) {
      PrintRow(seen, highest);
    }
    for (const SurveyedNode& seen : all) {
      PrintProblems(seen);
    }
    if (leader != nullptr && leader->status && leader->status->is_unreconciled) {
      fmt::print("timeline {} is not reconciled: run `lockstep admin reconcile`\n",
                 leader->status->timeline);
    }
  }
  return leader == nullptr ? kExitFailed : 0;
}

int Verify(const Arguments& arguments) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  if (all.empty()) {
    return kExitFailed;
  }
  int outcome = 0;
  for (const SurveyedNode& seen : all) {
    if (!seen.status) {
      fmt::print("member {}: {}\n", seen.addresses.id, seen.trouble);
      outcome = kExitFailed;
      continue;
    }
    if (!seen.status->history_fault.empty()) {
      fmt::print("member {}: {}\n", seen.addresses.id, seen.status->history_fault);
      outcome = kExitFailed;
    }
    std::vector<std::vector<DigestAt>> others;
    std::vector<std::vector<DigestAt>> histories;
    for (const SurveyedNode& other : all) {
      if (other.status && &other != &seen) {
        others.push_back(other.status->digests);
        histories.push_back(other.status->history_sums);
      }
    }
    if (const DivergenceFinding history =
            CompareSums(seen.status->history_sums, histories, all.size());
        history.verdict != Verdict::kAgrees && history.verdict != Verdict::kOthers) {
      fmt::print("member {}: its history DIFFERS near position {}\n", seen.addresses.id,
                 history.position);
      outcome = kExitFailed;
    }
    const DivergenceFinding finding = CompareDigests(seen.status->digests, others, all.size());
    if (finding.verdict == Verdict::kAgrees) {
      fmt::print("member {}: agrees at every position that can be compared\n", seen.status->member);
    } else {
      fmt::print("member {}: DIFFERS at position {}: {:016x}, another has {:016x}; {}\n",
                 seen.status->member, finding.position, finding.own, finding.other,
                 Describe(finding.log));
      outcome = kExitFailed;
    }
  }
  return outcome;
}

int TakeSnapshot(const Arguments& arguments) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  std::vector<std::string> members;
  for (const SurveyedNode& seen : all) {
    members.insert(&seen == LeaderOf(all) ? members.begin() : members.end(), seen.addresses.rest);
  }
  return all.empty() ? kExitFailed : SendLeaderAction(arguments, members, routes::kSnapshot);
}

int StepDown(const Arguments& arguments) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  return all.empty() ? kExitFailed : SendStepDown(arguments, all);
}

// Purges the part of the log that no node needs. An unreachable node may need the whole log.
int Purge(const Arguments& arguments) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  std::vector<LogNeed> needs;
  for (const SurveyedNode& seen : all) {
    if (!seen.status) {
      return FailCommand("cluster",
                         fmt::format("member {}: {}; it is unknown which part of the log it needs",
                                     seen.addresses.id, seen.trouble));
    }
    needs.push_back({.older_snapshot = seen.status->older_snapshot});
  }
  if (all.empty()) {
    return kExitFailed;
  }
  const std::int64_t position = PurgeablePosition(needs, INT64_MAX);
  if (position == 0) {
    return FailCommand("cluster", "a node has fewer than two snapshots: it needs the whole log");
  }
  int outcome = 0;
  for (const SurveyedNode& seen : all) {
    RestParameters parameters;
    parameters.Add("position", static_cast<std::uint64_t>(position));
    outcome = std::max(outcome,
                       SendNodeAction(arguments, seen.addresses.rest, routes::kPurge, parameters));
  }
  return outcome;
}

// Uses the same JVM as a node whose `java_home` setting is empty.
int CreateClassArchive() {
  JavaMachineOptions java;
  java.jars = AeronJars();
  const std::string path = AeronClassArchive();
  if (const Status written = WriteClassArchive(java, path); !written.ok()) {
    return FailCommand("cluster", written.message());
  }
  fmt::print("{}\n", path);
  return 0;
}

}  // namespace

void AddClusterCommand(CLI::App& root, int& exit_code) {
  CLI::App& cluster = *root.add_subcommand("cluster", "Inspect and operate the nodes of a cluster");
  cluster.require_subcommand(1);
  auto arguments = std::make_shared<Arguments>();
  cluster.add_option("--node", arguments->node, "HTTP address:port of any node")
      ->capture_default_str();
  cluster
      .add_option("--keys", arguments->keys,
                  "File with the operator's key (dev-keys.json); default: the environment")
      ->each(&UseKeysForStatus);
  cluster.add_flag("--json", arguments->json, "Print the raw JSON responses");
  const auto add = [&](const char* name, const char* help, std::function<int()> run) {
    cluster.add_subcommand(name, help)
        ->fallthrough()
        ->final_callback([run = std::move(run), &exit_code] { exit_code = run(); });
  };
  AddSetupCommands(cluster, exit_code);
  AddBackupCommands(cluster, arguments, exit_code);
  AddUpgradeCommand(cluster, arguments, exit_code);
  AddRecoverCommand(cluster, arguments, exit_code);
  AddPromoteCommands(cluster, arguments, exit_code);
  AddStoreCommand(cluster, arguments, exit_code);
  add("status", "Show roles, positions, digests and clocks of all nodes; exit code 1: no leader",
      [arguments] { return ShowStatus(*arguments); });
  add("verify", "Compare the nodes' digests at the same positions; exit code 1: they differ",
      [arguments] { return Verify(*arguments); });
  add("snapshot", "Make all nodes take a snapshot at the same position",
      [arguments] { return TakeSnapshot(*arguments); });
  add("step-down", "Make the leader finish its requests and hand leadership to another node",
      [arguments] { return StepDown(*arguments); });
  add("class-archive",
      "Create a Java class archive next to the executable, so that nodes start faster",
      &CreateClassArchive);
  add("purge", "Remove the part of the log that no node needs for a restart",
      [arguments] { return Purge(*arguments); });
}

}  // namespace lockstep
