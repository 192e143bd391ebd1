// Two Auth services share an etcd cluster. Either may fail while trading continues.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "client/rest/spot_api.h"
#include "testing/launch/local_etcd.h"
#include "testing/support/auth_user.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class AuthEtcdTest : public SystemTest {
 protected:
  void SetUp() override {
    auto etcd = LocalEtcd::Start(directory(), 3);
    ASSERT_TRUE(etcd) << etcd.error().message();
    etcd_ = std::move(*etcd);
    ASSERT_EQ(RunLockstep({"auth", "feed-secret", secret_}).exit_code, 0);
  }
  [[nodiscard]] std::vector<std::string> OnEtcd(const std::string& name) const {
    return {"auth", "--data", directory() + "/" + name, "--etcd", etcd_->AddressList()};
  }
  [[nodiscard]] std::unique_ptr<LocalExchange> StartAuth(const std::string& name) const {
    std::vector<std::string> arguments = OnEtcd(name);
    arguments.insert(arguments.end(),
                     {"serve", "--listen", "127.0.0.1:0", "--feed-secret", secret_});
    auto service = LocalExchange::Launch(Executable(), arguments);
    EXPECT_TRUE(service) << service.error().message();
    return service ? std::move(*service) : nullptr;
  }
  [[nodiscard]] std::unique_ptr<LocalExchange> StartTrading(const std::string& name,
                                                            const LocalExchange& auth) const {
    const std::string config = directory() + "/" + name + ".toml";
    std::ofstream(config) << "[auth]\nservice = \"" << auth.http_address() << "\"\nsecret = \""
                          << secret_ << "\"\n";
    auto exchange =
        LocalExchange::Start(Executable(), directory() + "/" + name, {"--config", config});
    EXPECT_TRUE(exchange) << exchange.error().message();
    return exchange ? std::move(*exchange) : nullptr;
  }
  static bool Knows(const LocalExchange& exchange, const Credentials& key) {
    return SpotApi(exchange.http_address(), key).Account().has_value();
  }
  // Waits until the exchange has `count` keys from the service. Polling with signed requests would
  // count towards rate limits.
  static void AwaitKeys(const LocalExchange& exchange, int count) {
    const std::string line = "\nlockstep_key_feed_keys " + std::to_string(count) + "\n";
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!HttpGet(exchange.http_address(), "/metrics").body.contains(line)) {
      ASSERT_LT(std::chrono::steady_clock::now(), end)
          << "the exchange never had " << count << " keys";
    }
  }

  const std::string secret_ = directory() + "/feed.secret";
  std::unique_ptr<LocalEtcd> etcd_;
};

TEST_F(AuthEtcdTest, TwoServicesShareAStoreAndSurviveFailures) {
  const auto first = StartAuth("auth1");
  ASSERT_NE(first, nullptr);
  // The second service needs the master key that the first has created.
  std::vector<std::string> list = OnEtcd("auth2");
  list.insert(list.end(), {"user", "list"});
  std::filesystem::create_directory(directory() + "/auth2");
  EXPECT_THAT(RunLockstep(list).output, HasSubstr("auth2/master.key"));
  std::filesystem::copy(directory() + "/auth1/master.key", directory() + "/auth2/master.key");
  auto second = StartAuth("auth2");
  ASSERT_NE(second, nullptr);
  const auto near_first = StartTrading("exchange1", *first);
  const auto near_second = StartTrading("exchange2", *second);
  ASSERT_TRUE(near_first != nullptr && near_second != nullptr);

  AuthUser alice(first->http_address());
  alice.RegisterAndLogIn("alice");
  const Credentials key = alice.CreateKey();
  AuthUser elsewhere(second->http_address());
  elsewhere.SetToken(alice.token());
  const Credentials other = elsewhere.CreateKey();
  for (const auto* const exchange : {near_first.get(), near_second.get()}) {
    ASSERT_NO_FATAL_FAILURE(AwaitKeys(*exchange, 2));
    EXPECT_TRUE(Knows(*exchange, key));
    EXPECT_TRUE(Knows(*exchange, other));
  }
  alice.Revoke(key);
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(*near_second, 1));
  EXPECT_FALSE(Knows(*near_second, key));
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(*near_first, 1));

  // With one service and one etcd member down, everything still works.
  second->Kill();
  etcd_->Kill(0);
  const Credentials third = alice.CreateKey();
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(*near_first, 2));
  EXPECT_TRUE(Knows(*near_second, other));

  // Without a majority, logins fail but trading continues.
  etcd_->Kill(1);
  EXPECT_THAT(alice.Send("GET", "user", "", 503), HasSubstr("-9113"));
  EXPECT_TRUE(Knows(*near_first, third));
  EXPECT_TRUE(Knows(*near_first, other));

  ASSERT_TRUE(etcd_->Restart(0).ok());
  ASSERT_TRUE(etcd_->Restart(1).ok());
  alice.Revoke(third);
  ASSERT_NO_FATAL_FAILURE(AwaitKeys(*near_first, 1));
  EXPECT_FALSE(Knows(*near_first, third));
  second = StartAuth("auth2");
  ASSERT_NE(second, nullptr);
  EXPECT_THAT(RunLockstep(list).output, HasSubstr("alice accounts=10001 keys=1"));
}

}  // namespace
}  // namespace lockstep::testing_system
