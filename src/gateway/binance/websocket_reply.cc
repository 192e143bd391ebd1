#include "gateway/binance/websocket_reply.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/binance/common/long_responses.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "net/discard_body.h"
#include "net/http_request.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::size_t kEnvelopeBytes = 512;

// Adds the earliest retry time to an error object.
std::string WithRetryAfter(std::string_view error, std::int64_t now_ns, std::uint32_t wait_s) {
  std::string text(error.substr(0, error.size() - 1));
  text.append(",\"data\":");
  JsonWriter json(text);
  json.BeginObject();
  json.TimeField("serverTime", now_ns);
  json.TimeField("retryAfter", now_ns + std::int64_t{wait_s} * 1'000'000'000);
  json.EndObject();
  text.push_back('}');
  return text;
}

}  // namespace

void WebSocketReply::Send(ApiResponse response) {
  if (response.body.size() > kMaxCopiedResponseBytes) {
    DiscardBody(std::move(response.body));
    response = WithoutResult("The request succeeded, but its result is too long for a WebSocket.");
  }
  if (link_->channel == nullptr) {
    return;
  }
  if (!response.details.empty()) {
    response.body.back() = ',';
    response.body.append("\"data\":{").append(response.details).append("}}");
  }
  if (response.retry_after_s != 0 && response.details.empty()) {
    response.body = WithRetryAfter(response.body, context_.received_ns, response.retry_after_s);
  }
  if (!response.redirect_to.empty()) {
    response.status = kHttpUnavailable;  // a request on a socket cannot follow a redirect
  }
  std::string text;
  text.reserve(response.body.size() + kEnvelopeBytes);
  JsonWriter json(text);
  json.BeginObject();
  json.RawField("id", context_.id);
  json.Field("status", response.status);
  json.RawField(response.status == 200 ? "result" : "error", response.body);
  if (!response.crossings.empty()) {
    json.RawField("crossings", response.crossings);
  }
  if (context_.return_rate_limits) {
    json.BeginArray("rateLimits");
    if (response.order_counts) {
      WriteOrderLimits(json, limits_, response.order_counts);
    }
    WriteWeightLimit(json, limits_, context_.used_weight);
    json.EndArray();
  }
  json.EndObject();
  link_->channel->SendText(std::move(text));
}

}  // namespace lockstep
