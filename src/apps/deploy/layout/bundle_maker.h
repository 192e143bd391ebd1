// Makes the bundles of a layout. A host keeps its secrets until a method replaces them.
//
// Lifetime: `layout` outlives the maker.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "apps/deploy/layout/bundle_texts.h"
#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

[[nodiscard]] std::string RandomBytes(std::size_t size);
[[nodiscard]] std::string FeedKeyName(const PlannedMarket& market, std::size_t feed);
// The names of the API keys that the layout's services need.
[[nodiscard]] std::vector<std::string> ServiceKeyNames(const Layout& layout);
// The host's role, such as "member 1 of B". The host must keep it, because its data belongs to it.
[[nodiscard]] std::string BundleRoleOf(const Layout& layout, const PlannedHost& host);

struct FeedSecret {
  std::string bytes;
  std::int64_t generation = 1;
  std::int64_t stage = 0;  // see HostBundle

  // Grows with each step of a rotation.
  [[nodiscard]] std::int64_t Progress() const { return 3 * generation + (stage == 0 ? 3 : stage); }
};

class BundleMaker {
 public:
  // A service key that is yet to be created is "NEW" in the bundles.
  // kInvalidArgument: a bundle is damaged, or a file of the layout cannot be used.
  [[nodiscard]] static Result<BundleMaker> Open(const Layout& layout,
                                                const ExchangeDirectory& exchange);

  [[nodiscard]] HostBundle Make(const PlannedHost& host) const;

  void ReplaceTunnelKeys(const PlannedHost& host);
  // kInvalidArgument: the host's certificate is from another authority.
  Status ReplaceCertificate(const PlannedHost& host);
  [[nodiscard]] FeedSecret& feed_secret(const PlannedHost& host) { return own_[host.name].feed; }
  [[nodiscard]] BackupKeys& backup_keys(const PlannedHost& host) { return own_[host.name].backup; }

 private:
  struct HostSecrets {
    PemPair tls;
    std::string trusted;  // ca.pem, with any certificates that an operator has added
    FeedSecret feed;
    BackupKeys backup;
    Generations generations;
  };

  BundleMaker(const Layout& layout, const ExchangeDirectory& exchange)
      : layout_(layout), exchange_(exchange) {}
  Status TakeSecrets(const PlannedHost& host, const FeedSecret& common, const BackupKeys& backup);
  Status ReadNamedFiles();
  void AddNodeFiles(const PlannedHost& host, TextsByName& files) const;
  void AddServiceFiles(const PlannedHost& host, TextsByName& files) const;
  void AddFeederFiles(const PlannedHost& host, TextsByName& files) const;
  [[nodiscard]] ServiceKey KeyNamed(const std::string& name) const;

  const Layout& layout_;
  ExchangeDirectory exchange_;
  std::map<std::string, HostSecrets> own_;         // by host
  std::map<std::string, TunnelKeys> tunnel_keys_;  // by host
  TextsByName named_files_;                        // by path
};

}  // namespace lockstep::setup
