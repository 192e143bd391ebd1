// The rules of RFC 9110 (semantics) and RFC 9112 (HTTP/1.1) that the server implements itself.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "base/strings.h"
#include "net/http_request.h"
#include "net/web/request_parser.h"
#include "net/web/web_fixture_for_test.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class HttpConformanceTest : public WebTest {
 protected:
  void Serve() {
    Start({.max_header_bytes = 1'024}, {{.path = "/", .http = &mirror_},
                                        {.path = "/api", .http = &mirror_},
                                        {.path = "/status", .http = &status_},
                                        {.path = "/ws", .websocket = &echo_}});
  }
  ~HttpConformanceTest() override { Stop(); }

  // `line`: the method and the target. `fields`: header lines, each with its line break.
  [[nodiscard]] std::string Send(const std::string& line, const std::string& fields = "Host: x\r\n",
                                 const std::string& body = {}) const {
    return Exchange(line + " HTTP/1.1\r\n" + fields + "Connection: close\r\n\r\n" + body);
  }

  FunctionHandler mirror_{[](const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
    responder->Send({.body = std::string(NameOf(request.method())) + " " +
                             std::string(request.Header("host")) + " " + TargetOf(request) + " " +
                             std::string(request.body())});
  }};
  // Responds with the status in the query.
  FunctionHandler status_{[](const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
    responder->Send({.status = LeadingNumber<unsigned>(request.query()), .body = "text"});
  }};
  EchoHandler echo_;
};

auto HasStatus(const std::string& status) { return StartsWith("HTTP/1.1 " + status + " "); }

TEST_F(HttpConformanceTest, TargetMayBeAWholeUrlWhoseAuthorityReplacesHost) {
  Serve();
  EXPECT_THAT(Send("GET http://a.example:80/api/v3?u=http://b/c"),
              EndsWith("\r\n\r\nGET a.example:80 /api/v3?u=http://b/c "));
  EXPECT_THAT(Send("GET HTTP://[::1]:8080"), EndsWith("\r\n\r\nGET [::1]:8080 / "));
  EXPECT_THAT(Send("GET http://a?b=/c"), EndsWith("\r\n\r\nGET a /?b=/c "));
  EXPECT_THAT(Send("GET /api?u=http://b/c"), EndsWith("\r\n\r\nGET x /api?u=http://b/c "));
  EXPECT_THAT(Send("GET http://a/healthz"), EndsWith("\r\n\r\nok\n"));
  Connection connection(port());
  EXPECT_THAT(connection.Upgrade("http://a/ws/1"), HasStatus("101"));
  EXPECT_EQ(connection.ReadText(), "at /ws/1");
}

TEST_F(HttpConformanceTest, OwnOriginIsTheAuthorityOfAWholeUrl) {
  origins_ = AllowedOrigins::Parse("").value();
  Serve();
  EXPECT_THAT(Send("POST http://a/api", "Host: b\r\nOrigin: http://a\r\n"), HasStatus("200"));
  EXPECT_THAT(Send("POST http://a/api", "Host: b\r\nOrigin: http://b\r\n"), HasStatus("403"));
}

TEST_F(HttpConformanceTest, MalformedTargetIsRejected) {
  Serve();
  for (const char* target :
       {"api", "?a", "*", "a:80", "://a/", "http:/api", "http:///api", "http://:80/",
        "http://u:p@a/", "http://a:b/", "http://[::1/", "/#a"}) {
    EXPECT_THAT(Send(std::string("GET ") + target), AllOf(HasStatus("400"), HasSubstr("target")))
        << target;
  }
}

TEST_F(HttpConformanceTest, QueryMayContainAHashSign) {
  Serve();
  EXPECT_THAT(Send("GET /api?label=bot#1"), EndsWith("GET x /api?label=bot#1 "));
}

TEST_F(HttpConformanceTest, UrlOfAnotherSchemeIsMisdirected) {
  Serve();
  EXPECT_THAT(Send("GET ftp://a/api"), HasStatus("421"));
  EXPECT_THAT(Send("GET https://a/api"), AllOf(HasStatus("421"), HasSubstr("no TLS")));
}

TEST_F(HttpConformanceTest, TrustedProxyMayHaveTerminatedTls) {
  proxies_ = TrustedProxies::Parse("127.0.0.1").value();
  Serve();
  EXPECT_THAT(Send("GET https://a/api"), HasStatus("200"));
}

