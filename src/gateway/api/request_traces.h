// Traces individual requests, so that operators can see where the time went: `lockstep trace`
// (docs/operate/operations.md, "Follow one request").
//
// Shape: a client labels its request with the header X-Request-Id. Each process on the path records
// when it received the request, when it responded, and the next process's trace. The result is one
// JSON object, which the process returns in the header X-Lockstep-Trace and keeps in memory for a
// while. An unlabelled request costs one header lookup.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "net/web_handler.h"

namespace lockstep {

class RequestTraces final : public HttpHandler {
 public:
  static constexpr std::size_t kMaxTraces = 4'096;  // the oldest trace is evicted first
  static constexpr std::size_t kMaxIdBytes = 128;
  static constexpr std::string_view kIdHeader = "X-Request-Id";
  static constexpr std::string_view kTraceHeader = "X-Lockstep-Trace";

  // `clock` must be the clock behind HttpRequest::received_ns.
  explicit RequestTraces(const Clock& clock) : clock_(clock) {}

  // Returns a handler that traces labelled requests and passes every request to `next`. This object
  // and `next` must outlive it.
  [[nodiscard]] std::unique_ptr<HttpHandler> InFrontOf(HttpHandler& next);

  // GET /trace/v1?id=ID returns {"traces":[…]}, oldest first, or 404 if there are none.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  class TracingHandler;
  class Responder;
  struct Trace {
    std::string id;
    std::string json;
  };

  void Store(Trace trace);

  const Clock& clock_;
  std::mutex mutex_;
  std::deque<Trace> traces_;
};

}  // namespace lockstep
