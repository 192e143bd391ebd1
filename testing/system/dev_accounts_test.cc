// `--dev` on existing data finishes setting up its own accounts and leaves all others alone.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "auth/embedded_key_store.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "client/credentials.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class DevAccountsTest : public SystemTest {
 protected:
  // An exchange without --dev, whose operator has created the assets.
  void SetUp() override {
    ASSERT_TRUE(MakeDirectories(data()).ok());
    const Credentials key = CreateKey(5'000, kPermissionRead | kPermissionAdmin);
    std::ofstream(OperatorKeys()) << KeysFileText({key, key, key});
    auto exchange = LocalExchange::Launch(Executable(), {"exchange", "--data", data(), "--listen",
                                                         "127.0.0.1:0", "--sbe", "127.0.0.1:0"});
    ASSERT_TRUE(exchange) << exchange.error().message();
    exchange_ = std::move(*exchange);
    for (const char* asset : {"USDT", "BTC", "ETH"}) {
      Admin({"asset", "create", asset, "--scale", "8"});
    }
  }

  Credentials CreateKey(std::uint64_t account, std::uint32_t permissions) const {
    const auto key =
        EmbeddedKeyStore::Open(data()).value()->Create(AccountId(account), permissions);
    return {.api_key = key.value().api_key, .api_secret = key.value().api_secret};
  }
  [[nodiscard]] bool HasKey(std::uint64_t account) const {
    return EmbeddedKeyStore::Open(data()).value()->HasKeyOf(AccountId(account));
  }

  std::string Admin(const std::vector<std::string>& arguments) const {
    std::vector<std::string> all = {"admin", "--http", exchange_->http_address(), "--keys",
                                    OperatorKeys()};
    all.insert(all.end(), arguments.begin(), arguments.end());
    const Finished finished = RunLockstep(all);
    EXPECT_EQ(finished.exit_code, 0) << finished.output;
    return finished.output;
  }
  // The JSON list of the account's balances.
  [[nodiscard]] std::string BalancesOf(std::uint64_t account) const {
    const std::string json = Admin({"--json", "account", "show", std::to_string(account)});
    const std::size_t begin = json.find(R"("balances":)");
    return json.substr(begin, json.find(']', begin) - begin);
  }

  void RestartWithDev() {
    ASSERT_EQ(exchange_->Terminate().value_or(-1), 0);
    exchange_ = StartExchange({"--dev-feeds"});
    ASSERT_NE(exchange_, nullptr);
  }

  [[nodiscard]] std::string OperatorKeys() const { return directory() + "/operator.json"; }
  [[nodiscard]] HttpResponse VisitorKey() const {
    return HttpGet(exchange_->http_address(), "/dev/key");
  }

  std::unique_ptr<LocalExchange> exchange_;
};

TEST_F(DevAccountsTest, ExistingVisitorOrFeedAccountGetsNoKeyAndNoFunds) {
  Admin({"account", "create", "999"});
  Admin({"deposit", "999", "USDT", "25", "--source", "7", "--number", "1"});
  Admin({"account", "create", "902"});
  const std::string before = BalancesOf(999);
  for (int start = 0; start < 2; ++start) {
    ASSERT_NO_FATAL_FAILURE(RestartWithDev());
    EXPECT_EQ(BalancesOf(999), before);
    EXPECT_FALSE(HasKey(999));
    EXPECT_FALSE(HasKey(902));
    EXPECT_EQ(VisitorKey().status, 204);
    EXPECT_TRUE(HasKey(901));
    EXPECT_THAT(BalancesOf(2), ::testing::HasSubstr(R"("1000000.)"));
    const auto keys = ReadKeysFile(exchange_->keys_path());
    ASSERT_TRUE(keys);
    EXPECT_TRUE(LogOn(*exchange_, keys->taker));
  }
}

TEST_F(DevAccountsTest, ExistingTakerPreventsTheKeysFileButNotTheVisitor) {
  Admin({"account", "create", "2"});
  const std::string before = BalancesOf(2);
  for (int start = 0; start < 2; ++start) {
    ASSERT_NO_FATAL_FAILURE(RestartWithDev());
    EXPECT_EQ(BalancesOf(2), before);
    EXPECT_FALSE(HasKey(1) || HasKey(2) || HasKey(1'000));
    EXPECT_FALSE(std::filesystem::exists(data() + "/dev-keys.json"));
    EXPECT_FALSE(exchange_->ready_line().contains("keys="));
    EXPECT_THAT(BalancesOf(999), ::testing::HasSubstr(R"("100000.)"));
    EXPECT_EQ(VisitorKey().body, ReadTextFile(data() + "/visitor-key.json").value_or("no file"));
  }
}

// Earlier starts have left three states behind: a key without its file (taker), an account without
// deposits (visitor), and an account with one deposit of three (maker).
TEST_F(DevAccountsTest, AnInterruptedSetupIsCompleted) {
  for (const std::uint64_t account : {1U, 2U, 999U}) {
    CreateKey(account, kPermissionRead | kPermissionTrade);
  }
  Admin({"account", "create", "1"});
  Admin({"deposit", "1", "USDT", "1000000", "--source", "1", "--number", "1"});
  Admin({"account", "create", "999"});
  ASSERT_NO_FATAL_FAILURE(RestartWithDev());
  EXPECT_THAT(BalancesOf(2), ::testing::HasSubstr(R"("1000000.)"));
  EXPECT_EQ(BalancesOf(1), BalancesOf(2));
  EXPECT_THAT(BalancesOf(999), ::testing::HasSubstr(R"("100000.)"));
  EXPECT_EQ(VisitorKey().status, 200);
  const auto keys = ReadKeysFile(exchange_->keys_path());
  ASSERT_TRUE(keys);
  EXPECT_TRUE(LogOn(*exchange_, keys->maker));
}

}  // namespace
}  // namespace lockstep::testing_system
