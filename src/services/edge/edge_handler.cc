#include "services/edge/edge_handler.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/api/request_traces.h"
#include "gateway/rate_limit/address_guard.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/web_handler.h"
#include "services/edge/funded_requests.h"
#include "services/edge/order_funding.h"
#include "services/edge/payment_merge.h"
#include "services/edge/response_merge.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

using Recipient = ClusterCalls::Recipient;

constexpr std::string_view kUsedWeight = "X-MBX-USED-WEIGHT-1M";
// A cluster that lacks the coin has no payments in it.
constexpr std::string_view kUnknownCoin = R"("code":-4018,)";
constexpr std::array<std::string_view, 11> kReturnedHeaders = {"Allow",
                                                               "Retry-After",
                                                               "X-MBX-USED-WEIGHT",
                                                               kUsedWeight,
                                                               "X-MBX-ORDER-COUNT-10S",
                                                               "X-MBX-ORDER-COUNT-1D",
                                                               "X-Lockstep-Position",
                                                               "X-Lockstep-Age-Ms",
                                                               "X-Lockstep-Cluster",
                                                               RequestTraces::kTraceHeader,
                                                               kNextPageHeader};

HttpReply ToReply(HttpResult response) {
  HttpReply reply{.status = response.status, .body = std::move(response.body)};
  if (response.Header("Content-Type") == kCsvContentType) {
    reply.content_type = kCsvContentType;
  }
  reply.headers.reserve(kReturnedHeaders.size());
  for (const std::string_view name : kReturnedHeaders) {
    if (const std::string_view value = response.Header(name); !value.empty()) {
      reply.headers.emplace_back(name, std::string(value));
    }
  }
  return reply;
}

// Returns the highest used weight that any cluster reports, or nullopt if none does. Each cluster
// counts separately, so the one with the highest weight rate-limits the client first.
std::optional<std::uint64_t> MaxUsedWeight(const std::vector<HttpResult>& responses) {
  std::optional<std::uint64_t> highest;
  for (const HttpResult& response : responses) {
    const std::string_view text = response.Header(kUsedWeight);
    std::uint64_t used = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), used).ec == std::errc()) {
      highest = std::max(highest.value_or(0), used);
    }
  }
  return highest;
}

void Reject(HttpResponder& responder, const ApiError& error) {
  HttpReply reply{.status = error.status, .body = {}};
  AppendErrorJson(reply.body, error);
  responder.Send(std::move(reply));
}

// Re-encodes the target as path?other=…&symbols=["A","B"]. Only public requests are rewritten.
std::string TargetWithSymbols(std::string_view path, const Parameters& parameters,
                              const std::vector<std::string>& names) {
  RestParameters changed;
  for (const Parameter& parameter : parameters.all()) {
    if (parameter.name != "symbols") {
      changed.Add(parameter.name, parameter.value);
    }
  }
  return MakePublicRequest(path, changed.Add("symbols", FormatSymbolList(names))).target;
}

// Whether a cluster would take each copy of the request for a new command.
bool LacksRequestId(const HttpRequest& request, const Endpoint& endpoint,
                    const Parameters& parameters) {
  return IsCommand(endpoint.security) && !ReadCredentialHeaders(request).token.empty() &&
         !parameters.Has("signature") && !parameters.Has("nonce") && !parameters.Has("timestamp");
}

// Client libraries read the coins when they start, so any cluster stands in for one that is down.
bool NeedsWalletCluster(const Endpoint& endpoint, const PartitionState& state) {
  const std::string& custody = state.map().custody_cluster;
  const bool reads_terms =
      endpoint.id == EndpointId::kCoins || endpoint.id == EndpointId::kAssetDetail;
  return IsWalletEndpoint(endpoint) || (reads_terms && !custody.empty() && !state.IsDown(custody));
}

}  // namespace

// Lets the next list be fetched when this one has arrived.
class EdgeHandler::ListResponder final : public HttpResponder {
 public:
  ListResponder(EdgeHandler& edge, std::shared_ptr<HttpResponder> client)
      : edge_(edge), client_(std::move(client)) {}

  void Send(HttpReply reply) override {
    client_->Send(std::move(reply));
    --edge_.lists_in_flight_;
    edge_.FetchWaitingLists();
  }

 private:
  EdgeHandler& edge_;
  std::shared_ptr<HttpResponder> client_;
};

std::set<std::string> EdgeHandler::Roots() {
  std::set<std::string> roots;
  for (const Endpoint& endpoint : Endpoints()) {
    if (!endpoint.path.empty()) {
      roots.emplace(endpoint.path.substr(0, endpoint.path.find('/', 1)));
    }
  }
  return roots;
}

void EdgeHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const auto state = state_();
  if (state == nullptr || state->map().clusters.empty()) {
    return Reject(*responder, MakeError(ErrorKind::kOwnerUnknown));
  }
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query(), request.body())) {
    return Reject(*responder, *error);
  }
  const auto relayed = std::make_shared<RelayedRequest>(ToRelayedRequest(request));
  const EndpointMatch match = FindEndpoint(request.method(), request.path());
  if (match.endpoint != nullptr && LacksRequestId(request, *match.endpoint, parameters)) {
    relayed->target.append(request.query().empty() ? "?" : "&").append("nonce=" + NewNonce());
  }
  const bool is_public = match.endpoint == nullptr || match.endpoint->security == Security::kPublic;
  const Recipient recipient = is_public ? Recipient::kAny : Recipient::kLeader;

  if (match.endpoint != nullptr && NeedsWalletCluster(*match.endpoint, *state)) {
    const Part part{.cluster = FindWalletCluster(parameters, state->map()).name,
                    .request = relayed};
    if (ListsPayments(*match.endpoint) && !parameters.Has("cluster")) {
      return ListPayments(part, match.endpoint->id, responder);
    }
    return funding_ != nullptr && PaysOut(*match.endpoint) ? Fund(part, request, false, responder)
                                                           : Forward(part, recipient, responder);
  }
  const auto contract = match.endpoint == nullptr
                            ? std::nullopt
                            : FindRoutingContract(*match.endpoint, parameters, state.get());
  if (const Parameter* const symbol = parameters.Find("symbol"); contract || symbol != nullptr) {
    // Any cluster rejects an unknown symbol with the standard error.
    const PlacedSymbol* const placed =
        state->FindSymbol(contract ? std::string_view(*contract) : symbol->value);
    if (placed != nullptr && funding_ != nullptr && match.endpoint != nullptr &&
        (PlacesSpotOrders(*match.endpoint) || FundsFuturesWallet(*match.endpoint, parameters))) {
      return Fund({.cluster = placed->cluster, .request = relayed}, request,
                  match.endpoint->id == EndpointId::kPlaceBatch, responder);
    }
    return placed == nullptr
               ? SendToAny(relayed, recipient, responder)
               : Forward({.cluster = placed->cluster, .request = relayed}, recipient, responder);
  }
  if (match.endpoint != nullptr && (match.endpoint->id == EndpointId::kTransfer ||
                                    match.endpoint->id == EndpointId::kTransferHistory)) {
    const Parameter* const source = parameters.Find("fromSymbol");
    if (source != nullptr && state->map().FindCluster(source->value) != nullptr) {
      return Forward({.cluster = std::string(source->value), .request = relayed}, recipient,
                     responder);
    }
  }
  const ResponseMerge merge = match.endpoint == nullptr ? nullptr : FindMerge(match.endpoint->id);
  if (const Parameter* const symbols = parameters.Find("symbols");
      symbols != nullptr && is_public && match.endpoint != nullptr) {
    const auto by_cluster = SymbolsByCluster(symbols->value, *state);
    if (by_cluster.size() > 1) {
      std::vector<Part> parts;
      for (const auto& [cluster, names] : by_cluster) {
        auto part = std::make_shared<RelayedRequest>(*relayed);
        part->target = TargetWithSymbols(request.path(), parameters, names);
        parts.push_back({.cluster = cluster, .request = std::move(part)});
      }
      return SendToAll(parts, recipient, merge == nullptr ? &MergeArrays : merge, responder);
    }
    if (by_cluster.size() == 1) {
      return Forward({.cluster = by_cluster.begin()->first, .request = relayed}, recipient,
                     responder);
    }
  }
  SendWithoutSymbol(relayed, match.endpoint, recipient, std::move(responder));
}

void EdgeHandler::ListPayments(const Part& wallet, EndpointId endpoint,
                               const std::shared_ptr<HttpResponder>& responder) {
  const auto request = std::make_shared<RelayedRequest>(*wallet.request);
  request->headers.emplace_back(kPartHeader, "1");
  std::vector<Part> parts = {{.cluster = wallet.cluster, .request = request, .is_required = true}};
  const auto state = state_();
  for (const PartitionCluster& cluster : state->map().clusters) {
    if (cluster.name != wallet.cluster) {
      parts.push_back({.cluster = cluster.name, .request = request});
    }
  }
  SendToAll(parts, Recipient::kLeader,
            endpoint == EndpointId::kFiatOrders ? &MergeFiatOrders : &MergePayments, responder);
}

void EdgeHandler::SendWithoutSymbol(const std::shared_ptr<const RelayedRequest>& request,
                                    const Endpoint* endpoint, Recipient recipient,
                                    std::shared_ptr<HttpResponder> responder) {
  const ResponseMerge merge = endpoint == nullptr ? nullptr : FindMerge(endpoint->id);
  if (merge == nullptr) {
    return SendToAny(request, recipient, responder);
  }
  std::vector<Part> parts;
  // Every node knows the markets of all clusters.
  if (endpoint->id != EndpointId::kExchangeInfo) {
    const auto state = state_();
    for (const PartitionCluster& cluster : state->map().clusters) {
      parts.push_back({.cluster = cluster.name, .request = request});
    }
  }
  if (recipient == Recipient::kLeader) {
    return SendToAll(parts, recipient, merge, responder);
  }
  if (waiting_lists_.size() >= kMaxWaitingLists) {
    return Reject(*responder, MakeError(ErrorKind::kBusy));
  }
  waiting_lists_.emplace_back(
      [this, request, parts, merge,
       counted = std::make_shared<ListResponder>(*this, std::move(responder))] {
        parts.empty() ? SendToAny(request, Recipient::kAny, counted)
                      : SendToAll(parts, Recipient::kAny, merge, counted);
      });
  FetchWaitingLists();
}

