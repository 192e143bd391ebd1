#include "node/services/page_handler.h"

#include <algorithm>
#include <string_view>

#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::string_view kPlainText = "text/plain; charset=utf-8";

HttpReply PlainText(unsigned status, std::string text) {
  return {.status = status, .body = std::move(text), .content_type = kPlainText};
}

// Allows scripts and styles only from this server, and stops strings from becoming markup.
std::string SecurityPolicy(const std::vector<std::string>& nodes) {
  std::string policy =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'";
  for (const std::string& node : nodes) {
    policy += " " + node;
    // http://host becomes ws://host, and https://host becomes wss://host.
    policy += " ws" + node.substr(std::string_view("http").size());
  }
  return policy +
         "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
         "require-trusted-types-for 'script'";
}

}  // namespace

PageHandler::PageHandler(std::span<const PageFile> files, Options options)
    : files_(files),
      visitor_key_(std::move(options.visitor_key)),
      only_page_(std::move(options.only_page)),
      security_policy_(SecurityPolicy(options.nodes)) {}

void PageHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  responder->Send(BuildReply(request));
}

HttpReply PageHandler::BuildReply(const HttpRequest& request) const {
  if (request.method() != HttpMethod::kGet && request.method() != HttpMethod::kHead) {
    HttpReply reply = PlainText(405, "Only GET and HEAD are allowed.\n");
    reply.headers = {{"Allow", "GET, HEAD"}};
    return reply;
  }
  if (request.path() == "/dev/key") {
    return VisitorKey(request);
  }
  const bool is_page = !request.path().starts_with("/assets/");
  const std::string_view path =
      is_page && !only_page_.empty() ? std::string_view(only_page_) : request.path();
  const auto file = std::ranges::find(files_, path, &PageFile::path);
  if (file == files_.end()) {
    return PlainText(404, files_.empty() ? "This program was built without its web page: "
                                           "./dev build includes it (docs/trade/web.md).\n"
                                         : "There is nothing at this path.\n");
  }
  const bool accepts_gzip = ListsToken(request.Header("Accept-Encoding"), "gzip");
  HttpReply reply;
  reply.body = accepts_gzip ? file->gzip : file->plain;
  reply.content_type = file->content_type;
  reply.headers = {
      {"Cache-Control", is_page ? "no-cache" : "public, max-age=31536000, immutable"},
      {"Vary", "Accept-Encoding"},
      {"X-Content-Type-Options", "nosniff"},
      {"Content-Security-Policy", security_policy_},
      {"Referrer-Policy", "no-referrer"},
  };
  if (accepts_gzip) {
    reply.headers.emplace_back("Content-Encoding", "gzip");
  }
  return reply;
}

HttpReply PageHandler::VisitorKey(const HttpRequest& request) const {
  // Browsers send `Origin` on cross-origin requests, which must not be able to read the key.
  if (visitor_key_.empty() || !request.Header("Origin").empty()) {
    return {.status = 204, .body = {}};
  }
  return {.status = 200, .body = visitor_key_};
}

}  // namespace lockstep
