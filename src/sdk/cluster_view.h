// The SDK client's view of one cluster: its session, its symbols, the account's events there, and
// its market data.
//
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/client_host.h"
#include "client/cluster_client.h"
#include "lockstep/client.h"
#include "protocol/reference_data.h"
#include "sdk/cluster_session.h"
#include "sdk/execution_feed.h"
#include "sdk/market_feed.h"
#include "sdk/migration_notice.h"
#include "sdk/position_feed.h"

namespace lockstep {

class ClusterView {
 public:
  // Called like a handler when a node redirects a subscription to the symbol's new cluster.
  using OnMigrated =
      std::function<void(const std::string& symbol, const SymbolRedirect& migration)>;

  // `host` and `options` must outlive this object.
  ClusterView(std::string name, const std::vector<sdk::NodeAddress>& nodes, const ClientHost& host,
              const sdk::ClientOptions& options, OnMigrated on_migrated);
  ~ClusterView() { Stop(); }
  ClusterView(const ClusterView&) = delete;
  ClusterView& operator=(const ClusterView&) = delete;

  // See ClusterSession::Stop.
  void Stop() {
    market_feed_.Stop();
    session_.Stop();
  }

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] ClusterSession& session() { return session_; }
  [[nodiscard]] MarketFeed& market_feed() { return market_feed_; }
  void AddNodes(const std::vector<sdk::NodeAddress>& nodes);

  // Never null. A change replaces the whole object.
  [[nodiscard]] std::shared_ptr<const ReferenceData> reference() const;
  // Null: unknown; LoadReference may find it.
  [[nodiscard]] std::shared_ptr<const SymbolInfo> FindSymbol(std::string_view name) const;

  // Queries the cluster's assets and symbols. `then` receives an error message, or an empty string
  // on success. It runs either before this returns, or like a handler of ClusterSession.
  void LoadReference(std::function<void(const std::string& error)> then);
  [[nodiscard]] std::string LoadReference();

 private:
  class ReferenceQuery;

  [[nodiscard]] static ClusterClientOptions SessionOptions(
      const std::vector<sdk::NodeAddress>& nodes, const ClientHost& host,
      const sdk::ClientOptions& options);
  [[nodiscard]] ClusterSession::Handlers SessionHandlers();
  void SetReference(std::shared_ptr<const ReferenceData> reference);

  // Requires the session's lock.
  void DeliverPositionEvents(const ReferenceData& reference);
  void LoadIfMissing();
  void HandleRedirect(std::uint32_t symbol, std::span<const std::byte> redirect);

  const std::string name_;
  const sdk::ClientOptions& options_;
  const OnMigrated on_migrated_;
  mutable std::mutex mutex_;
  std::shared_ptr<const ReferenceData> reference_ = std::make_shared<const ReferenceData>();
  std::atomic<bool> is_loading_{false};  // an event with an unknown symbol has started a reload
  ExecutionFeed executions_;
  PositionFeed positions_;
  MarketFeed market_feed_;
  ClusterSession session_;  // Last, because its threads use the other members.
};

}  // namespace lockstep
