// The HTTP port of a simulated node: it offers the binary port of a local server over WebSockets,
// and answers all other requests as the test decides.
//
// Threads: its own thread transports the bytes and answers.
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
  using Answer = std::function<HttpReply(const HttpRequest& request)>;

  // `answer` handles requests of the REST API.
  WebFront(std::uint16_t binary_port, Answer response)
      : response_(std::move(response)),
        door_([binary_port](const std::string&) { return ConnectTo(binary_port); },
              port_.trading()) {
    port_.Start({{.path = "/sbe",
                  .websocket = &door_,
                  .max_messages_per_second = 1'000'000,
                  .takes_bytes = true},
                 {.path = "/api", .http = this}});
  }
  ~WebFront() override { port_.Stop(); }
  WebFront(const WebFront&) = delete;
  WebFront& operator=(const WebFront&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_.port(); }
  // Answers all requests with 503 from now on.
  void Refuse() { port_.server().SetServing(false); }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    responder->Send(response_(request));
  }

 private:
  static Result<FileDescriptor> ConnectTo(std::uint16_t port) {
    FileDescriptor connection(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (!ConnectToLoopback(connection.get(), port)) {
      return Error(StatusCode::kIoError, "the server is away");
    }
    fcntl(connection.get(), F_SETFL, O_NONBLOCK);
    return connection;
  }

  const Answer response_;
  TestPort port_;
  SbeWebSocketTransport door_;
};

}  // namespace lockstep::testing_support
