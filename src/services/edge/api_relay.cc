#include "services/edge/api_relay.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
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
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/api/websocket_request.h"
#include "gateway/streams/server_shutdown.h"
#include "net/http_request.h"
#include "net/web_handler.h"
#include "protocol/text/json_reader.h"
#include "services/edge/cluster_socket.h"
#include "services/edge/merged_read.h"
#include "services/edge/released_funding.h"
#include "services/edge/socket_messages.h"
#include "services/edge/stream_balances.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

constexpr auto kTick = std::chrono::milliseconds(200);
constexpr std::string_view kWantsCrossings = R"("crossings":true)";
// A path that only a leader accepts.
constexpr const char* kApiPath = "/ws-api/v3";
constexpr int kMaxRedirects = 2;
// A client is not read while this much of its requests is unanswered.
constexpr std::size_t kMaxUnansweredBytes = std::size_t{512} << 10U;

bool Subscribes(EndpointId id) {
  return id == EndpointId::kSubscribeUserData || id == EndpointId::kSubscribeBySession ||
         id == EndpointId::kLogon;
}

// Whether the method acts on the connection, and so on its connection to every cluster.
bool ChangesSession(EndpointId id) {
  return Subscribes(id) || id == EndpointId::kUnsubscribeUserData || id == EndpointId::kLogout;
}

// Every node knows the markets of all clusters.
bool GoesToAllClusters(const Endpoint& endpoint) {
  return ChangesSession(endpoint.id) ||
         (IsMerged(endpoint) && endpoint.id != EndpointId::kExchangeInfo);
}

std::string TimeoutResponse(const std::string& id, const std::string& cluster,
                            bool may_have_executed) {
  return WriteUnavailable(id, ClusterCalls::UnavailableResponse(cluster, may_have_executed).body);
}

}  // namespace

