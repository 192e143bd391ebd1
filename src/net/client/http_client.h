// Sends HTTP/1.1 requests to other servers from an event loop, which it never blocks.
//
// Shape: one connection for each request under way; connections are kept for later requests. If the
// server has closed a kept connection, the request is sent again on a new one, once. So use this
// only for requests that may arrive twice (Lockstep's nodes execute the same signed bytes once).
// A server that is refused for its certificate is reported on stderr.
// Errors: kInvalidArgument (the address, the target or a header: nothing was sent), kUnavailable (no
// connection, or the server is not trusted: it has received nothing), kIoError (the connection ended
// or the time passed before the answer), kCorruption (the answer is not HTTP).
// Lifetime: destroyed after the loop has stopped; requests without an answer get none then.
// Threads: the loop's.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/http_request.h"
#include "net/io_thread.h"

namespace lockstep {

struct HttpCall {
  // As ParseAddress takes it. With https:// the server must show a certificate for its host that
  // net/tls/trust.h accepts.
  std::string address;
  HttpMethod method = HttpMethod::kGet;
  std::string target;  // path?query
  HttpHeaders headers = {};
  std::string body = {};
  std::chrono::milliseconds timeout{1'000};
};

struct HttpResult {
  unsigned status = 0;
  std::string body;
  HttpHeaders headers;

  // Empty: not given. The name's letter case does not matter.
  [[nodiscard]] std::string_view Header(std::string_view name) const;
};

class HttpClient {
 public:
  using Done = std::function<void(Result<HttpResult>)>;

  explicit HttpClient(IoThread& loop);
  ~HttpClient();
  HttpClient(const HttpClient&) = delete;
  HttpClient& operator=(const HttpClient&) = delete;

  // Calls `done` once, never before Send has returned.
  void Send(HttpCall call, Done done);

  [[nodiscard]] std::size_t under_way() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
