// lockstep doctor: checks a machine or a cluster before it goes live, and recommends changes. See
// docs/operate/operations.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "apps/common/all_nodes.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "base/os/shell_command.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/doctor/file_checks.h"
#include "node/doctor/link_checks.h"
#include "node/doctor/machine_checks.h"
#include "node/doctor/owner_checks.h"

namespace lockstep {
namespace {

struct DoctorArguments {
  std::string config_path;
  std::string data_directory;
  std::string node;
  std::string user;
};

const char* OutcomeLabel(CheckOutcome outcome) {
  switch (outcome) {
    case CheckOutcome::kGood:
      break;
    case CheckOutcome::kAdvice:
      return "advice";
    case CheckOutcome::kFault:
      return "FAULT";
  }
  return "ok";
}

int ReportChecks(const std::vector<MachineCheck>& checks) {
  for (const MachineCheck& check : checks) {
    fmt::print("{:<7} {:<15} {}\n", OutcomeLabel(check.outcome), check.subject, check.text);
  }
  const auto faults = std::ranges::count(checks, CheckOutcome::kFault, &MachineCheck::outcome);
  const auto advice = std::ranges::count(checks, CheckOutcome::kAdvice, &MachineCheck::outcome);
  fmt::print("\n{} checks: {} faults, {} with advice\n", checks.size(), faults, advice);
  return faults == 0 ? 0 : kExitFailed;
}

int CheckBeforeStart(const DoctorArguments& arguments) {
  ExchangeConfig config;
  if (Status status = ReadConfigFile(arguments.config_path, config); !status.ok()) {
    return FailCommand("doctor", status.message(), kExitBadInput);
  }
  if (!arguments.data_directory.empty()) {
    config.data_directory = arguments.data_directory;
  }
  if (config.data_directory.empty()) {
    return FailCommand("doctor", "no data directory: --data or [exchange] data", kExitBadInput);
  }
  auto files = CheckFileAccess(config, arguments.config_path, arguments.user);
  if (!files) {
    return FailCommand("doctor", files.error().message(), kExitBadInput);
  }
  std::vector<MachineCheck> checks = CheckMachine(config);
  std::ranges::move(*files, std::back_inserter(checks));
  std::ranges::move(CheckMemberLinks(config), std::back_inserter(checks));
  if (!config.trusted_ca.empty() && SameOption("--ca").empty()) {
    if (const Status trusted = TrustOnly(config.trusted_ca); !trusted.ok()) {
      checks.push_back(
          {.outcome = CheckOutcome::kFault, .subject = "certificate", .text = trusted.message()});
    }
  }
  std::ranges::move(CheckAccountOwners(config), std::back_inserter(checks));
  std::vector<SurveyedNode> others;
  for (const MemberAddresses& member : MembersOf(config, false)) {
    others.push_back(QueryNode(member));
  }
  // The other members may be started later.
  if (std::ranges::any_of(others,
                          [](const SurveyedNode& seen) { return seen.status.has_value(); })) {
    std::ranges::move(CheckCluster(others, false), std::back_inserter(checks));
  }
  return ReportChecks(checks);
}

int CheckRunningCluster(const std::string& node) {
  const SurveyedNode named = QueryNode({.id = 0, .rest = node, .sbe = {}});
  const bool is_standalone = named.status && named.status->members.empty();
  const std::vector<SurveyedNode> nodes = is_standalone ? std::vector{named} : QueryAllNodes(node);
  if (nodes.empty()) {
    return kExitFailed;
  }
  std::vector<MachineCheck> checks = CheckCluster(nodes, true);
  std::ranges::move(CheckMemberLinks(nodes), std::back_inserter(checks));
  return ReportChecks(checks);
}

}  // namespace

void AddDoctorCommand(CLI::App& root, int& exit_code) {
  auto arguments = std::make_shared<DoctorArguments>();
  CLI::App& doctor = *root.add_subcommand(
      "doctor",
      "Check a machine or a cluster before it goes live; exit code 1: something is wrong");
  auto* const what = doctor.add_option_group("what");
  auto* const config =
      what->add_option("--config", arguments->config_path,
                       "Settings of an exchange or a node that is not running yet");
  what->add_option("--node", arguments->node, "HTTP address:port of any node of a running cluster");
  what->require_option(1);
  doctor
      .add_option_function<std::string>(
          "--keys", &UseKeysForStatus,
          "File with an operator's key, to read the nodes' status; default: the environment")
      ->check(CLI::ExistingFile);
  doctor
      .add_option("--data", arguments->data_directory,
                  "Data directory, if it is not in the settings")
      ->needs(config);
  doctor
      .add_option(
          "--user", arguments->user,
          "The service's user, if root runs the check; default: the owner of the data directory")
      ->needs(config);
  doctor.callback([arguments, &exit_code] {
    exit_code = arguments->node.empty() ? CheckBeforeStart(*arguments)
                                        : CheckRunningCluster(arguments->node);
  });
}

}  // namespace lockstep
