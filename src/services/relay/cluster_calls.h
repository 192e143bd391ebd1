// Forwards requests unchanged to the node that can serve them.
//
// A signed request goes to its cluster's leader: the node that last responded as leader, otherwise
// the hinted leader. The relay follows a 307, tries another node if one is unreachable, and resends
// the same bytes until it gets a response or the deadline passes. Retries are safe, because a
// cluster executes the same signed bytes only once and repeats its response. If a cluster does not
// respond, the client gets a 503 that names the cluster.
//
// Once an attempt may have executed, only the log can refuse the request. Any other refusal of a
// later attempt, such as that of an old timestamp, becomes "execution status unknown".
// Threads: the loop thread.
// Lifetime: same as HttpClient.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

// A request to forward: the parts that a node reads, and the client's address.
struct RelayedRequest {
  HttpMethod method = HttpMethod::kGet;
  std::string target;
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;
};
[[nodiscard]] RelayedRequest ToRelayedRequest(const HttpRequest& request);

// Returns a random value for the `nonce` parameter, which makes an unsigned request safe to resend.
[[nodiscard]] std::string NewNonce();

// Returns the `code` of an error in Binance's format; 0 for any other text.
[[nodiscard]] std::int64_t ErrorCodeOf(std::string_view body);

// Added to a response that came from another cluster than the one that was asked: its name.
inline constexpr std::string_view kRedirectedToHeader = "X-Lockstep-Redirected-To";

class ClusterCalls {
 public:
  struct Limits {
    // Max time from a request's arrival to its response. Some clients give up after 5 s; an
    // election takes a few tenths of a second.
    std::chrono::milliseconds deadline{3'000};
    // The deadline for a cluster that appears to be down: the Coordinator, or the last request,
    // could not reach any of its nodes.
    std::chrono::milliseconds down_deadline{1'000};
    // Max time for one attempt. A node responds within 0.9 s, even if only to reject the request.
    std::chrono::milliseconds attempt{1'200};
  };
  enum class Recipient : std::uint8_t { kLeader, kAny };
  using State = std::function<std::shared_ptr<const PartitionState>()>;
  using Done = std::function<void(HttpResult)>;
  struct ExtraHeader {
    std::string_view name;  // static storage; empty: no header
    std::string value;
  };

  // `state` returns the newest map, or null if there is none yet.
  ClusterCalls(IoThread& loop, HttpClient& client, const Clock& clock, State state,
               const Limits& limits);

  // Calls `done` once, on the loop, after this function has returned.
  void Send(const std::string& cluster, Recipient recipient,
            std::shared_ptr<const RelayedRequest> request, Done done, ExtraHeader extra = {});

  // Whether the last request got no response from any node. This is the only health signal while no
  // Coordinator is available.
  [[nodiscard]] bool IsSilent(const std::string& cluster) const {
    return silent_.contains(cluster);
  }

  // Builds the 503 for an unresponsive cluster, in Binance's error format. `may_have_executed`
  // means that a node received the request but did not respond.
  [[nodiscard]] static HttpResult UnavailableResponse(const std::string& cluster,
                                                      bool may_have_executed);

 private:
  struct Call;
  void Attempt(const std::shared_ptr<Call>& call);
  void OnResponse(const std::shared_ptr<Call>& call, Result<HttpResult> response);
  void Retry(const std::shared_ptr<Call>& call);
  void RecordLeader(const std::string& name, const std::string& address);
  // Returns http:// or https://host:port; empty: the cluster is not in the map.
  [[nodiscard]] std::string ChooseNode(Call& call);

  IoThread& loop_;
  HttpClient& client_;
  const Clock& clock_;
  const State state_;
  const Limits limits_;
  std::map<std::string, std::string> leaders_;  // by cluster: the last node to respond as leader
  std::set<std::string> silent_;                // cluster names
  std::uint64_t epoch_ = 0;                     // of the map that lists all of leaders_
  std::size_t rotation_ = 0;
  HttpCall attempt_;  // reused, so that its strings need no allocation
};

}  // namespace lockstep
