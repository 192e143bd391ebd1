#include "relay/cluster_calls.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/time_units.h"
#include "gateway/api/api_error.h"
#include "gateway/api/request_traces.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kFirstPause{10};
constexpr std::chrono::milliseconds kLongestPause{100};
constexpr int kMaxHops = 4;  // to another cluster, to its leader, and one more
constexpr unsigned kRedirect = 307;
constexpr unsigned kUnavailable = 503;
// A node's answer for a command that was in flight when the node lost its leadership.
constexpr std::string_view kStatusUnknown = R"("code":-1007,)";
// The headers that a node reads. All others concern only the connection between the client and this
// process.
constexpr std::array<std::string_view, 5> kPassedOn = {
    "X-MBX-APIKEY", "Authorization", "X-MBX-TIME-UNIT", "Content-Type", RequestTraces::kIdHeader};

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

bool IsInMap(const PartitionState& state, std::string_view address) {
  return std::ranges::any_of(state.map().clusters, [address](const PartitionCluster& cluster) {
    return IsNodeOf(cluster, address);
  });
}

bool MayHaveArrived(const Status& error) {
  return error.code() != StatusCode::kUnavailable && error.code() != StatusCode::kInvalidArgument;
}

}  // namespace

struct ClusterCalls::Call {
  std::string cluster;
  Whom whom;
  std::shared_ptr<const RelayedRequest> request;
  Done done;
  std::int64_t until_ns = 0;
  std::string address;  // address of the current attempt, as in the map
  std::string sent_to;  // target of a 307: the next attempt goes there
  std::string avoid;    // the node that has just failed
  std::chrono::milliseconds pause = kFirstPause;
  HttpResult last = {};       // the last 503 of a node; status 0: none yet
  int hops = 0;               // how many 307 were followed without a pause
  bool was_answered = false;  // by any node, with any status
  bool may_be_done = false;
};

RelayedRequest RelayedOf(const HttpRequest& request) {
  RelayedRequest relayed{.method = request.method(),
                         .target = TargetOf(request),
                         .headers = {},
                         .body = std::string(request.body())};
  for (const std::string_view name : kPassedOn) {
    if (const std::string_view value = request.Header(name); !value.empty()) {
      relayed.headers.emplace_back(name, value);
    }
  }
  // A node that trusts this process applies its limits to the client's address, not to ours.
  relayed.headers.emplace_back("X-Forwarded-For", request.peer_address());
  return relayed;
}

ClusterCalls::ClusterCalls(IoThread& loop, HttpClient& client, const Clock& clock, State state,
                           const Limits& limits)
    : loop_(loop), client_(client), clock_(clock), state_(std::move(state)), limits_(limits) {}

HttpResult ClusterCalls::NoResponseOf(const std::string& cluster, bool may_be_done) {
  ApiError error = MakeError(ErrorKind::kClusterAway, cluster);
  if (may_be_done) {
    error = MakeError(ErrorKind::kTimeout);
    error.message = "Cluster " + cluster +
                    " does not answer at present: execution status unknown. Send the same request "
                    "again.";
  }
  HttpResult response{.status = error.status, .body = {}, .headers = {{"Retry-After", "1"}}};
  AppendErrorJson(response.body, error);
  return response;
}

void ClusterCalls::Send(const std::string& cluster, Whom whom,
                        std::shared_ptr<const RelayedRequest> request, Done done) {
  auto call = std::make_shared<Call>();
  call->cluster = cluster;
  call->whom = whom;
  call->request = std::move(request);
  call->done = std::move(done);
  const auto state = state_();
  const bool is_away = IsSilent(cluster) || (state != nullptr && state->IsAway(cluster));
  call->until_ns = clock_.MonotonicNs() +
                   (is_away ? limits_.away_deadline : limits_.deadline).count() * kNsPerMs;
  Attempt(call);
}

std::string ClusterCalls::Choose(Call& call) {
  if (!call.sent_to.empty()) {
    return std::exchange(call.sent_to, {});
  }
  if (call.whom == Whom::kLeader) {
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
  std::string best = state->BestNode(call.cluster, turn_)->rest;
  // The hint about the leader has just proved wrong, and any node may know better: try the next
  // one.
  for (std::size_t i = 0; best == call.avoid && i < cluster->nodes.size(); ++i) {
    best = cluster->nodes[++turn_ % cluster->nodes.size()].rest;
  }
  return best;
}

void ClusterCalls::Attempt(const std::shared_ptr<Call>& call) {
  call->address = Choose(*call);
  if (call->address.empty()) {
    return TryAgain(call);
  }
  const std::chrono::milliseconds left((call->until_ns - clock_.MonotonicNs()) / kNsPerMs);
  client_.Send(
      {.address = call->address,
       .method = call->request->method,
       .target = call->request->target,
       .headers = call->request->headers,
       .body = call->request->body,
       .timeout = std::clamp(left, std::chrono::milliseconds(1), limits_.attempt)},
      [this, call](Result<HttpResult> response) { OnResponse(call, std::move(response)); });
}

void ClusterCalls::OnResponse(const std::shared_ptr<Call>& call, Result<HttpResult> response) {
  if (!response) {
    if (const auto known = leaders_.find(call->cluster);
        known != leaders_.end() && known->second == call->address) {
      leaders_.erase(known);
    }
    call->avoid = call->address;
    call->may_be_done = call->may_be_done || MayHaveArrived(response.error());
    return TryAgain(call);
  }
  silent_.erase(call->cluster);
  call->was_answered = true;
  if (response->status == kRedirect) {
    const auto state = state_();
    const std::string named = OriginOf(response->Header("Location"));
    // Follow a redirect only to a node in the map: another server could receive the signed request
    // and forge an answer.
    if (state != nullptr && IsInMap(*state, named) && named != call->avoid &&
        ++call->hops <= kMaxHops) {
      call->sent_to = named;
      call->avoid.clear();
      return Attempt(call);
    }
    call->avoid = call->address;
    return TryAgain(call);
  }
  if (response->status == kUnavailable) {
    call->may_be_done = call->may_be_done || response->body.contains(kStatusUnknown);
    call->last = std::move(*response);
    call->avoid = call->address;
    return TryAgain(call);
  }
  if (call->whom == Whom::kLeader) {
    NoteLeader(call->cluster, call->address);
  }
  call->done(std::move(*response));
}

void ClusterCalls::NoteLeader(const std::string& name, const std::string& address) {
  const auto state = state_();
  const PartitionCluster* const cluster =
      state == nullptr ? nullptr : state->map().FindCluster(name);
  if (cluster != nullptr && IsNodeOf(*cluster, address)) {
    leaders_[name] = address;
  }
}

void ClusterCalls::TryAgain(const std::shared_ptr<Call>& call) {
  call->hops = 0;
  if (clock_.MonotonicNs() + call->pause.count() * kNsPerMs >= call->until_ns) {
    if (!call->was_answered) {
      silent_.insert(call->cluster);
    }
    loop_.Post([call] {
      // A node's "nothing was done" is only about that node. If another node may have executed the
      // request, report an unknown result.
      call->done(call->last.status != 0 && !call->may_be_done
                     ? std::move(call->last)
                     : NoResponseOf(call->cluster, call->may_be_done));
    });
    return;
  }
  loop_.After(call->pause, [this, call] { Attempt(call); });
  call->pause = std::min(call->pause * 2, kLongestPause);
}

}  // namespace lockstep
