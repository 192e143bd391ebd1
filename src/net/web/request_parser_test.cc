#include "net/web/request_parser.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace lockstep {
namespace {

TEST(RequestParserTest, AChunkedBodyMayArriveInPiecesOfAnySize) {
  const std::pair<std::string_view, std::string_view> cases[] = {{"0\r\n\r\n", ""},
                                                                 {"0\r\nT: x\r\n\r\n", ""},
                                                                 {"00\r\n\r\n", ""},
                                                                 {"03\r\n000\r\n0\r\n\r\n", "000"}};
  for (const auto& [chunks, body] : cases) {
    const std::string request =
        "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n" + std::string(chunks);
    for (std::size_t piece = 1; piece <= request.size(); ++piece) {
      RequestParser parser;
      parser.Begin(1'024, 1'024);
      std::string pending;
      for (std::size_t at = 0; at < request.size(); at += piece) {
        pending += request.substr(at, piece);
        pending.erase(0, parser.Feed(pending));
      }
      ASSERT_EQ(parser.state(), RequestParser::State::kComplete) << request << piece;
      EXPECT_EQ(parser.request().body(), body);
      EXPECT_EQ(pending, "");
    }
  }
}

TEST(RequestParserTest, TrailersDoNotBecomeHeaderFields) {
  constexpr std::string_view kRequest =
      "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\nX-Forwarded-For: a\r\n\r\n"
      "1\r\nb\r\n0\r\nX-Forwarded-For: c\r\nX-MBX-APIKEY: d\r\n\r\n";
  RequestParser parser;
  parser.Begin(1'024, 1'024);
  EXPECT_EQ(parser.Feed(kRequest), kRequest.size());
  ASSERT_EQ(parser.state(), RequestParser::State::kComplete);
  EXPECT_EQ(parser.request().CombinedHeader("X-Forwarded-For"), "a");
  EXPECT_EQ(parser.request().Header("X-MBX-APIKEY"), "");
  EXPECT_EQ(parser.request().body(), "b");
}

}  // namespace
}  // namespace lockstep
