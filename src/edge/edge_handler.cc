#include "edge/edge_handler.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <system_error>
#include <utility>

#include "client/rest/rest_request.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/parameters.h"
#include "gateway/api/request_traces.h"
#include "gateway/rate_limit/address_guard.h"

namespace lockstep {
namespace {

using Whom = ClusterCalls::Whom;

constexpr unsigned kOk = 200;
constexpr std::string_view kUsedWeight = "X-MBX-USED-WEIGHT-1M";
constexpr std::array<std::string_view, 9> kPassedBack = {
    "Retry-After",           "X-MBX-USED-WEIGHT",    kUsedWeight,
    "X-MBX-ORDER-COUNT-10S", "X-MBX-ORDER-COUNT-1D", "X-Lockstep-Position",
    "X-Lockstep-Age-Ms",     "X-Lockstep-Cluster",   RequestTraces::kTraceHeader};

HttpReply ReplyOf(HttpResult response) {
  HttpReply reply{.status = response.status, .body = std::move(response.body)};
  for (const std::string_view name : kPassedBack) {
    if (const std::string_view value = response.Header(name); !value.empty()) {
      reply.headers.emplace_back(name, std::string(value));
    }
  }
  return reply;
}

// The highest request weight that any cluster reports. Each cluster counts for itself, so the one with
// the highest weight refuses the client first. Nothing: no cluster reports it.
std::optional<std::uint64_t> MaxUsedWeight(const std::vector<HttpResult>& responses) {
  std::optional<std::uint64_t> most;
  for (const HttpResult& response : responses) {
    const std::string_view text = response.Header(kUsedWeight);
    std::uint64_t used = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), used).ec == std::errc()) {
      most = std::max(most.value_or(0), used);
    }
  }
  return most;
}

void Refuse(HttpResponder& responder, const ApiError& error) {
  HttpReply reply{.status = error.status, .body = {}};
  AppendErrorJson(reply.body, error);
  responder.Send(std::move(reply));
}

// path?other=…&symbols=["A","B"], encoded again. Only public requests are changed.
std::string TargetWith(std::string_view path, const Parameters& parameters,
                       const std::vector<std::string>& names) {
  RestParameters changed;
  for (const Parameter& parameter : parameters.all()) {
    if (parameter.name != "symbols") {
      changed.Add(parameter.name, parameter.value);
    }
  }
  return MakePublicRequest(path, changed.Add("symbols", SymbolListOf(names))).target;
}

}  // namespace

void EdgeHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const auto state = state_();
  if (state == nullptr || state->map().clusters.empty()) {
    return Refuse(*responder, MakeError(ErrorKind::kOwnerNotKnown));
  }
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query(), request.body())) {
    return Refuse(*responder, *error);
  }
  const auto relayed = std::make_shared<const RelayedRequest>(RelayedOf(request));
  const EndpointMatch match = FindEndpoint(request.method(), request.path());
  const bool is_public = match.endpoint == nullptr || match.endpoint->security == Security::kPublic;
  const Whom whom = is_public ? Whom::kAny : Whom::kLeader;

  const auto contract = match.endpoint == nullptr
                            ? std::nullopt
                            : ContractOf(*match.endpoint, parameters, state.get());
  if (const Parameter* const symbol = parameters.Find("symbol"); contract || symbol != nullptr) {
    // Any cluster refuses an unknown symbol with the standard text.
    const PlacedSymbol* const placed =
        state->FindSymbol(contract ? std::string_view(*contract) : symbol->value);
    if (placed != nullptr && funding_ != nullptr && match.endpoint != nullptr &&
        (match.endpoint->id == EndpointId::kPlaceOrder ||
         FillsFuturesWallet(*match.endpoint, parameters))) {
      return funding_->Place(placed->cluster, relayed, [responder](HttpResult response) {
        responder->Send(ReplyOf(std::move(response)));
      });
    }
    return placed == nullptr
               ? SendToAny(relayed, whom, responder)
               : SendOn({.cluster = placed->cluster, .request = relayed}, whom, responder);
  }
  if (match.endpoint != nullptr && (match.endpoint->id == EndpointId::kTransfer ||
                                    match.endpoint->id == EndpointId::kTransferHistory)) {
    const Parameter* const source = parameters.Find("fromSymbol");
    if (source != nullptr && state->map().FindCluster(source->value) != nullptr) {
      return SendOn({.cluster = std::string(source->value), .request = relayed}, whom, responder);
    }
  }
  const ResponseMerge merge = match.endpoint == nullptr ? nullptr : MergeOf(match.endpoint->id);
  if (const Parameter* const symbols = parameters.Find("symbols");
      symbols != nullptr && is_public && merge != nullptr) {
    const auto by_cluster = SymbolsByCluster(symbols->value, *state);
    if (by_cluster.size() > 1) {
      std::vector<Part> parts;
      for (const auto& [cluster, names] : by_cluster) {
        auto part = std::make_shared<RelayedRequest>(*relayed);
        part->target = TargetWith(request.path(), parameters, names);
        parts.push_back({.cluster = cluster, .request = std::move(part)});
      }
      return SendToAll(parts, whom, merge, responder);
    }
    if (by_cluster.size() == 1) {
      return SendOn({.cluster = by_cluster.begin()->first, .request = relayed}, whom, responder);
    }
  }
  // Each node knows the markets of all clusters.
  if (merge != nullptr && match.endpoint->id != EndpointId::kExchangeInfo) {
    std::vector<Part> parts;
    for (const PartitionCluster& cluster : state->map().clusters) {
      parts.push_back({.cluster = cluster.name, .request = relayed});
    }
    return SendToAll(parts, whom, merge, responder);
  }
  SendToAny(relayed, whom, responder);
}

