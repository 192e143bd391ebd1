// REST API requests, signed where necessary.
//
// A request is safe to resend: the bytes are identical, so the exchange executes it once and
// repeats its first response.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "client/credentials.h"
#include "net/http_request.h"

namespace lockstep {

using RestMethod = HttpMethod;

// Query parameters in insertion order. Names and values are percent-encoded.
class RestParameters {
 public:
  RestParameters& Add(std::string_view name, std::string_view value);
  RestParameters& Add(std::string_view name, std::uint64_t value);
  // An amount in units of 10^-8, as decimal text.
  RestParameters& AddAmount(std::string_view name, std::int64_t amount_e8);

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
};

struct RestRequest {
  RestMethod method = RestMethod::kGet;
  std::string target;   // path?query, with the signature last
  std::string api_key;  // empty: a public request
  std::string body{};   // JSON; empty: none
  // The target without signedRoute, for a server of release 0.3; empty: `target` has none.
  std::string target_without_route{};
  std::string point{};  // the witness's last point (protocol/timeline/log_point.h); or empty
  std::string pass{};   // passes a hold on API keys (auth/key_hold.h); empty: none
};

[[nodiscard]] RestRequest MakePublicRequest(std::string_view path,
                                            const RestParameters& parameters = {});

// `timestamp_us`: wall time. The exchange accepts the request from 5 s before this time until
// `recv_window_ms` (at most 60,000) after it. Two identical requests of one account with the same
// timestamp count as one.
[[nodiscard]] RestRequest MakeSignedRequest(RestMethod method, std::string_view path,
                                            RestParameters parameters,
                                            const Credentials& credentials,
                                            std::int64_t timestamp_us,
                                            std::uint32_t recv_window_ms);

// Binds an operator's signature to one method and path. MakeSignedRequest does so for every path
// outside the trading API.
void AddSignedRoute(RestParameters& parameters, RestMethod method, std::string_view path);
// Whether this may be release 0.3's rejection of signedRoute. The request then had no effect.
[[nodiscard]] bool MayNotKnowSignedRoute(unsigned status, std::string_view body);

// HMAC-SHA256 in lower-case hexadecimal digits.
[[nodiscard]] std::string SignatureOf(std::string_view text, std::string_view secret);

}  // namespace lockstep
