#include "node/exchange_process.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <future>

#include "base/exit_codes.h"
#include "base/os/data_directory.h"
#include "base/os/lost_pages.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "node/standby/standby_log.h"
#include "sequencer/directory_lock.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

class ExchangeProcessTest : public ::testing::Test {
 protected:
  ExchangeProcessTest() {
    config_.data_directory = data_.path();
    config_.http_address = config_.sbe_address = "127.0.0.1:0";
    config_.gateway_loops = 1;
    config_.journal.segment_bytes = 1 << 20;
    config_.event_stall_limit_ns = 60 * kNsPerSecond;
    config_.dev = true;
  }

  Status Restart() {
    process_.reset();
    LOCKSTEP_ASSIGN_OR_RETURN(process_, ExchangeProcess::Start(MakeStandaloneRole(config_)));
    return Status::Ok();
  }

  [[nodiscard]] std::string ReadyField(const std::string& name) const {
    const std::string line = process_->ReadyLine();
    const std::size_t begin = line.find(" " + name + "=") + name.size() + 2;
    return line.substr(begin, line.find(' ', begin) - begin);
  }

  [[nodiscard]] RestResponse Get(std::string_view path) const {
    return RestClient(ReadyField("http")).Send(MakePublicRequest(path)).value();
  }

  [[nodiscard]] std::string AsMaker(RestMethod method, std::string_view path,
                                    const RestParameters& parameters = {}) const {
    const Credentials key = ReadKeysFile(ReadyField("keys")).value().maker;
    const auto request =
        MakeSignedRequest(method, path, parameters, key, SystemClock().WallNs() / 1'000, 60'000);
    return RestClient(ReadyField("http")).SendWithRetries(request).value().body;
  }

  TemporaryDirectory data_;
  ExchangeConfig config_;
  std::unique_ptr<ExchangeProcess> process_;
};

TEST_F(ExchangeProcessTest, ServesAsSoonAsItHasStarted) {
  ASSERT_EQ(Restart().message(), "");
  EXPECT_THAT(process_->ReadyLine(), ::testing::StartsWith("ready http=127.0.0.1:"));
  EXPECT_EQ(Get("/healthz").status, 200U);
  EXPECT_THAT(Get("/api/v3/exchangeInfo").body, HasSubstr("BTCUSDT"));
  EXPECT_THAT(Get("/metrics").body, HasSubstr("lockstep_log_sync_seconds"));
  EXPECT_THAT(Get("/cluster/v1/status").body, HasSubstr(R"("phase":"serving","role":"leader")"));
  EXPECT_EQ(Get("/cluster/v1/backup").status, 404U);
}

TEST_F(ExchangeProcessTest, AnOrderSurvivesARestart) {
  ASSERT_EQ(Restart().message(), "");
  RestParameters order;
  order.Add("symbol", "BTCUSDT").Add("side", "BUY").Add("type", "LIMIT").Add("timeInForce", "GTC");
  order.Add("price", "100").Add("quantity", "1").Add("newClientOrderId", "survivor");
  ASSERT_THAT(AsMaker(RestMethod::kPost, "/api/v3/order", order), HasSubstr(R"("status":"NEW")"));
  process_->Watch();
  EXPECT_TRUE(process_->Stop());

  ASSERT_EQ(Restart().message(), "");
  EXPECT_THAT(AsMaker(RestMethod::kGet, "/api/v3/openOrders"), HasSubstr("survivor"));
}

TEST_F(ExchangeProcessTest, RefusesToStartWithoutItsLog) {
  ASSERT_EQ(Restart().message(), "");
  process_.reset();
  std::filesystem::remove_all(data_part::kJournal.In(data_.path()));
  EXPECT_THAT(Restart().message(), HasSubstr("is missing, although it existed"));
  config_.begin_anew = true;
  EXPECT_EQ(Restart().message(), "");
}

TEST_F(ExchangeProcessTest, HoldsItsDirectoryWhileItOpensTheStores) {
  ASSERT_EQ(Restart().message(), "");
  process_.reset();
  const auto is_held = [this](std::int64_t for_ns) {
    return !LockDataDirectory(data_.path(), SystemClock(), for_ns).has_value();
  };
  ASSERT_FALSE(is_held(0));

  // This stops the start at the audit log's repair.
  FileDescriptor writer = LockOutRepairs(data_part::kAuditLog.In(data_.path())).value();
  auto started = std::async(std::launch::async, [this] { return Restart(); });
  bool was_held = false;
  for (int tries = 0; tries < 3'000 && !was_held; ++tries) {
    started.wait_for(std::chrono::milliseconds(10));
    was_held = is_held(100 * kNsPerMs);
  }
  EXPECT_TRUE(was_held);
  writer = FileDescriptor();
  EXPECT_EQ(started.get().message(), "");
  EXPECT_TRUE(is_held(0));
}

TEST_F(ExchangeProcessTest, AFailedStartReleasesWhatItHasOpened) {
  ASSERT_EQ(Restart().message(), "");
  const TemporaryDirectory other_data;
  ExchangeConfig other = config_;
  other.data_directory = other_data.path();
  for (const auto address : {&ExchangeConfig::http_address, &ExchangeConfig::sbe_address}) {
    ExchangeConfig clashing = other;
    clashing.*address = ReadyField("http");
    EXPECT_FALSE(ExchangeProcess::Start(MakeStandaloneRole(clashing)).has_value());
  }
  EXPECT_TRUE(ExchangeProcess::Start(MakeStandaloneRole(other)).has_value());
}

TEST_F(ExchangeProcessTest, TheExitCodeTellsWrongSettingsFromWrongData) {
  config_.http_address = "127.0.0.1:99999";
  EXPECT_EQ(ExitCodeOf(Restart()), 2);
  std::filesystem::create_directories(StandbyLogDirectory(data_.path()));
  EXPECT_EQ(ExitCodeOf(Restart()), 1);
}

}  // namespace
}  // namespace lockstep
