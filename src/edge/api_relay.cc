#include "edge/api_relay.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "edge/response_merge.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/websocket_request.h"
#include "protocol/text/json_writer.h"
#include "relay/cluster_calls.h"

namespace lockstep {
namespace {

constexpr auto kTick = std::chrono::milliseconds(200);
constexpr std::string_view kId = R"({"id":)";
constexpr std::string_view kAfterId = R"(,"status":)";
// A path that only a leader accepts.
constexpr const char* kApiPath = "/ws-api/v3";

// Methods that go to every cluster: they concern the whole account, the session or all symbols.
bool GoesToAllClusters(EndpointId id) {
  switch (id) {
    case EndpointId::kAccount:
    case EndpointId::kOpenOrders:
    case EndpointId::kCancelAllAfter:
    case EndpointId::kSubscribeUserData:
    case EndpointId::kUnsubscribeUserData:
    case EndpointId::kSubscribeBySession:
    case EndpointId::kLogon:
    case EndpointId::kLogout:
    case EndpointId::kTicker24h:
    case EndpointId::kTickerPrice:
    case EndpointId::kBookTicker:
      return true;
    default:
      return false;
  }
}

// Whether the request fails unless every cluster confirms it.
bool NeedsAllClusters(EndpointId id) { return FindMerge(id) == &TakeCommon; }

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
    PendingRequest pending{.id = request.id,
                           .endpoint = endpoint == nullptr ? EndpointId::kPing : endpoint->id,
                           .missing = {},
                           .responses = {}};
    for (const Part& part : parts) {
      pending.missing.insert(part.cluster);
    }
    pending_.push_back(std::move(pending));
    const bool subscribes = endpoint != nullptr && Subscribes(endpoint->id);
    is_subscribed_ = is_subscribed_ || subscribes;
    for (const Part& part : parts) {
      if (subscribes) {
        subscribed_at_.insert(part.cluster);
      }
      owner_.deps_.upstream.loop().Post(
          [upstream = UpstreamFor(part.cluster), text = part.text] { upstream->Send(text); });
    }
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
    EndpointId endpoint;
    std::set<std::string> missing;                 // clusters
    std::map<std::string, std::string> responses;  // by cluster
    std::string absent = {};                       // a required cluster that failed to respond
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
      } else if (endpoint != nullptr && NeedsAllClusters(endpoint->id)) {
        return {};
      }
    }
    if (parts.size() > 1 && (endpoint == nullptr || !GoesToAllClusters(endpoint->id))) {
      parts.resize(1);
    }
    return parts;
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

  void OnUpstreamText(const std::string& cluster, const std::string& text) {
    const std::string_view id = ResponseId(text);
    const auto pending = std::ranges::find_if(pending_, [&](const PendingRequest& one) {
      return one.id == id && one.missing.contains(cluster);
    });
    if (id.empty() || pending == pending_.end()) {
      return channel_->SendText(text);  // an event
    }
    pending->responses[cluster] = text;
    pending->missing.erase(cluster);
    RespondIfComplete(pending);
  }

  void OnUpstreamEnd(const std::string& cluster, bool was_open) {
    upstreams_.erase(cluster);
    subscribed_at_.erase(cluster);
    if (!was_open) {
      owner_.Await(cluster);
    }
    const bool closes = was_open && is_subscribed_;
    std::vector<std::string> responses;
    for (PendingRequest& pending : std::exchange(pending_, {})) {
      const bool is_affected = pending.missing.erase(cluster) != 0;
      if (is_affected && NeedsAllClusters(pending.endpoint)) {
        pending.absent = cluster;
      }
      if (closes || (is_affected && was_open)) {
        responses.push_back(TimeoutResponse(pending.id, cluster, true));
      } else if (!pending.missing.empty()) {
        pending_.push_back(std::move(pending));
      } else if (pending.responses.empty()) {
        responses.push_back(TimeoutResponse(pending.id, cluster, false));
      } else {
        responses.push_back(MergeResponses(pending));  // from the other clusters
      }
    }
    // The channel may close this session during a call; `alive` detects that.
    const auto alive = alive_;
    for (std::string& response : responses) {
      if (*alive != nullptr) {
        channel_->SendText(std::move(response));
      }
    }
    if (closes && *alive != nullptr) {
      channel_->Close(kCloseServiceRestart, "a cluster has a new leader");
    }
  }

  void RespondIfComplete(std::vector<PendingRequest>::iterator pending) {
    if (pending->missing.empty()) {
      std::string response = MergeResponses(*pending);
      pending_.erase(pending);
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
    return MergeResults(responses, FindMerge(pending.endpoint));
  }

  ApiRelay& owner_;
  const std::string path_;
  WebSocketChannel* channel_;  // null: the client has disconnected
  const std::shared_ptr<Client*> alive_;
  std::map<std::string, std::shared_ptr<ClusterSocket>> upstreams_;  // by cluster
  std::vector<PendingRequest> pending_;                              // oldest first
  bool is_subscribed_ = false;
  std::set<std::string> subscribed_at_;  // clusters with a subscription on the current connections
};

ApiRelay::ApiRelay(IoThread& trading, Connector& upstream, const Clock& clock, State state)
    : deps_{.trading = trading, .upstream = upstream, .clock = clock, .state = std::move(state)} {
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
