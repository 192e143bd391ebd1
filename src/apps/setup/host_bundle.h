// A bundle: the directory with all files for one host, and where each file is installed.
//
// Shape: plain files, which the operator may edit, and a manifest of NAME=VALUE lines. A bundle
// cannot choose paths or owners.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep::setup {

inline constexpr char kBundleManifest[] = "bundle.txt";
inline constexpr char kBundledFirstRecords[] = "first-records.db";
inline constexpr char kBundledMasterKey[] = "auth-master.key";
inline constexpr char kNodeUser[] = "lockstep";
inline constexpr char kAuthUser[] = "lockstep-auth";
inline constexpr char kInstalledSettings[] = "/etc/lockstep/node.toml";
inline constexpr char kInstalledFirewall[] = "/etc/lockstep/firewall.nft";
inline constexpr char kAuthDataDirectory[] = "/var/lib/lockstep-auth";

// Where the host's Auth service has its records. In format 2, every host has kInLog. In format 1,
// the first host has kInFile, and the others run no service.
enum class BundledAuth : std::uint8_t { kNone, kInFile, kInLog };

struct BundleFile {
  const char* name;
  const char* destination;
  const char* owner = "root";
  unsigned mode = 0644;
  BundledAuth needs = BundledAuth::kNone;  // only in bundles with this value or a later one
};

inline constexpr auto kBundleFiles = std::to_array<BundleFile>({
    {"node.toml", kInstalledSettings},
    {"ca.pem", "/etc/lockstep/ca.pem"},
    {"chain.pem", "/etc/lockstep/chain.pem"},
    {"key.pem", "/etc/lockstep/key.pem", kNodeUser, 0600},
    {"feed.secret", "/etc/lockstep/feed.secret", kNodeUser, 0600},
    {"wireguard.conf", "/etc/wireguard/lockstep.conf", "root", 0600},
    {"firewall.nft", kInstalledFirewall},
    {"unit-node.conf", "/etc/systemd/system/lockstep-node.service.d/lockstep.conf"},
    {"unit-tunnel.conf", "/etc/systemd/system/wg-quick@lockstep.service.d/lockstep.conf"},
    {"unit-nftables.conf", "/etc/systemd/system/nftables.service.d/lockstep.conf"},
    {"unit-auth.conf", "/etc/systemd/system/lockstep-auth.service.d/lockstep.conf", "root", 0644,
     BundledAuth::kInFile},
    {"key.pem", "/etc/lockstep/auth-key.pem", kAuthUser, 0600, BundledAuth::kInFile},
    {"feed.secret", "/etc/lockstep/auth-feed.secret", kAuthUser, 0600, BundledAuth::kInFile},
    {"auth-home.env", "/etc/lockstep/auth-home.env", "root", 0644, BundledAuth::kInLog},
});

// Files that nobody edits. The manifest has their checksums, which reveal an interrupted copy.
inline constexpr std::array kChecksummedFiles = {"feed.secret", "auth.db", kBundledFirstRecords};

using TextsByName = std::map<std::string, std::string>;

struct HostBundle {
  std::string cluster_id;  // random; the same in all bundles of a cluster
  std::string role;        // PlannedHost::Role
  std::string site_address;
  std::string tunnel_network;
  TextsByName files;
  BundledAuth auth = BundledAuth::kInLog;

  [[nodiscard]] bool RunsAuth() const { return auth != BundledAuth::kNone; }
  [[nodiscard]] bool Has(const BundleFile& file) const { return auth >= file.needs; }
};

// Creates the directory, whose files only their owner may read. kIoError.
[[nodiscard]] Status WriteBundle(const HostBundle& bundle, const std::string& directory);
// kInvalidArgument: the directory is not a complete bundle.
[[nodiscard]] Result<HostBundle> ReadBundle(const std::string& directory);

// Convert between NAME=VALUE lines and their values.
[[nodiscard]] std::string FieldsText(const TextsByName& fields);
[[nodiscard]] TextsByName ParseFields(std::string_view text);

// Reads a binary or text file unchanged. Returns the errors of ReadWholeFile.
[[nodiscard]] Result<std::string> ReadExactly(const std::string& path);
// SHA-256 in hexadecimal digits.
[[nodiscard]] std::string ChecksumOf(std::string_view bytes);

}  // namespace lockstep::setup
