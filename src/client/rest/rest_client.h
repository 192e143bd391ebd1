// One kept HTTP connection to the REST API of an exchange.
//
// Shape: blocking, one request at a time; connects when it must. If the server has closed the kept
// connection, the request is sent again on a new one, once: the exchange executes the same bytes
// once. Errors: kInvalidArgument (the address, the request, or a server that is not trusted), kIoError
// (no connection, or it broke before the answer), kUnavailable (no answer in time), kCorruption (the
// answer is not HTTP). After the last three the fate of the request is unknown: send it again.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/status.h"
#include "client/rest/rest_request.h"

namespace lockstep {

struct RestResponse {
  unsigned status = 0;              // HTTP's
  std::uint32_t retry_after_s = 0;  // with 429
  std::string body;

  // False for 5xx: the fate of the request is unknown; send the same bytes again.
  [[nodiscard]] bool IsDefinite() const { return status < 500; }
};

class RestClient {
 public:
  // `address`: as ParseAddress takes it. The first Send connects.
  explicit RestClient(std::string address);
  ~RestClient();
  RestClient(const RestClient&) = delete;
  RestClient& operator=(const RestClient&) = delete;

  [[nodiscard]] Result<RestResponse> Send(const RestRequest& request,
                                          std::int64_t timeout_ms = 5'000);

  // Sends the same bytes again until an answer is definite, for at most `patience_ms`. Then returns
  // the last error, or kUnavailable with the text of a 5xx.
  [[nodiscard]] Result<RestResponse> SendUntilAnswered(const RestRequest& request,
                                                       std::int64_t patience_ms = 30'000);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
