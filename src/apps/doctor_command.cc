// lockstep doctor: checks a machine or a cluster before it goes live, and recommends changes. See
// docs/operations.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <iterator>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "apps/common/exit_codes.h"
#include "apps/common/subcommands.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/machine_checks.h"

namespace lockstep {
namespace {

struct DoctorArguments {
  std::string config_path;
  std::string data_directory;
  std::string node;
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
    std::fprintf(stderr, "doctor: %s\n", status.message().c_str());
    return kExitBadInput;
  }
  if (!arguments.data_directory.empty()) {
    config.data_directory = arguments.data_directory;
  }
  if (config.data_directory.empty()) {
    std::fputs("doctor: no data directory: --data or [exchange] data\n", stderr);
    return kExitBadInput;
  }
  std::vector<MachineCheck> checks = CheckMachine(config);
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
  std::vector<SurveyedNode> nodes = QueryAllNodes(node);
  if (nodes.empty()) {  // a standalone exchange lists no members
    SurveyedNode standalone = QueryNode({.id = 0, .rest = node, .sbe = {}});
    if (standalone.status) {
      nodes.push_back(std::move(standalone));
    }
  }
  return nodes.empty() ? kExitFailed : ReportChecks(CheckCluster(nodes, true));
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
      .add_option("--data", arguments->data_directory,
                  "Data directory, if it is not in the settings")
      ->needs(config);
  doctor.callback([arguments, &exit_code] {
    exit_code = arguments->node.empty() ? CheckBeforeStart(*arguments)
                                        : CheckRunningCluster(arguments->node);
  });
}

}  // namespace lockstep
