// An API request and its response, independent of the transport (REST or the WebSocket API).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

struct FundsFetch;

// The number of orders that the account has placed in the current rate limit intervals.
struct OrderCounts {
  std::uint64_t in_10_seconds = 0;
  std::uint64_t in_day = 0;
  std::uint64_t limit_factor = 1;  // a market maker's limits are this many times the published ones
};

// When a request's command was sequenced and matched.
struct LogTimestamps {
  std::int64_t position = 0;  // in the log; 0: there was no command, or the response is cached
  std::int64_t sequenced_ns = 0;
  std::int64_t matched_ns = 0;
};

struct ApiResponse {
  unsigned status = 200;
  std::string body;  // one JSON value: the result, or {"code":…,"msg":…}
  std::optional<OrderCounts> order_counts = std::nullopt;
  std::uint32_t retry_after_s = 0;
  // Where the client must resend the request: "http://host:port". Empty if there is no redirect.
  std::string redirect_to = {};
  // Extra JSON members of an error, without braces. REST adds them to the error object; the
  // WebSocket API puts them into "data".
  std::string details = {};
  LogTimestamps log = {};
  std::string allow = {};      // as in ApiError
  bool is_csv = false;         // the body is CSV instead of JSON
  std::string next_page = {};  // the cursor of a paged response; empty on the last page
  // True if the response is the request's final outcome. If false, another copy of the request may
  // have executed. Empty for a request that has submitted no command.
  std::optional<bool> is_decided = std::nullopt;
  std::string crossings = {};  // for an edge: crossings.h
};

[[nodiscard]] inline ApiResponse ErrorResponse(const ApiError& error) {
  ApiResponse response{.status = error.status, .body = {}, .allow = error.allow};
  AppendErrorJson(response.body, error);
  return response;
}

// Returns a 200 response whose body `write(json)` produces.
[[nodiscard]] ApiResponse JsonResponse(bool microseconds, const auto& write) {
  ApiResponse response;
  JsonWriter json(response.body, microseconds);
  write(json);
  return response;
}

inline constexpr std::string_view kCsvContentType = "text/csv;charset=UTF-8";
inline constexpr std::string_view kNextPageHeader = "X-Lockstep-Next";

// Delivers a response to the client. If it is destroyed before Send, the transport responds 500.
class ApiReply {
 public:
  virtual ~ApiReply() = default;
  virtual void Send(ApiResponse response) = 0;  // call once, on the trading loop
  // Like Send, for a result that continues with `tail`, a large text that many responses share.
  virtual void SendWithTail(ApiResponse response, const std::shared_ptr<const std::string>& tail) {
    response.body += *tail;
    Send(std::move(response));
  }
};

// The sender of a request, as its signature or token proves. A public request has no account.
struct Identity {
  AccountId account;
  std::uint32_t permissions = 0;
  std::string api_key;
  RequestId request_id;  // the same for the same signed bytes (or nonce) at one endpoint
  bool by_ed25519 = false;
  bool by_token = false;  // if true, api_key is the session id
  bool has_ip_allowlist = false;
};

// A request without its parameters, which the endpoint reads immediately. An endpoint that responds
// later keeps a copy.
struct ApiCall {
  const Endpoint* endpoint = nullptr;
  Identity identity;
  std::string_view peer = {};  // numeric address; valid only until the handler returns
  // The connection's logon, and the WebSocket request id that distinguishes two requests with the
  // same parameters. Null for REST and before a logon. Both have the lifetime of `peer`.
  const Identity* logon = nullptr;
  std::string_view id = {};
  std::int64_t received_ns = 0;  // wall clock
  bool microseconds = false;     // the unit of timestamps in the response
  // Only an edge sets these four (cluster_routing.h).
  bool is_relayed = false;
  bool wants_part = false;
  bool wants_crossings = false;
  std::shared_ptr<const FundsFetch> fetch = nullptr;
  std::shared_ptr<ApiReply> reply;
  const void* websocket = nullptr;  // identifies the connection; null for REST

  void Reject(const ApiError& error) const { reply->Send(ErrorResponse(error)); }
  // Responds with the JSON value that `write(json)` produces.
  void SendJson(const auto& write) const { reply->Send(JsonResponse(microseconds, write)); }
  // Responds with an object whose members `write(json)` produces.
  void SendObject(const auto& write) const {
    SendJson([&](JsonWriter& json) {
      json.BeginObject();
      write(json);
      json.EndObject();
    });
  }
};

// An endpoint calls this after reading its parameters. If one is invalid or was not read, rejects
// the request and returns false.
[[nodiscard]] inline bool ValidateParameters(const ApiCall& call, ParameterReader& reader) {
  reader.CheckAllRead();
  if (reader.failed()) {
    call.Reject(*reader.error());
    return false;
  }
  return true;
}

}  // namespace lockstep
