#include "services/relay/cluster_calls.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/request_traces.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/text/json_reader.h"
#include "protocol/timeline/log_point.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kFirstPause{10};
constexpr std::chrono::milliseconds kMaxPause{100};
// An attempt with less time would probably time out, and turn "nothing was done" into "unknown".
constexpr std::chrono::milliseconds kMinAttempt{50};
constexpr int kMaxHops = 4;  // to another cluster, to its leader, and one more
// The headers that a node reads. All others concern only the client's connection to this process.
constexpr std::array<std::string_view, 7> kForwardedHeaders = {
    "X-MBX-APIKEY",           "Authorization", "X-MBX-TIME-UNIT", "Content-Type",
    RequestTraces::kIdHeader, kPointHeader,    kWatchingHeader};

// "https://host:port/path" → "https://host:port"; empty: the text is not a URL.
std::string OriginOf(std::string_view url) {
  const std::size_t scheme = url.find("://");
  return scheme == std::string_view::npos ? std::string()
                                          : std::string(url.substr(0, url.find('/', scheme + 3)));
}

bool IsNodeOf(const PartitionCluster& cluster, std::string_view address) {
  return std::ranges::any_of(cluster.nodes,
                             [address](const PartitionNode& node) { return node.rest == address; });
}

// Returns null if the address is not in the map.
const PartitionCluster* ClusterAt(const PartitionState& state, std::string_view address) {
  const auto found = std::ranges::find_if(
      state.map().clusters,
      [address](const PartitionCluster& cluster) { return IsNodeOf(cluster, address); });
  return found == state.map().clusters.end() ? nullptr : &*found;
}

bool MayHaveArrived(const Status& error) {
  return error.code() != StatusCode::kUnavailable && error.code() != StatusCode::kInvalidArgument;
}

// A node of release 0.4 does not say, so only its successes count.
bool IsDecided(const HttpResult& response) {
  const std::string_view header = response.Header(kDecidedHeader);
  return header.empty() ? response.status == kHttpOk : header == "true";
}

}  // namespace

std::int64_t ErrorCodeOf(std::string_view body) {
  std::int64_t code = 0;
  JsonReader(ParseJson(body)).Take("code", code);
  return code;
}

struct ClusterCalls::Call {
  std::string cluster;
  Recipient recipient;
  std::shared_ptr<const RelayedRequest> request;
  ExtraHeader extra;
  Done done;
  std::int64_t until_ns = 0;
  std::string address;            // address of the current attempt, as in the map
  std::string redirect_to;        // the target of a 307, for the next attempt
  std::string address_cluster{};  // after a redirect: the cluster of `address`
  std::string avoid;              // the node that just failed
  std::chrono::milliseconds pause = kFirstPause;
  HttpResult last = {};       // the last 503 from a node; status 0: none yet
  int hops = 0;               // redirects followed since the last pause
  bool got_response = false;  // by any node, with any status
  bool may_have_executed = false;
};

RelayedRequest ToRelayedRequest(const HttpRequest& request) {
  RelayedRequest relayed{.method = request.method(),
                         .target = TargetOf(request),
                         .headers = {},
                         .body = std::string(request.body())};
  relayed.headers.reserve(kForwardedHeaders.size() + 2);
  for (const std::string_view name : kForwardedHeaders) {
    if (const std::string_view value = request.Header(name); !value.empty()) {
      relayed.headers.emplace_back(name, value);
    }
  }
  // A node that trusts this process rate-limits the client's address instead of the relay's.
  relayed.headers.emplace_back("X-Forwarded-For", request.peer_address());
  relayed.headers.emplace_back("Via", kViaRelay);
  return relayed;
}

std::string NewNonce() {
  constexpr int kWords = 4;  // 128 bits
  thread_local std::random_device random;
  std::string nonce = "relay";
  for (int i = 0; i < kWords; ++i) {
    nonce.append("-").append(std::to_string(random()));
  }
  return nonce;
}

ClusterCalls::ClusterCalls(IoThread& loop, HttpClient& client, const Clock& clock, State state,
                           const Limits& limits)
    : loop_(loop), client_(client), clock_(clock), state_(std::move(state)), limits_(limits) {}

HttpResult ClusterCalls::UnavailableResponse(const std::string& cluster, bool may_have_executed) {
  ApiError error = MakeError(ErrorKind::kClusterUnreachable, cluster);
  if (may_have_executed) {
    error = MakeError(ErrorKind::kTimeout);
    error.message = "Cluster " + cluster +
                    " is not responding: execution status unknown. Retry the same request.";
  }
  HttpResult response{.status = error.status, .body = {}, .headers = {{"Retry-After", "1"}}};
  AppendErrorJson(response.body, error);
  return response;
}

void ClusterCalls::Send(const std::string& cluster, Recipient recipient,
                        std::shared_ptr<const RelayedRequest> request, Done done,
                        ExtraHeader extra) {
  auto call = std::make_shared<Call>();
  call->cluster = cluster;
  call->recipient = recipient;
  call->request = std::move(request);
  call->extra = std::move(extra);
  call->done = std::move(done);
  const auto state = state_();
  if (state != nullptr && state->map().epoch != epoch_) {
    // After a promotion, the old site may still respond as a leader.
    epoch_ = state->map().epoch;
    std::erase_if(leaders_, [&](const auto& leader) {
      const PartitionCluster* const listed = state->map().FindCluster(leader.first);
      return listed == nullptr || !IsNodeOf(*listed, leader.second);
    });
  }
  const bool is_down = IsSilent(cluster) || (state != nullptr && state->IsDown(cluster));
  call->until_ns = clock_.MonotonicNs() +
                   (is_down ? limits_.down_deadline : limits_.deadline).count() * kNsPerMs;
  Attempt(call);
}

