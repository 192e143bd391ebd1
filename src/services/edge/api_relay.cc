#include "services/edge/api_relay.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/routing/partition_map.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/api/websocket_request.h"
#include "net/web_handler.h"
#include "protocol/text/json_writer.h"
#include "services/edge/cluster_socket.h"
#include "services/edge/funded_requests.h"
#include "services/edge/order_funding.h"
#include "services/edge/response_merge.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

constexpr auto kTick = std::chrono::milliseconds(200);
constexpr std::string_view kId = R"({"id":)";
constexpr std::string_view kAfterId = R"(,"status":)";
// A path that only a leader accepts.
constexpr const char* kApiPath = "/ws-api/v3";
constexpr int kMaxRedirects = 2;
// A client is not read while this much of its requests is unanswered.
constexpr std::size_t kMaxUnansweredBytes = std::size_t{512} << 10U;

// Methods that go to every cluster: they concern the whole account, the session or all symbols.
bool GoesToAllClusters(EndpointId id) {
  switch (id) {
    case EndpointId::kSubscribeUserData:
    case EndpointId::kUnsubscribeUserData:
    case EndpointId::kSubscribeBySession:
    case EndpointId::kLogon:
    case EndpointId::kLogout:
      return true;
    case EndpointId::kExchangeInfo:  // every node knows the markets of all clusters
      return false;
    default:
      return FindMerge(id) != nullptr;
  }
}

// Whether the request fails unless every cluster confirms it.
bool NeedsAllClusters(ResponseMerge merge) { return merge == &TakeCommon; }

bool Subscribes(EndpointId id) {
  return id == EndpointId::kSubscribeUserData || id == EndpointId::kSubscribeBySession ||
         id == EndpointId::kLogon;
}

// Returns the id after {"id":, as the client wrote it; empty if the text is not a response.
std::string_view ResponseId(std::string_view text) {
  const std::size_t end = text.find(kAfterId);
  return text.starts_with(kId) && end != std::string_view::npos
             ? text.substr(kId.size(), end - kId.size())
             : std::string_view();
}

// `error`: {"code":…,"msg":…}
std::string ErrorResponse(const std::string& id, const std::string& error) {
  return std::string(kId) + id + R"(,"status":503,"error":)" + error + "}";
}

std::string TimeoutResponse(const std::string& id, const std::string& cluster,
                            bool may_have_executed) {
  return ErrorResponse(id, ClusterCalls::UnavailableResponse(cluster, may_have_executed).body);
}

// Rebuilds the request with different `symbols`. Only public requests, which are unsigned, change.
std::string WithSymbols(const WebSocketRequest& request, const std::vector<std::string>& symbols) {
  std::string text(kId);
  text.append(request.id).append(R"(,"method":)");
  JsonWriter::AppendQuoted(text, request.method);
  text.append(R"(,"params":{"symbols":)").append(FormatSymbolList(symbols));
  for (const Parameter& parameter : request.parameters.all()) {
    if (parameter.name != "symbols") {
      text.push_back(',');
      JsonWriter::AppendQuoted(text, parameter.name);
      text.push_back(':');
      JsonWriter::AppendQuoted(text, parameter.value);
    }
  }
  return text.append("}}");
}

}  // namespace

class ApiRelay::Client final : public WebSocketSession {
 public:
  Client(ApiRelay& owner, std::string path, WebSocketChannel& channel)
      : owner_(owner),
        path_(std::move(path)),
        channel_(&channel),
        alive_(std::make_shared<Client*>(this)) {
    owner_.clients_.insert(this);
  }
  ~Client() override { OnClosed(); }

  void OnClosed() override {
    if (std::exchange(channel_, nullptr) == nullptr) {
      return;
    }
    *alive_ = nullptr;
    owner_.clients_.erase(this);
    for (const auto& entry : upstreams_) {
      owner_.deps_.upstream.loop().Post([upstream = entry.second] { upstream->Close(); });
    }
  }

