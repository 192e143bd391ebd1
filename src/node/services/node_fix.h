// A node's FIX gateway, as its settings describe it. Without a FIX port it has no thread, no ring
// reader and no metrics, and all methods do nothing.
//
// Threads: the main thread. gateway/fix/server/fix_server.h gives the order of the calls.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "net/web/metrics.h"
#include "node/config/exchange_config.h"

namespace lockstep {

namespace fix {
struct NodeParts;
class Server;
}  // namespace fix

class NodeFix {
 public:
  // Finds a wrong address before the log is replayed. Returns the errors of ParseHostPort.
  [[nodiscard]] static Status Check(const ExchangeConfig& config);

  // Attaches the ring's readers. Both arguments must outlive this object.
  NodeFix(const ExchangeConfig& config, EventRing& events);
  ~NodeFix();
  NodeFix(const NodeFix&) = delete;
  NodeFix& operator=(const NodeFix&) = delete;

  // `fast_path` may be null.
  void Start(const fix::NodeParts& parts,
             std::function<bool(const std::function<void()>&)> fast_path, Metrics& metrics);
  [[nodiscard]] Status Listen();
  void SetStorageFailed(bool has_failed);
  void BeginDrain();
  [[nodiscard]] bool AwaitDrain(std::int64_t timeout_ns);
  void Stop();

  // The open ports for the ready line: " fix_orders=… fix_market=…".
  [[nodiscard]] const std::string& ready_text() const { return ready_text_; }

 private:
  const ExchangeConfig& config_;
  std::vector<EventRing::Reader*> readers_;
  std::unique_ptr<fix::Server> server_;
  std::string ready_text_;
};

}  // namespace lockstep
