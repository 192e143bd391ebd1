#include "gateway/api/request_traces.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "gateway/api/parameters.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Records the response to one traced request.
class RequestTraces::Responder final : public HttpResponder {
 public:
  Responder(RequestTraces& traces, const HttpRequest& request,
            std::shared_ptr<HttpResponder> responder)
      : traces_(traces),
        id_(request.Header(kIdHeader)),
        request_(std::string(NameOf(request.method())).append(" ").append(request.path())),
        received_ns_(request.received_ns()),
        responder_(std::move(responder)) {}

  void Send(HttpReply reply) override {
    std::string next;
    const auto found_header = std::ranges::find(reply.headers, kTraceHeader,
                                                &std::pair<std::string_view, std::string>::first);
    if (found_header != reply.headers.end()) {
      next = std::move(found_header->second);
      reply.headers.erase(found_header);
    }
    std::string json = JsonObject([&](JsonWriter& writer) {
      writer.Field("id", id_);
      writer.Field("request", request_);
      writer.Field("status", reply.status);
      writer.Field("receivedNs", received_ns_);
      writer.Field("sentNs", traces_.clock_.WallNs());
      if (!next.empty()) {
        writer.RawField("next", next);
      }
    });
    reply.headers.emplace_back(kTraceHeader, json);
    traces_.Store({.id = std::move(id_), .json = std::move(json)});
    responder_->Send(std::move(reply));
  }

 private:
  RequestTraces& traces_;
  std::string id_;
  const std::string request_;
  const std::int64_t received_ns_;
  const std::shared_ptr<HttpResponder> responder_;
};

class RequestTraces::TracingHandler final : public HttpHandler {
 public:
  TracingHandler(RequestTraces& traces, HttpHandler& next) : traces_(traces), next_(next) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    const std::string_view id = request.Header(kIdHeader);
    if (!id.empty() && id.size() <= kMaxIdBytes) {
      responder = std::make_shared<Responder>(traces_, request, std::move(responder));
    }
    next_.Handle(request, std::move(responder));
  }

 private:
  RequestTraces& traces_;
  HttpHandler& next_;
};

std::unique_ptr<HttpHandler> RequestTraces::InFrontOf(HttpHandler& next) {
  return std::make_unique<TracingHandler>(*this, next);
}

void RequestTraces::Store(Trace trace) {
  const std::lock_guard lock(mutex_);
  if (traces_.size() == kMaxTraces) {
    traces_.pop_front();
  }
  traces_.push_back(std::move(trace));
}

void RequestTraces::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  Parameters parameters;
  const bool is_valid = request.method() == HttpMethod::kGet && request.path() == "/trace/v1" &&
                        !parameters.AddUrlEncoded(request.query());
  const Parameter* const id = is_valid ? parameters.Find("id") : nullptr;
  std::vector<std::string> found;
  if (id != nullptr) {
    const std::lock_guard lock(mutex_);
    for (const Trace& trace : traces_) {
      if (trace.id == id->value) {
        found.push_back(trace.json);
      }
    }
  }
  responder->Send({.status = found.empty() ? 404U : 200U,
                   .body = JsonObject([&found](JsonWriter& json) {
                     json.ListField("traces", found,
                                    [&json](const std::string& trace) { json.Raw(trace); });
                   })});
}

}  // namespace lockstep
