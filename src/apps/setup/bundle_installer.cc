#include "apps/setup/bundle_installer.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <chrono>
#include <string>
#include <thread>

#include "apps/setup/host_bundle.h"
#include "apps/setup/host_system.h"
#include "apps/setup/install_checks.h"
#include "base/os/data_owner.h"
#include "base/status.h"
#include "net/tls/server_certificate.h"
#include "net/tls/trust.h"
#include "node/config/exchange_config.h"

namespace lockstep::setup {
namespace {

// Names the host's cluster and role, and has the checksum of each file as its bundle had it.
constexpr char kInstallRecord[] = "/etc/lockstep/installed.txt";
constexpr char kTunnelUnit[] = "wg-quick@lockstep";
constexpr char kNodeUnit[] = "lockstep-node";
constexpr char kAuthUnit[] = "lockstep-auth";

std::string AuthPath(const char* name) { return fmt::format("{}/{}", kAuthDataDirectory, name); }

// A store that has moved leaves only its contents file here.
bool LacksAuthStore(const HostBundle& bundle) {
  return bundle.auth == BundledAuth::kInFile && !PathExists(AuthPath("auth.db")) &&
         !PathExists(AuthPath("contents"));
}

bool IsActive(const char* unit) {
  return RunProgram({"systemctl", "is-active", "--quiet", unit}).ok();
}

Status CheckContents(const std::string& directory, ExchangeConfig& config) {
  LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(directory + "/node.toml", config));
  const auto certificate =
      ServerCertificate::Load({.chain = directory + "/chain.pem", .key = directory + "/key.pem"});
  return certificate ? TrustOnly(directory + "/ca.pem") : certificate.error();
}

// Returns the record of the previous installation, or a new record.
Result<TextsByName> CheckInstallation(const InstallOptions& options, const HostBundle& bundle) {
  ExchangeConfig config;
  LOCKSTEP_RETURN_IF_ERROR(CheckContents(options.bundle, config));
  LOCKSTEP_RETURN_IF_ERROR(CheckPrerequisites());
  const std::string identity = bundle.role + " of cluster " + bundle.cluster_id;
  TextsByName record = ParseFields(ReadExactly(kInstallRecord).value_or(""));
  if (record.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(options.is_behind_nat ? Status::Ok() : CheckOwnAddress(bundle));
    LOCKSTEP_RETURN_IF_ERROR(CheckTunnelNetwork(bundle));
    LOCKSTEP_RETURN_IF_ERROR(CheckNoData(config));
    record["host"] = identity;
  } else if (record["host"] != identity) {
    return Error(
        StatusCode::kInvalidArgument,
        fmt::format("this host is {}, but the bundle is for {}", record["host"], identity));
  }
  if (const Status rules =
          RunProgram({"/usr/sbin/nft", "--check", "-f", options.bundle + "/firewall.nft"});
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
  const std::string path = file.destination;
  const auto current = ReadExactly(path);
  if (current && *current == bytes) {
    return SetAccess(path, file.owner, file.mode);
  }
  if (current && recorded.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(PlaceFile(path + ".orig", *current, "root", 0600));
  } else if (current && ChecksumOf(*current) != recorded) {
    fmt::print("kept    {0}, which was edited here; the bundle's version is {0}.bundle\n", path);
    LOCKSTEP_RETURN_IF_ERROR(PlaceFile(path + ".bundle", bytes, "root", 0600));
    return SetAccess(path, file.owner, file.mode);
  }
  fmt::print("wrote   {}\n", path);
  return PlaceFile(path, bytes, file.owner, file.mode);
}

// The record is written last. After an interruption, the files that were written equal the bundle's.
Status InstallFiles(const HostBundle& bundle, TextsByName record) {
  for (const BundleFile& file : kBundleFiles) {
    if (bundle.Has(file)) {
      const std::string& bytes = bundle.files.at(file.name);
      LOCKSTEP_RETURN_IF_ERROR(InstallFile(file, bytes, record[file.destination]));
      record[file.destination] = ChecksumOf(bytes);
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(PlaceFile(kInstallRecord, FieldsText(record), "root", 0600));
  ExchangeConfig installed;
  if (const Status read = ReadConfigFile(kInstalledSettings, installed); !read.ok()) {
    return {StatusCode::kIoError, read.message()};
  }
  LOCKSTEP_RETURN_IF_ERROR(PlaceDirectory(installed.data_directory, kNodeUser));
  return bundle.RunsAuth() ? PlaceDirectory(kAuthDataDirectory, kAuthUser) : Status::Ok();
}

Status PrepareAuthStore(const HostBundle& bundle) {
  // The service imports the first records only into a log that has never had any.
  if (bundle.auth == BundledAuth::kInLog && !PathExists(AuthPath("master.key"))) {
    LOCKSTEP_RETURN_IF_ERROR(PlaceFile(AuthPath(kBundledFirstRecords),
                                       bundle.files.at(kBundledFirstRecords), kAuthUser, 0600));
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

Status StartUnit(const char* unit) {
  const bool was_active = IsActive(unit);
  bool is_active = RunProgram({"systemctl", "enable", "--quiet", "--now", unit}).ok();
  // systemd reports success as soon as the process exists, so watch for an early exit.
  for (int polls = 0; !was_active && is_active && polls < 8; ++polls) {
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
  LOCKSTEP_ASSIGN_OR_RETURN(const auto record, CheckInstallation(options, bundle));
  umask(022);  // the services must be able to read new directories and the class archive
  LOCKSTEP_RETURN_IF_ERROR(InstallFiles(bundle, record));
  LOCKSTEP_RETURN_IF_ERROR(RunProgram({"systemctl", "daemon-reload"}));
  LOCKSTEP_RETURN_IF_ERROR(RunProgram({"/usr/sbin/nft", "-f", kInstalledFirewall}));
  LOCKSTEP_RETURN_IF_ERROR(StartUnit(kTunnelUnit));
  if (options.skips_start) {
    fmt::print("This host is {}. Install without --no-start to start it.\n", bundle.role);
    return Status::Ok();
  }
  // A running node holds the ports that doctor requires to be free.
  LOCKSTEP_RETURN_IF_ERROR(IsActive(kNodeUnit) ? Status::Ok() : RunDoctor());
  if (bundle.RunsAuth()) {
    LOCKSTEP_RETURN_IF_ERROR(PrepareAuthStore(bundle));
    LOCKSTEP_RETURN_IF_ERROR(StartUnit(kAuthUnit));
  }
  LOCKSTEP_RETURN_IF_ERROR(StartUnit(kNodeUnit));
  fmt::print("This host is {}. A new cluster accepts orders once all members run.\n", bundle.role);
  return Status::Ok();
}

}  // namespace lockstep::setup
