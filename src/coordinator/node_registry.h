// The state that the nodes of all clusters report: role, position in the log, and symbols. These
// are hints for clients; nothing here decides which node leads.
//
// The Coordinator asks the nodes at the map's addresses several times a second. So no other process
// can pretend to be a node, and every reported address can be reached.
// Threads: the loop's.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "protocol/text/exchange_info_parts.h"
#include "routing/partition_map.h"

namespace lockstep {

class NodeRegistry {
 public:
  // Calls `on_change` when a role, a term or a symbol's definition has changed.
  NodeRegistry(IoThread& loop, HttpClient& client, const Clock& clock,
               std::function<void()> on_change);
  NodeRegistry(const NodeRegistry&) = delete;
  NodeRegistry& operator=(const NodeRegistry&) = delete;

  // Asks the nodes of this map from now on. Keeps the reports of nodes that were in the last map
  // too.
  void Follow(const PartitionMap& map);

  // The reports in the order of the map, without nodes that have had no time to answer yet. The
  // versions grow with each change, even over a restart.
  [[nodiscard]] NodeReports Reports() const;
  // The symbols of all clusters, each as its owner has last described it.
  [[nodiscard]] ExchangeInfoParts ExchangeInfo() const;

 private:
  struct Node {
    NodeReport report;
    std::int64_t heard_ns = -1;  // monotonic; time of the last answer
    bool is_being_asked = false;
    bool is_judged = false;  // has answered or failed to answer
  };
  using Key = std::pair<std::string, std::string>;  // cluster, address

  void AskNodes();
  void AskNode(const Key& key);
  void OnStatus(const Key& key, const Result<HttpResult>& response);
  void AskSymbols();
  void OnSymbols(const std::string& cluster, const Result<HttpResult>& response);
  void NoteChange();

  HttpClient& client_;
  const Clock& clock_;
  const std::function<void()> on_change_;
  PartitionMap map_;
  std::map<Key, Node> nodes_;
  std::map<std::string, ExchangeInfoParts> info_;  // by cluster
  std::uint64_t version_;
  std::uint64_t info_version_;
};

}  // namespace lockstep
