// Sends HTTP/1.1 requests from an event loop without blocking it.
//
// Shape: one connection per in-flight request; idle connections are pooled. If the server has
// closed a pooled connection, the request is retried once on a new one. Use this client only for
// idempotent requests (Lockstep nodes execute identical signed bytes only once).
// Certificate failures are logged to stderr.
// Errors:
// - kInvalidArgument: invalid address, target or header; nothing was sent.
// - kUnavailable: no connection, or an untrusted server; the server received nothing.
// - kIoError: the connection closed or timed out before the response.
// - kCorruption: the response is not HTTP.
//
// Lifetime: destroy it after the loop has stopped; pending requests then get no callback.
// Threads: loop thread only.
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
  // In ParseAddress format. With https://, the server must present a certificate for its host that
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

  // Case-insensitive lookup; empty if the header is absent.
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
  void Send(const HttpCall& call, Done done);

  // Threads: any.
  [[nodiscard]] std::size_t in_flight() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