std::string ClusterCalls::ChooseNode(Call& call) {
  if (!call.redirect_to.empty()) {
    return std::exchange(call.redirect_to, {});
  }
  if (call.recipient == Recipient::kLeader) {
    const auto known = leaders_.find(call.cluster);
    if (known != leaders_.end() && known->second != call.avoid) {
      return known->second;
    }
  }
  const auto state = state_();
  const PartitionCluster* const cluster =
      state == nullptr ? nullptr : state->map().FindCluster(call.cluster);
  if (cluster == nullptr) {
    return {};
  }
  std::string best = state->BestNode(call.cluster, rotation_)->rest;
  // The leader hint just proved wrong, and any node may know better, so try the next one.
  for (std::size_t i = 0; best == call.avoid && i < cluster->nodes.size(); ++i) {
    best = cluster->nodes[++rotation_ % cluster->nodes.size()].rest;
  }
  return best;
}

void ClusterCalls::Attempt(const std::shared_ptr<Call>& call) {
  call->address = ChooseNode(*call);
  if (call->address.empty()) {
    return Retry(call);
  }
  const std::chrono::milliseconds remaining((call->until_ns - clock_.MonotonicNs()) / kNsPerMs);
  const RelayedRequest& request = *call->request;
  attempt_.address = call->address;
  attempt_.method = request.method;
  attempt_.target = request.target;
  attempt_.headers.resize(request.headers.size() + (call->extra.name.empty() ? 0 : 1));
  std::ranges::copy(request.headers, attempt_.headers.begin());
  if (!call->extra.name.empty()) {
    attempt_.headers.back().first = call->extra.name;
    attempt_.headers.back().second = call->extra.value;
  }
  attempt_.body = request.body;
  attempt_.timeout = std::min(std::max(remaining, kMinAttempt), limits_.attempt);
  client_.Send(attempt_, [this, call](Result<HttpResult> response) {
    OnResponse(call, std::move(response));
  });
}

void ClusterCalls::OnResponse(const std::shared_ptr<Call>& call, Result<HttpResult> response) {
  if (!response) {
    if (const auto known = leaders_.find(call->cluster);
        known != leaders_.end() && known->second == call->address) {
      leaders_.erase(known);
    }
    call->avoid = call->address;
    call->may_have_executed = call->may_have_executed || MayHaveArrived(response.error());
    return Retry(call);
  }
  silent_.erase(call->cluster);
  call->got_response = true;
  if (response->status == kHttpTemporaryRedirect) {
    const auto state = state_();
    const std::string redirect_origin = OriginOf(response->Header("Location"));
    // Follow a redirect only to a node in the map: any other server could capture the signed
    // request and forge a response.
    const PartitionCluster* const target =
        state == nullptr ? nullptr : ClusterAt(*state, redirect_origin);
    if (target != nullptr && redirect_origin != call->avoid && ++call->hops <= kMaxHops) {
      call->address_cluster = target->name;
      call->redirect_to = redirect_origin;
      call->avoid.clear();
      return Attempt(call);
    }
    call->avoid = call->address;
    return Retry(call);
  }
  if (response->status == kHttpUnavailable) {
    call->may_have_executed = call->may_have_executed ||
                              ErrorCodeOf(response->body) == MakeError(ErrorKind::kTimeout).code;
    call->last = std::move(*response);
    call->avoid = call->address;
    return Retry(call);
  }
  if (call->recipient == Recipient::kLeader) {
    RecordLeader(call->cluster, call->address);
  }
  if (call->may_have_executed && call->request->method != HttpMethod::kGet &&
      !IsDecided(*response)) {
    return call->done(UnavailableResponse(call->cluster, true));
  }
  if (call->hops > 0 && call->address_cluster != call->cluster) {
    response->headers.emplace_back(kRedirectedToHeader, call->address_cluster);
  }
  call->done(std::move(*response));
}

void ClusterCalls::RecordLeader(const std::string& name, const std::string& address) {
  if (const auto known = leaders_.find(name); known != leaders_.end() && known->second == address) {
    return;
  }
  const auto state = state_();
  const PartitionCluster* const cluster =
      state == nullptr ? nullptr : state->map().FindCluster(name);
  if (cluster != nullptr && IsNodeOf(*cluster, address)) {
    leaders_[name] = address;
  }
}

void ClusterCalls::Retry(const std::shared_ptr<Call>& call) {
  call->hops = 0;
  if (clock_.MonotonicNs() + (call->pause + kMinAttempt).count() * kNsPerMs >= call->until_ns) {
    if (!call->got_response) {
      silent_.insert(call->cluster);
    }
    loop_.Post([call] {
      // A node's "nothing was done" covers only that node. If another node may have executed the
      // request, report an unknown outcome.
      call->done(call->last.status != 0 && !call->may_have_executed
                     ? std::move(call->last)
                     : UnavailableResponse(call->cluster, call->may_have_executed));
    });
    return;
  }
  loop_.After(call->pause, [this, call] { Attempt(call); });
  call->pause = std::min(call->pause * 2, kMaxPause);
}

}  // namespace lockstep
