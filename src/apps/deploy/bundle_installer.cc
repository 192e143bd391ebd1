#include "apps/deploy/bundle_installer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "apps/deploy/host_system.h"
#include "apps/deploy/install_checks.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/host_role.h"
#include "base/os/data_owner.h"
#include "base/status.h"
#include "base/strings.h"
#include "net/tls/server_certificate.h"
#include "net/tls/trust.h"
#include "node/config/exchange_config.h"

namespace lockstep::setup {
namespace {

// Names the host's cluster and role, and has the checksum of each file as its bundle had it.
constexpr char kInstallRecord[] = "/etc/lockstep/installed.txt";

std::string AuthPath(const char* name) { return fmt::format("{}/{}", kAuthDataDirectory, name); }

// A store that has moved leaves only its contents file here.
bool LacksAuthStore(const HostBundle& bundle) {
  return bundle.auth() == BundledAuth::kInFile && !PathExists(AuthPath("auth.db")) &&
         !PathExists(AuthPath("contents"));
}

bool IsActive(const std::string& unit) {
  return RunProgram({"systemctl", "is-active", "--quiet", unit}).ok();
}

Status CheckContents(const std::string& directory, const HostBundle& bundle,
                     ExchangeConfig& config) {
  if (bundle.HasNode()) {
    LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(directory + "/node.toml", config));
  }
  const auto certificate =
      ServerCertificate::Load({.chain = directory + "/chain.pem", .key = directory + "/key.pem"});
  return certificate ? TrustOnly(directory + "/ca.pem") : certificate.error();
}

Status CheckUpdate(const HostBundle& bundle, TextsByName& record) {
  for (const BundleFile& file : bundle.Placements()) {
    const std::string& recorded = record[file.destination];
    const std::string wanted = ChecksumOf(bundle.files.at(file.name));
    const auto current = ReadExactly(file.destination);
    if (current && !recorded.empty() && wanted != recorded && ChecksumOf(*current) != recorded &&
        ChecksumOf(*current) != wanted) {
      return {
          StatusCode::kInvalidArgument,
          file.destination + " was edited here: put the edit in the layout, and remove the file"};
    }
  }
  return Status::Ok();
}

Status CheckRecordsHaveMoved(const HostBundle& bundle) {
  if (bundle.auth() == BundledAuth::kInLog && PathExists(AuthPath("auth.db"))) {
    return {StatusCode::kInvalidArgument,
            "this host keeps the users in auth.db: move them into the log first "
            "(docs/reference/older-releases.md)"};
  }
  const auto key = ReadExactly(AuthPath("master.key"));
  if (bundle.auth() == BundledAuth::kInLog && key && *key != bundle.files.at(kBundledMasterKey)) {
    return {StatusCode::kInvalidArgument,
            "this host has another master.key: copy it into every bundle as auth-master.key"};
  }
  return Status::Ok();
}

HostRole RoleIn(TextsByName& record) {
  return {.identity = record["host"], .moves = LeadingNumber<std::int64_t>(record["moves"])};
}

std::string IdentityOf(const HostBundle& bundle) {
  return bundle.role + " of cluster " + bundle.cluster_id;
}

// Returns the record of the previous installation, or a new record.
Result<TextsByName> CheckInstallation(const InstallOptions& options, const HostBundle& bundle,
                                      ExchangeConfig& config) {
  LOCKSTEP_RETURN_IF_ERROR(CheckContents(options.bundle, bundle, config));
  LOCKSTEP_RETURN_IF_ERROR(CheckPrerequisites());
  const std::string identity = IdentityOf(bundle);
  TextsByName record = ParseFields(ReadExactly(kInstallRecord).value_or(""));
  if (record.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(options.is_behind_nat ? Status::Ok() : CheckOwnAddress(bundle));
    LOCKSTEP_RETURN_IF_ERROR(bundle.HasNode() ? CheckTunnelNetwork(bundle) : Status::Ok());
    LOCKSTEP_RETURN_IF_ERROR(CheckNoData(config));
    record["host"] = identity;
    record["moves"] = std::to_string(bundle.moves);
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckRole(RoleIn(record), {identity, bundle.moves},
                                     config.data_directory, options.only_checks));
  if (options.is_update) {
    LOCKSTEP_RETURN_IF_ERROR(CheckUpdate(bundle, record));
  }
  if (options.only_checks) {
    LOCKSTEP_RETURN_IF_ERROR(CheckRecordsHaveMoved(bundle));
  }
  if (const Status rules = bundle.HasNode() ? RunProgram({"/usr/sbin/nft", "--check", "-f",
                                                          options.bundle + "/firewall.nft"})
                                            : Status::Ok();
      !rules.ok()) {
    return Error(StatusCode::kInvalidArgument, rules.message());
  }
  if (!options.skips_start && LacksAuthStore(bundle)) {
    LOCKSTEP_RETURN_IF_ERROR(CheckClusterIsNew(config));
    const std::string& key = bundle.files.at(kBundledMasterKey);
    if (ReadExactly(AuthPath("master.key")).value_or(key) != key) {
      return Error(StatusCode::kInvalidArgument, AuthPath("auth.db") + " is missing: restore it");
    }
  }
  return record;
}

// `recorded` is the file's checksum in the previous bundle; empty: there was none.
Status InstallFile(const BundleFile& file, const std::string& bytes, const std::string& recorded) {
  const std::string& path = file.destination;
  const auto current = ReadExactly(path);
  if (current && *current == bytes) {
    return SetAccess(path, file.owner.c_str(), file.mode);
  }
  if (current && recorded.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(PlaceFile(path + ".orig", *current, "root", 0600));
  } else if (current && ChecksumOf(*current) != recorded) {
    fmt::print("kept    {0}, which was edited here; the bundle's version is {0}.bundle\n", path);
    LOCKSTEP_RETURN_IF_ERROR(PlaceFile(path + ".bundle", bytes, "root", 0600));
    return SetAccess(path, file.owner.c_str(), file.mode);
  }
  fmt::print("wrote   {}\n", path);
  return PlaceFile(path, bytes, file.owner.c_str(), file.mode);
}

Status StopUnits(const std::string& units, const std::vector<std::string>& except) {
  for (const std::string_view unit : SplitAt(units, ' ')) {
    if (!unit.empty() && std::ranges::find(except, unit) == except.end()) {
      LOCKSTEP_RETURN_IF_ERROR(
          RunProgram({"systemctl", "disable", "--quiet", "--now", std::string(unit)}));
    }
  }
  return Status::Ok();
}

// Stops the services that the previous bundle had and this one lacks, and removes their files.
Status RemoveLeftovers(const HostBundle& bundle, TextsByName& record) {
  LOCKSTEP_RETURN_IF_ERROR(StopUnits(record["units"], bundle.Units()));
  const std::vector<BundleFile> placements = bundle.Placements();
  std::erase_if(record, [&](const auto& entry) {
    const std::string& path = entry.first;
    return path.starts_with('/') &&
           std::ranges::count(placements, path, &BundleFile::destination) == 0 &&
           (unlink(path.c_str()) == 0 || errno == ENOENT);
  });
  return Status::Ok();
}

// The record is written last. After an interruption, the files that were written equal the bundle's.
Status InstallFiles(const HostBundle& bundle, TextsByName record) {
  for (const BundleFile& file : bundle.Placements()) {
    const std::string& bytes = bundle.files.at(file.name);
    LOCKSTEP_RETURN_IF_ERROR(InstallFile(file, bytes, record[file.destination]));
    record[file.destination] = ChecksumOf(bytes);
  }
  record["host"] = IdentityOf(bundle);
  record["moves"] = std::to_string(bundle.moves);
  record["units"] = fmt::format("{}", fmt::join(bundle.Units(), " "));
  LOCKSTEP_RETURN_IF_ERROR(PlaceFile(kInstallRecord, FieldsText(record), "root", 0600));
  if (bundle.HasNode()) {
    ExchangeConfig installed;
    if (const Status read = ReadConfigFile(kInstalledSettings, installed); !read.ok()) {
      return {StatusCode::kIoError, read.message()};
    }
    LOCKSTEP_RETURN_IF_ERROR(PlaceDirectory(installed.data_directory, kNodeUser));
  }
  return bundle.auth() == BundledAuth::kNone ? Status::Ok()
                                             : PlaceDirectory(kAuthDataDirectory, kAuthUser);
}

Status PrepareAuthStore(const HostBundle& bundle) {
  // The service imports the first records only into a log that has never had any.
  if (bundle.auth() == BundledAuth::kInLog && !PathExists(AuthPath("master.key"))) {
    if (const auto records = bundle.files.find(kBundledFirstRecords);
        records != bundle.files.end()) {
      LOCKSTEP_RETURN_IF_ERROR(
          PlaceFile(AuthPath(kBundledFirstRecords), records->second, kAuthUser, 0600));
    }
    LOCKSTEP_RETURN_IF_ERROR(
        PlaceFile(AuthPath("master.key"), bundle.files.at(kBundledMasterKey), kAuthUser, 0600));
  }
  if (!LacksAuthStore(bundle)) {
    return ChownTreeToOwner(kAuthDataDirectory);  // root may have restored the store
  }
  LOCKSTEP_RETURN_IF_ERROR(
      PlaceFile(AuthPath("master.key"), bundle.files.at(kBundledMasterKey), kAuthUser, 0600));
  return PlaceFile(AuthPath("auth.db"), bundle.files.at("auth.db"), kAuthUser, 0600);
}

Status StartUnit(const std::string& unit, bool restarts = false) {
  if (restarts) {
    LOCKSTEP_RETURN_IF_ERROR(RunProgram({"systemctl", "stop", unit}));
  }
  const bool was_active = IsActive(unit);
  bool is_active = RunProgram({"systemctl", "enable", "--quiet", "--now", unit}).ok();
  // systemd reports success as soon as the process exists, so watch for an early exit.
  for (int polls = 0; !was_active && is_active && polls < (restarts ? 2 : 8); ++polls) {
    std::this_thread::sleep_for(std::chrono::milliseconds(250));
    is_active = IsActive(unit);
  }
  if (!is_active) {
    static_cast<void>(RunProgram({"journalctl", "--no-pager", "--lines=10", "--unit", unit}));
    return {StatusCode::kIoError,
            fmt::format("{0} did not start: `journalctl -u {0}` shows more", unit)};
  }
  fmt::print("{} {}{}\n", was_active ? "running" : "started", unit,
             was_active ? ", which was not restarted" : "");
  return Status::Ok();
}

Status StartTunnel(const HostBundle& bundle, bool reloads) {
  LOCKSTEP_RETURN_IF_ERROR(RunProgram({"/usr/sbin/nft", "-f", kInstalledFirewall}));
  LOCKSTEP_RETURN_IF_ERROR(StartUnit(kTunnelUnit));
  // A reload keeps the sessions whose keys have not changed.
  LOCKSTEP_RETURN_IF_ERROR(reloads ? RunProgram({"systemctl", "reload", kTunnelUnit})
                                   : Status::Ok());
  return bundle.files.contains("unit-peers.conf") ? StartUnit("lockstep-peers") : Status::Ok();
}

Status RunDoctor() {
  // The archive only speeds up the start, and doctor explains a missing Java.
  static_cast<void>(RunProgram({"/usr/bin/lockstep", "cluster", "class-archive"}));
  // The user and the capability are those of the node's unit.
  if (!RunProgram({"setpriv", "--reuid", kNodeUser, "--regid", kNodeUser, "--init-groups",
                   "--inh-caps=+sys_nice", "--ambient-caps=+sys_nice", "/usr/bin/lockstep",
                   "doctor", "--config", kInstalledSettings})
           .ok()) {
    return {StatusCode::kIoError,
            "the node was not started: fix each FAULT above, and repeat this command"};
  }
  return Status::Ok();
}

}  // namespace

