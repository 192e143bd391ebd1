// Forwards requests unchanged to the node that can serve them. The edge and the Coordinator use it
// for clients that know only one address.
//
// A signed request goes to the leader of its cluster: the node that last answered as leader,
// otherwise the one in the map's hints. The relay follows a 307, tries another node if one cannot
// be reached, and sends the same bytes again until there is an answer or the deadline has passed.
// Repeating is safe, because a cluster executes the same signed bytes only once and gives the same
// answer again. If a cluster does not answer, the client gets a 503 that names the cluster.
// Threads: the loop's.
// Lifetime: as HttpClient.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "routing/partition_state.h"

namespace lockstep {

// A request to forward: the parts that a node reads, and the client's address.
struct RelayedRequest {
  HttpMethod method = HttpMethod::kGet;
  std::string target;
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;
};
[[nodiscard]] RelayedRequest RelayedOf(const HttpRequest& request);

class ClusterCalls {
 public:
  struct Limits {
    // Maximum time from the arrival of a request to its answer. Some clients give up after 5 s; an
    // election takes some tenths of a second.
    std::chrono::milliseconds deadline{3'000};
    // The same for a cluster that seems unavailable: the Coordinator could not reach any of its
    // nodes, or our last request could not.
    std::chrono::milliseconds away_deadline{1'000};
    // Maximum time for one node. A node answers every request within 0.9 s, even if only to refuse
    // it.
    std::chrono::milliseconds attempt{1'200};
  };
  enum class Whom : std::uint8_t { kLeader, kAny };
  using State = std::function<std::shared_ptr<const PartitionState>()>;
  using Done = std::function<void(HttpResult)>;

  // `state` returns the newest map; null: there is none yet.
  ClusterCalls(IoThread& loop, HttpClient& client, const Clock& clock, State state,
               const Limits& limits);

  // Calls `done` once, on the loop, after this function has returned.
  void Send(const std::string& cluster, Whom whom, std::shared_ptr<const RelayedRequest> request,
            Done done);

  // Whether no node answered our last request. This is the only information while no Coordinator is
  // available.
  [[nodiscard]] bool IsSilent(const std::string& cluster) const {
    return silent_.contains(cluster);
  }

  // The 503 for a cluster that does not answer, in the format of Binance's errors. `may_be_done`: a
  // node received the request and did not answer.
  [[nodiscard]] static HttpResult NoResponseOf(const std::string& cluster, bool may_be_done);

 private:
  struct Call;
  void Attempt(const std::shared_ptr<Call>& call);
  void OnResponse(const std::shared_ptr<Call>& call, Result<HttpResult> response);
  void TryAgain(const std::shared_ptr<Call>& call);
  void NoteLeader(const std::string& name, const std::string& address);
  // Returns http:// or https://host:port; empty: the cluster is not in the map.
  [[nodiscard]] std::string Choose(Call& call);

  IoThread& loop_;
  HttpClient& client_;
  const Clock& clock_;
  const State state_;
  const Limits limits_;
  std::map<std::string, std::string> leaders_;  // by cluster: the node that last answered as leader
  std::set<std::string> silent_;                // names of clusters
  std::size_t turn_ = 0;
};

}  // namespace lockstep
