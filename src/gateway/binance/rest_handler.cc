#include "gateway/binance/rest_handler.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/api/request_traces.h"
#include "gateway/api/signed_text.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/rate_limit/address_guard.h"
#include "net/http_request.h"
#include "net/web_handler.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

class RestReply final : public ApiReply {
 public:
  RestReply(std::shared_ptr<HttpResponder> responder, std::uint64_t used_weight)
      : responder_(std::move(responder)), used_weight_(used_weight) {}

  // Saves the request's path and query string for a redirect.
  void SetTarget(const HttpRequest& request) { target_ = TargetOf(request); }
  // Names this cluster in the response, which omits the account's data on other clusters.
  void SetPartition(const PartitionView* partition) { partition_ = partition; }
  // Adds the sequencing and matching times to the response.
  void SetTraced() { is_traced_ = true; }
  // Tells a relay whether the log has decided the response.
  void SetRelayed(bool is_relayed) { is_relayed_ = is_relayed; }
  // Adds the age of the data to the response.
  void SetFreshness(const GatewayState& state) { freshness_ = &state; }

  void Send(ApiResponse response) override { responder_->Send(ToHttp(std::move(response))); }
  void SendWithTail(ApiResponse response, const std::shared_ptr<const std::string>& tail) override {
    responder_->SendWithTail(ToHttp(std::move(response)), tail);
  }

 private:
  [[nodiscard]] HttpReply ToHttp(ApiResponse response) const {
    HttpReply reply;
    reply.status = response.status;
    reply.body = std::move(response.body);
    if (!response.details.empty()) {
      reply.body.back() = ',';
      reply.body.append(response.details).push_back('}');
    }
    reply.headers.reserve(4);
    AddUsedWeight(reply, used_weight_);
    if (response.order_counts) {
      reply.headers.emplace_back("X-MBX-ORDER-COUNT-10S",
                                 std::to_string(response.order_counts->in_10_seconds));
      reply.headers.emplace_back("X-MBX-ORDER-COUNT-1D",
                                 std::to_string(response.order_counts->in_day));
    }
    if (response.retry_after_s != 0) {
      reply.headers.emplace_back("Retry-After", std::to_string(response.retry_after_s));
    }
    if (response.is_csv) {
      reply.content_type = kCsvContentType;
    }
    if (!response.next_page.empty()) {
      reply.headers.emplace_back(kNextPageHeader, std::move(response.next_page));
    }
    if (!response.allow.empty()) {
      reply.headers.emplace_back("Allow", std::move(response.allow));
    }
    if (!response.redirect_to.empty()) {
      reply.headers.emplace_back("Location", response.redirect_to + target_);
    }
    if (is_relayed_ && response.is_decided) {
      reply.headers.emplace_back(kDecidedHeader, *response.is_decided ? "true" : "false");
    }
    if (!response.crossings.empty()) {
      reply.headers.emplace_back(kCrossingsHeader, std::to_string(response.crossings.size()));
      reply.body.insert(0, response.crossings);
    }
    if (freshness_ != nullptr) {
      AddFreshness(reply);
    }
    if (is_traced_ && response.log.position != 0) {
      reply.headers.emplace_back(RequestTraces::kTraceHeader,
                                 JsonObject([&log = response.log](JsonWriter& json) {
                                   json.Field("position", log.position);
                                   json.Field("sequencedNs", log.sequenced_ns);
                                   json.Field("matchedNs", log.matched_ns);
                                 }));
    }
    if (partition_ != nullptr) {
      reply.headers.emplace_back("X-Lockstep-Cluster", partition_->own());
    }
    return reply;
  }

  // A follower always lags the leader a little. These headers show by how much.
  void AddFreshness(HttpReply& reply) const {
    const std::int64_t age_ns =
        std::max<std::int64_t>(0, freshness_->clock.WallNs() - freshness_->applied_ns);
    reply.headers.emplace_back("X-Lockstep-Position", std::to_string(freshness_->log_position));
    reply.headers.emplace_back("X-Lockstep-Age-Ms", std::to_string(age_ns / 1'000'000));
  }

  std::shared_ptr<HttpResponder> responder_;
  std::uint64_t used_weight_;
  std::string target_;
  const GatewayState* freshness_ = nullptr;
  const PartitionView* partition_ = nullptr;
  bool is_traced_ = false;
  bool is_relayed_ = false;
};

// Sets `microseconds`, or returns the error if the unit is invalid.
std::optional<ApiError> ReadTimeUnit(const HttpRequest& request, bool& microseconds) {
  const std::string_view unit = request.Header("X-MBX-TIME-UNIT");
  microseconds = unit == "MICROSECOND" || unit == "microsecond";
  if (unit.empty() || microseconds || unit == "MILLISECOND" || unit == "millisecond") {
    return std::nullopt;
  }
  return MakeError(ErrorKind::kInvalidTimeUnit);
}

}  // namespace

void RestHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const EndpointMatch match = FindEndpoint(request.method(), request.path());
  ApiCall call;
  call.endpoint = match.endpoint;
  call.received_ns = request.received_ns();
  call.peer = request.peer_address();
  Parameters parameters;
  std::optional<ApiError> error = parameters.AddUrlEncoded(request.query(), request.body());
  auto over_limit = core_.guard().ChargeRequest(
      request.peer_address(), error ? nullptr : match.endpoint, parameters, call.received_ns);
  auto reply = std::make_shared<RestReply>(
      std::move(responder),
      core_.state().limits.UsedWeight(request.peer_address(), call.received_ns));
  if (match.endpoint != nullptr) {
    const bool is_public = match.endpoint->security == Security::kPublic;
    if (core_.leader_router().is_clustered() && is_public) {
      reply->SetFreshness(core_.state());
    }
    if (const PartitionView* const partition = core_.symbol_router().partition();
        partition != nullptr || (core_.leader_router().is_clustered() && !is_public)) {
      reply->SetTarget(request);
      reply->SetPartition(partition);
      call.wants_part = ListsPayments(*match.endpoint) && !request.Header(kPartHeader).empty();
      call.wants_crossings = partition != nullptr && !request.Header(kCrossingsHeader).empty();
      if (MayNeedFunds(*match.endpoint, parameters)) {
        call.fetch = ParseFundsFetch(request.Header(kFetchHeader));
      }
      call.is_relayed = request.Header("Via") == kViaRelay;
      reply->SetRelayed(call.is_relayed);
    }
  }
  if (!request.Header(RequestTraces::kIdHeader).empty()) {
    reply->SetTraced();
  }
  call.reply = std::move(reply);
  if (over_limit) {
    call.reply->Send(std::move(*over_limit));
    return;
  }
  if (match.endpoint == nullptr) {
    call.Reject(MakeRouteError(AllowedMethods(Endpoints(), request.path())));
    return;
  }
  if (!error) {
    error = ReadTimeUnit(request, call.microseconds);
  }
  if (error) {
    call.Reject(*error);
    return;
  }
  const bool is_public = call.endpoint->security == Security::kPublic;
  const SignedText text =
      is_public ? SignedText() : FindSignedText(request.query(), request.body());
  core_.Run(call, parameters, text,
            is_public ? CredentialHeaders() : ReadCredentialHeaders(request));
}

}  // namespace lockstep
