#include "apps/cluster/cluster_upgrade_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "admin/api/admin_route.h"
#include "apps/cluster/cluster_action.h"
#include "apps/common/all_nodes.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "apps/common/printed_command.h"
#include "base/exit_codes.h"
#include "base/program_version.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/upgrade_plan.h"

namespace lockstep {
namespace {

constexpr NewProgram kThisProgram = {.version = kProgramVersion, .newest_rules = kNewestRules};
constexpr std::chrono::milliseconds kPollInterval{500};

struct UpgradeArguments {
  bool follow = false;
  bool activate = false;
};

bool FollowsNewestRules(const SurveyedNode& seen) {
  return seen.status && seen.status->rules >= kNewestRules;
}

UpgradePlan BuildPlan(const std::vector<SurveyedNode>& all) {
  std::vector<UpgradingMember> members;
  members.reserve(all.size());
  for (const SurveyedNode& seen : all) {
    members.push_back({.id = seen.addresses.id, .status = seen.status ? &*seen.status : nullptr});
  }
  return PlanUpgrade(members, kThisProgram);
}

// ---- text ----

std::string MemberTable(const std::vector<SurveyedNode>& all) {
  std::string text = "member  address                role       version  knows rules  in force\n";
  for (const SurveyedNode& seen : all) {
    if (!seen.status) {
      text +=
          fmt::format("{:>6}  {:<21}  {}\n", seen.addresses.id, seen.addresses.rest, seen.trouble);
      continue;
    }
    const NodeStatus& status = *seen.status;
    const std::string known =
        status.newest_rules == 0 ? "0" : fmt::format("0 to {}", status.newest_rules);
    text +=
        fmt::format("{:>6}  {:<21}  {:<9}  {:<7}  {:>11}  {:>8}\n", seen.addresses.id,
                    seen.addresses.rest, status.takes_commands ? "LEADER" : RoleName(status.role),
                    status.version.empty() ? "older" : status.version, known, status.rules);
  }
  return text;
}

// A command that needs the operator's key, on a line of its own.
std::string SignedCommandText(const ClusterArguments& arguments, std::string_view words) {
  const auto key = FindOperatorKey(arguments.keys);
  return fmt::format(
      "  {}\n{}", ClusterCommand(arguments.node, arguments.keys, words),
      key ? "" : fmt::format("This command needs an operator's key: {}.\n", key.error().message()));
}

std::string StepText(const ClusterArguments& arguments, const UpgradePlan& plan,
                     const std::vector<SurveyedNode>& all) {
  const auto seen = std::ranges::find_if(
      all, [&plan](const SurveyedNode& node) { return node.addresses.id == plan.member; });
  const std::string address = seen == all.end() ? std::string() : seen->addresses.rest;
  const std::string name = fmt::format("member {} at {}", plan.member, address);
  switch (plan.step) {
    case UpgradeStep::kAwaitMember:
      return "Next: wait until " + name +
             " serves again and has caught up. Stop no other node meanwhile.\n";
    case UpgradeStep::kAwaitLeader:
      return "Next: wait until a node accepts orders. Stop no node meanwhile.\n";
    case UpgradeStep::kReplace:
      return "Next: upgrade the program on " + name +
             ".\n"
             "  1. Stop the node's unit, or else send SIGTERM. Wait until its process has exited.\n"
             "  2. Install the new program. Leave settings and data as they are.\n"
             "  3. Start the node. `" +
             ClusterCommand(arguments.node, arguments.keys, "upgrade") +
             "` then shows the next step.\n";
    case UpgradeStep::kStepDown:
      return "Next: let " + name +
             " step down. It is the leader, and the last member to upgrade.\n" +
             SignedCommandText(arguments, "step-down");
    case UpgradeStep::kActivate:
      return fmt::format(
          "Next: activate rules {}, once you are sure that no node needs a rollback.\n"
          "With open positions in contracts, read docs/reference/older-releases.md first.\n{}",
          kNewestRules, SignedCommandText(arguments, "upgrade --activate"));
    case UpgradeStep::kDone:
      break;
  }
  return "The upgrade is complete.\n";
}

std::string RollbackText(const std::vector<SurveyedNode>& all) {
  return std::ranges::any_of(all, FollowsNewestRules)
             ? fmt::format("Rollback: none, because rules {} are in force.\n", kNewestRules)
             : fmt::format(
                   "Rollback: until rules {} are in force, any node can be downgraded in the same "
                   "way.\n",
                   kNewestRules);
}

std::string PlanText(const ClusterArguments& arguments, const UpgradePlan& plan,
                     const std::vector<SurveyedNode>& all) {
  return fmt::format("{}\n{} of {} members have this program: version {}, rules 0 to {}.\n{}{}",
                     MemberTable(all), plan.replaced, all.size(), kProgramVersion, kNewestRules,
                     StepText(arguments, plan, all), RollbackText(all));
}

std::string PlanJson(const UpgradePlan& plan, const std::vector<SurveyedNode>& all) {
  constexpr const char* kSteps[] = {"AWAIT_MEMBER", "AWAIT_LEADER", "REPLACE",
                                    "STEP_DOWN",    "ACTIVATE",     "DONE"};
  return fmt::format(
      "{{\"step\":\"{}\",\"member\":{},\"members\":{},\"replaced\":{},\"newestRules\":{}}}\n",
      kSteps[static_cast<std::size_t>(plan.step)], plan.member, all.size(), plan.replaced,
      kNewestRules);
}

// ---- actions ----

// Asks the leader to activate the rules, and waits until they are in force on all running members.
int Activate(const ClusterArguments& arguments, std::vector<SurveyedNode>& all) {
  if (const SurveyedNode* const leader = LeaderOf(all);
      leader != nullptr && !HasProgram(*leader->status, kThisProgram)) {
    return FailCommand(
        "cluster",
        fmt::format("the rules cannot be activated yet: member {} at {} is the leader and runs a "
                    "different version",
                    leader->addresses.id, leader->addresses.rest));
  }
  RestParameters parameters;
  parameters.Add("rules", static_cast<std::uint64_t>(kNewestRules));
  const auto are_in_force = [](const auto& members, const NodeStatus& /*asked*/, bool /*agreed*/) {
    return LeaderOf(members) != nullptr && std::ranges::all_of(members, [](const auto& seen) {
             return !seen.status || FollowsNewestRules(seen);
           });
  };
  return SendWatchedAction(arguments, all, {routes::kActivateRules, parameters, are_in_force});
}

void Show(const ClusterArguments& arguments, const UpgradePlan& plan,
          const std::vector<SurveyedNode>& all) {
  const std::string text = arguments.json ? PlanJson(plan, all) : PlanText(arguments, plan, all);
  std::fputs(text.c_str(), stdout);
  std::fflush(stdout);
}

// Prints each change until all members run this version. Makes the leader step down when it is the
// last member left to upgrade.
int Follow(const ClusterArguments& arguments, std::vector<SurveyedNode>& all) {
  std::string shown;
  for (;;) {
    const UpgradePlan plan = BuildPlan(all);
    if (const std::string text = PlanText(arguments, plan, all); text != shown) {
      std::fputs(shown.empty() || arguments.json ? "" : "\n", stdout);
      Show(arguments, plan, all);
      shown = text;
    }
    if (plan.step == UpgradeStep::kActivate || plan.step == UpgradeStep::kDone) {
      return 0;
    }
    if (plan.step == UpgradeStep::kStepDown) {
      if (const int failed = SendStepDown(arguments, all); failed != 0) {
        return failed;
      }
    }
    std::this_thread::sleep_for(kPollInterval);
    // Query each node directly, because any of them may be down.
    for (SurveyedNode& seen : all) {
      seen = QueryNode(seen.addresses);
    }
  }
}

int Upgrade(const ClusterArguments& arguments, const UpgradeArguments& options) {
  std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  if (all.empty()) {
    return kExitFailed;
  }
  if (options.follow) {
    if (const int failed = Follow(arguments, all); failed != 0) {
      return failed;
    }
  }
  if (options.activate) {
    if (const int failed = Activate(arguments, all); failed != 0) {
      return failed;
    }
  }
  if (options.activate || !options.follow) {
    Show(arguments, BuildPlan(all), all);
  }
  return 0;
}

}  // namespace

void AddUpgradeCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code) {
  auto options = std::make_shared<UpgradeArguments>();
  CLI::App& command =
      *cluster
           .add_subcommand(
               "upgrade",
               "Show the progress and the next step of a rolling upgrade to this version")
           ->fallthrough();
  command.add_flag("--follow", options->follow,
                   "Show each change until all nodes run this version; the leader steps down when "
                   "it is the last one left");
  command.add_flag("--activate", options->activate,
                   "Activate the newest rules; this rules out a rollback to an older version");
  command.final_callback(
      [arguments, options, &exit_code] { exit_code = Upgrade(*arguments, *options); });
}

}  // namespace lockstep
