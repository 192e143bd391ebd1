// Forwards clients' registration, login and key management requests to the Auth service.
//
// These requests are not safe to repeat: a second refresh ends the session, and a second POST key
// creates another key. So each request has a connection of its own, and goes to the next service
// only if it is a GET or no service has received it. Otherwise the client gets 503. A probe keeps
// requests away from a silent service.
//
// Threads: the loop thread.
// Lifetime: same as HttpClient.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/relay/service_choice.h"

namespace lockstep {

class AuthRelay final : public HttpHandler {
 public:
  // `services`: the addresses of at least one Auth service. Several must share a store.
  AuthRelay(IoThread& loop, std::vector<std::string> services)
      : client_(loop), probes_(loop), services_(probes_, std::move(services)) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  // `untried`: the number of services left to try, starting with the one at index `service`.
  void Send(HttpCall call, std::size_t service, std::size_t untried,
            std::shared_ptr<HttpResponder> responder);

  HttpClient client_;  // not shared, so that it never has a connection to reuse
  HttpClient probes_;
  ServiceChoice services_;
};

}  // namespace lockstep
