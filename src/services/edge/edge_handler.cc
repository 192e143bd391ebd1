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

#include "base/strings.h"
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
#include "protocol/text/json_reader.h"
#include "services/edge/merged_read.h"
#include "services/edge/payment_merge.h"
#include "services/edge/released_funding.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

using Recipient = ClusterCalls::Recipient;

constexpr std::string_view kUsedWeight = "X-MBX-USED-WEIGHT-1M";
constexpr std::string_view kPartialHeader = "X-Lockstep-Partial";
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

Recipient RecipientOf(const Endpoint& endpoint) {
  return endpoint.security == Security::kPublic ? Recipient::kAny : Recipient::kLeader;
}

// Takes the body, which the crossings precede.
ClusterResponse TakeResponse(const std::string& cluster, HttpResult& response) {
  std::size_t bytes = 0;
  static_cast<void>(ParseExact(response.Header(kCrossingsHeader), bytes));
  std::string crossings = response.body.substr(0, bytes);
  return {.cluster = cluster,
          .status = response.status,
          .body = std::move(response.body.erase(0, bytes)),
          .crossings = std::move(crossings)};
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
  const Parameter* const symbol = parameters.Find("symbol");
  if (match.endpoint == nullptr) {
    const PlacedSymbol* const placed =
        symbol == nullptr ? nullptr : state->FindSymbol(symbol->value);
    return placed == nullptr ? SendToAny(relayed, Recipient::kAny, responder)
                             : Forward({placed->cluster, relayed}, Recipient::kAny, responder);
  }
  const Endpoint& endpoint = *match.endpoint;
  if (LacksRequestId(request, endpoint, parameters)) {
    relayed->target.append(request.query().empty() ? "?" : "&").append("nonce=" + NewNonce());
  }
  const Recipient recipient = RecipientOf(endpoint);
  const MergedRead::Request how{
      .endpoint = endpoint,
      .allows_partial = !is_whole_ || request.Header(kPartialHeader) == "true"};
  const auto send_to = [&](const std::string& cluster) {
    const bool is_funded_here = state->map().clusters.size() > 1 &&
                                MayNeedFunds(endpoint, parameters) &&
                                !FetchesOwnFunds(*state, cluster);
    is_funded_here ? Fund({cluster, relayed}, endpoint.id == EndpointId::kPlaceBatch, 0, responder)
                   : Forward({cluster, relayed}, recipient, responder);
  };

  if (NeedsWalletCluster(endpoint, *state)) {
    const std::string& wallet = FindWalletCluster(parameters, state->map()).name;
    return (ListsPayments(endpoint) || ShowsBalances(endpoint)) && !parameters.Has("cluster")
               ? SendToWallets({wallet, relayed}, how, responder)
               : send_to(wallet);
  }
  if (const auto contract = FindRoutingContract(endpoint, parameters, state.get());
      contract || symbol != nullptr) {
    // Any cluster rejects an unknown symbol with the standard error.
    const PlacedSymbol* const placed =
        state->FindSymbol(contract ? std::string_view(*contract) : symbol->value);
    return placed == nullptr ? SendToAny(relayed, recipient, responder) : send_to(placed->cluster);
  }
  if (endpoint.id == EndpointId::kTransfer || endpoint.id == EndpointId::kTransferHistory) {
    const Parameter* const source = parameters.Find("fromSymbol");
    if (source != nullptr && state->map().FindCluster(source->value) != nullptr) {
      return send_to(std::string(source->value));
    }
  }
  if (const Parameter* const symbols = parameters.Find("symbols");
      symbols != nullptr && recipient == Recipient::kAny) {
    const auto by_cluster = SymbolsByCluster(symbols->value, *state);
    if (by_cluster.size() > 1) {
      std::vector<Part> parts;
      for (const auto& [cluster, names] : by_cluster) {
        auto part = std::make_shared<RelayedRequest>(*relayed);
        part->target = TargetWithSymbols(request.path(), parameters, names);
        parts.push_back({.cluster = cluster, .request = std::move(part)});
      }
      return SendToAll(parts, how, responder);
    }
    if (by_cluster.size() == 1) {
      return send_to(by_cluster.begin()->first);
    }
  }
  SendWithoutSymbol(relayed, how, std::move(responder));
}

std::vector<EdgeHandler::Part> EdgeHandler::PartsFor(
    const std::shared_ptr<const RelayedRequest>& request, const std::string& first) const {
  std::vector<Part> parts;
  const auto state = state_();
  for (const PartitionCluster& cluster : state->map().clusters) {
    parts.insert(cluster.name == first ? parts.begin() : parts.end(), {cluster.name, request});
  }
  return parts;
}

void EdgeHandler::SendToWallets(const Part& wallet, MergedRead::Request how,
                                const std::shared_ptr<HttpResponder>& responder) {
  const auto request = std::make_shared<RelayedRequest>(*wallet.request);
  if (ListsPayments(how.endpoint)) {
    request->headers.emplace_back(kPartHeader, "1");
    how.merge = how.endpoint.id == EndpointId::kFiatOrders ? &MergeFiatOrders : &MergePayments;
  }
  how.needs_first = true;
  SendToAll(PartsFor(request, wallet.cluster), how, responder);
}

