// Failures of the Auth service behind a relay, over real sockets.
#include "services/relay/auth_relay.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "net/http_request.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "testing/support/fake_channel.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing_support::FakeRequest;
using testing_support::WebNode;

class AuthRelayTest : public ::testing::Test {
 protected:
  class Responder final : public HttpResponder {
   public:
    explicit Responder(std::optional<HttpReply>& reply) : reply_(reply) {}
    void Send(HttpReply reply) override { reply_ = std::move(reply); }

   private:
    std::optional<HttpReply>& reply_;
  };

  static std::string AddressOf(const WebNode& service) { return service.AsNode(0).rest; }

  // The first service crashes once it has a request.
  HttpReply Request(HttpMethod method) {
    std::optional<HttpReply> reply;
    relay_.Handle(FakeRequest("/api", method), std::make_shared<Responder>(reply));
    while (!reply) {
      loop_.Turn(true);
      if (first_ != nullptr && !first_->received().empty()) {
        first_.reset();
      }
    }
    return std::move(*reply);
  }

  IoThread loop_;
  std::unique_ptr<WebNode> first_ = std::make_unique<WebNode>([this](const HttpRequest&) {
    loop_.Post([] {});  // wakes the test
    return std::optional<HttpReply>();
  });
  std::unique_ptr<WebNode> second_ = std::make_unique<WebNode>([](const HttpRequest& request) {
    return HttpReply{.body = std::string(request.Header("Connection"))};
  });
  AuthRelay relay_{loop_, {AddressOf(*first_), AddressOf(*second_)}};
};

TEST_F(AuthRelayTest, ChangeThatMayHaveBeenExecutedIsNotRepeated) {
  const HttpReply reply = Request(HttpMethod::kPost);
  EXPECT_EQ(reply.status, 503U);
  EXPECT_THAT(reply.body, HasSubstr(R"("code":-1007,)"));
  EXPECT_THAT(second_->received(), IsEmpty());
  // HttpClient would repeat a request on a reused connection that breaks.
  EXPECT_EQ(Request(HttpMethod::kPost).body, "close");
}

TEST_F(AuthRelayTest, QueryGoesToTheNextService) {
  EXPECT_EQ(Request(HttpMethod::kGet).status, 200U);
}

TEST_F(AuthRelayTest, ChangeSkipsServicesThatAreDown) {
  first_.reset();
  EXPECT_EQ(Request(HttpMethod::kPost).status, 200U);
  EXPECT_THAT(second_->received(), SizeIs(1));
  second_.reset();
  EXPECT_EQ(Request(HttpMethod::kPost).body,
            R"({"code":-1001,"msg":"The Auth service is not responding: nothing was done."})");
}

}  // namespace
}  // namespace lockstep
