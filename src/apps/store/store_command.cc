#include "apps/store/store_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <system_error>
#include <utility>

#include "apps/common/http_options.h"
#include "apps/store/continuous_backup.h"
#include "apps/store/store_arguments.h"
#include "apps/store/store_replay.h"
#include "apps/store/store_restore.h"
#include "base/crc32c.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "node/config/exchange_config.h"
#include "recovery/backup/store/store_catalog.h"

namespace lockstep {
namespace {

// The unit is required: `--keep 30` must not mean seconds to the program and days to its user.
CLI::Option* AddPeriodOption(CLI::App& command, const char* name, std::int64_t& ns,
                             const char* help) {
  const auto parse = [name, &ns](const std::string& text) {
    constexpr std::int64_t kMaxPeriodNs = 36'500 * kNsPerDay;
    const auto count = LeadingNumber<std::int64_t>(text);
    for (const auto& [unit, unit_ns] :
         {std::pair("ms", kNsPerMs), std::pair("s", kNsPerSecond), std::pair("m", kNsPerMinute),
          std::pair("h", kNsPerHour), std::pair("d", kNsPerDay)}) {
      if (count > 0 && count <= kMaxPeriodNs / unit_ns && text == std::to_string(count) + unit) {
        ns = count * unit_ns;
        return;
      }
    }
    throw CLI::ValidationError(name, "write a duration such as 500ms, 5s, 10m, 6h or 30d");
  };
  return command.add_option_function<std::string>(name, parse, help)->type_name("DURATION");
}

// An unset shell variable must not select a default, such as the end of the log.
std::string RejectEmptyValue(const std::string& text) {
  return text.empty() ? "the value is empty" : "";
}

Status WithStoreCatalog(const StoreArguments& arguments,
                        Status (*run)(const StoreReplaySource&, const StoreArguments&)) {
  ExchangeConfig config;
  if (!arguments.config.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(arguments.config, config));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto access, StoreAccessOf(arguments));
  access.is_patient = run != ShowStoreStatus;
  if (!arguments.seed.empty()) {
    access.downloads = fmt::format(
        "{}.downloads-{:08x}", arguments.seed.substr(0, arguments.seed.find_last_not_of('/') + 1),
        Crc32c(AsBytes(arguments.location)));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto store, OpenObjectStore(access));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto catalog, ReadStoreCatalog(*store));
  Status status = run({.store = *store, .catalog = catalog, .limits = config.engine}, arguments);
  // Only an interrupted restore keeps its downloads: a damaged one must be fetched again.
  if (std::error_code ignored;
      status.code() != StatusCode::kUnavailable && status.code() != StatusCode::kIoError) {
    std::filesystem::remove_all(access.downloads, ignored);
  }
  return status;
}

}  // namespace

void AddStoreCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                     int& exit_code) {
  CLI::App& store = *cluster.add_subcommand(
      "store", "Back up continuously to a directory or S3, and restore to a chosen time");
  store.fallthrough()->require_subcommand(1);
  const auto options = std::make_shared<StoreArguments>();
  const auto add = [&](const char* name, const char* help,
                       std::function<Status()> run) -> CLI::App& {
    CLI::App& command = *store.add_subcommand(name, help)->fallthrough();
    command.add_option("STORE", options->location, "A directory, or s3://BUCKET/PREFIX")
        ->required();
    command
        .add_option("--s3-settings", options->s3_settings,
                    "File that sets AWS_ENDPOINT_URL, AWS_REGION, AWS_ACCESS_KEY_ID and "
                    "AWS_SECRET_ACCESS_KEY; default: the environment")
        ->envname("LOCKSTEP_S3_SETTINGS");
    command.add_option("--key", options->key,
                       "File with the store's encryption key; default: backup_key in --config");
    return *command.final_callback(
        [run = std::move(run), &exit_code] { exit_code = ReportStoreOutcome(run()); });
  };

  CLI::App& backup = add("backup", "Copy the log and periodic base backups until SIGTERM",
                         [=] { return RunContinuousBackup(*arguments, *options); });
  backup.add_option("--work", options->work, "Directory with room for a snapshot and the history")
      ->required()
      ->check(RejectEmptyValue);
  backup.add_option("--config", options->config,
                    "Settings of a node on this machine; replaces --node and --keys");
  backup.add_option("--listen", options->listen, "HTTP address:port for /metrics; default: none");
  AddParsedOption<InternalAddresses>(
      backup, "--internal-addresses", options->internal_addresses,
      "Comma-separated addresses and networks that may read /metrics; default: *, all");
  AddPeriodOption(backup, "--log-every", options->log_interval_ns,
                  "Time between uploads of the log; default: 5s");
  AddPeriodOption(backup, "--base-every", options->base_interval_ns,
                  "Time between base backups; default: 1d");
  AddPeriodOption(backup, "--check-every", options->check_interval_ns,
                  "Time between attempts to read the store back; default: 10m");
  CLI::Option* const keep = AddPeriodOption(backup, "--keep", options->keep_ns,
                                            "How far back a restore must reach; default: 7d");
  backup.add_flag_callback(
            "--keep-all", [options] { options->keep_ns = 0; }, "Remove nothing")
      ->excludes(keep);

  CLI::App& status = add("status", "Show what can be restored; exit code 1: a gap, or too old",
                         [=] { return WithStoreCatalog(*options, ShowStoreStatus); });
  AddPeriodOption(status, "--max-age", options->max_age_ns, "Fail if the backup is older");

  CLI::App& restore = add("restore", "Write the state at a moment as a seed for `cluster restore`",
                          [=] { return WithStoreCatalog(*options, RestoreFromStore); });
  restore.add_option("DIR", options->seed, "New directory for the seed")->required();
  restore
      .add_option("--at", options->at,
                  "A log position, or a time such as 2026-05-01T12:00:00Z; default: the end")
      ->check(RejectEmptyValue);

  CLI::App& verify = add("verify", "Restore the backup, and compare its digests with the cluster's",
                         [=] { return WithStoreCatalog(*options, VerifyStore); });
  verify.add_option("--work", options->work, "Directory for the restored data; default: /var/tmp");
  verify.add_flag("--newest", options->only_newest, "Only the newest base backup and its log");
  for (CLI::App* const command : {&restore, &verify}) {
    command->add_option("--config", options->config,
                        "Settings of a node, for [engine] and backup_key");
  }
}

}  // namespace lockstep