void EdgeHandler::SendWithoutSymbol(const std::shared_ptr<const RelayedRequest>& request,
                                    const MergedRead::Request& how,
                                    std::shared_ptr<HttpResponder> responder) {
  if (!IsMerged(how.endpoint)) {
    return SendToAny(request, RecipientOf(how.endpoint), responder);
  }
  if (RecipientOf(how.endpoint) == Recipient::kLeader) {
    return SendToAll(PartsFor(request), how, responder);
  }
  if (waiting_lists_.size() >= kMaxWaitingLists) {
    return Reject(*responder, MakeError(ErrorKind::kBusy));
  }
  waiting_lists_.emplace_back(
      [this, request, how, counted = std::make_shared<ListResponder>(*this, std::move(responder))] {
        // Every node knows the markets of all clusters.
        how.endpoint.id == EndpointId::kExchangeInfo ? SendToAny(request, Recipient::kAny, counted)
                                                     : SendToAll(PartsFor(request), how, counted);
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

void EdgeHandler::Fund(const Part& part, bool is_batch, int attempt,
                       const std::shared_ptr<HttpResponder>& responder) {
  const auto on_response = [=, this](HttpResult response) {
    const std::string_view redirected = response.Header(kRedirectedToHeader);
    const Part owner{redirected.empty() ? part.cluster : std::string(redirected), part.request};
    const auto fetch = [this, part](const std::string& source, const FundsFetch& funds, auto done) {
      calls_.Send(source, Recipient::kLeader, part.request,
                  [done = std::move(done)](const HttpResult& result) { done(result.body); },
                  {.name = kFetchHeader, .value = ToText(funds)});
    };
    const auto resend = [=, this](int next) { Fund(owner, is_batch, next, responder); };
    if ((is_batch || response.status != kHttpOk) &&
        FetchShortfall(loop_, *state_(), ParseJson(response.body),
                       {owner.cluster, attempt, fetch, resend})) {
      return;
    }
    // An earlier attempt may have placed some orders of the batch.
    const bool is_unknown = is_batch && attempt > 0 && response.status != kHttpOk;
    responder->Send(ToReply(is_unknown ? ClusterCalls::UnavailableResponse(owner.cluster, true)
                                       : std::move(response)));
  };
  calls_.Send(part.cluster, Recipient::kLeader, part.request, on_response,
              {.name = attempt < kLastFundingAttempt ? kMayTransferHeader : "", .value = "1"});
}

void EdgeHandler::Forward(const Part& part, Recipient recipient,
                          const std::shared_ptr<HttpResponder>& responder) {
  calls_.Send(part.cluster, recipient, part.request,
              [responder](HttpResult response) { responder->Send(ToReply(std::move(response))); });
}

struct EdgeHandler::Gathering {
  const std::vector<Part> parts;
  const Recipient recipient;
  const std::shared_ptr<HttpResponder> responder;
  MergedRead read;
  std::vector<HttpResult> responses = std::vector<HttpResult>(parts.size());
  std::size_t missing = 0;
};

void EdgeHandler::SendToAll(const std::vector<Part>& parts, const MergedRead::Request& how,
                            const std::shared_ptr<HttpResponder>& responder) {
  SendRound(std::make_shared<Gathering>(Gathering{.parts = parts,
                                                  .recipient = RecipientOf(how.endpoint),
                                                  .responder = responder,
                                                  .read = MergedRead(how, known_migrations_)}));
}

void EdgeHandler::SendRound(const std::shared_ptr<Gathering>& gathering) {
  const std::vector<Part>& parts = gathering->parts;
  const bool wants_crossings = parts.size() > 1 && gathering->read.wants_crossings();
  gathering->missing = parts.size();
  for (std::size_t i = 0; i < parts.size(); ++i) {
    calls_.Send(parts[i].cluster, gathering->recipient, parts[i].request,
                [this, gathering, i](HttpResult response) {
                  gathering->responses[i] = std::move(response);
                  if (--gathering->missing == 0) {
                    EndRound(gathering);
                  }
                },
                {.name = wants_crossings ? kCrossingsHeader : "", .value = "1"});
  }
}

void EdgeHandler::EndRound(const std::shared_ptr<Gathering>& gathering) {
  std::vector<ClusterResponse> responses;
  std::string asked;
  for (std::size_t i = 0; i < gathering->parts.size(); ++i) {
    const std::string& cluster = gathering->parts[i].cluster;
    responses.push_back(TakeResponse(cluster, gathering->responses[i]));
    asked.append(asked.empty() ? "" : ",").append(cluster);
  }
  auto merged = gathering->read.Take(std::move(responses));
  if (!merged) {
    return SendRound(gathering);
  }
  if (merged->status != kHttpOk) {
    HttpResult& error = gathering->responses[merged->like];
    error.status = merged->status;
    error.body = std::move(merged->body);
    return gathering->responder->Send(ToReply(std::move(error)));
  }
  HttpReply reply{.status = kHttpOk, .body = std::move(merged->body)};
  if (const auto used = MaxUsedWeight(gathering->responses)) {
    AddUsedWeight(reply, *used);
  }
  reply.headers.emplace_back("X-Lockstep-Clusters", asked);
  if (!merged->missing.empty()) {
    reply.headers.emplace_back("X-Lockstep-Missing", merged->missing);
  }
  gathering->responder->Send(std::move(reply));
}

}  // namespace lockstep
