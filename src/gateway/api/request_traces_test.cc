#include "gateway/api/request_traces.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

#include "base/clock.h"
#include "testing/support/fake_channel.h"

namespace lockstep {
namespace {

using testing::ContainsRegex;
using testing_support::FakeRequest;

class Responder final : public HttpResponder {
 public:
  explicit Responder(HttpReply& reply) : reply_(reply) {}
  void Send(HttpReply reply) override { reply_ = std::move(reply); }

 private:
  HttpReply& reply_;
};

// Responds like a node, with the log's timestamps.
class Node final : public HttpHandler {
 public:
  void Handle(const HttpRequest& /*request*/, std::shared_ptr<HttpResponder> responder) override {
    responder->Send({.status = 200,
                     .body = "{}",
                     .headers = {{RequestTraces::kTraceHeader, R"({"position":96})"}}});
  }
};

class RequestTracesTest : public ::testing::Test {
 protected:
  static HttpReply Send(HttpHandler& handler, const FakeRequest& request) {
    HttpReply reply;
    handler.Handle(request, std::make_shared<Responder>(reply));
    return reply;
  }

  SystemClock clock_;
  Node node_;
  RequestTraces traces_{clock_};
  std::unique_ptr<HttpHandler> front_ = traces_.InFrontOf(node_);
};

TEST_F(RequestTracesTest, NestsTheTraceOfTheNextProcess) {
  const HttpReply response =
      Send(*front_, FakeRequest("/api/v3/order?symbol=BTCUSDT", HttpMethod::kPost, "7c\"1e"));
  ASSERT_EQ(response.headers.size(), 1U);
  const std::string& trace = response.headers.front().second;
  EXPECT_THAT(trace,
              ContainsRegex(R"(^\{"id":"7c\\"1e","request":"POST /api/v3/order","status":200,)"
                            R"("receivedNs":[0-9]+,"sentNs":[0-9]+,"next":\{"position":96\}\}$)"));
  EXPECT_EQ(Send(traces_, FakeRequest("/trace/v1?id=7c%221e")).body,
            R"({"traces":[)" + trace + "]}");
}

TEST_F(RequestTracesTest, EvictsTheOldestAndSkipsUnlabelledRequests) {
  EXPECT_EQ(Send(*front_, FakeRequest("/api/v3/order")).headers.front().second,
            R"({"position":96})");
  for (std::size_t i = 0; i <= RequestTraces::kMaxTraces; ++i) {
    Send(*front_, FakeRequest("/api/v3/order", HttpMethod::kPost, std::to_string(i)));
  }
  EXPECT_EQ(Send(traces_, FakeRequest("/trace/v1?id=0")).status, 404U);
  EXPECT_EQ(Send(traces_, FakeRequest("/trace/v1?id=1")).status, 200U);
  EXPECT_EQ(Send(traces_, FakeRequest("/trace/v1")).status, 404U);
}

}  // namespace
}  // namespace lockstep
