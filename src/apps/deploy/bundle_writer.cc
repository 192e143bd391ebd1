#include "apps/deploy/bundle_writer.h"

#include <sodium.h>
#include <stdlib.h>

#include <cerrno>
#include <expected>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "apps/deploy/host_system.h"
#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/bundle_texts.h"
#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/service_keys.h"
#include "auth/crypto/private_file.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/os/shell_command.h"
#include "base/status.h"
#include "base/strings.h"
#include "client/credentials.h"
#include "services/auth/action.h"
#include "services/auth/auth_service.h"
#include "services/auth/key_service.h"

namespace lockstep::setup {
namespace {

// The maker and the taker are sub-accounts for `lockstep cluster smoke-test`.
Status CreateOperator(const std::string& store, const std::string& name,
                      const std::string& password, KeysFile& keys) {
  const SystemClock clock;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto service, AuthService::Open({.directory = store}, {}, clock));
  const Caller caller{.by = "CLI", .peer = {}, .client = {}, .is_trusted = true};
  const auto user = service->users().Create(caller, name, password, /*is_operator=*/true);
  if (!user) {
    return {StatusCode::kInvalidArgument, "the first operator: " + user.error().message};
  }
  for (const auto& [label, credentials] : {std::pair("cluster init", &keys.admin),
                                           {"smoke test maker", &keys.maker},
                                           {"smoke test taker", &keys.taker}}) {
    KeyAttributes attributes{.label = label, .permissions = kPermissionRead | kPermissionAdmin};
    if (credentials != &keys.admin) {
      const auto account = service->users().AddAccount(caller, user->name, label);
      if (!account) {
        return {StatusCode::kIoError, account.error().message};
      }
      attributes.account = account->id;
      attributes.permissions = kPermissionRead | kPermissionTrade;
    }
    const auto created = service->keys().Create(caller, user->name, attributes, "", "");
    if (!created) {
      return {StatusCode::kIoError, created.error().message};
    }
    *credentials = {.api_key = created->key.api_key, .api_secret = created->secret};
  }
  return Status::Ok();
}

// Uses `directory`/.auth for the Auth service's store, and removes it on success.
Status CreateFirstRecords(const Layout& layout, const NewExchange& options,
                          const std::string& directory, ExchangeDirectory& exchange) {
  const std::string scratch = directory + "/.auth";
  KeysFile keys;
  LOCKSTEP_RETURN_IF_ERROR(CreateOperator(scratch, options.operator_name, options.password, keys));
  LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(directory + "/keys.json", AsBytes(KeysFileText(keys))));
  const AuthCommand auth{.start = "env -i LD_LIBRARY_PATH=\"$LD_LIBRARY_PATH\" " +
                                  OwnProgramWord() + " auth --data " + ShellWord(scratch),
                         .run = RunShell};
  for (const std::string& name : ServiceKeyNames(layout)) {
    LOCKSTEP_ASSIGN_OR_RETURN(exchange.service_keys[name],
                              CreateServiceKey(auth, name, layout, nullptr));
    LOCKSTEP_RETURN_IF_ERROR(SaveServiceKey(directory, name, exchange.service_keys[name]));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(exchange.shared[kBundledFirstRecords],
                            ReadExactly(scratch + "/auth.db"));
  LOCKSTEP_ASSIGN_OR_RETURN(exchange.shared[kBundledMasterKey],
                            ReadExactly(scratch + "/master.key"));
  std::error_code ignored;
  std::filesystem::remove_all(scratch, ignored);
  return Status::Ok();
}

Status FillDirectory(const Layout& layout, const NewExchange& options,
                     const std::string& directory) {
  if (sodium_init() < 0) {
    return {StatusCode::kIoError, "this machine has no source of random numbers"};
  }
  ExchangeDirectory exchange;
  exchange.id = HexEncode(AsBytes(RandomBytes(8)));
  LOCKSTEP_RETURN_IF_ERROR(CreateFirstRecords(layout, options, directory, exchange));
  LOCKSTEP_ASSIGN_OR_RETURN(exchange.authority, CreateAuthority("Lockstep cluster " + exchange.id));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto maker, BundleMaker::Open(layout, exchange));
  for (const PlannedHost& host : layout.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(WriteBundle(maker.Make(host), directory + "/" + host.name));
  }
  LOCKSTEP_RETURN_IF_ERROR(
      WritePrivateFile(directory + "/ca.pem", AsBytes(exchange.authority.certificate)));
  LOCKSTEP_RETURN_IF_ERROR(
      WritePrivateFile(directory + "/ca.key", AsBytes(exchange.authority.key)));
  return WriteLayoutFiles(layout, options.layout_text, directory);
}

}  // namespace

