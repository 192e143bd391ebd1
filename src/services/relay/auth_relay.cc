#include "services/relay/auth_relay.h"

#include <chrono>
#include <string_view>

#include "base/status.h"
#include "gateway/api/api_error.h"
#include "net/http_request.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

// A service may queue a password check for seconds, and waits five seconds for an etcd election.
constexpr std::chrono::seconds kServiceTimeout{8};

HttpReply ReplyOfService(HttpResult response) {
  HttpReply reply{.status = response.status, .body = std::move(response.body)};
  for (const std::string_view name : {"Retry-After", "Allow"}) {
    if (const std::string_view value = response.Header(name); !value.empty()) {
      reply.headers.emplace_back(name, value);
    }
  }
  return reply;
}

HttpReply ServiceUnavailable(bool may_have_executed) {
  ApiError error = MakeError(may_have_executed ? ErrorKind::kTimeout : ErrorKind::kNoLeader);
  error.message = may_have_executed
                      ? "The Auth service is not responding: execution status unknown."
                      : "The Auth service is not responding: nothing was done.";
  HttpReply reply{.status = kHttpUnavailable, .body = {}, .headers = {{"Retry-After", "1"}}};
  AppendErrorJson(reply.body, error);
  return reply;
}

}  // namespace

void AuthRelay::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  RelayedRequest relayed = ToRelayedRequest(request);
  // The list of a user's sessions shows each session's client.
  if (const std::string_view client = request.Header("User-Agent"); !client.empty()) {
    relayed.headers.emplace_back("User-Agent", client);
  }
  relayed.headers.emplace_back("Connection", "close");
  HttpCall call{.address = {},
                .method = relayed.method,
                .target = std::move(relayed.target),
                .headers = std::move(relayed.headers),
                .body = std::move(relayed.body),
                .timeout = kServiceTimeout};
  services_.Choose(
      [this, call = std::move(call), responder = std::move(responder)](std::size_t service) {
        Send(call, service, services_.addresses().size(), responder);
      });
}

void AuthRelay::Send(HttpCall call, std::size_t service, std::size_t untried,
                     std::shared_ptr<HttpResponder> responder) {
  call.address = services_.addresses()[service];
  client_.Send(call, [this, call, service, untried,
                      responder = std::move(responder)](Result<HttpResult> response) {
    if (response) {
      return responder->Send(ReplyOfService(std::move(*response)));
    }
    const std::size_t next = (service + 1) % services_.addresses().size();
    const bool may_have_executed =
        call.method != HttpMethod::kGet && response.error().code() != StatusCode::kUnavailable;
    if (may_have_executed || untried == 1) {
      return responder->Send(ServiceUnavailable(may_have_executed));
    }
    Send(call, next, untried - 1, responder);
  });
}

}  // namespace lockstep