Status InstallBundle(const InstallOptions& options) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bundle, ReadBundle(options.bundle));
  ExchangeConfig config;
  LOCKSTEP_ASSIGN_OR_RETURN(auto record, CheckInstallation(options, bundle, config));
  if (options.only_checks) {
    return Status::Ok();
  }
  umask(022);  // the services must be able to read new directories and the class archive
  if (const HostRole old = RoleIn(record); IsLeftBehind(old, {IdentityOf(bundle), bundle.moves})) {
    LOCKSTEP_RETURN_IF_ERROR(StopUnits(record["units"] + " " + kTunnelUnit, {}));
    LOCKSTEP_RETURN_IF_ERROR(SetFormerDataAside(config.data_directory, old.moves));
  }
  LOCKSTEP_RETURN_IF_ERROR(options.is_update ? RemoveLeftovers(bundle, record) : Status::Ok());
  LOCKSTEP_RETURN_IF_ERROR(InstallFiles(bundle, record));
  LOCKSTEP_RETURN_IF_ERROR(RunProgram({"systemctl", "daemon-reload"}));
  LOCKSTEP_RETURN_IF_ERROR(bundle.HasNode() ? StartTunnel(bundle, options.is_update)
                                            : Status::Ok());
  if (options.skips_start) {
    fmt::print("This host is {}. Install without --no-start to start it.\n", bundle.role);
    return Status::Ok();
  }
  // A running node holds the ports that doctor requires to be free.
  LOCKSTEP_RETURN_IF_ERROR(!bundle.HasNode() || IsActive(kNodeUnit) ? Status::Ok() : RunDoctor());
  if (bundle.auth() != BundledAuth::kNone) {
    LOCKSTEP_RETURN_IF_ERROR(PrepareAuthStore(bundle));
  }
  for (const std::string& unit : bundle.Units()) {
    LOCKSTEP_RETURN_IF_ERROR(StartUnit(unit, std::ranges::count(options.restarts, unit) != 0));
  }
  fmt::print("This host is {}. A new cluster accepts orders once all members run.\n", bundle.role);
  return Status::Ok();
}

}  // namespace lockstep::setup
