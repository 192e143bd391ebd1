// A WebSocketChannel and an HttpRequest without a socket. The channel stores sent messages as text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <utility>

#include "net/web_handler.h"

namespace lockstep::testing_support {

class FakeChannel final : public WebSocketChannel {
 public:
  void Send(WebSocketText message) override {
    std::string text(message.prefix);
    text += message.text ? *message.text : "";
    text += message.suffix;
    sent.push_back(std::move(text));
  }
  void Close(std::uint16_t code, std::string_view) override { closed_with = code; }
  [[nodiscard]] std::size_t queued_bytes() const override { return 0; }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }

  // Removes and returns the oldest sent message; empty: there is none.
  std::string Take() {
    if (sent.empty()) {
      return {};
    }
    std::string text = std::move(sent.front());
    sent.pop_front();
    return text;
  }

  std::deque<std::string> sent;
  std::uint16_t closed_with = 0;
};

class FakeRequest final : public HttpRequest {
 public:
  // `id` is the value of the X-Request-Id header.
  explicit FakeRequest(std::string_view target, HttpMethod method = HttpMethod::kGet,
                       std::string_view id = {})
      : method_(method),
        id_(id),
        path_(target.substr(0, target.find('?'))),
        query_(target.find('?') == std::string_view::npos ? std::string_view()
                                                          : target.substr(target.find('?') + 1)) {}
  [[nodiscard]] HttpMethod method() const override { return method_; }
  [[nodiscard]] std::string_view path() const override { return path_; }
  [[nodiscard]] std::string_view query() const override { return query_; }
  [[nodiscard]] std::string_view body() const override { return {}; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    return name == "X-Request-Id" ? std::string_view(id_) : std::string_view();
  }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return 1; }

 private:
  HttpMethod method_;
  std::string id_;
  std::string path_;
  std::string query_;
};

}  // namespace lockstep::testing_support
