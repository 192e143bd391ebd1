#include "apps/cluster/cluster_recover_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "admin/api/admin_route.h"
#include "apps/cluster/cluster_action.h"
#include "apps/common/all_nodes.h"
#include "apps/common/command_error.h"
#include "base/exit_codes.h"
#include "base/log_state.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_identity.h"

namespace lockstep {
namespace {

struct RecoverySurvey {
  std::vector<const SurveyedNode*> present;
  std::vector<std::int32_t> missing;
  bool has_doubt = false;
  LastEntry best{};
};

RecoverySurvey PrintLogs(const std::vector<SurveyedNode>& all) {
  RecoverySurvey survey;
  fmt::print("member  address                 term     log ends at\n");
  for (const SurveyedNode& seen : all) {
    fmt::print("{:>6}  {:<21}  ", seen.addresses.id, seen.addresses.rest);
    if (!seen.status || !seen.status->log) {
      fmt::print("{}\n", seen.status ? "does not report its log" : seen.trouble);
      survey.missing.push_back(seen.addresses.id);
      continue;
    }
    const LastEntry& end = seen.status->log->end;
    const std::string& doubt = seen.status->log_doubt;
    fmt::print("{:>5}  {:>14}  {}\n", end.term, end.position,
               doubt.empty() ? "whole" : "in doubt: " + doubt);
    survey.present.push_back(&seen);
    survey.has_doubt = survey.has_doubt || !doubt.empty();
    survey.best = std::max(survey.best, end);
  }
  return survey;
}

int RecoverCluster(const ClusterArguments& arguments, bool accepts_loss) {
  const std::vector<SurveyedNode> all = QueryAllNodes(arguments.node);
  if (all.empty()) {
    return kExitFailed;
  }
  const RecoverySurvey survey = PrintLogs(all);
  if (survey.present.size() <= all.size() / 2) {
    return FailCommand(
        "cluster",
        "a majority of nodes must run: start the lost ones, with empty disks if necessary");
  }
  if (LeaderOf(all) != nullptr || survey.missing.empty() || !survey.has_doubt) {
    fmt::print("\nNo member needs to be given up.\n");
    return 0;
  }
  const std::string members = fmt::format("{}", fmt::join(survey.missing, " and "));
  fmt::print(
      "\nThe cluster waits for member {}. If it continues regardless, {}.\n", members,
      survey.best.term < 0
          ? std::string("it opens an EMPTY market")
          : fmt::format("everything after position {} of term {} is LOST: orders, trades and "
                        "deposits that only a missing member has recorded",
                        survey.best.position, survey.best.term));
  fmt::print(
      "A member that was given up can rejoin only after a reseed.\n"
      "The nodes will restart, suspend withdrawals and reset FIX sessions: see "
      "docs/recover/backup.md.\n");
  if (!accepts_loss) {
    fmt::print("Nothing was changed. To continue, add --accept-loss.\n");
    return kExitFailed;
  }
  const std::string id = NewClusterId();
  int outcome = 0;
  for (const SurveyedNode* seen : survey.present) {
    RestParameters parameters;
    parameters.Add("without", fmt::format("{}", fmt::join(survey.missing, ",")));
    parameters.Add("clusterId", id);
    outcome = std::max(
        outcome, SendNodeAction(arguments, seen->addresses.rest, routes::kRecover, parameters));
  }
  return outcome;
}

}  // namespace

void AddRecoverCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code) {
  auto accepts_loss = std::make_shared<bool>(false);
  CLI::App& recover = *cluster.add_subcommand(
      "recover",
      "Show which members the cluster is waiting for, and what would be lost without them");
  recover.add_flag("--accept-loss", *accepts_loss, "Continue without these members");
  recover.fallthrough()->final_callback([arguments, accepts_loss, &exit_code] {
    exit_code = RecoverCluster(*arguments, *accepts_loss);
  });
}

}  // namespace lockstep
