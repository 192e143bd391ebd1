#include "apps/deploy/layout/host_bundle.h"

#include <fmt/format.h>
#include <sodium.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/crypto/private_file.h"
#include "base/hex.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {
namespace {

constexpr char kBundleFormat[] = "2";

constexpr std::string_view kFeederPrefix = "feeder-";

// Format 1 does not list its files.
constexpr char kFirstFormatFiles[] =
    "node.toml,ca.pem,chain.pem,key.pem,feed.secret,wireguard.conf,firewall.nft,unit-node.conf,"
    "unit-tunnel.conf,unit-nftables.conf";

std::string DropInPath(std::string_view unit) {
  return fmt::format("/etc/systemd/system/{}.service.d/lockstep.conf", unit);
}

// "feeder-BTCUSDT.P.env" and "feeder-BTCUSDT.P-2.json" belong to the feeder of BTCUSDT.P.
std::string FeederUnitOf(std::string_view file) {
  file.remove_prefix(kFeederPrefix.size());
  return fmt::format("lockstep-feeder@{}.service",
                     file.substr(0, std::min(file.find('-'), file.rfind('.'))));
}

bool IsBundledName(std::string_view name) {
  return !name.starts_with('.') && std::ranges::all_of(name, [](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '.' || letter == '-';
  });
}

// An empty `checksum` marks a text file, which an editor may have saved in another encoding.
Status ReadIntoBundle(const std::string& directory, const std::string& name,
                      const std::string& checksum, HostBundle& bundle) {
  const std::string path = directory + "/" + name;
  const auto bytes = checksum.empty() ? ReadTextFile(path) : ReadExactly(path);
  if (!bytes || bytes->empty() || (!checksum.empty() && ChecksumOf(*bytes) != checksum)) {
    return {StatusCode::kInvalidArgument,
            (bytes ? path + " is damaged" : bytes.error().message()) + ": copy the bundle again"};
  }
  bundle.files[name] = *bytes;
  return Status::Ok();
}

}  // namespace

BundledAuth HostBundle::auth() const {
  if (files.contains("auth-home.env")) {
    return BundledAuth::kInLog;
  }
  return files.contains("auth.db") ? BundledAuth::kInFile : BundledAuth::kNone;
}

std::vector<BundleFile> HostBundle::Placements() const {
  std::vector<BundleFile> placed;
  const auto put = [&](const std::string& name, const std::string& path,
                       const std::vector<std::string>& units = {}, const char* owner = nullptr) {
    if (files.contains(name)) {
      placed.push_back({.name = name,
                        .destination = path.starts_with('/') ? path : "/etc/lockstep/" + path,
                        .owner = owner == nullptr ? "root" : owner,
                        .mode = owner == nullptr ? 0644U : 0600U,
                        .read_at_start = units});
    }
  };
  put("ca.pem", "ca.pem", Units());
  put("chain.pem", "chain.pem");
  if (HasNode()) {
    put(kBundledSettings, kInstalledSettings, {kNodeUnit, kBackupUnit});
    put("key.pem", "key.pem", {}, kNodeUser);
    put(kBundledFeedSecret, "feed.secret", {kNodeUnit, kBackupUnit}, kNodeUser);
    put(kBundledBackupKey, "backup.key", {kBackupUnit}, kNodeUser);
    put(kBundledTunnel, "/etc/wireguard/lockstep.conf", {}, "root");
    put("firewall.nft", kInstalledFirewall);
    put("find-peers.sh", "find-peers.sh", {"lockstep-peers"});
    put("unit-peers.conf", "/etc/systemd/system/lockstep-peers.service", {"lockstep-peers"});
    put("unit-node.conf", DropInPath(kNodeUnit), {kNodeUnit});
    put("unit-tunnel.conf", DropInPath(kTunnelUnit));
    put("unit-nftables.conf", DropInPath("nftables"));
    put("unit-backup.conf", DropInPath(kBackupUnit), {kBackupUnit});
    put("s3.env", "s3.env", {}, kNodeUser);
  }
  // Each service has a user with its unit's name, and its own copies of the secrets.
  for (const std::string service : {"auth", "coordinator"}) {
    if (const std::string unit = "lockstep-" + service;
        files.contains("unit-" + service + ".conf")) {
      put("unit-" + service + ".conf", DropInPath(unit), {unit});
      put("key.pem", service + "-key.pem", {}, unit.c_str());
      put(kBundledFeedSecret, service + "-feed.secret", {unit}, unit.c_str());
    }
  }
  put("auth-home.env", "auth-home.env", {kAuthUnit});
  put("coordinator-key.env", "coordinator-key.env", {"lockstep-coordinator"}, "root");
  put("unit-edge.conf", DropInPath("lockstep-edge"), {"lockstep-edge"});
  put("edge-chain.pem", "edge-chain.pem");
  put("edge-key.pem", "edge-key.pem", {}, "lockstep-edge");
  for (const auto& [name, bytes] : files) {
    if (name.starts_with(kFeederPrefix)) {
      put(name, name, {FeederUnitOf(name)}, "lockstep-feeder");
    }
  }
  return placed;
}