class ApiRelay::Client final : public WebSocketSession {
 public:
  Client(ApiRelay& owner, std::string path, bool allows_partial, bool microseconds,
         WebSocketChannel& channel)
      : owner_(owner),
        path_(std::move(path)),
        allows_partial_(allows_partial),
        microseconds_(microseconds),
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
    const auto state = owner_.deps_.state();
    Parts parts = state == nullptr ? Parts() : SplitRequest(*state, text, endpoint, request);
    if (parts.empty()) {
      std::string error;
      AppendErrorJson(error, MakeError(ErrorKind::kNoLeader));
      return Respond(WriteUnavailable(request.id, error));
    }
    const bool has_others = state->map().clusters.size() > 1;
    if (endpoint != nullptr && ChangesSession(endpoint->id)) {
      return ChangeSession(request.id, endpoint->id, std::move(parts), has_others);
    }
    if (parts.size() > 1) {
      return Merge(request.id, *endpoint, std::move(parts));
    }
    // Only the id ties a shortfall to its order.
    if (endpoint != nullptr && has_others && MayNeedFunds(*endpoint, request.parameters) &&
        !FetchesOwnFunds(*state, parts.begin()->first) &&
        std::ranges::find(pending_, request.id, &PendingRequest::id) == pending_.end()) {
      return Fund(request.id, parts.begin()->first, std::string(text), 0);
    }
    Send({.id = std::move(request.id), .may_follow = true}, parts);
  }

  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return ApiShutdownEvent(wall_ns, microseconds_);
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
  // A message for each cluster, or from it. An empty one stands for a cluster that is out of reach.
  using Parts = std::map<std::string, std::string>;

  struct PendingRequest {
    std::string id;
    std::function<void(Parts&)> done = nullptr;  // null: the client gets the one response
    bool may_follow = false;                     // a redirect
    std::set<std::string> missing = {};          // clusters
    Parts responses = {};
    std::size_t bytes = 0;  // sent to the clusters
    std::string text = {};  // if it may follow
    int redirects = 0;
    std::uint64_t logon_changes = 0;  // when it was sent
  };

  [[nodiscard]] bool IsReachable(const PartitionState& state, const std::string& cluster) const {
    return !state.IsDown(cluster) && !owner_.awaited_.contains(cluster);
  }

  // Empty if no cluster is reachable, or if a command needs one that is not.
  [[nodiscard]] Parts SplitRequest(const PartitionState& state, std::string_view text,
                                   const Endpoint* endpoint, WebSocketRequest& request) const {
    Parts parts;
    if (const Parameter* const symbol = request.parameters.Find("symbol")) {
      if (const PlacedSymbol* const placed = state.FindSymbol(symbol->value)) {
        return {{placed->cluster, std::string(text)}};
      }
    }
    if (const Parameter* const symbols = request.parameters.Find("symbols");
        symbols != nullptr && endpoint != nullptr && endpoint->security == Security::kPublic) {
      const auto by_cluster = SymbolsByCluster(symbols->value, state);
      for (const auto& [cluster, names] : by_cluster) {
        parts[cluster] = by_cluster.size() == 1 ? std::string(text) : WithSymbols(request, names);
      }
      if (!parts.empty()) {
        return parts;
      }
    }
    std::size_t reachable = 0;
    for (const PartitionCluster& cluster : state.map().clusters) {
      const bool is_reachable = IsReachable(state, cluster.name);
      if (is_reachable && (endpoint == nullptr || !GoesToAllClusters(*endpoint))) {
        return {{cluster.name, std::string(text)}};
      }
      parts[cluster.name] = is_reachable ? text : "";
      reachable += is_reachable ? 1 : 0;
    }
    return reachable == 0 || (reachable < parts.size() && IsCommand(endpoint->security)) ? Parts()
                                                                                         : parts;
  }

  // Requires a part that is not empty.
  void Send(PendingRequest pending, const Parts& parts) {
    pending.text = pending.may_follow ? parts.begin()->second : "";
    pending.logon_changes = logon_changes_;
    pending.bytes = 0;
    for (const auto& [cluster, text] : parts) {
      if (text.empty()) {
        pending.responses[cluster] = TimeoutResponse(pending.id, cluster, false);
        continue;
      }
      pending.missing.insert(cluster);
      pending.bytes += text.size();
      owner_.deps_.upstream.loop().Post(
          [upstream = UpstreamFor(cluster), sent = text] { upstream->Send(sent); });
    }
    pending_.push_back(std::move(pending));
  }

  static void AskForCrossings(Parts& parts) {
    for (auto& [cluster, text] : parts) {
      text = text.empty() ? text : WithMember(text, kWantsCrossings);
    }
  }

  // The client gets the first error of a cluster that was reached, or else the first success.
  void ChangeSession(const std::string& id, EndpointId method, Parts parts, bool has_others) {
    if (method == EndpointId::kLogon || method == EndpointId::kLogout) {
      ++logon_changes_;
    }
    if (Subscribes(method)) {
      is_subscribed_ = true;
      for (const auto& [cluster, text] : parts) {
        if (!text.empty()) {
          subscribed_at_.insert(cluster);
        }
      }
    }
    if (has_others && method != EndpointId::kLogon && Subscribes(method)) {
      AskForCrossings(parts);
    }
    const auto done = [this, id](Parts& responses) {
      const auto rank = [&](const Parts::value_type& one) {
        return ReadResponseHead(one.second).is_ok                    ? 1
               : one.second == TimeoutResponse(id, one.first, false) ? 2
                                                                     : 0;
      };
      Respond(std::move(std::ranges::min_element(responses, {}, rank)->second));
    };
    Send({.id = id, .done = done}, parts);
  }

  void Merge(const std::string& id, const Endpoint& endpoint, Parts parts) {
    const auto read = std::make_shared<MergedRead>(
        MergedRead::Request{.endpoint = endpoint, .allows_partial = allows_partial_},
        owner_.known_migrations_);
    if (read->wants_crossings()) {
      AskForCrossings(parts);
    }
    SendRound(id, read, parts);
  }

  void SendRound(const std::string& id, const std::shared_ptr<MergedRead>& read,
                 const Parts& parts) {
    const auto done = [=, this, logon_changes = logon_changes_](Parts& responses) {
      if (const auto merged = read->Take(ReadResponses(responses))) {
        Respond(WriteMerged(responses, *merged));
      } else if (MayRepeat(logon_changes)) {
        SendRound(id, read, parts);
      } else {
        Respond(TimeoutResponse(id, parts.begin()->first, false));
      }
    };
    Send({.id = id, .done = done}, parts);
  }

  // After another logon, an unsigned request would concern another account.
  [[nodiscard]] bool MayRepeat(std::uint64_t logon_changes) const {
    return !is_closing_ && logon_changes == logon_changes_;
  }

  // Places an order on a cluster of release 0.4 (released_funding.h).
  void Fund(const std::string& id, const std::string& cluster, const std::string& order,
            int attempt) {
    const auto done = [=, this, alive = alive_, logon_changes = logon_changes_](Parts& responses) {
      const std::string owner = responses.begin()->first;
      std::string& response = responses.begin()->second;
      const auto fetch = [=, this](const std::string& source, const FundsFetch& funds,
                                   const auto& fetched) {
        if (*alive == nullptr || !MayRepeat(logon_changes)) {
          return fetched("");
        }
        const std::string own_id = NewId();
        Send({.id = own_id,
              .done = [fetched](Parts& results) { fetched(ReadResponses(results)[0].body); }},
             {{source, AsFetch(order, own_id, funds)}});
      };
      const auto resend = [=, this](int next) {
        if (*alive != nullptr) {
          MayRepeat(logon_changes) ? Fund(id, owner, order, next)
                                   : Respond(TimeoutResponse(id, owner, false));
        }
      };
      if (ReadResponseHead(response).is_ok ||
          !FetchShortfall(owner_.deps_.trading, *owner_.deps_.state(), ReadErrorData(response),
                          {owner, attempt, fetch, resend})) {
        Respond(std::move(response));
      }
    };
    Send({.id = id, .done = done, .may_follow = true},
         {{cluster,
           attempt < kLastFundingAttempt ? WithMember(order, R"("mayTransfer":true)") : order}});
  }

  void OnBalanceEvent(BalanceEvent event) {
    auto& known = balances_[event.account];
    if (known == nullptr) {
      known = std::make_shared<StreamBalances>(StreamBalances::Parts{
          .loop = owner_.deps_.trading,
          .clock = owner_.deps_.clock,
          .known = owner_.known_migrations_,
          .allows_partial = allows_partial_,
          .read =
              [alive = alive_, account = event.account](const StreamBalances::Done& done) {
                if (*alive != nullptr && !(*alive)->is_closing_) {
                  (*alive)->ReadBalances(account, done);
                }
              },
          .send =
              [alive = alive_](std::string text) {
                if (*alive != nullptr) {
                  (*alive)->Respond(std::move(text));
                }
              }});
    }
    std::shared_ptr(known)->OnEvent(std::move(event));
  }

  void ReadBalances(std::uint64_t account, const StreamBalances::Done& done) {
    const std::string id = NewId();
    const auto state = owner_.deps_.state();
    Parts parts;
    std::vector<ClusterResponse> absent;
    for (const PartitionCluster& cluster : state->map().clusters) {
      if (subscribed_at_.contains(cluster.name)) {
        parts[cluster.name] = WriteBalancesRequest(id, account);
      } else {
        absent.push_back({.cluster = cluster.name, .status = kHttpOk, .body = "null"});
      }
    }
    if (parts.empty() || (!absent.empty() && !allows_partial_)) {
      return done(absent);
    }
    const auto on_responses = [done, absent](Parts& texts) {
      std::vector<ClusterResponse> responses = ReadResponses(texts);
      responses.insert(responses.end(), absent.begin(), absent.end());
      done(responses);
    };
    Send({.id = id, .done = on_responses}, parts);
  }

  // Returns the id for a request of the edge's own, as a JSON token.
  static std::string NewId() { return '"' + NewNonce() + '"'; }

  // The channel may close this session during the call.
  void Respond(std::string text) { channel_->SendText(std::move(text)); }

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
    if (text.starts_with(kApiShutdownStart) && !is_subscribed_) {
      return;  // this client's connection outlasts the node
    }
    const ResponseHead head = ReadResponseHead(text);
    const auto found = std::ranges::find_if(pending_, [&](const PendingRequest& one) {
      return one.id == head.id && one.missing.contains(cluster);
    });
    if (found == pending_.end()) {
      auto event = ReadBalanceEvent(cluster, text);
      return event ? OnBalanceEvent(std::move(*event)) : Respond(text);
    }
    found->missing.erase(cluster);
    found->responses[cluster] = text;
    if (!found->missing.empty()) {
      return;
    }
    PendingRequest pending = std::move(*found);
    pending_.erase(found);
    // A migration's source knows the new owner before the edge does. It has executed nothing.
    if (!head.is_ok && pending.may_follow && pending.redirects < kMaxRedirects &&
        MayRepeat(pending.logon_changes)) {
      const std::string to(FindJsonString(ReadErrorData(text), "cluster"));
      if (to != cluster && owner_.deps_.state()->map().FindCluster(to) != nullptr) {
        ++pending.redirects;
        pending.responses.clear();
        const Parts parts = {{to, std::move(pending.text)}};
        return Send(std::move(pending), parts);
      }
    }
    Complete(pending);
  }

  void OnUpstreamEnd(const std::string& cluster, bool was_open) {
    upstreams_.erase(cluster);
    subscribed_at_.erase(cluster);
    if (!was_open) {
      owner_.Await(cluster);
    }
    const bool closes = was_open && is_subscribed_;
    is_closing_ = is_closing_ || closes;
    std::vector<PendingRequest> ended;
    for (PendingRequest& pending : std::exchange(pending_, {})) {
      const bool is_affected = pending.missing.erase(cluster) != 0;
      if (closes || is_affected) {
        pending.responses[cluster] = TimeoutResponse(pending.id, cluster, was_open);
      }
      if (closes) {
        pending.responses = {{cluster, pending.responses[cluster]}};
      }
      (closes || pending.missing.empty() ? ended : pending_).push_back(std::move(pending));
    }
    const auto alive = alive_;
    for (PendingRequest& pending : ended) {
      if (*alive != nullptr) {
        Complete(pending);
      }
    }
    if (closes && *alive != nullptr) {
      channel_->Close(kCloseServiceRestart, "a cluster has a new leader");
    }
  }

  void Complete(PendingRequest& pending) {
    if (pending.done != nullptr) {
      pending.done(pending.responses);
    } else {
      Respond(std::move(pending.responses.begin()->second));
    }
  }

  ApiRelay& owner_;
  const std::string path_;
  const bool allows_partial_;
  const bool microseconds_;
  WebSocketChannel* channel_;  // null: the client has disconnected
  const std::shared_ptr<Client*> alive_;
  std::map<std::string, std::shared_ptr<ClusterSocket>> upstreams_;    // by cluster
  std::vector<PendingRequest> pending_;                                // oldest first
  std::map<std::uint64_t, std::shared_ptr<StreamBalances>> balances_;  // by account
  std::uint64_t logon_changes_ = 0;
  bool is_closing_ = false;
  bool is_subscribed_ = false;
  std::set<std::string> subscribed_at_;  // clusters with a subscription on the current connections
};

ApiRelay::ApiRelay(IoThread& trading, Connector& upstream, const Clock& clock, State state,
                   bool is_whole)
    : deps_{.trading = trading, .upstream = upstream, .clock = clock, .state = std::move(state)},
      is_whole_(is_whole) {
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
  Parameters options;
  const Parameter* const partial =
      options.AddUrlEncoded(request.query()) ? nullptr : options.Find("partial");
  const bool allows_partial = !is_whole_ || (partial != nullptr && partial->value == "true");
  const Parameter* const unit = options.Find("timeUnit");
  const bool microseconds =
      unit != nullptr && (unit->value == "MICROSECOND" || unit->value == "microsecond");
  return std::make_unique<Client>(*this, TargetOf(request), allows_partial, microseconds, channel);
}

}  // namespace lockstep
