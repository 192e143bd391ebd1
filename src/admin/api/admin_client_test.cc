#include "admin/api/admin_client.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <future>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using testing_support::LocalListener;
using Requests = std::vector<std::string>;

constexpr AdminEndpointId kAction = AdminEndpointId::kDeposit;
constexpr char kUnknown[] = "The outcome is unknown";
constexpr char kNoResponse[] = "";

std::string Reply(int status, int code = 0, const std::string& header = "Server: test",
                  const std::string& message = "Why.") {
  const std::string body = fmt::format(R"({{"code":{},"msg":"{}"}})", code, message);
  return fmt::format("HTTP/1.1 {} X\r\n{}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{}",
                     status, header, body.size(), body);
}
std::string NoLeader() { return Reply(503, -1001, "Retry-After: 1"); }
std::string RedirectTo(const LocalListener& leader) {
  return Reply(307, -1008, "Location: http://" + leader.address() + "/x");
}

// Gives its responses in turn, and then repeats the last one.
class ScriptedServer {
 public:
  void Respond(Requests script) {
    served_ = std::async(std::launch::async, [this, script = std::move(script)] {
      Requests seen;
      for (;;) {
        const FileDescriptor peer = listener.Accept();
        std::string request;
        for (char byte = 0; !request.ends_with("\r\n\r\n") && read(peer.get(), &byte, 1) == 1;) {
          request += byte;
        }
        if (request.starts_with(kStop)) {
          return seen;
        }
        const std::string& response = script[std::min(seen.size(), script.size() - 1)];
        seen.push_back(request.substr(0, request.find('\r')));
        EXPECT_GE(write(peer.get(), response.data(), response.size()), 0);
      }
    });
  }
  ~ScriptedServer() { Stop(); }

  // Returns the first line of each request.
  Requests Stop() {
    if (!served_.valid()) {
      return {};
    }
    EXPECT_FALSE(RestClient(address()).Send(MakePublicRequest("/stop")));
    return served_.get();
  }
  [[nodiscard]] std::string address() const { return listener.address(); }

  LocalListener listener;

 private:
  static constexpr char kStop[] = "GET /stop";
  std::future<Requests> served_;
};

class AdminClientTest : public ::testing::Test {
 protected:
  AdminClient ClientOf(std::vector<std::string> addresses, AdminClientOptions options = {}) {
    options.on_retry = [this](const std::string& line) { printed_.push_back(line); };
    options.test_clock = &clock_;
    return {std::move(addresses), Credentials{.api_key = "key", .api_secret = "secret"},
            std::move(options)};
  }
  // Sends an action to a server with this script, and returns the error's text; empty: none.
  std::string Send(Requests script, AdminClientOptions options = {}) {
    first_.Respond(std::move(script));
    return StatusOfResponse(ClientOf({first_.address()}, std::move(options)).Send(kAction))
        .message();
  }
  [[nodiscard]] std::int64_t WaitedS() const { return clock_.MonotonicNs() / kNsPerSecond; }
  static std::size_t Distinct(const Requests& requests) {
    return std::set(requests.begin(), requests.end()).size();
  }

