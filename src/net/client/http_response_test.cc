#include "net/client/http_response.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {
namespace {

using State = HttpResponseParser::State;

constexpr std::size_t kMaxBody = 1'000;

struct Parsed {
  State state = State::kNeedsMore;
  unsigned status = 0;
  std::string body;
  HttpHeaders headers;
  bool keeps_connection = false;
  std::size_t used = 0;

  bool operator==(const Parsed&) const = default;
};

// Feeds `bytes` to a parser in pieces that end at `cuts`, then signals the end of the connection.
Parsed Parse(std::string_view bytes, const std::vector<std::size_t>& cuts = {},
             bool is_head_request = false) {
  HttpResponseParser parser(is_head_request, kMaxBody);
  Parsed parsed;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= cuts.size() && parser.state() == State::kNeedsMore; ++i) {
    const std::size_t end = i == cuts.size() ? bytes.size() : cuts[i];
    parsed.used += parser.Feed(bytes.substr(begin, end - begin));
    begin = end;
  }
  parser.End();
  parsed.state = parser.state();
  if (parsed.state == State::kComplete) {
    parsed.status = parser.status();
    parsed.body = parser.body();
    parsed.headers = parser.headers();
    parsed.keeps_connection = parser.keeps_connection();
  } else {
    parsed.used = 0;  // a split response may be rejected a few bytes later
  }
  return parsed;
}

TEST(HttpResponse, HeadersDetermineTheBodyLength) {
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  const auto length = Parse(ok + "Content-Length:  5\t\r\nX-a: b c \r\n\r\nhelloHTTP/1.1 ");
  EXPECT_EQ(length.body, "hello");
  EXPECT_EQ(FindHeader(length.headers, "x-A"), "b c");
  EXPECT_TRUE(length.keeps_connection);
  EXPECT_EQ(length.used, ok.size() + 39);
  const auto chunked = Parse(ok +
                             "transfer-encoding: Chunked\r\n\r\n5;a=\"b\"\r\nhello\r\n"
                             "A\r\n, big worl\r\n1\r\nd\r\n0\r\nTrailer: x\r\n\r\nmore");
  EXPECT_EQ(chunked.body, "hello, big world");
  EXPECT_TRUE(chunked.keeps_connection);
  const auto to_end = Parse(ok + "\r\nall that comes");
  EXPECT_EQ(to_end.body, "all that comes");
  EXPECT_FALSE(to_end.keeps_connection);
  for (const char* status : {"204 No Content", "304 Not Modified", "101 Switching Protocols"}) {
    const std::string head = "HTTP/1.1 " + std::string(status) + "\r\nContent-Length: 7\r\n\r\n";
    EXPECT_EQ(Parse(head + "frames!").used, head.size()) << status;
  }
  EXPECT_EQ(Parse(ok + "Content-Length: 7\r\n\r\n", {}, true).state, State::kComplete) << "HEAD";
  const auto interim = Parse(
      "HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\nHTTP/1.1 429\r\n"
      "Content-Length: 0\r\n\r\n");
  EXPECT_EQ(interim.status, 429U);
  EXPECT_EQ(interim.headers.size(), 1U);
}

TEST(HttpResponse, DetectsKeepAlive) {
  const auto keeps = [](const std::string& version, const std::string& header) {
    return Parse(version + " 200 OK\r\nContent-Length: 0\r\n" + header + "\r\n").keeps_connection;
  };
  EXPECT_TRUE(keeps("HTTP/1.1", ""));
  EXPECT_FALSE(keeps("HTTP/1.1", "Connection: x , CLOSE\r\n"));
  EXPECT_FALSE(keeps("HTTP/1.0", ""));
  EXPECT_TRUE(keeps("HTTP/1.0", "connection: Keep-Alive\r\n"));
}

TEST(HttpResponse, RejectsMalformedResponses) {
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  for (const std::string& bytes : std::vector<std::string>{
           "SSH-2.0-OpenSSH\r\n",
           "\x15\x03\x03",
           "HTTP/2 200\r\n\r\n",
           "HTTP/1.1 20 OK\r\n\r\n",
           "HTTP/1.1 2x0 OK\r\n\r\n",
           "HTTP/1.1 2000\r\n\r\n",
           ok + "no colon\r\n\r\n",
           ok + "name : value\r\n\r\n",
           ok + " folded: value\r\n\r\n",
           ok + ": no name\r\n\r\n",
           ok + "a: b\rc\r\n\r\n",
           ok + "a: b\n\r\n",
           ok + "Content-Length: -1\r\n\r\n",
           ok + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
           ok + "Content-Length: 99999999999999999999\r\n\r\n",
           ok + "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\n",
           ok + "Transfer-Encoding: gzip, chunked\r\n\r\n",
           ok + "Transfer-Encoding: chunked\r\n\r\n\r\n",
           ok + "Transfer-Encoding: chunked\r\n\r\n0x5\r\nhello",
           ok + "Transfer-Encoding: chunked\r\n\r\n2\r\nlonger\r\n0\r\n\r\n",
       }) {
    EXPECT_EQ(Parse(bytes).state, State::kBad) << bytes;
  }
}

