#include "node/services/page_handler.h"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace lockstep {
namespace {

constexpr std::array<PageFile, 4> kFiles = {{
    {"/", "text/html; charset=utf-8", "<!doctype html>", "packed page"},
    {"/ops", "text/html; charset=utf-8", "<!doctype html><title>Operations", "packed page"},
    {"/clusters", "text/html; charset=utf-8", "<!doctype html><title>Clusters", "packed page"},
    {"/assets/main-1.js", "text/javascript; charset=utf-8", "start()", "packed script"},
}};

class Request final : public HttpRequest {
 public:
  Request(HttpMethod method, std::string path, std::map<std::string, std::string> headers)
      : method_(method), path_(std::move(path)), headers_(std::move(headers)) {}

  [[nodiscard]] HttpMethod method() const override { return method_; }
  [[nodiscard]] std::string_view path() const override { return path_; }
  [[nodiscard]] std::string_view query() const override { return {}; }
  [[nodiscard]] std::string_view body() const override { return {}; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    const auto found = headers_.find(std::string(name));
    return found == headers_.end() ? std::string_view() : found->second;
  }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return 0; }

 private:
  HttpMethod method_;
  std::string path_;
  std::map<std::string, std::string> headers_;
};

class CapturingResponder final : public HttpResponder {
 public:
  void Send(HttpReply reply) override { reply_ = std::move(reply); }
  [[nodiscard]] const HttpReply& reply() const { return reply_; }

 private:
  HttpReply reply_;
};

HttpReply Fetch(PageHandler& handler, const std::string& path,
                std::map<std::string, std::string> headers = {},
                HttpMethod method = HttpMethod::kGet) {
  const auto responder = std::make_shared<CapturingResponder>();
  handler.Handle(Request(method, path, std::move(headers)), responder);
  return responder->reply();
}

std::string FindHeader(const HttpReply& reply, std::string_view name) {
  for (const auto& [header, value] : reply.headers) {
    if (header == name) {
      return value;
    }
  }
  return {};
}

TEST(PageHandlerTest, AssetsAreCachedButPagesAreRevalidated) {
  PageHandler handler(kFiles, {});
  const HttpReply page = Fetch(handler, "/");
  EXPECT_EQ(page.status, 200U);
  EXPECT_EQ(page.body, "<!doctype html>");
  EXPECT_EQ(page.content_type, "text/html; charset=utf-8");
  EXPECT_EQ(FindHeader(page, "Cache-Control"), "no-cache");
  EXPECT_EQ(FindHeader(Fetch(handler, "/ops"), "Cache-Control"), "no-cache");
  const HttpReply script = Fetch(handler, "/assets/main-1.js", {{"Accept-Encoding", "br, gzip"}});
  EXPECT_EQ(script.body, "packed script");
  EXPECT_EQ(FindHeader(script, "Content-Encoding"), "gzip");
  EXPECT_EQ(FindHeader(script, "Cache-Control"), "public, max-age=31536000, immutable");
  EXPECT_EQ(Fetch(handler, "/assets/main-2.js").status, 404U);
  EXPECT_EQ(Fetch(handler, "/", {}, HttpMethod::kPost).status, 405U);
}

TEST(PageHandlerTest, ThePageMayConnectToTheNodesAndNowhereElse) {
  PageHandler handler(kFiles, {.nodes = {"http://a:8080", "https://b:8080"}, .visitor_key = {}});
  const std::string policy = FindHeader(Fetch(handler, "/"), "Content-Security-Policy");
  EXPECT_TRUE(policy.starts_with("default-src 'none'; script-src 'self'; ")) << policy;
  EXPECT_TRUE(
      policy.contains("connect-src 'self' http://a:8080 ws://a:8080 https://b:8080 wss://b:8080; "))
      << policy;
}

TEST(PageHandlerTest, VisitorKeyIsSameOriginOnly) {
  PageHandler demo(kFiles, {.nodes = {}, .visitor_key = R"({"apiKey":"a"})"});
  EXPECT_EQ(Fetch(demo, "/dev/key").body, R"({"apiKey":"a"})");
  EXPECT_EQ(Fetch(demo, "/dev/key", {{"Origin", "https://elsewhere.example"}}).status, 204U);
  PageHandler real(kFiles, {});
  EXPECT_EQ(Fetch(real, "/dev/key").status, 204U);
}

TEST(PageHandlerTest, ACoordinatorHasOnePage) {
  PageHandler handler(kFiles, {.nodes = {}, .visitor_key = {}, .only_page = "/clusters"});
  for (const char* path : {"/", "/ops", "/clusters"}) {
    EXPECT_EQ(Fetch(handler, path).body, "<!doctype html><title>Clusters") << path;
  }
  EXPECT_EQ(Fetch(handler, "/assets/main-1.js").body, "start()");
}

TEST(PageHandlerTest, ExplainsWhenBuiltWithoutPages) {
  PageHandler handler({}, {});
  const HttpReply reply = Fetch(handler, "/");
  EXPECT_EQ(reply.status, 404U);
  EXPECT_TRUE(reply.body.contains("./dev build")) << reply.body;
}

}  // namespace
}  // namespace lockstep
