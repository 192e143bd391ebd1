#include "services/edge/merged_read.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/crossings.h"
#include "gateway/api/endpoint.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"
#include "services/edge/balance_sums.h"
#include "services/edge/crossings_check.h"
#include "services/edge/response_merge.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

using Merged = MergedRead::Merged;

// A cluster that lacks the coin has no payments in it.
constexpr std::int64_t kUnknownCoin = -4018;

bool HasSucceeded(const ClusterResponse& response) { return response.status == kHttpOk; }
bool HasFailed(const ClusterResponse& response) { return response.status >= 500; }
bool HasRefused(const ClusterResponse& response) {
  return !HasSucceeded(response) && !HasFailed(response) &&
         ErrorCodeOf(response.body) != kUnknownCoin;
}

Merged ErrorOf(ErrorKind kind) {
  ApiResponse error = ErrorResponse(MakeError(kind));
  return {.status = error.status, .body = std::move(error.body)};
}

}  // namespace

bool IsMerged(const Endpoint& endpoint) {
  return FindMerge(endpoint.id) != nullptr ||
         (ShowsBalances(endpoint) && endpoint.id != EndpointId::kCoins);
}

MergedRead::MergedRead(const Request& request, KnownMigrations& known)
    : request_(request), check_(known) {
  for (const ResponseMerge merge : {FindMerge(request.endpoint.id), &MergeArrays}) {
    request_.merge = request_.merge == nullptr ? merge : request_.merge;
  }
}

bool MergedRead::wants_crossings() const {
  return request_.endpoint.security == Security::kRead && !ListsPayments(request_.endpoint);
}

std::optional<Merged> MergedRead::Take(std::vector<ClusterResponse> responses) {
  CrossingsCheck::Round round;
  for (const ClusterResponse& response : responses) {
    if (auto crossings = ParseCrossings(response.crossings)) {
      round[response.cluster] = std::move(*crossings);
    } else if (HasSucceeded(response)) {
      round[response.cluster] = std::nullopt;
    }
  }
  const bool is_whole = std::ranges::none_of(responses, HasFailed);
  // Client libraries read the coins when they start, and must start during an outage too.
  const bool may_guess = request_.allows_partial || request_.endpoint.id == EndpointId::kCoins;
  const bool fits = check_.Accept(std::move(round));
  if (!fits && (is_whole || may_guess) && ++rounds_ < kMaxRounds) {
    return std::nullopt;
  }
  for (ClusterResponse& response : responses) {
    RemoveStaleRows(response);
  }
  if (auto error = FindError(responses)) {
    return error;
  }
  if (!fits && !may_guess) {
    return ErrorOf(ErrorKind::kBusy);
  }
  const auto first = std::ranges::find_if(responses, HasSucceeded);
  Merged merged{
      .like = static_cast<std::size_t>(first - responses.begin()), .status = kHttpOk, .body = {}};
  std::vector<std::string> bodies;
  for (ClusterResponse& response : responses) {
    if (HasSucceeded(response)) {
      bodies.push_back(std::move(response.body));
    } else if (HasFailed(response)) {
      merged.missing.append(merged.missing.empty() ? "" : ",").append(response.cluster);
    }
  }
  if (ShowsBalances(request_.endpoint)) {
    const BalanceSums corrections = check_.Corrections();
    const bool is_known = (is_whole && fits) || request_.allows_partial;
    merged.body = MergeBalances(request_.endpoint.id, bodies, is_known ? &corrections : nullptr);
  } else {
    merged.body = request_.merge(bodies);
  }
  return merged;
}

std::optional<Merged> MergedRead::FindError(const std::vector<ClusterResponse>& responses) const {
  const auto pass_on = [&](auto found) {
    return Merged{.like = static_cast<std::size_t>(found - responses.begin()),
                  .status = found->status,
                  .body = found->body};
  };
  const auto failed = std::ranges::find_if(responses, HasFailed);
  const auto refused = std::ranges::find_if(responses, HasRefused);
  const bool has_success = std::ranges::any_of(responses, HasSucceeded);
  const bool needs_all = request_.merge == &TakeCommon ||
                         (!request_.allows_partial && request_.endpoint.id != EndpointId::kCoins);
  if (request_.merge == &TakeFirst && has_success) {
    return std::nullopt;
  }
  if (request_.merge == &TakeCommon && has_success &&
      !std::ranges::all_of(responses, HasSucceeded)) {
    // Some clusters have executed the command.
    const auto other = std::ranges::find_if_not(responses, HasSucceeded);
    HttpResult unknown = ClusterCalls::UnavailableResponse(other->cluster, true);
    return Merged{
        .like = pass_on(other).like, .status = unknown.status, .body = std::move(unknown.body)};
  }
  // A refusal may only say that the cluster lacks what the failed one has.
  if (failed != responses.end() &&
      (needs_all || (request_.needs_first && failed == responses.begin()))) {
    return pass_on(failed);
  }
  if (refused != responses.end()) {
    return pass_on(refused);
  }
  return has_success ? std::nullopt : std::optional(pass_on(responses.begin()));
}

void MergedRead::RemoveStaleRows(ClusterResponse& response) const {
  if (!HasSucceeded(response) || !check_.HasFrozenSymbols(response.cluster)) {
    return;
  }
  const auto is_stale = [&](const rapidjson::Value& row) {
    return check_.IsStale(response.cluster, FindJsonString(row, "symbol"));
  };
  rapidjson::Document rows = ParseJson(response.body);
  if (rows.IsArray()) {
    rows.Erase(std::remove_if(rows.Begin(), rows.End(), is_stale), rows.End());
    response.body = SerializeJson(rows);
  } else if (is_stale(rows)) {
    Merged error = ErrorOf(ErrorKind::kNoSuchOrder);
    response.status = error.status;
    response.body = std::move(error.body);
  }
}

}  // namespace lockstep
