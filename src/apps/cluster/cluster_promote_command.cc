#include "apps/cluster/cluster_promote_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <memory>
#include <string>

#include "admin/api/admin_client.h"
#include "admin/api/admin_route.h"
#include "apps/common/command_error.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/config/member_addresses.h"
#include "node/promotion/fence.h"
#include "node/promotion/promotion.h"
#include "node/services/member_key.h"

namespace lockstep {
namespace {

struct PromoteArguments {
  std::string config;
  PromotionOptions options;
};

// These commands call the members as the node with these settings would.
Status AdoptNodeSettings(const std::string& path, ExchangeConfig& config) {
  LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(path, config));
  return config.trusted_ca.empty() ? Status::Ok() : TrustOnly(config.trusted_ca);
}

int RunPromote(const PromoteArguments& arguments, bool as_json) {
  ExchangeConfig config;
  if (const Status status = AdoptNodeSettings(arguments.config, config); !status.ok()) {
    return FailCommand("cluster", status);
  }
  const auto record = Promote(config, arguments.options);
  if (!record) {
    return FailCommand("cluster", record.error());
  }
  if (as_json) {
    fmt::print("{}\n", record->report_json);
  } else if (record->seed.empty()) {
    fmt::print(
        "{}Start the node with the same settings. It is now a cluster of one member at {}.\n",
        record->report, config.standby->rest);
  } else {
    fmt::print(
        "{}Restore {} on the other new members. List them and this node in each one's settings, "
        "then start all.\n",
        record->report, record->seed);
  }
  return 0;
}

// Returns what the member does from now on.
Result<const char*> WaiveLeaseAt(const FenceChannel& channel, const std::string& address) {
  auto response = channel.SendToAll({address}, {}).front();
  if (response && !response->fence && !response->waiver_token.empty()) {
    response = channel.SendToAll({address}, {.waiver_token = response->waiver_token}).front();
  }
  if (!response || response->fence) {
    return Error(StatusCode::kUnavailable, response ? "it is fenced: the standby has been promoted"
                                                    : response.error().message());
  }
  if (!response->waiver_token.empty()) {
    return Error(StatusCode::kIoError, "it could not store the waiver");
  }
  return response->is_waived ? "needs no lease until the standby responds again" : "uses no lease";
}

int RunWaiveLease(const std::string& config_path) {
  ExchangeConfig config;
  if (const Status status = AdoptNodeSettings(config_path, config); !status.ok()) {
    return FailCommand("cluster", status);
  }
  if (!config.standby) {
    return FailCommand("cluster", config_path + " has no [standby]", kExitBadInput);
  }
  const auto channel = FenceChannel::Open(config);
  if (!channel) {
    return FailCommand("cluster", channel.error());
  }
  int exit_code = 0;
  for (const ClusterMember& member : config.members) {
    if (const auto outcome = WaiveLeaseAt(*channel, PeerAddressOf(member))) {
      fmt::print("member {} {}\n", member.id, *outcome);
    } else {
      PrintError("cluster", fmt::format("member {}: {}", member.id, outcome.error().message()));
      exit_code = kExitFailed;
    }
  }
  return exit_code;
}

int RunWaiveOffsite(const std::string& config_path) {
  ExchangeConfig config;
  if (const Status status = AdoptNodeSettings(config_path, config); !status.ok()) {
    return FailCommand("cluster", status);
  }
  if (!config.standby && config.offsite_store.empty()) {
    return FailCommand("cluster", config_path + " has no [standby] and no offsite_store",
                       kExitBadInput);
  }
  const auto credentials = MemberCredentials(config);
  if (!credentials) {
    return FailCommand("cluster", credentials.error());
  }
  int exit_code = 0;
  for (const ClusterMember& member : config.members) {
    const auto response =
        AdminClient({PeerAddressOf(member)}, *credentials).Send(routes::kWaiveOffsite);
    if (response && response->ok()) {
      fmt::print("member {} pays without the second site until that site has caught up\n",
                 member.id);
    } else {
      PrintError("cluster", fmt::format("member {}: {}", member.id,
                                        response ? response->body : response.error().message()));
      exit_code = kExitFailed;
    }
  }
  return exit_code;
}

}  // namespace

void AddPromoteCommands(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                        int& exit_code) {
  const auto own = std::make_shared<PromoteArguments>();
  CLI::App& promote =
      *cluster
           .add_subcommand("promote", "Make a cluster of a stopped standby, and fence the old one")
           ->fallthrough();
  promote.add_option("--config", own->config, "Settings of the standby")->required();
  promote.add_option("--seed", own->options.seed,
                     "New directory for a seed from which more members start; default: one member");
  promote.add_flag("--force", own->options.force,
                   "Go on even if the old cluster responds but cannot be fenced or drained");
  promote.add_flag("--planned", own->options.is_planned, "Stop rather than lose an order")
      ->excludes("--force");
  promote.add_option("--s3-settings", own->options.s3_settings,
                     "File with the AWS_* variables for offsite_store; default: the environment");
  promote.final_callback(
      [own, arguments, &exit_code] { exit_code = RunPromote(*own, arguments->json); });

  CLI::App& waive =
      *cluster
           .add_subcommand("waive-lease", "Take orders again without the lease of a dead standby")
           ->fallthrough();
  waive.add_option("--config", own->config, "Settings of a member")->required();
  waive.final_callback([own, &exit_code] { exit_code = RunWaiveLease(own->config); });

  CLI::App& offsite =
      *cluster
           .add_subcommand("waive-offsite",
                           "Move money again without waiting for a dead second site")
           ->fallthrough();
  offsite.add_option("--config", own->config, "Settings of a member")->required();
  offsite.final_callback([own, &exit_code] { exit_code = RunWaiveOffsite(own->config); });
}

}  // namespace lockstep