void EdgeHandler::FetchWaitingLists() {
  while (!waiting_lists_.empty() &&
         lists_in_flight_ * state_()->map().symbols.size() < kMaxSymbolsInFlight) {
    ++lists_in_flight_;
    waiting_lists_.front()();
    waiting_lists_.pop_front();
  }
}

std::string EdgeHandler::AnyCluster() const {
  const auto state = state_();
  for (const NodeReport& report : state->parts().nodes) {
    if (report.role == ReportedRole::kLeader && !calls_.IsSilent(report.cluster)) {
      return report.cluster;
    }
  }
  const auto& clusters = state->map().clusters;
  const auto reachable = std::ranges::find_if(clusters, [&](const PartitionCluster& cluster) {
    return !state->IsDown(cluster.name) && !calls_.IsSilent(cluster.name);
  });
  return (reachable == clusters.end() ? clusters.front() : *reachable).name;
}

void EdgeHandler::SendToAny(const std::shared_ptr<const RelayedRequest>& request,
                            Recipient recipient, const std::shared_ptr<HttpResponder>& responder) {
  const std::string cluster = AnyCluster();
  calls_.Send(cluster, recipient, request,
              [this, cluster, request, recipient, responder](HttpResult response) {
                if (recipient == Recipient::kAny && calls_.IsSilent(cluster) &&
                    !calls_.IsSilent(AnyCluster())) {
                  return SendToAny(request, recipient, responder);
                }
                responder->Send(ToReply(std::move(response)));
              });
}

void EdgeHandler::Fund(const Part& part, const HttpRequest& request, bool is_batch,
                       const std::shared_ptr<HttpResponder>& responder) {
  funding_->Place(
      {.client = std::string(request.peer_address()), .is_batch = is_batch},
      MakeRestOrder(calls_, part.cluster, part.request, [responder](HttpResult response) {
        responder->Send(ToReply(std::move(response)));
      }));
}

void EdgeHandler::Forward(const Part& part, Recipient recipient,
                          const std::shared_ptr<HttpResponder>& responder) {
  calls_.Send(part.cluster, recipient, part.request,
              [responder](HttpResult response) { responder->Send(ToReply(std::move(response))); });
}

void EdgeHandler::SendToAll(const std::vector<Part>& parts, Recipient recipient,
                            ResponseMerge merge, const std::shared_ptr<HttpResponder>& responder) {
  struct Gathered {
    std::vector<HttpResult> responses;  // in cluster order
    std::size_t missing;
  };
  const auto gathered = std::make_shared<Gathered>(
      Gathered{.responses = std::vector<HttpResult>(parts.size()), .missing = parts.size()});
  const auto finish = [gathered, parts, merge, responder] {
    HttpResult* rejection = nullptr;
    std::string absent;
    std::string asked;
    std::vector<std::string> bodies;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      HttpResult& response = gathered->responses[i];
      asked.append(asked.empty() ? "" : ",").append(parts[i].cluster);
      if (response.status == kHttpOk) {
        bodies.push_back(std::move(response.body));
      } else if (response.status >= 500) {
        absent.append(absent.empty() ? "" : ",").append(parts[i].cluster);
        rejection = merge == &TakeCommon || parts[i].is_required ? &response : rejection;
      } else if (!response.body.contains(kUnknownCoin)) {
        rejection = &response;
      }
    }
    // Every cluster rejects a bad signature. If no cluster succeeded, return the first error.
    if (merge == &TakeFirst && !bodies.empty()) {
      rejection = nullptr;
    }
    if (rejection != nullptr || bodies.empty()) {
      return responder->Send(
          ToReply(std::move(rejection != nullptr ? *rejection : gathered->responses.front())));
    }
    HttpReply reply{.status = kHttpOk, .body = merge(bodies)};
    if (const auto used = MaxUsedWeight(gathered->responses)) {
      AddUsedWeight(reply, *used);
    }
    reply.headers.emplace_back("X-Lockstep-Clusters", asked);
    if (!absent.empty()) {
      reply.headers.emplace_back("X-Lockstep-Missing", absent);
    }
    responder->Send(std::move(reply));
  };
  for (std::size_t i = 0; i < parts.size(); ++i) {
    calls_.Send(parts[i].cluster, recipient, parts[i].request,
                [gathered, i, finish](HttpResult response) {
                  gathered->responses[i] = std::move(response);
                  if (--gathered->missing == 0) {
                    finish();
                  }
                });
  }
}

}  // namespace lockstep