  void OnText(std::string_view text, std::int64_t /*received_ns*/) override {
    WebSocketRequest request;
    const bool is_request = ReadWebSocketRequest(text, request);
    const Endpoint* const endpoint = is_request ? FindEndpoint(request.method) : nullptr;
    const std::vector<Part> parts = SplitRequest(text, endpoint, request);
    if (parts.empty()) {
      std::string error;
      AppendErrorJson(error, MakeError(ErrorKind::kNoLeader));
      return channel_->SendText(ErrorResponse(request.id, error));
    }
    const EndpointId id = endpoint == nullptr ? EndpointId::kPing : endpoint->id;
    if (endpoint != nullptr && PlacesSpotOrders(*endpoint) &&
        funded_ids_.insert(request.id).second) {
      return PlaceFunded(request, parts.front());
    }
    if (id == EndpointId::kLogon || id == EndpointId::kLogout) {
      ++logon_changes_;
    }
    if (Subscribes(id)) {
      is_subscribed_ = true;
      for (const Part& part : parts) {
        subscribed_at_.insert(part.cluster);
      }
    }
    // Any other request has several parts only if it lists symbols, with one result for each.
    const bool has_own_merge = GoesToAllClusters(id) || FindMerge(id) != nullptr;
    Send({.id = request.id, .merge = has_own_merge ? FindMerge(id) : &MergeArrays}, parts);
  }

  [[nodiscard]] bool IsBackPressured() const override {
    std::size_t bytes = 0;
    for (const PendingRequest& pending : pending_) {
      bytes += sizeof(pending) + pending.bytes;
    }
    return bytes > kMaxUnansweredBytes;
  }

  // Tries to reach the clusters that the subscription is missing.
  void OnTick() {
    const auto state = owner_.deps_.state();
    if (channel_ == nullptr || !is_subscribed_ || state == nullptr) {
      return;
    }
    for (const PartitionCluster& cluster : state->map().clusters) {
      if (!subscribed_at_.contains(cluster.name) && !state->IsDown(cluster.name)) {
        owner_.Await(cluster.name);
      }
    }
  }

  // Called when a cluster is reachable again. A client whose subscription misses it must
  // resubscribe.
  void OnClusterRecovered(const std::string& cluster) {
    if (channel_ != nullptr && is_subscribed_ && !subscribed_at_.contains(cluster)) {
      channel_->Close(kCloseServiceRestart, "a cluster has recovered");
    }
  }

 private:
  struct PendingRequest {
    std::string id;
    ResponseMerge merge = nullptr;
    SocketOrderLink::Done done = nullptr;               // null: the client gets the response
    std::set<std::string> missing = {};                 // clusters
    std::map<std::string, std::string> responses = {};  // by cluster
    std::string absent = {};                            // a required cluster that failed to respond
    std::size_t bytes = 0;                              // sent to the clusters
    std::string text = {};                              // of a request with one part
    int redirects = 0;
    std::uint64_t logon_changes = 0;  // when it was sent
  };

  struct Part {
    std::string cluster;
    std::string text;
  };

  // Returns the request for each cluster that must respond. Empty if no cluster is known, or a
  // required one is down.
  [[nodiscard]] std::vector<Part> SplitRequest(std::string_view text, const Endpoint* endpoint,
                                               WebSocketRequest& request) const {
    const auto state = owner_.deps_.state();
    std::vector<Part> parts;
    if (state == nullptr) {
      return parts;
    }
    if (const Parameter* const symbol = request.parameters.Find("symbol")) {
      if (const PlacedSymbol* const placed = state->FindSymbol(symbol->value)) {
        return {{.cluster = placed->cluster, .text = std::string(text)}};
      }
    }
    if (const Parameter* const symbols = request.parameters.Find("symbols");
        symbols != nullptr && endpoint != nullptr && endpoint->security == Security::kPublic) {
      const auto by_cluster = SymbolsByCluster(symbols->value, *state);
      for (const auto& [cluster, names] : by_cluster) {
        parts.push_back(
            {.cluster = cluster,
             .text = by_cluster.size() == 1 ? std::string(text) : WithSymbols(request, names)});
      }
      if (!parts.empty()) {
        return parts;
      }
    }
    for (const PartitionCluster& cluster : state->map().clusters) {
      if (!state->IsDown(cluster.name) && !owner_.awaited_.contains(cluster.name)) {
        parts.push_back({.cluster = cluster.name, .text = std::string(text)});
      } else if (endpoint != nullptr && NeedsAllClusters(FindMerge(endpoint->id))) {
        return {};
      }
    }
    if (parts.size() > 1 && (endpoint == nullptr || !GoesToAllClusters(endpoint->id))) {
      parts.resize(1);
    }
    return parts;
  }

  void Send(PendingRequest pending, const std::vector<Part>& parts) {
    pending.text = parts.size() == 1 ? parts.front().text : "";
    pending.logon_changes = logon_changes_;
    pending.bytes = 0;
    for (const Part& part : parts) {
      pending.missing.insert(part.cluster);
      pending.bytes += part.text.size();
      owner_.deps_.upstream.loop().Post(
          [upstream = UpstreamFor(part.cluster), text = part.text] { upstream->Send(text); });
    }
    pending_.push_back(std::move(pending));
  }

