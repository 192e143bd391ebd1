#include "apps/cluster/cluster_upgrade_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "apps/cluster/cluster_action.h"
#include "apps/common/exit_codes.h"
#include "base/program_version.h"
#include "client/rest/rest_request.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/upgrade_plan.h"

namespace lockstep {
namespace {

constexpr NewProgram kThisProgram = {.version = kProgramVersion, .newest_rules = kNewestRules};
constexpr std::chrono::milliseconds kLookEvery{500};
// Enough for all members to execute the entry that activates the rules.
constexpr int kLooksAfterActivation = 40;

struct UpgradeArguments {
  bool follow = false;
  bool activate = false;
};

bool FollowsNewestRules(const SeenNode& seen) {
  return seen.status && seen.status->rules >= kNewestRules;
}

UpgradePlan PlanOf(const std::vector<SeenNode>& all) {
  std::vector<UpgradingMember> members;
  members.reserve(all.size());
  for (const SeenNode& seen : all) {
    members.push_back({.id = seen.addresses.id, .status = seen.status ? &*seen.status : nullptr});
  }
  return PlanUpgrade(members, kThisProgram);
}

// ---- text ----

std::string TableOf(const std::vector<SeenNode>& all) {
  std::string text = "member  address                role       version  knows rules  in force\n";
  for (const SeenNode& seen : all) {
    if (!seen.status) {
      text +=
          fmt::format("{:>6}  {:<21}  {}\n", seen.addresses.id, seen.addresses.rest, seen.trouble);
      continue;
    }
    const NodeStatus& status = *seen.status;
    const std::string known =
        status.newest_rules == 0 ? "0" : fmt::format("0 to {}", status.newest_rules);
    text += fmt::format("{:>6}  {:<21}  {:<9}  {:<7}  {:>11}  {:>8}\n", seen.addresses.id,
                        seen.addresses.rest, status.takes_commands ? "LEADER" : status.role,
                        status.version.empty() ? "older" : status.version, known, status.rules);
  }
  return text;
}

std::string TextOfStep(const UpgradePlan& plan, const std::vector<SeenNode>& all) {
  const auto seen = std::ranges::find_if(
      all, [&plan](const SeenNode& node) { return node.addresses.id == plan.member; });
  const std::string address = seen == all.end() ? std::string() : seen->addresses.rest;
  const std::string name = fmt::format("member {} at {}", plan.member, address);
  switch (plan.step) {
    case UpgradeStep::kAwaitMember:
      return "Next: wait until " + name +
             " serves again and has caught up. Stop no other node meanwhile.\n";
    case UpgradeStep::kAwaitLeader:
      return "Next: wait until a node takes orders. Stop no node meanwhile.\n";
    case UpgradeStep::kReplace:
      return "Next: replace the program of " + name +
             ".\n"
             "  1. Stop the node with SIGTERM, and wait until its process has ended.\n"
             "  2. Install the new program. Leave settings and data as they are.\n"
             "  3. Start the node. `lockstep cluster upgrade` then shows the next step.\n";
    case UpgradeStep::kStepDown:
      return "Next: let " + name +
             " step down. It leads, and is the last member with another program.\n"
             "  lockstep cluster --node " +
             address + " step-down\n";
    case UpgradeStep::kActivate:
      return fmt::format(
          "Next: activate rules {}, once you are sure that no node must go back.\n"
          "With open positions in contracts, read docs/solvency.md first.\n"
          "  lockstep cluster --node {} upgrade --activate\n",
          kNewestRules, all.front().addresses.rest);
    case UpgradeStep::kDone:
      break;
  }
  return "The upgrade is complete.\n";
}

std::string TextOfWayBack(const std::vector<SeenNode>& all) {
  return std::ranges::any_of(all, FollowsNewestRules)
             ? fmt::format("Way back: none, because rules {} are in force.\n", kNewestRules)
             : fmt::format(
                   "Way back: until rules {} are in force, any node can get its former program "
                   "again, in the same way.\n",
                   kNewestRules);
}

std::string TextOf(const UpgradePlan& plan, const std::vector<SeenNode>& all) {
  return fmt::format("{}\n{} of {} members have this program: version {}, rules 0 to {}.\n{}{}",
                     TableOf(all), plan.replaced, all.size(), kProgramVersion, kNewestRules,
                     TextOfStep(plan, all), TextOfWayBack(all));
}

std::string JsonOf(const UpgradePlan& plan, const std::vector<SeenNode>& all) {
  constexpr const char* kSteps[] = {"AWAIT_MEMBER", "AWAIT_LEADER", "REPLACE",
                                    "STEP_DOWN",    "ACTIVATE",     "DONE"};
  return fmt::format(
      "{{\"step\":\"{}\",\"member\":{},\"members\":{},\"replaced\":{},\"newestRules\":{}}}\n",
      kSteps[static_cast<std::size_t>(plan.step)], plan.member, all.size(), plan.replaced,
      kNewestRules);
}

// ---- acts ----

// Lets the leader activate the rules, and waits until all members follow them.
int Activate(const ClusterArguments& arguments, const SeenNode* leader) {
  if (leader == nullptr) {
    ComplainOfCluster("no node accepts commands now");
    return kExitFailed;
  }
  if (!HasProgram(*leader->status, kThisProgram)) {
    ComplainOfCluster(fmt::format(
        "the rules cannot be activated yet: member {} at {} leads and has another program",
        leader->addresses.id, leader->addresses.rest));
    return kExitFailed;
  }
  RestParameters parameters;
  parameters.Add("rules", static_cast<std::uint64_t>(kNewestRules));
  const int refused =
      ActOnNode(arguments, leader->addresses.rest, "/cluster/v1/rules", std::move(parameters));
  for (int looks = 0; refused == 0 && looks < kLooksAfterActivation; ++looks) {
    if (std::ranges::all_of(AskAllNodes(leader->addresses.rest), FollowsNewestRules)) {
      return 0;
    }
    std::this_thread::sleep_for(kLookEvery);
  }
  if (refused == 0) {
    ComplainOfCluster("not all members have reported the new rules yet: ask again");
  }
  return refused == 0 ? kExitFailed : refused;
}

void Show(const ClusterArguments& arguments, const UpgradePlan& plan,
          const std::vector<SeenNode>& all) {
  const std::string text = arguments.json ? JsonOf(plan, all) : TextOf(plan, all);
  std::fputs(text.c_str(), stdout);
  std::fflush(stdout);
}

// Shows each change until all members have this program. The leader steps down when it is the last
// one without it.
int Follow(const ClusterArguments& arguments, std::vector<SeenNode>& all) {
  std::string shown;
  for (bool was_refused = false;;) {
    const UpgradePlan plan = PlanOf(all);
    if (const std::string text = TextOf(plan, all); text != shown) {
      std::fputs(shown.empty() || arguments.json ? "" : "\n", stdout);
      Show(arguments, plan, all);
      shown = text;
    }
    if (plan.step == UpgradeStep::kActivate || plan.step == UpgradeStep::kDone) {
      return 0;
    }
    if (plan.step == UpgradeStep::kStepDown) {
      const int refused =
          ActOnNode(arguments, LeaderOf(all)->addresses.rest, "/cluster/v1/step-down", {});
      // Another node may have become the leader since the last look.
      if (refused != 0 && was_refused) {
        return refused;
      }
      was_refused = refused != 0;
    }
    std::this_thread::sleep_for(kLookEvery);
    // Any of the nodes may be away.
    for (SeenNode& seen : all) {
      seen = AskNode(seen.addresses);
    }
  }
}

int Upgrade(const ClusterArguments& arguments, const UpgradeArguments& own) {
  std::vector<SeenNode> all = AskAllNodes(arguments.node);
  if (all.empty()) {
    return kExitFailed;
  }
  if (own.follow) {
    if (const int failed = Follow(arguments, all); failed != 0) {
      return failed;
    }
  }
  if (own.activate) {
    if (const int failed = Activate(arguments, LeaderOf(all)); failed != 0) {
      return failed;
    }
    all = AskAllNodes(arguments.node);
  }
  if (own.activate || !own.follow) {
    Show(arguments, PlanOf(all), all);
  }
  return 0;
}

}  // namespace

void AddUpgradeCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code) {
  auto own = std::make_shared<UpgradeArguments>();
  CLI::App& command = *cluster
                           .add_subcommand("upgrade",
                                           "Show how to give all nodes this program without a "
                                           "stop, and what is the next step")
                           ->fallthrough();
  command.add_flag("--follow", own->follow,
                   "Show each change until all nodes have this program; the leader steps down when "
                   "only its node is left");
  command.add_flag(
      "--activate", own->activate,
      "Let the log follow the newest rules; no older program can come back afterwards");
  command.final_callback([arguments, own, &exit_code] { exit_code = Upgrade(*arguments, *own); });
}

}  // namespace lockstep
