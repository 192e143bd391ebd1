// The threads that an order passes through: the fast path, and the [cores] settings.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <fstream>
#include <string>
#include <thread>

#include "base/threads/thread_kind.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/rest/spot_api.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Side.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/allowed_cores.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class ExchangeThreadsTest : public SystemTest {
 protected:
  [[nodiscard]] std::string Settings(const std::string& text) const {
    std::string path = directory() + "/exchange.toml";
    std::ofstream(path) << text;
    return path;
  }
  [[nodiscard]] std::string Refusal(const std::string& text) const {
    const Finished refused =
        RunLockstep({"exchange", "--data", data(), "--config", Settings(text)});
    EXPECT_EQ(refused.exit_code, 2) << refused.output;
    return refused.output;
  }

  // Places one order over a new session, after a pause in which idle threads fall asleep.
  static void PlaceOrder(const LocalExchange& exchange) {
    const auto keys = ReadKeysFile(exchange.keys_path());
    ASSERT_TRUE(keys);
    const auto client = LogOn(exchange, keys->maker);
    ASSERT_TRUE(client) << client.error().message();
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
    CommandBuilder commands;
    const auto order = commands.NewOrder(
        {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 1'000});
    ASSERT_TRUE((*client)->Send(order).ok());
    const auto response = (*client)->Receive(10'000);
    ASSERT_TRUE(response) << response.error().message();
    EXPECT_TRUE(As<sbe::ExecutionReport>(*response));
  }
  static std::size_t OpenOrders(const LocalExchange& exchange) {
    SpotApi api(exchange.http_address(), ReadKeysFile(exchange.keys_path()).value().maker);
    return api.OpenOrders("BTCUSDT").value().size();
  }
  static bool HasUsedFastPath(const LocalExchange& exchange) {
    const std::string metrics = HttpGet(exchange.http_address(), "/metrics").body;
    EXPECT_THAT(metrics, testing::HasSubstr("\nlockstep_log_fast_path_total "));
    return !metrics.contains("\nlockstep_log_fast_path_total 0\n");
  }
};

TEST_F(ExchangeThreadsTest, OrderOnTheFastPathSurvivesAKill) {
  auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  std::size_t placed = 0;
  for (; !HasUsedFastPath(*exchange); ++placed) {
    ASSERT_LT(placed, 100U);
    ASSERT_NO_FATAL_FAILURE(PlaceOrder(*exchange));
  }
  exchange->Kill();
  exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  EXPECT_EQ(OpenOrders(*exchange), placed);
}

TEST_F(ExchangeThreadsTest, FastPathCanBeTurnedOff) {
  const auto exchange = StartExchange({"--config", Settings("[journal]\nfast_path = false\n")});
  ASSERT_NE(exchange, nullptr);
  for (int i = 0; i < 5; ++i) {
    ASSERT_NO_FATAL_FAILURE(PlaceOrder(*exchange));
  }
  EXPECT_FALSE(HasUsedFastPath(*exchange));
}

TEST_F(ExchangeThreadsTest, PinnedThreadsServeOrders) {
  const std::string first = std::to_string(UsableCores().front());
  const std::string last = std::to_string(UsableCores().back());
  const auto exchange = StartExchange(
      {"--config",
       Settings("[exchange]\ngateway_loops = 1\n[cores]\nsequencer = " + first +
                "\nengine = " + last + "\nsbe = [" + first + "]\nhttp = [" + last + "]\n")});
  ASSERT_NE(exchange, nullptr);
  ASSERT_NO_FATAL_FAILURE(PlaceOrder(*exchange));
  EXPECT_EQ(OpenOrders(*exchange), 1U);
  auto cores = testing_support::AllowedCores(exchange->pid());
  EXPECT_EQ(cores["sequencer"], first);
  EXPECT_EQ(cores["engine"], last);
  EXPECT_EQ(cores["sbe"], first);
  EXPECT_EQ(cores["trading"], last);
  EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
}

TEST_F(ExchangeThreadsTest, CoresThatCannotTakeEffectAreRefused) {
  using ::testing::HasSubstr;
  const std::string core = std::to_string(UsableCores().front());
  EXPECT_THAT(Refusal("[cores]\nengine = 9999\n"), HasSubstr("cores.engine must be one of"));
  EXPECT_THAT(Refusal("[cores]\nsbe = [9999]\n"), HasSubstr("cores.sbe must be a list"));
  EXPECT_THAT(Refusal("[cores]\ndriver = " + core), HasSubstr("has no media driver"));
  EXPECT_THAT(Refusal("[exchange]\ngateway_loops = 2\n[cores]\nhttp = [" + core + "]"),
              HasSubstr("one core for each loop"));
  EXPECT_THAT(Refusal("[cluster]\nthreads = \"shared\"\n[cores]\nengine = " + core),
              HasSubstr("[cores] replaces cluster.threads"));
}

}  // namespace
}  // namespace lockstep::testing_system
