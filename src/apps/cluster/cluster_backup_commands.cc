#include "apps/cluster/cluster_backup_commands.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <functional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "apps/common/all_nodes.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "apps/common/progress_bar.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/os/data_directory.h"
#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "base/os/shell_command.h"
#include "base/status.h"
#include "engine/matching_engine.h"
#include "engine/state/record_table.h"
#include "engine/state/record_terms.h"
#include "net/tls/trust.h"
#include "node/config/exchange_config.h"
#include "node/recovery/rollback.h"
#include "protocol/rules.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/restore.h"
#include "recovery/replay/seed_builder.h"
#include "sequencer/directory_lock.h"
#include "services/auth/auth_service.h"
#include "services/store/sqlite_store.h"
#include "services/store/store_move.h"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

constexpr double kMebibyte = 1 << 20;
constexpr std::int64_t kLockWaitNs = 1'000'000'000;

struct BackupArguments {
  std::string directory;
  std::string config;
  std::string data_directory;  // overrides the settings
  std::string journal;
  bool replace = false;
};

std::string Describe(const BackupManifest& manifest) {
  return fmt::format("position {}, {} files, {:.1f} MiB", manifest.position, manifest.files.size(),
                     static_cast<double>(manifest.TotalBytes()) / kMebibyte);
}

// Picks the most up-to-date serving follower, so that the leader is not disturbed. Falls back to
// the leader.
const SurveyedNode* ChooseDonor(const std::vector<SurveyedNode>& all) {
  const auto score = [](const SurveyedNode& seen) -> std::int64_t {
    if (!seen.status || seen.status->phase != NodePhase::kServing) {
      return -1;
    }
    return seen.status->takes_commands ? 0 : 1 + seen.status->applied;
  };
  const auto best = std::ranges::max_element(all, {}, score);
  return best == all.end() || score(*best) < 0 ? nullptr : &*best;
}

// Copies the best donor's data into `directory`, and prints which node that is.
Result<BackupManifest> FetchFromDonor(const std::vector<SurveyedNode>& all, const std::string& keys,
                                      const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto credentials, FindOperatorKey(keys));
  const SurveyedNode* const donor = ChooseDonor(all);
  if (donor == nullptr) {
    std::string text = all.empty() ? "the cluster has no other member: restore a backup instead"
                                   : "no node is serving now";
    for (const SurveyedNode& seen : all) {
      text += fmt::format("\n  member {} at {}: {}", seen.addresses.id, seen.addresses.rest,
                          seen.status ? PhaseName(seen.status->phase) : seen.trouble);
    }
    return Error(StatusCode::kUnavailable, text);
  }
  fmt::print("copying member {} at {}\n", donor->status->member, donor->addresses.rest);
  std::fflush(stdout);
  ProgressBar bar;
  return BackupClient(donor->addresses.HttpAddress(), std::move(credentials))
      .Fetch(directory, [&bar](std::int64_t done, std::int64_t total) {
        bar.Update(
            static_cast<double>(done) / static_cast<double>(std::max<std::int64_t>(total, 1)),
            static_cast<std::uint64_t>(done));
      });
}

// ---- backup ----

// Calls `fill` to write a backup into a new directory. Removes the directory on error.
int CreateBackup(const std::string& directory,
                 const std::function<Result<BackupManifest>(const std::string&)>& fill) {
  std::error_code error;
  if (fs::exists(directory, error) && !fs::is_empty(directory, error)) {
    return FailCommand("cluster", directory + " exists and is not empty", kExitBadInput);
  }
  if (Status created = MakeDirectories(directory); !created.ok()) {
    return FailCommand("cluster", created);
  }
  const auto manifest = fill(directory);
  Status status = manifest ? WriteBackupManifest(directory, *manifest) : manifest.error();
  if (!status.ok()) {
    fs::remove_all(directory, error);
    return FailCommand("cluster", status);
  }
  fmt::print("{}: {}\n", directory, Describe(*manifest));
  return 0;
}

int BackUp(const ClusterArguments& cluster, const BackupArguments& arguments) {
  const SurveyedNode named = QueryNode({.id = -1, .rest = cluster.node, .sbe = {}});
  if (!named.status) {
    return FailCommand("cluster", cluster.node + ": " + named.trouble);
  }
  if (named.status->members.empty()) {
    return FailCommand("cluster",
                       cluster.node +
                           " is a standalone exchange, which serves no backups: snapshot its file "
                           "system, or stop it and copy its data directory. For online backups, "
                           "convert it to a cluster with one member (docs/recover/backup.md)");
  }
  std::vector<SurveyedNode> all = QueryAllNodes(cluster.node);
  // Through a forwarded port, only the operator's own address may lead to a node.
  if (ChooseDonor(all) == nullptr && named.status->phase == NodePhase::kServing) {
    all = {named};
  }
  return CreateBackup(arguments.directory, [&](const std::string& directory) {
    return FetchFromDonor(all, cluster.keys, directory);
  });
}