  void PlaceFunded(const WebSocketRequest& request, const Part& order) {
    SocketOrderLink link;
    // After another logon, an unsigned order could be placed for a different account.
    link.send = [alive = alive_, is_signed = request.parameters.Has("signature"),
                 logon_changes = logon_changes_](const std::string& cluster, const std::string& id,
                                                 std::string message, SocketOrderLink::Done done) {
      Client* const client = *alive;
      if (client == nullptr || client->is_closing_ ||
          (!is_signed && client->logon_changes_ != logon_changes)) {
        return false;
      }
      client->Send({.id = id, .done = std::move(done)},
                   {{.cluster = cluster, .text = std::move(message)}});
      return true;
    };
    link.respond = [alive = alive_, id = request.id](const std::string& response) {
      if (Client* const client = *alive) {
        client->funded_ids_.erase(id);
        client->channel_->SendText(response);
      }
    };
    owner_.funding_.Place({.client = std::string(channel_->peer_address())},
                          MakeSocketOrder(std::move(link), order.cluster, request.id, order.text));
  }

  std::shared_ptr<ClusterSocket> UpstreamFor(const std::string& cluster) {
    auto& upstream = upstreams_[cluster];
    if (upstream == nullptr) {
      upstream = std::make_shared<ClusterSocket>(
          owner_.deps_, cluster, path_, std::string(channel_->peer_address()),
          owner_.awaited_.contains(cluster) ? ClusterSocket::kShortConnectTimeoutNs
                                            : ClusterSocket::kConnectTimeoutNs,
          ClusterSocket::Events{.text =
                                    [alive = alive_, cluster](const std::string& text) {
                                      if (*alive != nullptr) {
                                        (*alive)->OnUpstreamText(cluster, text);
                                      }
                                    },
                                .ended =
                                    [alive = alive_, cluster](bool was_open) {
                                      if (*alive != nullptr) {
                                        (*alive)->OnUpstreamEnd(cluster, was_open);
                                      }
                                    }});
      owner_.deps_.upstream.loop().Post([upstream] { upstream->Connect(); });
    }
    return upstream;
  }

  // Requests may share an id, and their responses may come in any order. A shortfall belongs to the
  // funded order among them, so that order keeps waiting while another request can take a response.
  std::vector<PendingRequest>::iterator FindPending(const std::string& cluster,
                                                    const std::string& response) {
    const std::string_view id = ResponseId(response);
    if (id.empty()) {
      return pending_.end();
    }
    const auto find = [&](bool is_funded) {
      return std::ranges::find_if(pending_, [&](const PendingRequest& one) {
        return one.id == id && (one.done != nullptr) == is_funded && one.missing.contains(cluster);
      });
    };
    const bool is_shortfall = !ReadSocketShortfalls(response).empty();
    const auto found = find(is_shortfall);
    return found == pending_.end() ? find(!is_shortfall) : found;
  }

  void OnUpstreamText(const std::string& cluster, const std::string& text) {
    const auto pending = FindPending(cluster, text);
    if (pending == pending_.end()) {
      return channel_->SendText(text);  // an event
    }
    pending->missing.erase(cluster);
    if (const std::string to = ReadSocketRedirect(text); MayFollow(*pending, cluster, to)) {
      PendingRequest again = std::move(*pending);
      pending_.erase(pending);
      ++again.redirects;
      const Part part{.cluster = to, .text = std::move(again.text)};
      return Send(std::move(again), {part});
    }
    pending->responses[cluster] = text;
    RespondIfComplete(pending, cluster);
  }

  // A migration's source knows the new owner before the edge does. It has executed nothing.
  [[nodiscard]] bool MayFollow(const PendingRequest& pending, const std::string& from,
                               const std::string& to) const {
    return !to.empty() && to != from && !pending.text.empty() &&
           pending.redirects < kMaxRedirects && pending.logon_changes == logon_changes_ &&
           !is_closing_ && owner_.deps_.state()->map().FindCluster(to) != nullptr;
  }

