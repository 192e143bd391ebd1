// One cluster for the SDK's client: its session, its symbols, the events of the account's orders
// there, and its market data.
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

#include "client/cluster_client.h"
#include "client_sdk/cluster_session.h"
#include "client_sdk/execution_feed.h"
#include "client_sdk/market_feed.h"
#include "client_sdk/migration_notice.h"
#include "client_sdk/position_feed.h"
#include "lockstep/client.h"
#include "protocol/reference_data.h"

namespace lockstep {

class ClusterView {
 public:
  // Called when a node reports, instead of sending market data, that another cluster trades the
  // symbol. Called in the same way as handlers.
  using OnMoved = std::function<void(const std::string& symbol, const SymbolRedirect& move)>;

  // `options` must outlive this object.
  ClusterView(std::string name, const std::vector<sdk::NodeAddress>& nodes,
              const sdk::ClientOptions& options, OnMoved on_moved);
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

  // Asks the cluster for its assets and symbols. `then` receives the reason of a failure, or an
  // empty text. It may be called before this returns, or in the same way as handlers of
  // ClusterSession.
  void LoadReference(std::function<void(const std::string& fault)> then);
  // The same for a caller that can wait.
  [[nodiscard]] std::string LoadReference();

 private:
  class ReferenceQuery;

  [[nodiscard]] static ClusterClientOptions SessionOptions(
      const std::vector<sdk::NodeAddress>& nodes, const sdk::ClientOptions& options);
  [[nodiscard]] ClusterSession::Handlers SessionHandlers();
  void SetReference(std::shared_ptr<const ReferenceData> reference);

  // With the session's lock held.
  void TellPositions(const ReferenceData& reference);
  void LoadIfMissing();
  void TakeMoved(std::uint32_t symbol, std::span<const std::byte> redirect);

  const std::string name_;
  const sdk::ClientOptions& options_;
  const OnMoved on_moved_;
  mutable std::mutex mutex_;
  std::shared_ptr<const ReferenceData> reference_ = std::make_shared<const ReferenceData>();
  std::atomic<bool> is_loading_{false};  // started because an event has an unknown symbol
  ExecutionFeed executions_;
  PositionFeed holdings_;
  MarketFeed market_feed_;
  ClusterSession session_;  // Last, because its threads use the other members.
};

}  // namespace lockstep
