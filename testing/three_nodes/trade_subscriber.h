// A BTCUSDT trade subscriber that switches nodes periodically and whenever its connection breaks.
// It fetches missed trades over REST. No trade may be missing, arrive twice on one connection, or
// differ between nodes.
//
// Threads: the constructing thread and its own. After Stop() any thread may read everything.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <thread>

#include "base/clock.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_cluster.h"

namespace lockstep::testing_system {

struct SeenTrade {
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;

  friend bool operator==(const SeenTrade&, const SeenTrade&) = default;
};

class TradeSubscriber {
 public:
  // Starts from the first trade that it sees. `cluster` must outlive this object.
  TradeSubscriber(const LocalCluster& cluster, Credentials credentials);
  ~TradeSubscriber();
  TradeSubscriber(const TradeSubscriber&) = delete;
  TradeSubscriber& operator=(const TradeSubscriber&) = delete;

  // The id of the newest trade; 0: there is none yet. Any thread may call this.
  [[nodiscard]] std::uint64_t last_id() const { return last_id_.load(); }
  [[nodiscard]] std::uint64_t switches() const { return switches_.load(); }

  void Stop();

  // ---- call these after Stop ----
  [[nodiscard]] const std::string& fault() const { return fault_; }
  [[nodiscard]] const std::map<std::uint64_t, SeenTrade>& trades() const { return trades_; }
  [[nodiscard]] std::uint64_t filled() const { return filled_; }

 private:
  void Run();
  // Subscribes at the node. Returns false if the node cannot be reached.
  [[nodiscard]] bool SwitchTo(int node);
  void Listen();
  void OnStreamedTrade(std::uint64_t id, const SeenTrade& trade);
  void Record(std::uint64_t id, const SeenTrade& trade);
  // Fetches all missing trades before `id` over REST, starting with the current node.
  void FillUpTo(std::uint64_t id);
  // Fetches one page of missing trades. Returns false if the node has none.
  bool FillFrom(const std::string& http_address, std::uint64_t id);
  void Fault(const std::string& what);

  const LocalCluster& cluster_;
  const Credentials credentials_;
  SystemClock clock_;
  CommandBuilder commands_;
  std::unique_ptr<SbeClient> client_;
  int node_ = 0;
  std::uint64_t last_on_connection_ = 0;
  std::map<std::uint64_t, SeenTrade> trades_;
  std::uint64_t filled_ = 0;
  std::string fault_;
  std::atomic<std::uint64_t> last_id_{0};
  std::atomic<std::uint64_t> switches_{0};
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep::testing_system
