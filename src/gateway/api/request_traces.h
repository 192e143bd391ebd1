// The way of single requests, for operators who want to know where the time went: `lockstep trace`
// (docs/operations.md, "Follow one order").
//
// Shape: a client names its request in the header X-Request-Id. Each process on the way notes when
// it got the request and when it answered, and what the next process noted. That is the answer's
// header X-Lockstep-Trace: one JSON object, which each process also keeps for a while, in memory.
// A request without a name costs one look at its headers.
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
  static constexpr std::size_t kMax = 4'096;  // the oldest is forgotten first
  static constexpr std::size_t kLongestId = 128;
  static constexpr std::string_view kIdHeader = "X-Request-Id";
  static constexpr std::string_view kTraceHeader = "X-Lockstep-Trace";

  // `clock`: the one of HttpRequest::received_ns.
  explicit RequestTraces(const Clock& clock) : clock_(clock) {}

  // A handler that notes the named requests, and passes all to `next`. Both outlive it.
  [[nodiscard]] std::unique_ptr<HttpHandler> InFrontOf(HttpHandler& next);

  // GET /trace/v1?id=ID: {"traces":[…]}, the oldest first; 404: none is known.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  class Front;
  class Responder;
  struct Trace {
    std::string id;
    std::string json;
  };

  void Keep(Trace trace);

  const Clock& clock_;
  std::mutex mutex_;
  std::deque<Trace> traces_;
};

}  // namespace lockstep