  void OnUpstreamEnd(const std::string& cluster, bool was_open) {
    upstreams_.erase(cluster);
    subscribed_at_.erase(cluster);
    if (!was_open) {
      owner_.Await(cluster);
    }
    const bool closes = was_open && is_subscribed_;
    is_closing_ = is_closing_ || closes;
    std::vector<std::pair<SocketOrderLink::Done, std::string>> responses;
    for (PendingRequest& pending : std::exchange(pending_, {})) {
      const bool is_affected = pending.missing.erase(cluster) != 0;
      if (is_affected && NeedsAllClusters(pending.merge)) {
        pending.absent = cluster;
      }
      if (closes || (is_affected && was_open)) {
        responses.emplace_back(pending.done, TimeoutResponse(pending.id, cluster, true));
      } else if (!pending.missing.empty()) {
        pending_.push_back(std::move(pending));
      } else if (pending.responses.empty()) {
        responses.emplace_back(pending.done, TimeoutResponse(pending.id, cluster, false));
      } else {
        responses.emplace_back(pending.done, MergeResponses(pending));  // from the other clusters
      }
    }
    // The channel may close this session during a call; `alive` detects that.
    const auto alive = alive_;
    for (auto& [done, response] : responses) {
      if (*alive != nullptr) {
        Deliver(done, cluster, std::move(response));
      }
    }
    if (closes && *alive != nullptr) {
      channel_->Close(kCloseServiceRestart, "a cluster has a new leader");
    }
  }

  void RespondIfComplete(std::vector<PendingRequest>::iterator pending,
                         const std::string& cluster) {
    if (pending->missing.empty()) {
      std::string response = MergeResponses(*pending);
      const SocketOrderLink::Done done = std::move(pending->done);
      pending_.erase(pending);
      Deliver(done, cluster, std::move(response));
    }
  }

  void Deliver(const SocketOrderLink::Done& done, const std::string& cluster,
               std::string response) {
    if (done != nullptr) {
      done(cluster, response);
    } else {
      channel_->SendText(std::move(response));
    }
  }

  static std::string MergeResponses(PendingRequest& pending) {
    if (!pending.absent.empty()) {
      return TimeoutResponse(pending.id, pending.absent, true);
    }
    if (pending.responses.size() == 1) {
      return std::move(pending.responses.begin()->second);
    }
    std::vector<std::string> responses;
    responses.reserve(pending.responses.size());
    for (auto& [cluster, response] : pending.responses) {
      responses.push_back(std::move(response));
    }
    return MergeResults(responses, pending.merge);
  }

  ApiRelay& owner_;
  const std::string path_;
  WebSocketChannel* channel_;  // null: the client has disconnected
  const std::shared_ptr<Client*> alive_;
  std::map<std::string, std::shared_ptr<ClusterSocket>> upstreams_;  // by cluster
  std::vector<PendingRequest> pending_;                              // oldest first
  std::set<std::string> funded_ids_;  // of the funded orders that have no response yet
  std::uint64_t logon_changes_ = 0;
  bool is_closing_ = false;
  bool is_subscribed_ = false;
  std::set<std::string> subscribed_at_;  // clusters with a subscription on the current connections
};

ApiRelay::ApiRelay(IoThread& trading, Connector& upstream, const Clock& clock, State state,
                   OrderFunding& funding)
    : deps_{.trading = trading, .upstream = upstream, .clock = clock, .state = std::move(state)},
      funding_(funding) {
  trading.Every(kTick, [this] {
    for (Client* const client : std::vector<Client*>(clients_.begin(), clients_.end())) {
      client->OnTick();
    }
  });
}

void ApiRelay::Await(const std::string& cluster) {
  auto& socket = awaited_[cluster];
  if (socket != nullptr) {
    return;
  }
  socket = std::make_shared<ClusterSocket>(
      deps_, cluster, kApiPath, "", ClusterSocket::kNoTimeout,
      ClusterSocket::Events{
          .opened = [this, cluster] { OnClusterRecovered(cluster); },
          .text = [](const std::string&) {},
          .ended =
              [this, cluster](bool was_open) {
                if (!was_open) {  // the cluster left the map; otherwise it has recovered
                  awaited_.erase(cluster);
                }
              }});
  deps_.upstream.loop().Post([socket] { socket->Connect(); });
}

void ApiRelay::OnClusterRecovered(const std::string& cluster) {
  if (const auto found = awaited_.extract(cluster)) {
    deps_.upstream.loop().Post([socket = found.mapped()] { socket->Close(); });
  }
  for (Client* const client : std::vector<Client*>(clients_.begin(), clients_.end())) {
    client->OnClusterRecovered(cluster);
  }
}

ApiRelay::~ApiRelay() = default;

std::unique_ptr<WebSocketSession> ApiRelay::Open(const HttpRequest& request,
                                                 WebSocketChannel& channel) {
  return std::make_unique<Client>(*this, TargetOf(request), channel);
}

}  // namespace lockstep
