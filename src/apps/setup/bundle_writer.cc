#include "apps/setup/bundle_writer.h"

#include <sodium.h>
#include <stdlib.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <expected>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "apps/setup/bundle_texts.h"
#include "apps/setup/cluster_authority.h"
#include "apps/setup/cluster_plan.h"
#include "apps/setup/host_bundle.h"
#include "auth/crypto/base64.h"
#include "auth/crypto/master_key.h"
#include "auth/crypto/private_file.h"
#include "auth/key_store.h"
#include "auth_service/action.h"
#include "auth_service/auth_service.h"
#include "auth_service/key_service.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"
#include "client/credentials.h"

namespace lockstep::setup {
namespace {

struct ClusterSecrets {
  std::string cluster_id;
  std::string feed_secret;
  PemPair authority;
  std::map<int, TunnelKeys> tunnel_keys;
  TextsByName auth_store;
  KeysFile operator_keys;
};

std::string RandomString(std::size_t size) {
  std::string bytes(size, '\0');
  randombytes_buf(bytes.data(), size);
  return bytes;
}

TunnelKeys CreateTunnelKeys() {
  std::array<unsigned char, crypto_box_SECRETKEYBYTES> secret{};
  std::array<unsigned char, crypto_box_PUBLICKEYBYTES> shown{};
  crypto_box_keypair(shown.data(), secret.data());  // X25519, as in WireGuard
  return {.private_key = Base64Encode(std::as_bytes(std::span(secret)), Base64Form::kStandard),
          .public_key = Base64Encode(std::as_bytes(std::span(shown)), Base64Form::kStandard)};
}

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

// Uses the directory `scratch` for the Auth service's store, and removes it on success.
Result<ClusterSecrets> CreateSecrets(const ClusterPlan& plan, const std::string& password,
                                     const std::string& scratch) {
  if (sodium_init() < 0) {
    return Error(StatusCode::kIoError, "this machine has no source of random numbers");
  }
  ClusterSecrets secrets;
  LOCKSTEP_RETURN_IF_ERROR(
      CreateOperator(scratch, plan.options.operator_name, password, secrets.operator_keys));
  const auto records = ReadExactly(scratch + "/auth.db");
  const auto master_key = ReadExactly(scratch + "/master.key");
  if (!records || !master_key) {
    return std::unexpected(records ? master_key.error() : records.error());
  }
  std::error_code ignored;
  std::filesystem::remove_all(scratch, ignored);
  secrets.auth_store = {{kBundledFirstRecords, *records}, {kBundledMasterKey, *master_key}};
  secrets.cluster_id = HexEncode(AsBytes(RandomString(8)));
  secrets.feed_secret = RandomString(MasterKey::kBytes);
  LOCKSTEP_ASSIGN_OR_RETURN(secrets.authority,
                            CreateAuthority("Lockstep cluster " + secrets.cluster_id));
  for (const PlannedHost& host : plan.hosts) {
    secrets.tunnel_keys[host.member] = CreateTunnelKeys();
  }
  return secrets;
}

Status WriteBundleOf(const PlannedHost& host, const ClusterPlan& plan,
                     const ClusterSecrets& secrets, const std::string& directory) {
  std::vector<std::string> names = {host.name};
  if (host.site_address != host.name) {
    names.push_back(host.site_address);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto tls,
                            IssueCertificate(secrets.authority, "Lockstep: " + host.Role(), names));
  HostBundle bundle{.cluster_id = secrets.cluster_id,
                    .role = host.Role(),
                    .site_address = host.site_address,
                    .tunnel_network = plan.tunnel.Text(),
                    .files = {{"node.toml", NodeSettingsText(plan, host)},
                              {"ca.pem", secrets.authority.certificate},
                              {"chain.pem", tls.certificate},
                              {"key.pem", tls.key},
                              {"feed.secret", secrets.feed_secret},
                              {"wireguard.conf", WireGuardText(plan, host, secrets.tunnel_keys)},
                              {"firewall.nft", FirewallText(plan)},
                              {"unit-node.conf", NodeDropIn()},
                              {"unit-tunnel.conf", TunnelDropIn()},
                              {"unit-nftables.conf", NftablesDropIn()},
                              {"unit-auth.conf", AuthDropIn(plan)},
                              {"auth-home.env", AuthHomeText(plan)}}};
  bundle.files.insert(secrets.auth_store.begin(), secrets.auth_store.end());
  return WriteBundle(bundle, directory + "/" + host.name);
}

Status FillDirectory(const ClusterPlan& plan, const std::string& password,
                     const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto secrets,
                            CreateSecrets(plan, password, directory + "/.auth"));
  TextsByName files = {{"ca.pem", secrets.authority.certificate},
                       {"ca.key", secrets.authority.key},
                       {"keys.json", KeysFileText(secrets.operator_keys)},
                       {"prometheus.yml", PrometheusText(plan)}};
  for (const PlannedHost& host : plan.hosts) {
    LOCKSTEP_RETURN_IF_ERROR(WriteBundleOf(host, plan, secrets, directory));
    if (!host.IsStandby()) {
      files["members.txt"] += host.Url("https", kRestPort) + "\n";
    }
  }
  for (const auto& [name, text] : files) {
    LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(directory + "/" + name, AsBytes(text)));
  }
  return Status::Ok();
}

}  // namespace

Status CheckUnused(const std::string& directory) {
  std::error_code ignored;
  if (directory.empty() || std::filesystem::exists(directory, ignored)) {
    return {StatusCode::kInvalidArgument,
            "'" + directory + "' already exists: name a new directory with --directory"};
  }
  return Status::Ok();
}

Status WriteClusterDirectory(const ClusterPlan& plan, const std::string& password) {
  // The bundle needs a master key of its own, even if the operator's shell has another service's.
  unsetenv("LOCKSTEP_MASTER_KEY");
  unsetenv("LOCKSTEP_NEXT_MASTER_KEY");
  const std::string& given = plan.options.directory;
  const std::string directory = given.substr(0, given.find_last_not_of('/') + 1);
  std::string partial = directory + ".partial-XXXXXX";
  if (mkdtemp(partial.data()) == nullptr) {
    return IoError(directory, "mkdir", errno);
  }
  Status status = FillDirectory(plan, password, partial);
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