std::string EdgeHandler::AnyCluster() const {
  const auto state = state_();
  for (const NodeReport& report : state->parts().nodes) {
    if (report.role == NodeRole::kLeader && !calls_.IsSilent(report.cluster)) {
      return report.cluster;
    }
  }
  const auto& clusters = state->map().clusters;
  const auto audible = std::ranges::find_if(clusters, [&](const PartitionCluster& cluster) {
    return !state->IsAway(cluster.name) && !calls_.IsSilent(cluster.name);
  });
  return (audible == clusters.end() ? clusters.front() : *audible).name;
}

void EdgeHandler::SendToAny(const std::shared_ptr<const RelayedRequest>& request, Whom whom,
                            const std::shared_ptr<HttpResponder>& responder) {
  const std::string cluster = AnyCluster();
  calls_.Send(
      cluster, whom, request, [this, cluster, request, whom, responder](HttpResult response) {
        if (whom == Whom::kAny && calls_.IsSilent(cluster) && !calls_.IsSilent(AnyCluster())) {
          return SendToAny(request, whom, responder);
        }
        responder->Send(ReplyOf(std::move(response)));
      });
}

void EdgeHandler::SendOn(const Part& part, Whom whom,
                         const std::shared_ptr<HttpResponder>& responder) {
  calls_.Send(part.cluster, whom, part.request,
              [responder](HttpResult response) { responder->Send(ReplyOf(std::move(response))); });
}

void EdgeHandler::SendToAll(const std::vector<Part>& parts, Whom whom, ResponseMerge merge,
                            const std::shared_ptr<HttpResponder>& responder) {
  struct Gathered {
    std::vector<HttpResult> responses;  // in the order of the clusters
    std::size_t missing;
  };
  const auto gathered = std::make_shared<Gathered>(
      Gathered{.responses = std::vector<HttpResult>(parts.size()), .missing = parts.size()});
  const auto finish = [gathered, parts, merge, responder] {
    HttpResult* refusal = nullptr;
    std::string absent;
    std::vector<std::string> bodies;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      HttpResult& response = gathered->responses[i];
      if (response.status == kOk) {
        bodies.push_back(std::move(response.body));
      } else if (response.status >= 500) {
        absent.append(absent.empty() ? "" : ",").append(parts[i].cluster);
        refusal = merge == &TakeCommon ? &response : refusal;
      } else {
        refusal = &response;
      }
    }
    // All clusters refuse a wrong signature. Without any answer, the first error says why.
    if (merge == &TakeFirst && !bodies.empty()) {
      refusal = nullptr;
    }
    if (refusal != nullptr || bodies.empty()) {
      return responder->Send(
          ReplyOf(std::move(refusal != nullptr ? *refusal : gathered->responses.front())));
    }
    HttpReply reply{.status = kOk, .body = merge(bodies)};
    if (const auto used = MaxUsedWeight(gathered->responses)) {
      AddUsedWeight(reply, *used);
    }
    if (!absent.empty()) {
      reply.headers.emplace_back("X-Lockstep-Missing", absent);
    }
    responder->Send(std::move(reply));
  };
  for (std::size_t i = 0; i < parts.size(); ++i) {
    calls_.Send(parts[i].cluster, whom, parts[i].request,
                [gathered, i, finish](HttpResult response) {
                  gathered->responses[i] = std::move(response);
                  if (--gathered->missing == 0) {
                    finish();
                  }
                });
  }
}

}  // namespace lockstep
