// Connects the route for service records (services/store/record_handler.h) to a node's threads.
//
// Lifetime: destroy it after the loop and the engine's thread have stopped.
// Threads: Serve runs on the engine thread. Any thread but the loop may call the RecordLink.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "base/clock.h"
#include "base/threads/ingress_ring.h"
#include "engine/matching_engine.h"
#include "engine/state/record_terms.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/route_table.h"
#include "node/config/exchange_config.h"
#include "services/store/log_store.h"
#include "services/store/record_handler.h"

namespace lockstep {

class NodeRecords {
 public:
  struct Host {
    const Clock& clock;
    IoThread& loop;
    IngressRing& commands;
    IngressRing& queries;
    Metrics& metrics;
    std::function<bool()> leads;
  };

  // Adds the route, and returns a RecordLink for a service in this process. If the members' secret
  // cannot be loaded, adds no route and returns null.
  [[nodiscard]] RecordLink Open(const ExchangeConfig& config, const Host& host,
                                std::vector<WebRoute>& routes);

  // Returns false if `query`, a message from the query ring, was not written by this object.
  [[nodiscard]] bool Serve(std::span<const std::byte> query, const MatchingEngine& engine);

 private:
  void AddMetrics(const ExchangeConfig& config, const Host& host);

  std::unique_ptr<RecordHandler> handler_;
  std::mutex mutex_;
  std::vector<RecordHandler::EngineReader> readers_;  // one for each message in the query ring
  std::array<std::atomic<std::uint64_t>, kRecordServices> used_bytes_{};
};

}  // namespace lockstep