Status WriteLayoutFiles(const Layout& layout, const std::string& layout_text,
                        const std::string& directory) {
  std::string members;
  for (const PlannedHost& host : layout.MembersOf(layout.home())) {
    members += host.Url("https", kRestPort) + "\n";
  }
  LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(directory + "/members.txt", AsBytes(members)));
  LOCKSTEP_RETURN_IF_ERROR(
      WritePrivateFile(directory + "/prometheus.yml", AsBytes(PrometheusText(layout))));
  return layout_text.empty()
             ? Status::Ok()
             : WritePrivateFile(directory + "/" + kAppliedLayout, AsBytes(layout_text));
}

Status CheckUnused(const std::string& directory) {
  std::error_code ignored;
  if (directory.empty() || std::filesystem::exists(directory, ignored)) {
    return {StatusCode::kInvalidArgument,
            "'" + directory + "' already exists: name a new directory with --directory"};
  }
  return Status::Ok();
}

Status WriteExchangeDirectory(const Layout& layout, const NewExchange& options) {
  // The bundle needs a master key of its own, even if the operator's shell has another service's.
  unsetenv("LOCKSTEP_MASTER_KEY");
  unsetenv("LOCKSTEP_NEXT_MASTER_KEY");
  const std::string& given = options.directory;
  const std::string directory = given.substr(0, given.find_last_not_of('/') + 1);
  std::string partial = directory + ".partial-XXXXXX";
  if (mkdtemp(partial.data()) == nullptr) {
    return IoError(directory, "mkdir", errno);
  }
  Status status = FillDirectory(layout, options, partial);
  if (status.ok()) {
    status = RenameFile(partial, directory);
  }
  if (!status.ok()) {
    std::error_code ignored;
    std::filesystem::remove_all(partial, ignored);
    return status;
  }
  return SyncParentDirectory(directory);
}

Result<std::vector<std::string>> RenewBundles(const std::string& directory) {
  const auto authority_key = ReadTextFile(directory + "/ca.key");
  if (!authority_key) {
    return Error(StatusCode::kInvalidArgument, authority_key.error().message());
  }
  TextsByName renewed;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
    if (!std::filesystem::exists(entry.path() / kBundleManifest, ignored)) {
      continue;
    }
    const std::string path = entry.path() / "chain.pem";
    const auto old = ReadTextFile(path);
    const auto certificate = old ? RenewCertificate(*authority_key, *old) : old;
    if (!certificate) {
      return Error(StatusCode::kInvalidArgument, path + ": " + certificate.error().message());
    }
    renewed[path] = *certificate;
    if (const std::string edge = entry.path() / "edge-chain.pem";
        ReadTextFile(edge).value_or("") == *old) {
      renewed[edge] = *certificate;
    }
  }
  if (renewed.empty()) {
    return Error(StatusCode::kInvalidArgument, directory + " has no bundles");
  }
  std::vector<std::string> paths;
  for (const auto& [path, certificate] : renewed) {
    LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(path, AsBytes(certificate)));
    paths.push_back(path);
  }
  return paths;
}

}  // namespace lockstep::setup