TEST(HttpResponse, IsIncompleteUntilItsEnd) {
  for (const char* rest :
       {"", "Content-Length: 5\r\n\r\nhell", "Transfer-Encoding: chunked\r\n\r\n0\r\n"}) {
    EXPECT_EQ(Parse("HTTP/1.1 200 OK\r\n" + std::string(rest)).state, State::kNeedsMore) << rest;
  }
}

// The parser never buffers more than its limits, whatever the server sends.
TEST(HttpResponse, RejectsAtTheFirstByteOverALimit) {
  constexpr std::size_t kHead = HttpResponseParser::kMaxHeadBytes;
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  const std::string chunked = ok + "Transfer-Encoding: chunked\r\n\r\n";
  struct Case {
    const char* what;
    std::string begin;
    std::size_t room;  // bytes left before the limit
  };
  for (const Case& test_case : std::vector<Case>{
           {"a header", ok + "a: ", kHead - ok.size() - 3},
           {"a status line", "HTTP/1.1 200 ", kHead - 13},
           {"a body to the end", ok + "\r\n", kMaxBody},
           {"a chunk's extension", chunked + "5;", kHead - 2},
           {"a trailer", chunked + "0\r\n", kHead - 3},
       }) {
    HttpResponseParser parser(false, kMaxBody);
    parser.Feed(test_case.begin);
    for (std::size_t i = 0; i < test_case.room; ++i) {
      parser.Feed("x");
    }
    EXPECT_EQ(parser.state(), State::kNeedsMore) << test_case.what << ": " << parser.error();
    parser.Feed("x");
    EXPECT_EQ(parser.state(), State::kBad) << test_case.what;
  }
  EXPECT_EQ(Parse(ok + "Content-Length: 1001\r\n\r\n").state, State::kBad) << "known from the size";
  EXPECT_EQ(Parse(chunked + "3E9\r\n").state, State::kBad) << "known from the size";
  EXPECT_EQ(Parse(chunked + "3E8\r\n" + std::string(1'000, 'x') + "\r\n1\r\nx").state, State::kBad);
  std::string hints;
  while (hints.size() <= kHead) {
    hints += "HTTP/1.1 100 Continue\r\n\r\n";
  }
  EXPECT_EQ(Parse(hints).state, State::kBad) << "endless interim responses";
}

// As in an etcd watch: the caller consumes each part, so the body's length is unbounded.
TEST(HttpResponse, BodyCanBeConsumedIncrementally) {
  HttpResponseParser parser(false, kMaxBody);
  parser.Feed("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
  for (int i = 0; i < 100; ++i) {
    parser.Feed("64\r\n" + std::string(100, 'x') + "\r\n");
    EXPECT_EQ(parser.body().size(), 100U);
    parser.body().clear();
  }
  EXPECT_EQ(parser.state(), State::kNeedsMore);
}

// Various responses with random mutations, each split at random offsets.
TEST(HttpResponse, InputMayBeSplitAnywhere) {
  const std::vector<std::string> responses = {
      "HTTP/1.1 200 OK\r\nContent-Length: 11\r\nX: y\r\n\r\nhello world",
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n6;x\r\n world\r\n0\r\nT: "
      "r\r\n\r\n",
      "HTTP/1.0 500 Oh\r\nConnection: close\r\n\r\nto the end",
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 101 Switching Protocols\r\nUpgrade: "
      "websocket\r\n\r\n\x81\x01x",
  };
  std::mt19937_64 random(11);
  const auto below = [&](std::size_t bound) { return static_cast<std::size_t>(random() % bound); };
  for (int round = 0; round < 20'000; ++round) {
    std::string bytes = responses[below(responses.size())];
    for (std::size_t changes = below(3); changes > 0; --changes) {
      constexpr std::string_view kBytes = "\r\n0159a:; \x80";
      const std::size_t at = below(bytes.size());
      below(2) == 0 ? bytes.erase(at, 1) : bytes.insert(at, 1, kBytes[below(kBytes.size())]);
    }
    std::vector<std::size_t> cuts(below(6));
    std::ranges::generate(cuts, [&] { return below(bytes.size() + 1); });
    std::ranges::sort(cuts);
    ASSERT_EQ(Parse(bytes), Parse(bytes, cuts)) << bytes;
  }
}

}  // namespace
}  // namespace lockstep
