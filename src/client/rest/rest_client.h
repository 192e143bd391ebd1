// One keep-alive HTTP connection to an exchange's REST API.
//
// Shape: blocking, one request at a time; connects on demand. If the server has closed the
// connection, the client resends the request once on a new one: the exchange deduplicates identical
// requests.
// Errors: kInvalidArgument (a bad address or request, or an untrusted server), kIoError (no
// connection, or it broke before the response), kUnavailable (timeout), kCorruption (the response
// is not HTTP). After the last three the request's outcome is unknown: resend it.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/status.h"
#include "client/rest/rest_request.h"

namespace lockstep {

struct RestResponse {
  unsigned status = 0;              // the HTTP status
  std::uint32_t retry_after_s = 0;  // with 429
  std::string body;
  std::string location = {};   // with 307
  std::string next_page = {};  // the cursor in X-Lockstep-Next; empty on the last page
  // See protocol/timeline/log_point.h. Empty unless the request had a point.
  std::string point = {};
  std::string timeline = {};

  // False for 5xx: the request's outcome is unknown, so resend the same bytes.
  [[nodiscard]] bool IsDefinite() const { return status < 500; }
};

class RestClient {
 public:
  // `address`: any form that ParseAddress accepts. The first Send connects.
  explicit RestClient(std::string address);
  ~RestClient();
  RestClient(const RestClient&) = delete;
  RestClient& operator=(const RestClient&) = delete;

  [[nodiscard]] Result<RestResponse> Send(const RestRequest& request,
                                          std::int64_t timeout_ms = 5'000);

  // Resends the same bytes until a response is definite, for at most `retry_for_ms`. Then returns
  // the last error, or kUnavailable with the body of a 5xx.
  [[nodiscard]] Result<RestResponse> SendWithRetries(const RestRequest& request,
                                                     std::int64_t retry_for_ms = 30'000);

  // The socket of the open connection, to wait for its end; -1: there is none.
  [[nodiscard]] int connection() const;
  // The number of times that a request was sent and no response came back.
  [[nodiscard]] std::uint64_t lost_responses() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