TEST_F(HttpConformanceTest, HostIsOptionalButMustNotBeAmbiguous) {
  Serve();
  for (const char* line : {"GET /api", "GET http://a/api"}) {
    for (const char* fields :
         {"", "Host: a\r\nhost: a\r\n", "Host: http://a/\r\n", "Host: ::1:80\r\n"}) {
      EXPECT_THAT(Send(line, fields), HasStatus("200")) << fields;
    }
    EXPECT_THAT(Send(line, "Host: a\r\nHost: b\r\nHost: b\r\n"),
                AllOf(HasStatus("400"), HasSubstr("Host header")));
  }
  for (const char* host : {"", "a_b.example.", "a:", "10.0.0.1:8080", "[fe80::1%25eth0]:80"}) {
    EXPECT_THAT(Send("GET /api", std::string("Host: ") + host + "\r\n"), HasStatus("200")) << host;
  }
  EXPECT_THAT(Exchange("GET /api HTTP/1.0\r\n\r\n"), HasSubstr(" 200 OK"));
  EXPECT_THAT(Exchange("GET /api HTTP/1.0\r\nHost: a\r\nHost: b\r\n\r\n"), HasSubstr(" 400 "));
}

TEST_F(HttpConformanceTest, EmptyLinesBeforeARequestAreIgnored) {
  Serve();
  Connection connection(port());
  connection.Send("POST /api HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\nb\r\n");
  EXPECT_THAT(connection.ReadResponse(), EndsWith("POST x /api b"));
  connection.Send("\r\nGET /api/2 HTTP/1.1\r\nHost: x\r\n\r\n\r");
  EXPECT_THAT(connection.ReadResponse(), EndsWith("GET x /api/2 "));
  connection.Send("\nGET /api/3 HTTP/1.1\r\nHost: x\r\n\r\n");
  EXPECT_THAT(connection.ReadResponse(), EndsWith("GET x /api/3 "));
}

TEST_F(HttpConformanceTest, OnlyAnotherMajorVersionIsUnsupported) {
  Serve();
  const std::string fields = "Host: x\r\nConnection: close\r\n\r\n";
  EXPECT_THAT(Exchange("GET /api HTTP/1.2\r\n" + fields), HasStatus("200"));
  EXPECT_THAT(Exchange("GET /api HTTP/2.0\r\n" + fields), HasStatus("505"));
  for (const char* line : {"GET /api?a b HTTP/1.1\r\n", "GET /api HTTP/1.1\n",
                           "GET /api http/1.1\r\n", "GET /api HTTP/1.10\r\n"}) {
    EXPECT_THAT(Exchange(line + fields), HasStatus("400")) << line;
  }
}

TEST_F(HttpConformanceTest, UnsupportedMethodReachesNoHandler) {
  Serve();
  for (const char* line : {"PATCH /api", "TRACE /api", "get /api", "BUY /api", "CONNECT a:443"}) {
    EXPECT_THAT(Send(line), HasStatus("501")) << line;
  }
}

TEST_F(HttpConformanceTest, OptionsMayAskAboutTheWholeServer) {
  Serve();
  EXPECT_THAT(Send("OPTIONS *"), AllOf(HasStatus("204"), HasSubstr("\r\nAllow: GET, HEAD, ")));
}

TEST_F(HttpConformanceTest, HeadIsAGetWithoutTheBody) {
  Serve();
  EXPECT_THAT(Send("GET /api"), EndsWith("\r\n\r\nGET x /api "));
  EXPECT_THAT(Send("HEAD /api"), AllOf(HasSubstr("Content-Length: 11\r\n"), EndsWith("\r\n\r\n")));
  EXPECT_THAT(Send("HEAD /api", "Host: a\r\nHost: b\r\n"),
              AllOf(HasStatus("400"), EndsWith("\r\n\r\n")));
  EXPECT_THAT(Send("HEAD /api", "Host: x\r\nContent-Length: 9999999\r\n"),
              AllOf(HasStatus("413"), EndsWith("\r\n\r\n")));
}

TEST_F(HttpConformanceTest, ChunkedIsTheOnlyTransferCoding) {
  Serve();
  const std::string body = "1\r\nb\r\n0\r\n\r\n";
  const auto post = [&](const std::string& codings) {
    return Send("POST /api", "Host: x\r\nTransfer-Encoding: " + codings + "\r\n", body);
  };
  EXPECT_THAT(post("Chunked"), EndsWith("POST x /api b"));
  EXPECT_THAT(post(", chunked"), EndsWith("POST x /api b"));
  EXPECT_THAT(post("gzip, chunked"), HasStatus("501"));
  EXPECT_THAT(post("gzip\r\nTransfer-Encoding: chunked"), HasStatus("501"));
  EXPECT_THAT(post("chunked, gzip"), HasStatus("400"));
  EXPECT_THAT(post("gzip\r\nContent-Length: 1"), HasStatus("400"));
  EXPECT_THAT(Exchange("POST /api HTTP/1.0\r\nConnection: keep-alive\r\n"
                       "Transfer-Encoding: chunked\r\n\r\n" +
                       body),
              AllOf(HasStatus("400"), HasSubstr("\r\nConnection: close\r\n")));
}

