// After a full run of an exchange with an embedded Auth service, no log, database, journal or
// metrics page may contain a secret. testing/three_nodes runs the same check on a cluster.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "testing/launch/logged_process.h"
#include "testing/support/secret_search.h"
#include "testing/support/secret_user.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class SecretsTest : public SystemTest {
 protected:
  void Start() {
    auto exchange = LoggedProcess::Start(Executable(),
                                         {"exchange", "--dev", "--auth", "--data", data(),
                                          "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"},
                                         directory() + "/exchange.log");
    ASSERT_TRUE(exchange) << exchange.error().message();
    exchange_ = std::move(*exchange);
    const auto ready = exchange_->AwaitLine("ready ");
    ASSERT_TRUE(ready) << ready.error().message();
    http_ = WordAfter(*ready, "http=");
    sbe_ = WordAfter(*ready, "sbe=");
  }
  static std::string WordAfter(const std::string& line, const std::string& name) {
    const std::size_t begin = line.find(name) + name.size();
    return line.substr(begin, line.find(' ', begin) - begin);
  }
  // Waits until the exchange has opened the account, and deposits to it.
  void Fund(const std::string& account) const {
    Finished done;
    do {
      done = RunLockstep({"admin", "--http", http_, "--keys", data() + "/dev-keys.json", "deposit",
                          account, "USDT", "100000", "--source", "5", "--number", account});
    } while (done.exit_code != 0 && done.output.contains("No such account"));
    ASSERT_EQ(done.exit_code, 0) << done.output;
  }
  void SaveMetrics() const {
    std::ofstream(directory() + "/metrics") << HttpGet(http_, "/metrics").body;
  }
  void Stop() const {
    exchange_->process().RequestStop();
    EXPECT_EQ(exchange_->process().AwaitExit(30'000).value_or(-1), 0);
  }

  std::unique_ptr<LoggedProcess> exchange_;
  std::string http_;
  std::string sbe_;
  testing_support::SecretSearch search_;
};

TEST_F(SecretsTest, NoWrittenFileContainsASecret) {
  ASSERT_NO_FATAL_FAILURE(Start());
  const auto keys = ReadKeysFile(data() + "/dev-keys.json");
  ASSERT_TRUE(keys);
  search_.Add("the operator's secret", keys->admin.api_secret);
  search_.Add("the maker's secret", keys->maker.api_secret);
  SecretUser alice(http_, search_);
  alice.Register("alice");
  ASSERT_NO_FATAL_FAILURE(Fund(alice.account()));
  alice.Trade(http_, sbe_);
  alice.ChangeEverything();
  SaveMetrics();
  Stop();
  // Restart, so that everything held in memory reaches the disk.
  ASSERT_NO_FATAL_FAILURE(Start());
  SaveMetrics();
  Stop();
  const auto found = search_.FindIn(directory());
  EXPECT_FALSE(found.empty()) << "the search must find the dev keys";
  EXPECT_THAT(found, ::testing::Each(HasSubstr("/dev-keys.json: ")));
  EXPECT_GT(search_.counts().files, 10U);
  EXPECT_GT(search_.counts().rocksdb_entries, 0U);
  EXPECT_GT(search_.counts().sqlite_values, 10U);
}

// A core file would contain all the secrets that are kept out of other files.
TEST_F(SecretsTest, NoServerLeavesACoreFile) {
  const std::string place = directory() + "/of-";
  const std::vector<std::vector<std::string>> servers = {
      {"exchange", "--data", place + "exchange", "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"},
      {"auth", "serve", "--data", place + "auth", "--listen", "127.0.0.1:0"},
      {"coordinator", "--data", place + "coordinator", "--listen", "127.0.0.1:0"},
      {"edge", "--coordinator", "127.0.0.1:1", "--listen", "127.0.0.1:0"}};
  for (const auto& server : servers) {
    const auto started = LocalExchange::Launch(Executable(), server);
    ASSERT_TRUE(started) << server[0] << ": " << started.error().message();
    std::ifstream limits("/proc/" + std::to_string((*started)->pid()) + "/limits");
    std::string soft;
    std::string hard;
    for (std::string line; std::getline(limits, line);) {
      if (line.starts_with("Max core file size")) {
        std::istringstream(line.substr(18)) >> soft >> hard;
      }
    }
    EXPECT_EQ(soft, "0") << server[0];
    EXPECT_EQ(hard, "0") << server[0];
  }
}

}  // namespace
}  // namespace lockstep::testing_system