std::vector<std::string> HostBundle::Units() const {
  std::vector<std::string> units;
  for (const std::string service : {"peers", "auth", "node", "coordinator", "edge", "backup"}) {
    if (files.contains("unit-" + service + ".conf")) {
      units.push_back("lockstep-" + service);
    }
  }
  for (const auto& [name, bytes] : files) {
    if (name.starts_with(kFeederPrefix) && name.ends_with(".env")) {
      units.push_back(FeederUnitOf(name));
    }
  }
  return units;
}

Status WriteBundle(const HostBundle& bundle, const std::string& directory) {
  if (mkdir(directory.c_str(), 0700) != 0 && errno != EEXIST) {
    return IoError(directory, "mkdir", errno);
  }
  TextsByName manifest = {{"format", kBundleFormat},
                          {"cluster", bundle.cluster_id},
                          {"role", bundle.role},
                          {"address", bundle.site_address},
                          {"tunnel", bundle.tunnel_network},
                          {"name", bundle.cluster},
                          {"certificates", std::to_string(bundle.secrets.certificates)},
                          {"wireguard", std::to_string(bundle.secrets.wireguard)},
                          {"feed", std::to_string(bundle.secrets.feed)},
                          {"backup", std::to_string(bundle.secrets.backup)},
                          {"feed-stage", std::to_string(bundle.feed_stage)},
                          {"moves", std::to_string(bundle.moves)}};
  for (const char* name : kChecksummedFiles) {
    if (bundle.files.contains(name)) {
      manifest[name] = ChecksumOf(bundle.files.at(name));
    }
  }
  for (const auto& [name, bytes] : bundle.files) {
    LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(directory + "/" + name, AsBytes(bytes)));
    manifest["files"] += (manifest["files"].empty() ? "" : ",") + name;
  }
  return WritePrivateFile(directory + "/" + kBundleManifest, AsBytes(FieldsText(manifest)));
}

Result<HostBundle> ReadBundle(const std::string& directory) {
  const auto text = ReadTextFile(directory + "/" + kBundleManifest);
  if (!text) {
    return Error(StatusCode::kInvalidArgument,
                 directory + " is not a host's bundle: " + text.error().message());
  }
  TextsByName manifest = ParseFields(*text);
  if (manifest["format"] == "1") {
    manifest["files"] = kFirstFormatFiles;
    manifest["files"] +=
        manifest.contains("auth.db") ? ",auth.db,auth-master.key,unit-auth.conf" : "";
  }
  const auto names = SplitAt(manifest["files"], ',');
  if ((manifest["format"] != "1" && manifest["format"] != kBundleFormat) ||
      manifest["files"].empty() || !std::ranges::all_of(names, IsBundledName)) {
    return Error(StatusCode::kInvalidArgument,
                 directory + " is damaged, or needs a newer version of this program");
  }
  const auto generation = [&](const char* name) {
    return std::max<std::int64_t>(1, LeadingNumber<std::int64_t>(manifest[name]));
  };
  HostBundle bundle{.cluster_id = manifest["cluster"],
                    .role = manifest["role"],
                    .site_address = manifest["address"],
                    .tunnel_network = manifest["tunnel"],
                    .files = {},
                    .cluster = manifest["name"],
                    .secrets = {.certificates = generation("certificates"),
                                .wireguard = generation("wireguard"),
                                .feed = generation("feed"),
                                .backup = generation("backup")},
                    .feed_stage = LeadingNumber<std::int64_t>(manifest["feed-stage"]),
                    .moves = LeadingNumber<std::int64_t>(manifest["moves"])};
  for (const std::string_view listed : names) {
    const std::string name(listed);
    if (name != kBundledMasterKey) {
      LOCKSTEP_RETURN_IF_ERROR(ReadIntoBundle(directory, name, manifest[name], bundle));
      continue;
    }
    // The key has no checksum, because the operator replaces it after a rotation.
    const std::string path = directory + "/" + name;
    bundle.files[name] = ReadExactly(path).value_or("");
    if (bundle.files[name].size() != MasterKey::kBytes) {
      return Error(StatusCode::kInvalidArgument, path + " is damaged: copy the bundle again");
    }
  }
  return bundle;
}

std::string FieldsText(const TextsByName& fields) {
  std::string text;
  for (const auto& [name, value] : fields) {
    text += name + "=" + value + "\n";
  }
  return text;
}

TextsByName ParseFields(std::string_view text) {
  TextsByName fields;
  for (const std::string_view line : SplitAt(text, '\n')) {
    if (const std::size_t equals = line.find('='); equals != std::string_view::npos) {
      fields.emplace(line.substr(0, equals), line.substr(equals + 1));
    }
  }
  return fields;
}

Result<std::string> ReadExactly(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, ReadWholeFile(path, std::int64_t{16} << 20U));
  return std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

std::string ChecksumOf(std::string_view bytes) {
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(bytes.data()),
                     bytes.size());
  return HexEncode(std::as_bytes(std::span(hash)));
}

}  // namespace lockstep::setup
