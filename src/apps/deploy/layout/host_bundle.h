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
#include <vector>

#include "apps/deploy/layout/layout.h"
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

inline constexpr char kBundledFeedSecret[] = "feed.secret";
inline constexpr char kBundledBackupKey[] = "backup.key";
inline constexpr char kBundledTunnel[] = "wireguard.conf";
inline constexpr char kBundledSettings[] = "node.toml";

inline constexpr char kTunnelUnit[] = "wg-quick@lockstep";
inline constexpr char kNodeUnit[] = "lockstep-node";
inline constexpr char kAuthUnit[] = "lockstep-auth";
inline constexpr char kBackupUnit[] = "lockstep-backup";

// Where the host's Auth service keeps its records. In bundles of format 1, the first host has
// kInFile, and the others run no Auth service.
enum class BundledAuth : std::uint8_t { kNone, kInFile, kInLog };

struct BundleFile {
  std::string name;
  std::string destination;
  std::string owner = "root";
  unsigned mode = 0644;
  std::vector<std::string> read_at_start{};  // the units that need a restart when it changes
};

// Files that nobody edits. The manifest has their checksums, which reveal an interrupted copy.
inline constexpr std::array<const char*, 4> kChecksummedFiles = {
    kBundledFeedSecret, "auth.db", kBundledFirstRecords, kBundledBackupKey};

using TextsByName = std::map<std::string, std::string>;

struct HostBundle {
  std::string cluster_id;  // random; the same in all bundles of an exchange
  std::string role;        // "member 1", "the standby of B" or "a host for services"
  std::string site_address;
  std::string tunnel_network;
  TextsByName files;
  std::string cluster{};  // the node's cluster; empty without a node, and in format 1
  Generations secrets{};
  // Rotation of feed.secret. 1: the old key, then the new one; 2: the reverse; 0: only one key.
  std::int64_t feed_stage = 0;
  std::int64_t moves = 0;  // PlannedCluster::moves when the host got its role

  [[nodiscard]] bool HasNode() const { return files.contains(kBundledSettings); }
  [[nodiscard]] BundledAuth auth() const;
  // Where the files go. One file may go to several services.
  [[nodiscard]] std::vector<BundleFile> Placements() const;
  // The systemd units that the host runs, in the order of their start.
  [[nodiscard]] std::vector<std::string> Units() const;
};

[[nodiscard]] inline bool IsStandbyRole(std::string_view role) {
  return role.starts_with("the standby");
}

// Creates the directory unless it exists. Only their owner may read its files. kIoError.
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
