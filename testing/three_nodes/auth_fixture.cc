#include "testing/three_nodes/auth_fixture.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "client/rest/spot_api.h"
#include "client/rest/spot_responses.h"
#include "testing/launch/local_port.h"
#include "testing/support/limit_order.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kTimeoutMs = 20'000;

std::unique_ptr<SharedClusterTest> cluster_keeper;  // holds the cluster between two tests

}  // namespace

void AuthClusterTest::SetUp() {
  ASSERT_NO_FATAL_FAILURE(MakeClusterWithAuth({}));
  ASSERT_NO_FATAL_FAILURE(StartCluster());
}

void AuthClusterTest::SwapCluster(AuthClusterTest& other) {
  ClusterTest::SwapCluster(other);
  std::swap(auth_address_, other.auth_address_);
  std::swap(auth_, other.auth_);
}

void SharedClusterTest::SetUp() {
  if (cluster_keeper == nullptr) {
    ASSERT_NO_FATAL_FAILURE(AuthClusterTest::SetUp());
    StartTraders();
    return;
  }
  SwapCluster(*cluster_keeper);
  cluster_keeper.reset();
  ResumeTraders();
}

void SharedClusterTest::TearDown() {
  if (!HasFailure()) {
    StopAndCompare();
  }
  if (!HasFailure()) {
    cluster_keeper = std::make_unique<SharedClusterTest>();
    SwapCluster(*cluster_keeper);
  }
}

void SharedClusterTest::TearDownTestSuite() { cluster_keeper.reset(); }

void AuthClusterTest::MakeClusterWithAuth(LocalClusterOptions options) {
  const auto port = ChooseLocalPorts(1);
  ASSERT_TRUE(port);
  auth_address_ = "127.0.0.1:" + std::to_string(port->front());
  const std::string secret = directory() + "/feed.secret";
  ASSERT_EQ(RunLockstep({"auth", "feed-secret", secret}).exit_code, 0);
  ASSERT_NO_FATAL_FAILURE(StartAuth());
  options.more_settings +=
      "[auth]\nservice = \"" + auth_address_ + "\"\nsecret = \"" + secret + "\"\n";
  ASSERT_NO_FATAL_FAILURE(MakeCluster(std::move(options)));
}

void AuthClusterTest::StartAuth(const std::vector<std::string>& more) {
  std::vector<std::string> arguments = {
      "auth",     "serve",       "--data",        AuthData(),
      "--listen", auth_address_, "--feed-secret", directory() + "/feed.secret"};
  arguments.insert(arguments.end(), more.begin(), more.end());
  auto auth = LoggedProcess::Start(Executable(), arguments, directory() + "/auth.log");
  ASSERT_TRUE(auth) << auth.error().message();
  auth_ = std::move(*auth);
  const auto ready = auth_->AwaitLine("ready ");
  ASSERT_TRUE(ready) << ready.error().message();
}

void AuthClusterTest::Fund(const std::string& account) const {
  Finished done;
  ASSERT_TRUE(Await([&] {
    done = RunLockstep({"admin", "--http", cluster().http_address(cluster().Leader().value_or(0)),
                        "--keys", cluster().keys_path(), "deposit", account, "USDT", "100000",
                        "--source", "5", "--number", account});
    return done.exit_code == 0;
  })) << done.output;
}

std::string AuthClusterTest::Trade(const Credentials& key) const {
  const RestResponse response = SendToLeader(
      key, RestMethod::kPost, "/api/v3/order",
      PlaceParameters(testing_support::LimitOrder("BUY", 10'000'00'000'000, 1'000'000)));
  const auto order = ParseOrder(response.body);
  return order ? std::string() : order.error().message();
}

bool AuthClusterTest::LogsOn(int member, const Credentials& key) const {
  auto session = SbeClient::Connect(cluster().sbe_address(member), kTimeoutMs);
  return session && (*session)->Logon(key, {}, kTimeoutMs);
}

AuthClusterTest::Sessions AuthClusterTest::LogOnEverywhere(const Credentials& key) const {
  Sessions sessions;
  for (int member = 0; member < kNodes; ++member) {
    EXPECT_TRUE(Await([&] {
      auto session = SbeClient::Connect(cluster().sbe_address(member), kTimeoutMs);
      const bool is_logged_on = session && (*session)->Logon(key, {}, kTimeoutMs);
      if (is_logged_on) {
        sessions[static_cast<std::size_t>(member)] = std::move(*session);
      }
      return is_logged_on;
    })) << "node "
        << member << " does not know the key\n"
        << cluster().Tail();
  }
  return sessions;
}

void AuthClusterTest::AwaitDisconnects(Sessions& sessions) {
  for (auto& session : sessions) {
    Status end;
    while (session != nullptr && end.ok()) {  // the account's earlier events arrive first
      const auto message = session->Receive(kTimeoutMs);
      end = message ? Status::Ok() : message.error();
    }
    EXPECT_EQ(end.code(), StatusCode::kIoError) << end.message();
  }
}

}  // namespace lockstep::testing_system