  SimulatedClock clock_{1'800'000'000 * kNsPerSecond};
  std::vector<std::string> printed_;
  ScriptedServer first_;
  ScriptedServer leader_;
  const LocalListener dead_{LocalListener::kRefuses};
};

TEST_F(AdminClientTest, ResendsTheSameBytesAfterEachKindOfFailureAndPrintsTheFirst) {
  EXPECT_EQ(Send({NoLeader(), kNoResponse, Reply(429, -1003, "Retry-After: 7"), Reply(502),
                  RedirectTo(dead_), Reply(200)}),
            "");
  const Requests seen = first_.Stop();
  EXPECT_EQ(seen.size(), 6U);
  EXPECT_EQ(Distinct(seen), 1U);
  EXPECT_EQ(WaitedS(), 8);
  EXPECT_THAT(printed_, ElementsAre("trying again after: HTTP 503, code -1001: Why."));
}

TEST_F(AdminClientTest, FollowsARedirectSilentlyAndStaysWithTheLeader) {
  first_.Respond({RedirectTo(leader_.listener)});
  leader_.Respond({Reply(200)});
  AdminClient client = ClientOf({first_.address()}, {.wait_s = 0});
  EXPECT_TRUE(RequireOk(client.Send(kAction)));
  EXPECT_TRUE(RequireOk(client.Send(kAction)));
  EXPECT_THAT(first_.Stop(), ElementsAre(AllOf(leader_.Stop().at(0), HasSubstr("&signature="))));
  EXPECT_THAT(printed_, ElementsAre());
}

TEST_F(AdminClientTest, TriesTheAddressesInTurnUntilAResponseIsFinal) {
  first_.Respond({NoLeader()});
  leader_.Respond({Reply(409, -9022)});
  AdminClient client = ClientOf({dead_.address(), first_.address(), leader_.address()});
  const auto response = client.Send(kAction);
  ASSERT_TRUE(response);
  EXPECT_EQ(response->code, admin_code::kNeedsSecondOperator);
  EXPECT_EQ(response->ErrorText(), "HTTP 409, code -9022: Why.");
  EXPECT_EQ(first_.Stop(), leader_.Stop());
  EXPECT_EQ(client.address(), leader_.address());
}

TEST_F(AdminClientTest, FailsAtOnceIfNoAddressAcceptsAConnection) {
  const auto response = ClientOf({dead_.address(), dead_.address()}).Send(kAction);
  ASSERT_FALSE(response);
  EXPECT_THAT(response.error().message(), AllOf(HasSubstr("refused"), Not(HasSubstr(kUnknown))));
  EXPECT_EQ(WaitedS(), 0);
}

TEST_F(AdminClientTest, WaitsForAServerThatDiesBetweenTwoRequests) {
  first_.Respond({Reply(200)});
  AdminClient client = ClientOf({first_.address()}, {.wait_s = 3});
  EXPECT_TRUE(RequireOk(client.Send(kAction)));
  first_.Stop();
  first_.listener.Close();
  EXPECT_THAT(StatusOfResponse(client.Send(kAction)).message(),
              HasSubstr("No attempt has executed"));
  EXPECT_EQ(WaitedS(), 3);
}

TEST_F(AdminClientTest, GivesUpAfter45Seconds) {
  EXPECT_EQ(Send({NoLeader()}), "HTTP 503, code -1001: Why. No attempt has executed.");
  EXPECT_EQ(WaitedS(), 45);
}

TEST_F(AdminClientTest, SaysIfTheOutcomeIsUnknown) {
  for (const std::string& doubtful :
       {std::string(kNoResponse), Reply(503, -1007), Reply(503, -1001), Reply(502)}) {
    for (const std::string& last : {NoLeader(), Reply(400, -1021)}) {
      EXPECT_THAT(Send({doubtful, last}, {.wait_s = 2}), HasSubstr(kUnknown)) << doubtful << last;
      first_.Stop();
    }
  }
}

TEST_F(AdminClientTest, SignsAgainIfNoAttemptCanHaveExecuted) {
  EXPECT_THAT(Send({NoLeader()}, {.wait_s = 120}), Not(HasSubstr(kUnknown)));
  EXPECT_EQ(Distinct(first_.Stop()), 3U);
  EXPECT_EQ(WaitedS(), 120);
}

TEST_F(AdminClientTest, StopsWithItsSignatureIfAnAttemptMayHaveExecuted) {
  EXPECT_THAT(Send({kNoResponse, NoLeader()}, {.wait_s = 120}), HasSubstr(kUnknown));
  EXPECT_EQ(Distinct(first_.Stop()), 1U);
  EXPECT_LT(WaitedS(), 60);
}

TEST_F(AdminClientTest, OutlastsTheMinuteOfARateLimitUnlessTheCallerHasADeadline) {
  const Requests script = {Reply(429, -1003, "Retry-After: 59"), Reply(200)};
  EXPECT_THAT(Send(script, {.wait_s = 45}), HasSubstr("HTTP 429"));
  first_.Stop();
  EXPECT_EQ(WaitedS(), 0);
  EXPECT_EQ(Send(script), "");
}

TEST_F(AdminClientTest, DoesNotWaitForAFailureThatLasts) {
  for (const std::string& lasting :
       {Reply(503, -9010), Reply(429, -9107, "Retry-After: 3600"),
        Reply(418, -1003, "Retry-After: 2"), std::string("no HTTP\r\n\r\n")}) {
    EXPECT_NE(Send({lasting, Reply(200)}), "") << lasting;
    EXPECT_EQ(first_.Stop().size(), 1U);
  }
}

TEST_F(AdminClientTest, AnActionOfOneNodeIsResentOnlyIfTheNodeHasPutItOff) {
  for (const std::string& last : {std::string(kNoResponse), RedirectTo(dead_), Reply(503, -1001)}) {
    first_.Respond({Reply(503, -1001, "Server: test", kOnHoldText), last, Reply(200)});
    EXPECT_FALSE(RequireOk(ClientOf({first_.address()}).SendToNode(routes::kStepDown))) << last;
    EXPECT_EQ(first_.Stop().size(), 2U);
  }
}

TEST_F(AdminClientTest, TheSecondKeySignsOnlyWhatNeedsTwoOperators) {
  const Credentials second{.api_key = "other", .api_secret = "another secret"};
  EXPECT_EQ(Send({Reply(409, -9022), Reply(200)}, {.second_key = second}), "");
  const Requests seen = first_.Stop();
  ASSERT_EQ(Distinct(seen), 2U);
  EXPECT_EQ(seen[0].substr(0, seen[0].rfind('=')), seen[1].substr(0, seen[1].rfind('=')));
  EXPECT_NE(Send({Reply(409, -9021), Reply(200)}, {.second_key = second}), "");
}

TEST_F(AdminClientTest, AMissingKeyIsBadInput) {
  AdminClient client({dead_.address()}, Error(StatusCode::kNotFound, "no key"));
  const auto response = client.Send(AdminEndpointId::kHouseFunds);
  ASSERT_FALSE(response);
  EXPECT_EQ(ExitCodeOf(response.error()), kExitBadInput);
  EXPECT_EQ(response.error().message(), "no key");
}

}  // namespace
}  // namespace lockstep
