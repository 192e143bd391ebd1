// The machine's clock is set while the exchange runs, or while it is stopped.

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "base/time_units.h"
#include "client/command_builder.h"
#include "client/rest/spot_api.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "testing/support/settable_clock.h"
#include "testing/support/shifted_host.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kClockTimeoutMs = 20'000;
constexpr std::int64_t kHour = 3'600;

class SetClockTest : public SystemTest {
 protected:
  void SetUp() override {
    machine_ = testing_support::SettableClock::Make(directory());
    if (machine_ == nullptr) {
      GTEST_SKIP() << "no C compiler is available";
    }
  }

  void Start() {
    auto exchange = LocalExchange::Start(machine_->executable(), data());
    ASSERT_TRUE(exchange) << exchange.error().message();
    exchange_ = std::move(*exchange);
    const auto keys = ReadKeysFile(exchange_->keys_path());
    ASSERT_TRUE(keys);
    keys_ = *keys;
    Connect();
  }
  void Connect() {
    auto client = SbeClient::Begin(exchange_->sbe_address(), host_);
    ASSERT_TRUE(client && (*client)->Receive(kClockTimeoutMs)) << "no challenge";
    const auto logon = (*client)->Logon(keys_.maker, {}, kClockTimeoutMs);
    ASSERT_TRUE(logon) << logon.error().message();
    client_ = std::move(*client);
  }

  // Sends a command and returns the log time of its entry.
  std::int64_t LogTimeOf(std::span<const std::byte> command) {
    EXPECT_TRUE(client_->Send(command).ok());
    const auto message = client_->Receive(kClockTimeoutMs);
    EXPECT_TRUE(message) << message.error().message();
    auto report = message ? As<sbe::ExecutionReport>(*message) : std::nullopt;
    EXPECT_TRUE(report);
    return report ? report->header().timestampNs() : 0;
  }
  std::int64_t TimeOfAnOrder() { return LogTimeOf(Order()); }
  std::span<const std::byte> Order() {
    return commands_.NewOrder(
        {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 1'000});
  }
  // Log time must advance: each order is later than the one before.
  void ExpectTimeAdvances(std::int64_t since_ns) {
    std::int64_t newest_ns = since_ns;
    for (int i = 0; i < 100; ++i) {
      const std::int64_t next_ns = TimeOfAnOrder();
      EXPECT_GT(next_ns, newest_ns);
      newest_ns = next_ns;
    }
  }
  [[nodiscard]] double AheadSeconds() const {
    const std::string text = HttpGet(exchange_->http_address(), "/metrics").body;
    const std::string name = "\nlockstep_log_ahead_seconds ";
    const std::size_t at = text.find(name);
    return at == std::string::npos ? 0 : std::stod(text.substr(at + name.size()));
  }

  std::unique_ptr<testing_support::SettableClock> machine_;
  std::unique_ptr<LocalExchange> exchange_;
  KeysFile keys_;
  testing_support::ShiftedHost host_;
  std::unique_ptr<SbeClient> client_;
  CommandBuilder commands_;
};

TEST_F(SetClockTest, LogTimeAdvancesAfterTheClockIsSetBack) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const std::int64_t before_ns = TimeOfAnOrder();
  machine_->SetAhead(-600);
  ExpectTimeAdvances(before_ns);
  EXPECT_GT(AheadSeconds(), 500);
  EXPECT_LT(AheadSeconds(), 601);
  Connect();  // with a client whose clock is correct
  machine_->SetAhead(0);
  ExpectTimeAdvances(before_ns);
  EXPECT_LT(AheadSeconds(), 60);
}

TEST_F(SetClockTest, LogTimeAdvancesAfterTheClockIsSetBackWhileDown) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const std::int64_t before_ns = TimeOfAnOrder();
  for (const bool graceful : {true, false}) {
    if (graceful) {
      EXPECT_EQ(exchange_->Terminate().value_or(-1), 0);
    } else {
      exchange_->Kill();
    }
    // The exchange cannot know how long it was down, so the client must use the machine's time too.
    host_.ahead_seconds = graceful ? -600 : -1'200;
    machine_->SetAhead(host_.ahead_seconds);
    Start();
    ASSERT_FALSE(HasFatalFailure());
    ExpectTimeAdvances(before_ns);
    EXPECT_GT(AheadSeconds(), 500);
  }
}

