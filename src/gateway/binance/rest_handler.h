// The REST transport: converts an HTTP request to an ApiCall, and its response to an HTTP reply.
//
// Threads: the trading loop.
#pragma once

#include <memory>

#include "gateway/binance/api_core.h"
#include "net/web_handler.h"

namespace lockstep {

class RestHandler final : public HttpHandler {
 public:
  explicit RestHandler(ApiCore& core) : core_(core) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  ApiCore& core_;
};

}  // namespace lockstep
