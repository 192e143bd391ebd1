// The state that the nodes of all clusters report: role, log position and symbols. These are hints
// for clients; nothing here decides which node leads.
//
// The Coordinator polls the addresses in the map several times per second. So no other process can
// impersonate a node, and every reported address is reachable.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_map.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "protocol/text/exchange_info_parts.h"

namespace lockstep {

class NodeRegistry {
 public:
  // Calls `on_change` when a role, a term or a symbol's definition has changed.
  NodeRegistry(IoThread& loop, HttpClient& client, const Clock& clock,
               std::function<void()> on_change);
  NodeRegistry(const NodeRegistry&) = delete;
  NodeRegistry& operator=(const NodeRegistry&) = delete;

  // Polls this map's nodes from now on. Keeps the reports of nodes that were also in the last map.
  void Follow(const PartitionMap& map);

  // Returns the reports in map order, omitting nodes whose first poll is still pending. The
  // versions increase with each change, even across a restart.
  [[nodiscard]] NodeReports Reports() const;
  // Returns the symbols of all clusters, each as its owner last described it.
  [[nodiscard]] ExchangeInfoParts ExchangeInfo() const;

 private:
  struct Node {
    NodeReport report;
    std::int64_t last_response_ns = -1;  // monotonic time of the last response
    bool poll_in_flight = false;
    bool was_polled = false;  // at least one poll has succeeded or failed
  };
  using Key = std::pair<std::string, std::string>;  // cluster, address

  void PollNodes();
  void PollNode(const Key& key);
  void OnStatus(const Key& key, const Result<HttpResult>& response);
  void PollSymbols();
  void OnSymbols(const std::string& cluster, const Result<HttpResult>& response);
  void OnChange();
  [[nodiscard]] bool Owns(const std::string& cluster, const ListedSymbol& symbol) const;

  HttpClient& client_;
  const Clock& clock_;
  const std::function<void()> on_change_;
  PartitionMap map_;
  std::unordered_map<std::string, std::string> owners_;  // the cluster of each symbol in map_
  std::map<std::string, std::size_t> parsed_hashes_;     // of each cluster's last list under map_
  std::map<Key, Node> nodes_;
  std::map<std::string, ExchangeInfoParts> info_;  // by cluster
  std::uint64_t version_;
  std::uint64_t info_version_;
};

}  // namespace lockstep
