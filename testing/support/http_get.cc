#include "testing/support/http_get.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <string>
#include <thread>

#include "net/client/blocking_socket.h"

namespace lockstep::testing_system {

HttpResponse HttpGet(const std::string& address, const std::string& path, std::int64_t timeout_ms) {
  return HttpSend(address, "GET", path, {}, {}, timeout_ms);
}

HttpResponse HttpSend(const std::string& address, const std::string& method,
                      const std::string& path, const std::string& body, const std::string& headers,
                      std::int64_t timeout_ms) {
  const Deadline deadline = DeadlineAfter(timeout_ms);
  auto socket = BlockingSocket::Connect(address, deadline);
  if (!socket) {
    return {};
  }
  const std::string length =
      method == "GET" ? std::string() : "Content-Length: " + std::to_string(body.size()) + "\r\n";
  const std::string request = method + " " + path +
                              " HTTP/1.1\r\nHost: lockstep\r\nConnection: close\r\n" + headers +
                              length + "\r\n" + body;
  if (!socket->Write(request, deadline).ok()) {
    return {};
  }
  std::string text;
  std::array<char, 4'096> buffer{};
  for (;;) {
    const auto count = socket->Read(buffer, deadline);
    if (!count && count.error().code() == StatusCode::kUnavailable) {
      return {};
    }
    if (!count) {
      break;
    }
    text.append(buffer.data(), *count);
  }
  HttpResponse response;
  const std::size_t space = text.find(' ');
  const std::size_t blank = text.find("\r\n\r\n");
  if (space != std::string::npos && blank != std::string::npos) {
    response.status = std::stoi(text.substr(space, 4));
    response.body = text.substr(blank + 4);
  }
  return response;
}

HttpResponse AwaitHttpStatus(const std::string& address, const std::string& path, int status) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  HttpResponse response = HttpGet(address, path);
  while (response.status != status && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    response = HttpGet(address, path);
  }
  return response;
}

}  // namespace lockstep::testing_system
