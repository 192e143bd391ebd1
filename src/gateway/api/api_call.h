// One request and its answer, independent of REST and the WebSocket API.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {

struct FundsFetch;

// How many orders the account has placed in the current intervals; shown in answers.
struct OrderCounts {
  std::uint64_t in_10_seconds = 0;
  std::uint64_t in_day = 0;
};

// When the log and the engine had the command of a request.
struct LogStamps {
  std::int64_t position = 0;  // 0: the request had no command, or its answer is a repetition
  std::int64_t sequenced_ns = 0;
  std::int64_t matched_ns = 0;
};

struct ApiResponse {
  unsigned status = 200;
  std::string body;  // one JSON value: the result, or {"code":…,"msg":…}
  std::optional<OrderCounts> order_counts = std::nullopt;
  std::uint32_t retry_after_s = 0;
  // Where the client must send the same request: "http://host:port". Empty: nowhere.
  std::string redirect_to = {};
  // JSON members that belong to an error, without braces. REST adds them to its object, the
  // WebSocket API puts them into "data".
  std::string details = {};
  LogStamps log = {};
};

[[nodiscard]] inline ApiResponse AnswerOf(const ApiError& error) {
  ApiResponse response{.status = error.status, .body = {}};
  AppendErrorJson(response.body, error);
  return response;
}

// The way of the answer to the client. If it is destroyed without an answer, the transport answers
// 500.
class ApiReply {
 public:
  virtual ~ApiReply() = default;
  virtual void Send(ApiResponse response) = 0;  // call once, on the trading loop
};

// The sender of a request, by its signature or token. Without a signature the account is none.
struct Identity {
  AccountId account;
  std::uint32_t permissions = 0;
  std::string api_key;
  RequestId request_id;  // equal for equal signed bytes, or nonces, at the same endpoint
  bool by_ed25519 = false;
  bool by_token = false;  // then api_key is the session's id
};

// A request without its parameters, which are read immediately. A request that is answered later
// keeps a copy of this.
struct ApiCall {
  const Endpoint* endpoint = nullptr;
  Identity identity;
  std::string_view peer =
      {};  // numeric address; valid only during the call that passes the request
  // The connection's logon and the request's own id, which tells it from a later request with the
  // same text. Null: nobody is logged on, or it is a REST request. Valid like `peer`.
  const Identity* logon = nullptr;
  std::string_view id = {};
  std::int64_t received_ns = 0;  // wall clock
  bool microseconds = false;     // unit of the times in the answer
  // From an edge (transfer_endpoints.h); usually false and null.
  bool may_transfer = false;
  std::shared_ptr<const FundsFetch> fetch = nullptr;
  std::shared_ptr<ApiReply> reply;

  void Refuse(const ApiError& error) const { reply->Send(AnswerOf(error)); }
};

// To be called when the endpoint has read its parameters. False: some are wrong or were not read,
// and the request has been refused.
[[nodiscard]] inline bool IsComplete(const ApiCall& call, ParameterReader& reader) {
  reader.CheckAllRead();
  if (reader.failed()) {
    call.Refuse(*reader.error());
    return false;
  }
  return true;
}

}  // namespace lockstep