// Recovering the exchange's log writes new history files, and the seed has hard links to them.
// Gives the seed its own copies of root's files, and the originals to the exchange's user.
Status ReturnFilesToExchange(const std::string& data_directory, const std::string& seed) {
  struct stat about{};
  if (geteuid() != 0 || stat(data_directory.c_str(), &about) != 0 || about.st_uid == 0) {
    return Status::Ok();
  }
  const std::string history = data_part::kHistory.In(seed) + "/";
  for (const std::string& name : ListFiles(history).value_or(std::vector<std::string>())) {
    const std::string path = history + name;
    if (stat(path.c_str(), &about) == 0 && about.st_uid == 0 && about.st_nlink > 1) {
      if (std::error_code error; !fs::copy_file(path, path + ".copy", error)) {
        return IoError(path, "copy", error.value());
      }
      LOCKSTEP_RETURN_IF_ERROR(RenameFile(path + ".copy", path));
    }
  }
  return ChownTreeToOwner(data_directory);
}

// Copies the file of the exchange's embedded Auth service into the seed's state.
Status CarryAuthRecords(const std::string& data_directory, MatchingEngine& engine) {
  const std::string directory = data_part::kAuth.In(data_directory);
  const std::string path = directory + "/" + StorePlaceOf(AuthPlace{.directory = directory}).file;
  if (std::error_code error; !fs::exists(path, error) && !error) {
    return Status::Ok();
  }
  if (engine.Rules().number < kRulesOfRecords) {
    return {StatusCode::kInvalidArgument,
            "the Auth service's records need rules 9: activate them on the exchange first"};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, SqliteStore::Open(path));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto count,
                            CopyIntoTable(*file, engine.OpenRecords().Of(RecordService::kAuth)));
  fmt::print("the seed has {} records of the Auth service; copy {} to each of its hosts\n", count,
             data_part::kMasterKey.In(directory));
  return Status::Ok();
}

int Seed(const BackupArguments& arguments) {
  ExchangeConfig config;
  if (!arguments.config.empty()) {
    if (Status status = ReadConfigFile(arguments.config, config); !status.ok()) {
      return FailCommand("cluster", status);
    }
  }
  if (Status status = CheckAuthPlacement(config); !status.ok()) {
    return FailCommand("cluster", status);
  }
  return CreateBackup(arguments.directory, [&](const std::string& directory) {
    auto seed =
        SeedFromJournal(arguments.journal, config.engine, directory, [&](MatchingEngine& engine) {
          return config.auth.store_is_in_log ? CarryAuthRecords(arguments.journal, engine)
                                             : Status::Ok();
        });
    if (seed || seed.error().code() != StatusCode::kNotFound) {
      if (Status returned = ReturnFilesToExchange(arguments.journal, directory);
          seed && !returned.ok()) {
        seed = std::unexpected(std::move(returned));
      }
    }
    return seed;
  });
}

// ---- restore and reseed ----

// The settings of a stopped node, and the lock on its data directory.
struct StoppedNode {
  ExchangeConfig config;
  FileDescriptor lock;
};

