#include "gateway/api/symbol_router.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/counter.h"
#include "base/strong_id.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"

namespace lockstep {
namespace {

// A new map reaches all nodes within this time.
constexpr std::uint32_t kMapRetryAfterS = 1;

void RejectWithRetry(const ApiCall& call, const ApiError& error) {
  ApiResponse response = ErrorResponse(error);
  response.retry_after_s = kMapRetryAfterS;
  call.reply->Send(std::move(response));
}

}  // namespace

bool SymbolRouter::AdmitsNamed(const ApiCall& call, const Parameters& parameters) {
  if (IsWalletEndpoint(*call.endpoint)) {
    return call.wants_part || AdmitsWallet(call, parameters);
  }
  const auto value_of = [&parameters](std::string_view name) {
    const auto named = std::ranges::find(parameters.all(), name, &Parameter::name);
    return named == parameters.all().end() ? std::string_view() : named->value;
  };
  const std::string_view symbol = value_of("symbol");
  if (!symbol.empty() && !IsFutures(*call.endpoint)) {
    return AdmitsSymbol(call, symbol);
  }
  if (const auto contract =
          FindRoutingContract(*call.endpoint, parameters, partition_->state().get())) {
    return AdmitsSymbol(call, *contract);
  }
  const std::string_view list = value_of("symbols");
  return list.empty() || AdmitsList(call, list);
}

bool SymbolRouter::AdmitsWallet(const ApiCall& call, const Parameters& parameters) {
  const auto state = partition_->state();
  if (state == nullptr || state->map().clusters.empty()) {
    RejectWithRetry(call, MakeError(ErrorKind::kOwnerUnknown));
    return false;
  }
  const PartitionCluster& cluster = FindWalletCluster(parameters, state->map());
  if (cluster.name == partition_->own()) {
    return true;
  }
  Redirect(call, {},
           {.place = PartitionView::Place::kElsewhere,
            .cluster = &cluster,
            .node = state->BestNode(cluster.name, 0),
            .state = state});
  return false;
}

bool SymbolRouter::AdmitsList(const ApiCall& call, std::string_view list) {
  const auto state = partition_->state();
  if (state == nullptr) {
    return true;
  }
  const auto by_cluster = SymbolsByCluster(list, *state);
  if (by_cluster.size() > 1) {
    call.Reject(MakeError(ErrorKind::kSeveralClusters, by_cluster.begin()->second.front(),
                          by_cluster.rbegin()->second.front()));
    return false;
  }
  // The endpoint rejects unknown symbols when it reads the list.
  return by_cluster.empty() || AdmitsSymbol(call, by_cluster.begin()->second.front());
}

bool SymbolRouter::AdmitsSymbol(const ApiCall& call, std::string_view symbol) {
  const PartitionView::Found found = partition_->Find(symbol);
  switch (found.place) {
    case PartitionView::Place::kHere:
      return true;
    case PartitionView::Place::kElsewhere:
      Redirect(call, symbol, found);
      break;
    case PartitionView::Place::kNowhere:
      call.Reject(MakeError(ErrorKind::kInvalidSymbol));
      break;
    case PartitionView::Place::kNoMap:
      RejectWithRetry(call, MakeError(ErrorKind::kOwnerUnknown));
      break;
  }
  return false;
}

bool SymbolRouter::Admits(const ApiCall& call, SymbolId symbol) {
  const auto state = partition_->state();
  const PlacedSymbol* const placed = state == nullptr ? nullptr : state->FindSymbol(symbol.value());
  return placed == nullptr || AdmitsSymbol(call, placed->symbol);
}

void SymbolRouter::Redirect(const ApiCall& call, std::string_view symbol,
                            const PartitionView::Found& found) {
  // A client that is redirected to a dead host would get no response at all.
  if (found.state->IsDown(found.cluster->name)) {
    return RejectWithRetry(call, MakeError(ErrorKind::kClusterUnreachable, found.cluster->name));
  }
  // Two nodes may redirect to each other while one of them has a stale map.
  if (call.endpoint->security != Security::kPublic &&
      !redirected_.Count(call.identity.account, call.identity.request_id, found.node->node,
                         clock_.MonotonicNs())) {
    return RejectWithRetry(call, MakeError(ErrorKind::kOwnerUnknown));
  }
  Count(counters_.redirected);
  ApiError error = MakeError(ErrorKind::kOtherCluster, symbol, found.node->rest);
  if (symbol.empty()) {
    error.message = "Nothing was done: another cluster serves this request. Send it to " +
                    found.node->rest + ".";
  }
  ApiResponse response = ErrorResponse(error);
  response.details = OwnerJsonMembers(found);
  response.redirect_to = found.node->rest;
  call.reply->Send(std::move(response));
}

}  // namespace lockstep
