// Pool limits with a real process: a full exchange continues with larger settings, and earlier
// rejects stay rejected.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class PoolSizesTest : public SystemTest {
 protected:
  // Settings with room for this many accounts, of which --dev uses four.
  std::vector<std::string> Options(int accounts) const {
    const std::string path = directory() + "/settings.toml";
    std::ofstream(path) << "[engine]\nmax_accounts = " << accounts << "\n";
    return {"--config", path};
  }
  void Start(int accounts) {
    exchange_ = StartExchange(Options(accounts));
    ASSERT_NE(exchange_, nullptr);
    ASSERT_NO_FATAL_FAILURE(AwaitMetric("lockstep_engine_pool_size", accounts));
  }
  void AwaitMetric(const std::string& name, int value) const {
    const std::string line = name + "{pool=\"accounts\"} " + std::to_string(value) + "\n";
    std::string metrics;
    for (int i = 0; i < 600 && metrics.find(line) == std::string::npos; ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
      metrics = HttpGet(exchange_->http_address(), "/metrics").body;
    }
    ASSERT_THAT(metrics, HasSubstr(line));
  }
  int CreateAccount(int id) const {
    return RunLockstep({"admin", "--http", exchange_->http_address(), "--keys",
                        exchange_->keys_path(), "account", "create", std::to_string(id)})
        .exit_code;
  }

  std::unique_ptr<LocalExchange> exchange_;
};

TEST_F(PoolSizesTest, FullExchangeContinuesWithALargerLimit) {
  ASSERT_NO_FATAL_FAILURE(Start(5));
  EXPECT_EQ(CreateAccount(5'000), 0);
  EXPECT_NE(CreateAccount(5'001), 0);
  ASSERT_NO_FATAL_FAILURE(AwaitMetric("lockstep_engine_pool_used", 5));
  exchange_->Kill();

  // The log is replayed with the original limits: there was no room for account 5,001.
  ASSERT_NO_FATAL_FAILURE(Start(7));
  ASSERT_NO_FATAL_FAILURE(AwaitMetric("lockstep_engine_pool_used", 5));
  EXPECT_EQ(CreateAccount(5'001), 0);
  EXPECT_EQ(CreateAccount(5'002), 0);
  EXPECT_NE(CreateAccount(5'003), 0);
  exchange_->Kill();

  ASSERT_NO_FATAL_FAILURE(Start(8));
  ASSERT_NO_FATAL_FAILURE(AwaitMetric("lockstep_engine_pool_used", 7));
  EXPECT_EQ(exchange_->Terminate().value_or(-1), 0);

  std::vector<std::string> too_few = {"exchange",    "--data", data(),       "--listen",
                                      "127.0.0.1:0", "--sbe",  "127.0.0.1:0"};
  for (const std::string& option : Options(6)) {
    too_few.push_back(option);
  }
  const Finished refused = RunLockstep(too_few);
  EXPECT_EQ(refused.exit_code, 2);
  EXPECT_THAT(refused.output, HasSubstr("engine.max_accounts = 6 is less than the 7"));
}

}  // namespace
}  // namespace lockstep::testing_system