Result<StoppedNode> LockStoppedNode(const BackupArguments& arguments) {
  StoppedNode node;
  Status status = ReadConfigFile(arguments.config, node.config);
  if (!arguments.data_directory.empty()) {
    node.config.data_directory = arguments.data_directory;
  }
  if (status.ok() && (node.config.members.empty() || node.config.data_directory.empty())) {
    status = {StatusCode::kInvalidArgument,
              arguments.config + ": not the settings of a node: [exchange] data, [cluster]"};
  }
  if (status.ok()) {
    status = MakeDataDirectory(node.config.data_directory);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  auto lock = LockDataDirectory(node.config.data_directory, SystemClock(), kLockWaitNs);
  if (!lock) {
    return Error(lock.error().code(), lock.error().message() + ": stop the node first");
  }
  node.lock = std::move(*lock);
  return node;
}

Status TrustMembers(const ExchangeConfig& config) {
  return config.trusted_ca.empty() || !SameOption("--ca").empty() ? Status::Ok()
                                                                  : TrustOnly(config.trusted_ca);
}

int PrintRestored(const ExchangeConfig& config, const BackupManifest& manifest) {
  fmt::print("{}: {}; start the node\n", config.data_directory, Describe(manifest));
  const std::string keys =
      config.key_directory.empty() ? config.data_directory : config.key_directory;
  std::error_code error;
  if (!fs::exists(data_part::kSealedKeys.In(keys), error)) {
    fmt::print(
        "there are no API keys in {}: copy keys.sealed and master.key there from another node; "
        "otherwise this node knows no keys\n",
        keys);
  }
  if (struct stat about{}; stat(config.data_directory.c_str(), &about) == 0 && about.st_uid == 0) {
    fmt::print(
        "the files belong to root: if the node runs as user lockstep, first run `chown -R "
        "lockstep: {}`\n",
        ShellWord(config.data_directory + "/"));
  }
  return 0;
}

int Restore(const BackupArguments& arguments) {
  const auto manifest = ReadBackupManifest(arguments.directory);
  if (!manifest) {
    return FailCommand("cluster", manifest.error());
  }
  const auto node = LockStoppedNode(arguments);
  if (!node) {
    return FailCommand("cluster", node.error());
  }
  const Status restored =
      RestoreMember(arguments.directory, *manifest, node->config, arguments.replace);
  return restored.ok() ? PrintRestored(node->config, *manifest) : FailCommand("cluster", restored);
}

int Reseed(const ClusterArguments& cluster, const BackupArguments& arguments) {
  const auto node = LockStoppedNode(arguments);
  if (!node) {
    return FailCommand("cluster", node.error());
  }
  if (const Status trusted = TrustMembers(node->config); !trusted.ok()) {
    return FailCommand("cluster", trusted);
  }
  const std::string& data = node->config.data_directory;
  const auto incoming = PrepareIncoming(data, arguments.replace);
  if (!incoming) {
    return FailCommand("cluster", incoming.error());
  }
  std::vector<SurveyedNode> others;
  for (const MemberAddresses& member : MembersOf(node->config, false)) {
    others.push_back(QueryNode(member));
  }
  const auto manifest = FetchFromDonor(others, cluster.keys, *incoming);
  const Status restored = manifest ? InstallBackup(data, *manifest) : manifest.error();
  if (!restored.ok()) {
    DropIncoming(data);
  }
  return restored.ok() ? PrintRestored(node->config, *manifest) : FailCommand("cluster", restored);
}

}  // namespace

void AddBackupCommands(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code) {
  const auto add = [&](const char* name, const char* help,
                       std::function<int(const BackupArguments&)> run) {
    auto options = std::make_shared<BackupArguments>();
    CLI::App& command = *cluster.add_subcommand(name, help)->fallthrough();
    command.final_callback(
        [options, run = std::move(run), &exit_code] { exit_code = run(*options); });
    return std::pair<CLI::App&, std::shared_ptr<BackupArguments>>(command, options);
  };
  const auto add_node = [](CLI::App& command, BackupArguments& options) {
    command
        .add_option("--config", options.config, "Settings of the node, which must not be running")
        ->required();
    command.add_option("--data", options.data_directory,
                       "Data directory, if it is not in the settings");
    command.add_flag("--replace", options.replace,
                     "Replace the log if the node's data directory already contains one");
  };
  const auto [backup, backup_arguments] =
      add("backup", "Copy a running node's log, snapshot and history to a new directory",
          [arguments](const BackupArguments& options) { return BackUp(*arguments, options); });
  backup.add_option("DIR", backup_arguments->directory, "New directory, or an empty one")
      ->required();
  const auto [restore, restore_arguments] =
      add("restore", "Restore a backup into the data directory of a stopped node", Restore);
  restore.add_option("DIR", restore_arguments->directory, "Directory created by `backup`")
      ->required();
  add_node(restore, *restore_arguments);
  const auto [reseed, reseed_arguments] =
      add("reseed", "Rebuild a lost node from a running member of the same cluster",
          [arguments](const BackupArguments& options) { return Reseed(*arguments, options); });
  add_node(reseed, *reseed_arguments);
  const auto [seed, seed_arguments] = add(
      "seed", "Convert a stopped standalone exchange into a backup that can start a cluster", Seed);
  seed.add_option("--from-journal", seed_arguments->journal,
                  "Data directory of `lockstep exchange`, which must not be running")
      ->required();
  seed.add_option("--config", seed_arguments->config,
                  "Settings of a node, for [engine] and [auth]");
  seed.add_option("DIR", seed_arguments->directory, "New directory, or an empty one")->required();
}

}  // namespace lockstep
