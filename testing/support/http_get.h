// Sends one HTTP request on a new connection.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep::testing_system {

struct HttpResponse {
  int status = 0;  // 0: no complete response before the timeout
  std::string body;
};
[[nodiscard]] HttpResponse HttpGet(const std::string& address, const std::string& path,
                                   std::int64_t timeout_ms = 5'000);

// Retries the request until it returns `status`, for up to 30 s. Returns the last response.
[[nodiscard]] HttpResponse AwaitHttpStatus(const std::string& address, const std::string& path,
                                           int status);

// Sends a request with any method, a JSON body and extra headers, each ending in "\r\n".
[[nodiscard]] HttpResponse HttpSend(const std::string& address, const std::string& method,
                                    const std::string& path, const std::string& body,
                                    const std::string& headers = {},
                                    std::int64_t timeout_ms = 5'000);

}  // namespace lockstep::testing_system
