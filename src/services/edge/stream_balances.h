// Turns the clusters' outboundAccountPosition events for one account into events with the sums over
// all clusters, so that a user data stream agrees with GET /api/v3/account.
//
// It reads the balances on all clusters once, and then follows the events. An event that involves a
// transfer or a migration makes it read again (crossings_check.h); events wait meanwhile. While a
// cluster cannot be read, it sends nothing, unless partial sums are allowed.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "net/io_thread.h"
#include "services/edge/balance_sums.h"
#include "services/edge/crossings_check.h"
#include "services/edge/merged_read.h"

namespace lockstep {

// An outboundAccountPosition that a node has sent for an edge (gateway/binance/spot/user_events.h).
struct BalanceEvent {
  std::string cluster;
  std::uint64_t subscription = 0;
  std::uint64_t account = 0;
  std::uint64_t sequence = 0;
  std::uint64_t migrations = 0;
  bool needs_read = false;  // it involves a transfer, or counts locks that have migrated away
  std::int64_t event_time = 0;
  std::int64_t update_time = 0;
  BalanceSums balances = {};
};
// Empty for any other message.
[[nodiscard]] std::optional<BalanceEvent> ReadBalanceEvent(const std::string& cluster,
                                                           std::string_view text);

class StreamBalances : public std::enable_shared_from_this<StreamBalances> {
 public:
  using Done = std::function<void(const std::vector<ClusterResponse>&)>;
  struct Parts {
    IoThread& loop;
    const Clock& clock;
    KnownMigrations& known;
    bool allows_partial;
    // Sends kStreamBalancesMethod to the clusters. One without a subscription has the result null.
    std::function<void(Done)> read;
    std::function<void(std::string)> send;  // to the client
  };

  explicit StreamBalances(Parts parts) : parts_(std::move(parts)) {}

  void OnEvent(BalanceEvent event);

 private:
  // Returns false if the known balances cannot follow the event.
  [[nodiscard]] bool Follow(const BalanceEvent& event);
  void Note(const BalanceEvent& event);
  void ReadSoon();
  void Read();
  void OnRead(const std::vector<ClusterResponse>& responses);
  void SendChanged();

  const Parts parts_;
  std::map<std::string, BalanceEvent> wallets_;  // by cluster, each with all of its balances
  BalanceSums corrections_;
  std::optional<CrossingsCheck> check_;  // set while reading
  std::vector<BalanceEvent> waiting_;    // since the last round was sent
  std::int64_t next_read_ns_ = 0;
  std::set<std::string> changed_;  // assets that the client has yet to learn of
  BalanceEvent latest_;
};

}  // namespace lockstep
