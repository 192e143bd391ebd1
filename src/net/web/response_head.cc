#include "net/web/response_head.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/beast/http/status.hpp>
#include <charconv>
#include <cstdint>

#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr unsigned kUnauthorized = 401;
constexpr unsigned kBanned = 418;  // Binance's use of a status that Beast does not know

bool HasHeader(const HttpReply& reply, std::string_view name) {
  return std::ranges::any_of(reply.headers,
                             [name](const auto& header) { return header.first == name; });
}

std::string_view ReasonPhrase(unsigned status) {
  if (status == kBanned) {
    return "I'm a teapot";
  }
  const auto reason =
      boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(status));
  return {reason.data(), reason.size()};
}

void AppendNumber(std::string& to, std::uint64_t number) {
  std::array<char, 20> digits{};
  const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
  to.append(digits.data(), end);
}

}  // namespace

bool HasContent(unsigned status) { return status != kHttpNoContent && status != kHttpNotModified; }

[[gnu::flatten]] void AppendResponseHead(std::string& head, const HttpReply& reply,
                                         const ResponseFraming& framing) {
  head += framing.is_http_1_1 ? "HTTP/1.1 " : "HTTP/1.0 ";
  AppendNumber(head, reply.status);
  head += ' ';
  head += ReasonPhrase(reply.status);
  head += "\r\nServer: lockstep\r\nDate: ";
  head += framing.date;
  head += "\r\n";
  if (HasContent(reply.status)) {
    head += "Content-Type: ";
    head += reply.content_type;
    head += "\r\nContent-Length: ";
    AppendNumber(head, reply.body.size() + framing.tail_bytes);
    head += "\r\n";
  }
  if (!HasHeader(reply, "Cache-Control")) {
    head += "Cache-Control: no-store\r\n";
  }
  // A 401 must name a scheme (RFC 9110 §15.5.2). A token works wherever a signature does.
  if (reply.status == kUnauthorized) {
    head += "WWW-Authenticate: Bearer realm=\"lockstep\"\r\n";
  }
  if (framing.any_origin) {
    head += "Access-Control-Allow-Origin: *\r\nAccess-Control-Expose-Headers: *\r\n";
  }
  if (!framing.keep_alive) {
    head += "Connection: close\r\n";
  } else if (!framing.is_http_1_1) {
    head += "Connection: keep-alive\r\n";
  }
  for (const auto& [name, value] : reply.headers) {
    if (std::ranges::none_of(value, [](char c) { return c == '\r' || c == '\n' || c == '\0'; })) {
      head += name;
      head += ": ";
      head += value;
      head += "\r\n";
    }
  }
  head += "\r\n";
}

HttpReply MakeErrorReply(unsigned status, int code, std::string_view text) {
  HttpReply reply;
  reply.status = status;
  reply.body = fmt::format(R"({{"code":{},"msg":"{}"}})", code, text);
  return reply;
}

}  // namespace lockstep
