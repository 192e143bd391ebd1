// The API keys that a node accepts: those in its own sealed file and the Auth service's, unless an
// operator has revoked them on this node. The service may be embedded, remote or absent.
//
// Lifetime: outlives the gateways; Stop stops its threads.
// Threads: any thread may call store(); the owner calls the other methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "auth/embedded_key_store.h"
#include "auth/feed/account_reservations.h"
#include "auth/feed/key_feed.h"
#include "auth/feed/unopened_accounts.h"
#include "auth/key_hold.h"
#include "auth/key_store.h"
#include "auth/revoked_keys.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/os/smooth_clock.h"
#include "base/status.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "node/config/exchange_config.h"
#include "node/dev/exchange_dev.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/auth_handler.h"
#include "services/store/log_store.h"

namespace lockstep {

class NodeKeys {
 public:
  // Waits for the Auth service's first response, but works without one. With --dev it writes
  // missing key files and, in a new market without accounts, creates the keys.
  [[nodiscard]] static Result<std::unique_ptr<NodeKeys>> Open(const ExchangeConfig& config,
                                                              bool is_new_market = false);
  ~NodeKeys();
  NodeKeys(const NodeKeys&) = delete;
  NodeKeys& operator=(const NodeKeys&) = delete;

  [[nodiscard]] const KeyStore& store() const { return *revoked_; }
  // An ADMIN key from this node's own file, if possible one with RELAY.
  [[nodiscard]] std::optional<NamedKey> OperatorKey() const {
    const auto relay = local_->FindWith(kPermissionAdmin | kPermissionRelay);
    return relay ? relay : local_->FindWith(kPermissionAdmin);
  }
  [[nodiscard]] RevokedKeys& revoked() { return *revoked_; }
  // See KeyHold::Begin. Does nothing if there are only local keys.
  void HoldWhile(std::function<bool()> lasts);
  // The file with the key that the web page gives to visitors of a --dev exchange.
  [[nodiscard]] static std::string VisitorKeyPath(const ExchangeConfig& config);

  // The accounts that belong to --dev (exchange_dev.h).
  [[nodiscard]] const AccountNumbers& dev_accounts() const { return dev_accounts_; }
  // Reads the keys that other nodes have added to the directory, then calls EnsureDevKeys. An error
  // leaves dev_accounts unchanged.
  [[nodiscard]] Status EnsureDevAccounts(const AccountNumbers& absent);

  // Sets how an embedded service reaches the records in this node's log; null: it cannot.
  void SetOwnNode(RecordLink link);
  // The Auth service's HTTP handler for clients. Returns null unless the service is embedded.
  [[nodiscard]] HttpHandler* MakeHandler(IoThread& loop);
  void AddMetrics(Metrics& metrics) const;

  // Keeps the Auth service from issuing the ids of the engine's `accounts`, such as those that an
  // operator has opened under an earlier release.
  // Threads: any.
  void ReserveExisting(const std::vector<AccountId>& accounts);
  // Waits up to a few seconds until an embedded service has reserved those ids, and this node has
  // the service's keys.
  void AwaitReservations() const;

  // Call regularly. While the log's `rules` need a row for every account, passes `submit` the
  // commands that open new users' accounts, until `submit` returns false.
  void OpenAccounts(std::uint32_t rules, MarketLeader leader,
                    const std::function<bool(std::span<const std::byte>)>& submit);
  void Stop();

 private:
  NodeKeys(const ExchangeConfig& config, std::unique_ptr<EmbeddedKeyStore> local)
      : directory_(config.KeyDirectory()), dev_feeds_(config.dev_feeds), local_(std::move(local)) {}
  [[nodiscard]] Status Connect(const ExchangeConfig& config);
  // Loads the feed's secret, and opens an embedded service.
  [[nodiscard]] Status OpenService(const ExchangeConfig& config);
  [[nodiscard]] Result<LogLocation> LocateLog(const ExchangeConfig& config);
  [[nodiscard]] std::unique_ptr<KeySource> MakeSource(const ExchangeConfig& config) const;
  // Waits up to a second until the gateways have all keys of the embedded service, and the engine
  // accepts their accounts.
  void AwaitKnown() const;

  // For the Auth service, whose timestamps other machines compare with their clocks.
  const SystemClock clock_;
  const SmoothClock feed_clock_;
  const std::string directory_;
  const bool dev_feeds_;
  AccountNumbers dev_accounts_;
  std::unique_ptr<EmbeddedKeyStore> local_;
  std::mutex own_node_mutex_;  // held while the link is in use
  RecordLink own_node_;
  FileDescriptor service_lock_;           // locks the service's directory
  std::unique_ptr<AuthService> service_;  // null unless embedded
  std::optional<MasterKey> feed_secret_;
  std::unique_ptr<AuthHandler> handler_;
  UnopenedAccounts new_accounts_{clock_};
  std::unique_ptr<AccountReservations> reservations_;  // null if there are only local keys
  std::atomic<bool> has_reserved_existing_{false};
  std::unique_ptr<KeyFeed> feed_;  // null if there are only local keys
  std::optional<KeyHold> hold_;
  std::unique_ptr<LayeredKeyStore> layers_;
  std::unique_ptr<RevokedKeys> revoked_;  // on top of all other stores
};

}  // namespace lockstep
