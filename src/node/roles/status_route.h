// Serves /cluster/v1/status in a process that is not a member, so that Coordinators and the
// operators' page can ask every process in the same way.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "net/web_handler.h"

namespace lockstep {

class StatusRoute final : public HttpHandler {
 public:
  explicit StatusRoute(std::function<std::string()> json) : json_(std::move(json)) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    if (request.method() != HttpMethod::kGet || request.path() != "/cluster/v1/status") {
      return responder->Send({.status = 404, .body = {}});
    }
    responder->Send({.status = 200, .body = json_()});
  }

 private:
  const std::function<std::string()> json_;
};

}  // namespace lockstep
