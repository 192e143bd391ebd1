// The HTTP port of a simulated node. It exposes a local server's binary port over WebSockets, and
// lets the test respond to all other requests.
//
// Threads: its own thread relays the bytes and sends the responses.
#pragma once

#include <fcntl.h>
#include <sys/socket.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "gateway/sbe/websocket_transport.h"
#include "net/web_handler.h"
#include "testing/support/loopback.h"
#include "testing/support/test_port.h"

namespace lockstep::testing_support {

class WebFront final : public HttpHandler {
 public:
  using Handler = std::function<HttpReply(const HttpRequest& request)>;

  // `handler` serves the REST API requests.
  WebFront(std::uint16_t binary_port, Handler handler)
      : handler_(std::move(handler)),
        transport_([binary_port](const std::string&) { return ConnectTo(binary_port); },
                   port_.trading()) {
    port_.Start({{.path = "/sbe",
                  .websocket = &transport_,
                  .max_messages_per_second = 1'000'000,
                  .is_binary = true},
                 {.path = "/api", .http = this}});
  }
  ~WebFront() override { port_.Stop(); }
  WebFront(const WebFront&) = delete;
  WebFront& operator=(const WebFront&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_.port(); }
  // Responds to all further requests with 503.
  void Refuse() { port_.server().SetServing(false); }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    responder->Send(handler_(request));
  }

 private:
  static Result<FileDescriptor> ConnectTo(std::uint16_t port) {
    FileDescriptor connection(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (!ConnectToLoopback(connection.get(), port)) {
      return Error(StatusCode::kIoError, "the server is down");
    }
    fcntl(connection.get(), F_SETFL, O_NONBLOCK);
    return connection;
  }

  const Handler handler_;
  TestPort port_;
  SbeWebSocketTransport transport_;
};

}  // namespace lockstep::testing_support
