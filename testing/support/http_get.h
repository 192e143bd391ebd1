// Sends one HTTP request on a new connection.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep::testing_system {

struct HttpResponse {
  int status = 0;  // 0: no complete answer in time
  std::string body;
};
[[nodiscard]] HttpResponse HttpGet(const std::string& address, const std::string& path,
                                   std::int64_t timeout_ms = 5'000);

// Repeats the request until it returns this status, for up to half a minute. Returns the last
// answer.
[[nodiscard]] HttpResponse AwaitHttpStatus(const std::string& address, const std::string& path,
                                           int status);

// Sends any method, with a JSON body and additional headers, each ending in "\r\n".
[[nodiscard]] HttpResponse HttpSend(const std::string& address, const std::string& method,
                                    const std::string& path, const std::string& body,
                                    const std::string& headers = {},
                                    std::int64_t timeout_ms = 5'000);

}  // namespace lockstep::testing_system
