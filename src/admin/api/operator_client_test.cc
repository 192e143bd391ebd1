#include "admin/api/operator_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <future>
#include <string>
#include <vector>

#include "base/exit_codes.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

using testing_support::LocalListener;

class OperatorClientTest : public ::testing::Test {
 protected:
  // Responds to one request, and returns the request's first line.
  static std::future<std::string> Respond(const LocalListener& server, const std::string& head) {
    return std::async(std::launch::async, [&server, head] {
      const FileDescriptor peer = server.Accept();
      std::string request;
      for (char byte = 0; !request.ends_with("\r\n\r\n") && read(peer.get(), &byte, 1) == 1;) {
        request += byte;
      }
      const std::string response = "HTTP/1.1 " + head + "\r\nContent-Length: 0\r\n\r\n";
      EXPECT_GT(write(peer.get(), response.data(), response.size()), 0);
      return request.substr(0, request.find('\r'));
    });
  }

  const LocalListener first_;
  const LocalListener leader_;
  const LocalListener dead_{LocalListener::kRefuses};
  const std::string redirect_ = "307 Elsewhere\r\nLocation: http://" + leader_.address() + "/x";
  OperatorClient client_{first_.address(), Credentials{.api_key = "key", .api_secret = "secret"}};
};

TEST_F(OperatorClientTest, FollowsARedirectWithTheSameBytes) {
  auto redirected = Respond(first_, redirect_);
  auto executed = Respond(leader_, "200 OK");
  EXPECT_EQ(client_.Send(RestMethod::kPost, "/admin/v1/asset", {}).value().status, 200U);
  EXPECT_THAT(executed.get(),
              ::testing::AllOf(redirected.get(), ::testing::HasSubstr("&signature=")));
}

TEST_F(OperatorClientTest, ReturnsToTheFirstAddressIfTheLeaderIsGone) {
  [[maybe_unused]] const auto redirected =
      Respond(first_, "307 Elsewhere\r\nLocation: http://" + dead_.address());
  const auto response = client_.Send(RestMethod::kGet, "/admin/v1/funds", {});
  ASSERT_FALSE(response);
  EXPECT_THAT(response.error().message(), ::testing::HasSubstr(dead_.address()));
  EXPECT_EQ(client_.address(), first_.address());
}

TEST_F(OperatorClientTest, AnActionForOneNodeIsNotRedirected) {
  [[maybe_unused]] const auto redirected = Respond(first_, redirect_);
  EXPECT_EQ(client_.SendToNode("/cluster/v1/step-down", {}).value().status, 307U);
}

TEST_F(OperatorClientTest, TriesTheMembersUntilAResponseIsFinal) {
  auto unknown = Respond(first_, "503 Unavailable");
  auto rejected = Respond(leader_, "400 Bad Request");
  const std::vector members = {leader_.address(), first_.address(), dead_.address()};
  EXPECT_EQ(client_.SendToLeader(members, RestMethod::kPost, "/admin/v1/asset", {}).value().status,
            400U);
  EXPECT_EQ(rejected.get(), unknown.get());
  EXPECT_EQ(client_.address(), leader_.address());
}

TEST_F(OperatorClientTest, AMissingKeyIsBadInput) {
  OperatorClient client(dead_.address(), Error(StatusCode::kNotFound, "no key"));
  const auto response = client.Send(RestMethod::kGet, "/admin/v1/funds", {});
  ASSERT_FALSE(response);
  EXPECT_EQ(ExitCodeOf(response.error()), kExitBadInput);
  EXPECT_EQ(response.error().message(), "no key");
}

}  // namespace
}  // namespace lockstep