TEST_F(SetClockTest, RequestsAreStillDeduplicatedAfterTheClockIsSetForward) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const auto order = Order();
  const std::vector<std::byte> kept(order.begin(), order.end());
  const std::int64_t before_ns = LogTimeOf(kept);
  SpotApi api(exchange_->http_address(), keys_.maker);
  ASSERT_EQ(api.OpenOrders("BTCUSDT")->size(), 1U);
  const RestRequest signed_before =
      api.Sign(RestMethod::kGet, "/api/v3/openOrders", RestParameters().Add("symbol", "BTCUSDT"));
  machine_->SetAhead(kHour);
  // The exchange cannot know which time is correct, so it serves clients with either time.
  EXPECT_EQ(api.rest().Send(signed_before, kClockTimeoutMs)->status, 200);
  EXPECT_EQ(api.OpenOrders("BTCUSDT")->size(), 1U);
  Connect();
  EXPECT_TRUE(client_->Send(kept).ok());
  EXPECT_TRUE(client_->Receive(kClockTimeoutMs));
  EXPECT_EQ(api.OpenOrders("BTCUSDT")->size(), 1U) << "the request was executed twice";
  const std::int64_t after_ns = TimeOfAnOrder();
  EXPECT_LT(after_ns - before_ns, kHour / 2 * kNsPerSecond);
  EXPECT_LT(AheadSeconds(), -1'800);
  ExpectTimeAdvances(after_ns);
}

// A machine without a clock battery: its clock is far behind until NTP sets it.
TEST_F(SetClockTest, ServesClientsWithCorrectClocksOnceTheClockIsCorrected) {
  machine_->SetAhead(-9'000 * kHour);
  auto exchange = LocalExchange::Start(machine_->executable(), data());
  ASSERT_TRUE(exchange) << exchange.error().message();
  exchange_ = std::move(*exchange);
  keys_ = ReadKeysFile(exchange_->keys_path()).value();
  EXPECT_FALSE(LogOn(*exchange_, keys_.maker));
  machine_->SetAhead(0);
  Connect();
  SpotApi api(exchange_->http_address(), keys_.maker);
  EXPECT_TRUE(api.OpenOrders("BTCUSDT"));
}

// The request was in flight when the exchange died, and is retried right after the restart.
TEST_F(SetClockTest, DeduplicationSurvivesARestartAfterTheClockIsCorrected) {
  machine_->SetAhead(-kHour);
  auto exchange = LocalExchange::Start(machine_->executable(), data());
  ASSERT_TRUE(exchange) << exchange.error().message();
  exchange_ = std::move(*exchange);
  keys_ = ReadKeysFile(exchange_->keys_path()).value();
  machine_->SetAhead(0);
  Connect();
  ASSERT_FALSE(HasFatalFailure());
  const auto order = Order();
  const std::vector<std::byte> kept(order.begin(), order.end());
  const std::int64_t before_ns = LogTimeOf(kept);
  EXPECT_LT(AheadSeconds(), -1'800);
  // The exchange checks a few times a second whether its clock was set, and records the change.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (!std::filesystem::exists(data() + "/clock")) {
    ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  exchange_->Kill();
  Start();
  ASSERT_FALSE(HasFatalFailure());
  EXPECT_TRUE(client_->Send(kept).ok());
  EXPECT_TRUE(client_->Receive(kClockTimeoutMs));
  SpotApi api(exchange_->http_address(), keys_.maker);
  EXPECT_EQ(api.OpenOrders("BTCUSDT")->size(), 1U) << "the request was executed twice";
  EXPECT_LT(TimeOfAnOrder() - before_ns, kHour / 2 * kNsPerSecond);
}

}  // namespace
}  // namespace lockstep::testing_system