TEST_F(HttpConformanceTest, TrailerDoesNotCloseTheConnection) {
  Serve();
  Connection connection(port());
  connection.Send(
      "POST /api HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
      "0\r\nConnection: close\r\n\r\n");
  EXPECT_THAT(connection.ReadResponse(), AllOf(HasStatus("200"), Not(HasSubstr("Connection:"))));
}

TEST_F(HttpConformanceTest, ExpectIsAList) {
  Serve();
  Connection connection(port());
  connection.Send(
      "POST /api HTTP/1.1\r\nHost: x\r\nExpect: a, 100-Continue\r\nContent-Length: 1\r\n\r\n");
  EXPECT_THAT(connection.ReadResponse(), HasStatus("100"));
}

TEST_F(HttpConformanceTest, PartialPutIsRejected) {
  Serve();
  EXPECT_THAT(
      Send("PUT /api", "Host: x\r\nContent-Range: bytes 0-0/2\r\nContent-Length: 1\r\n", "b"),
      HasStatus("400"));
}

TEST_F(HttpConformanceTest, LongTargetAndLongHeaderHaveTheirOwnStatuses) {
  Serve();
  const std::string text(2'000, 'a');
  EXPECT_THAT(Send("GET /api?" + text), HasStatus("414"));
  EXPECT_THAT(Send("GET /api", "Host: x\r\nX: " + text + "\r\n"), HasStatus("431"));
}

TEST(HttpConformance, HeaderLimitHoldsWhenLinesArriveOneByOne) {
  RequestParser parser;
  parser.Begin(1'024, 1'024);
  std::string pending = "GET / HTTP/1.1\r\nX";
  for (std::size_t i = 0; i < 1'024 && parser.state() == RequestParser::State::kNeedsMore; ++i) {
    pending.erase(0, parser.Feed(pending));
    pending += ": value\r\nX";
  }
  ASSERT_EQ(parser.state(), RequestParser::State::kBad);
  EXPECT_EQ(parser.bad_status(), 431U);
}

TEST_F(HttpConformanceTest, NoContentAndNotModifiedHaveNoBodyAndNoLength) {
  Serve();
  for (const std::string status : {"204", "304"}) {
    EXPECT_THAT(Send("GET /status?" + status),
                AllOf(HasStatus(status), Not(HasSubstr("Content-")), EndsWith("\r\n\r\n")));
  }
}

TEST_F(HttpConformanceTest, UnauthorizedNamesASchemeAndABanHasAReasonPhrase) {
  Serve();
  EXPECT_THAT(Send("GET /status?401"), HasSubstr("\r\nWWW-Authenticate: Bearer realm="));
  EXPECT_THAT(Send("GET /status?418"), StartsWith("HTTP/1.1 418 I'm a teapot\r\n"));
}

TEST_F(HttpConformanceTest, UpgradeRequiredNamesTheProtocol) {
  Serve();
  const auto names_protocol = AllOf(HasSubstr(" 426 "), HasSubstr("\r\nUpgrade: websocket\r\n"),
                                    HasSubstr("\r\nConnection: Upgrade\r\n"));
  const std::string upgrade =
      "Host: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: ";
  EXPECT_THAT(Send("GET /ws"), names_protocol);
  EXPECT_THAT(Send("GET /ws", upgrade + "8\r\n"), names_protocol);
  // A server ignores Upgrade in HTTP/1.0.
  EXPECT_THAT(Exchange("GET /ws HTTP/1.0\r\n" + upgrade + "13\r\n\r\n"), names_protocol);
  EXPECT_THAT(Send("HEAD /ws", upgrade + "13\r\n"), HasStatus("400"));
}

TEST_F(HttpConformanceTest, UpgradeMayHaveSeveralLines) {
  Serve();
  EXPECT_THAT(Connection(port()).Upgrade("/ws", "Upgrade: h2c\r\n"), HasStatus("101"));
}

}  // namespace
}  // namespace lockstep
