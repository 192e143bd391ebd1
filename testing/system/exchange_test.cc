// The process lifecycle: startup, health, keys, settings, idling and shutdown.

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <span>
#include <sstream>
#include <string>
#include <thread>

#include "apps/bots/tape_market.h"
#include "base/os/text_file.h"
#include "client/command_builder.h"
#include "client/rest/spot_api.h"
#include "client/wire.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "protocol/rules.h"
#include "testing/support/directories.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kTimeoutMs = 10'000;

class ExchangeTest : public SystemTest {};

// A limit order far below the market.
std::span<const std::byte> RestingOrder(CommandBuilder& commands) {
  return commands.NewOrder(
      {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 5'000'000, .quantity_lots = 1'000});
}

// CPU time that the process has used, in seconds.
[[maybe_unused]] double CpuSeconds(pid_t pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/stat");
  std::string text((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  std::istringstream rest(text.substr(text.rfind(')') + 2));
  std::string skipped;
  for (int field = 3; field < 14; ++field) {
    rest >> skipped;
  }
  double user = 0;
  double system = 0;
  rest >> user >> system;
  return (user + system) / static_cast<double>(sysconf(_SC_CLK_TCK));
}

TEST_F(ExchangeTest, IsReadyHealthyAndExitsWithZeroOnSigterm) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  EXPECT_TRUE(exchange->ready_line().starts_with("ready"));
  EXPECT_EQ(HttpGet(exchange->http_address(), "/healthz").status, 200);
  const HttpResponse metrics = HttpGet(exchange->http_address(), "/metrics");
  EXPECT_EQ(metrics.status, 200);
  EXPECT_NE(metrics.body.find("lockstep_log_committed_position"), std::string::npos);
  EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
}

// Each gateway reads the events independently, and the binary gateway may be ahead.
TEST_F(ExchangeTest, BinaryOrderIsVisibleInTheNextHttpResponse) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  const auto client = LogOn(*exchange, keys->maker);
  ASSERT_TRUE(client) << client.error().message();
  SpotApi api(exchange->http_address(), keys->maker);
  CommandBuilder commands;
  for (std::size_t count = 1; count <= 200; ++count) {
    ASSERT_TRUE((*client)->Send(RestingOrder(commands)).ok());
    ASSERT_TRUE((*client)->Receive(kTimeoutMs));
    const auto open = api.OpenOrders("BTCUSDT");
    ASSERT_TRUE(open) << open.error().message();
    ASSERT_EQ(open->size(), count);
  }
}

TEST_F(ExchangeTest, DevKeysAreOwnerOnlyAndSurviveRestarts) {
  auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  struct stat info{};
  ASSERT_EQ(stat(exchange->keys_path().c_str(), &info), 0);
  EXPECT_EQ(info.st_mode & 0777U, 0600U);
  const auto before = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(before);
  ASSERT_EQ(exchange->Terminate().value_or(-1), 0);

  exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const auto after = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(after);
  EXPECT_EQ(before->maker.api_key, after->maker.api_key);
  EXPECT_EQ(before->admin.api_secret, after->admin.api_secret);
  EXPECT_TRUE(LogOn(*exchange, after->taker));
}

TEST_F(ExchangeTest, DevMarketsAndBalancesAreCreatedOnlyOnce) {
  for (int start = 0; start < 2; ++start) {
    const auto exchange = StartExchange();
    ASSERT_NE(exchange, nullptr);
    const auto keys = ReadKeysFile(exchange->keys_path());
    ASSERT_TRUE(keys);
    auto client = LogOn(*exchange, keys->maker);
    ASSERT_TRUE(client) << client.error().message();
    CommandBuilder commands;
    const auto reference = QueryReferenceData(**client, commands);
    ASSERT_TRUE(reference);
    ASSERT_TRUE(reference->symbols.contains("BTCUSDT"));
    ASSERT_TRUE(reference->symbols.contains("ETHUSDT"));
    EXPECT_EQ(reference->symbols.at("BTCUSDT").quantity_scale, 5);
    EXPECT_EQ(reference->symbols.at("ETHUSDT").quantity_scale, 4);

    ASSERT_TRUE((*client)->Send(commands.Query(QueryKind::kBalances)).ok());
    std::map<std::uint32_t, std::int64_t> balances;
    for (;;) {
      const auto message = (*client)->Receive(kTimeoutMs);
      ASSERT_TRUE(message) << message.error().message();
      if (auto row = As<sbe::BalanceRow>(*message)) {
        balances[row->asset()] = row->free();
      } else if (As<sbe::QueryEnd>(*message)) {
        break;
      }
    }
    EXPECT_EQ(balances[reference->assets.at("USDT").asset], 100'000'000'000'000);
    EXPECT_EQ(balances[reference->assets.at("BTC").asset], 100'000'000'000);
    EXPECT_EQ(balances[reference->assets.at("ETH").asset], 1'000'000'000'000);
  }
}

TEST_F(ExchangeTest, ActivatesTheNewestRulesOnFirstStart) {
  for (int start = 0; start < 2; ++start) {
    const auto exchange = StartExchange();
    ASSERT_NE(exchange, nullptr);
    EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
  }
  const std::string log = RunLockstep({"inspect", "log", data()}).output;
  const std::string rules = "activate_rules rules=" + std::to_string(kNewestRules);
  EXPECT_NE(log.find(rules), std::string::npos) << log;
  EXPECT_EQ(log.find(rules), log.rfind(rules));
}

TEST_F(ExchangeTest, RepliesCarryTimestamps) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  auto client = LogOn(*exchange, keys->maker);
  ASSERT_TRUE(client);
  CommandBuilder commands;
  ASSERT_TRUE((*client)->Send(RestingOrder(commands)).ok());
  const auto message = (*client)->Receive(kTimeoutMs);
  ASSERT_TRUE(message) << message.error().message();
  auto report = As<sbe::ExecutionReport>(*message);
  ASSERT_TRUE(report);
  EXPECT_EQ(report->execType(), sbe::ExecType::NEW);
  const std::int64_t received_ns = report->reply().receivedNs();
  const std::int64_t sequenced_ns = report->header().timestampNs();
  const std::int64_t matched_ns = report->reply().matchedNs();
  EXPECT_GT(received_ns, 0);
  EXPECT_LE(received_ns, sequenced_ns);
  EXPECT_LE(sequenced_ns, matched_ns);
  EXPECT_LE(matched_ns, report->reply().sentNs());
}

// CPU time under a sanitizer is not representative.
#if !defined(LOCKSTEP_SANITIZE_ADDRESS)
TEST_F(ExchangeTest, IdlesBelowFivePercentOfACore) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  const auto client = LogOn(*exchange, keys->maker);
  ASSERT_TRUE(client);
  // The test measures an interval, so there is no event to wait for.
  std::this_thread::sleep_for(std::chrono::milliseconds(500));
  const double before = CpuSeconds(exchange->pid());
  std::this_thread::sleep_for(std::chrono::seconds(4));
  const double used = CpuSeconds(exchange->pid()) - before;
  RecordProperty("idle_per_cent_of_a_core", std::to_string(used / 4 * 100));
  EXPECT_LT(used / 4, 0.05);
}
#endif

TEST_F(ExchangeTest, RejectsUnknownAndInvalidSettings) {
  const std::string config = directory() + "/exchange.toml";
  std::ofstream(config) << "[journal]\nsinc = \"always\"\n";
  const Finished finished = RunLockstep({"exchange", "--data", data(), "--config", config});
  EXPECT_EQ(finished.exit_code, 2);
  EXPECT_NE(finished.output.find("journal.sinc"), std::string::npos) << finished.output;

  std::ofstream(config) << "[journal]\nsync = \"sometimes\"\n";
  const Finished wrong = RunLockstep({"exchange", "--data", data(), "--config", config});
  EXPECT_EQ(wrong.exit_code, 2);
  EXPECT_NE(wrong.output.find("\"always\", \"interval\" or \"none\""), std::string::npos);

  std::ofstream(config) << "[exchange]\ntrusted_proxies = \"10.0.0.1,everybody\"\n";
  const Finished trusting = RunLockstep({"exchange", "--data", data(), "--config", config});
  EXPECT_EQ(trusting.exit_code, 2);
  EXPECT_NE(trusting.output.find("exchange.trusted_proxies must be"), std::string::npos);
  EXPECT_NE(trusting.output.find("'everybody' is not an IPv4"), std::string::npos)
      << trusting.output;
  const Finished by_option =
      RunLockstep({"exchange", "--data", data(), "--trusted-proxies", "everybody"});
  EXPECT_NE(by_option.exit_code, 0);
  EXPECT_NE(by_option.output.find("'everybody' is not an IPv4"), std::string::npos);

  std::ofstream(config) << "[exchange]\nallowed_origins = \"https://a.example,b.example\"\n";
  const Finished pages = RunLockstep({"exchange", "--data", data(), "--config", config});
  EXPECT_EQ(pages.exit_code, 2);
  EXPECT_NE(pages.output.find("exchange.allowed_origins must be"), std::string::npos);
  EXPECT_NE(pages.output.find("'b.example' is not an origin"), std::string::npos) << pages.output;
  const Finished pages_by_option =
      RunLockstep({"exchange", "--data", data(), "--allowed-origins", "b.example"});
  EXPECT_NE(pages_by_option.exit_code, 0);
  EXPECT_NE(pages_by_option.output.find("'b.example' is not an origin"), std::string::npos);
}

TEST_F(ExchangeTest, AcceptsTheExampleSettingsFile) {
  const auto exchange =
      StartExchange({"--config", testing_support::SourceDirectory() + "/deploy/exchange.toml"});
  ASSERT_NE(exchange, nullptr);
  EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
}

TEST_F(ExchangeTest, ReadsTheDataDirectoryFromTheSettings) {
  const std::string config = directory() + "/exchange.toml";
  std::ofstream(config) << "[exchange]\nlisten = \"127.0.0.1:0\"\nsbe = \"127.0.0.1:0\"\ndata = \""
                        << data() << "\"\n";
  const auto exchange = LocalExchange::Launch(Executable(), {"exchange", "--config", config});
  ASSERT_TRUE(exchange) << exchange.error().message();
  EXPECT_NE((*exchange)->ready_line().find("data=" + data()), std::string::npos);

  const Finished nowhere = RunLockstep({"exchange"});
  EXPECT_EQ(nowhere.exit_code, 2);
  EXPECT_NE(nowhere.output.find("no data directory"), std::string::npos) << nowhere.output;
}

TEST_F(ExchangeTest, WarnsWhenThereAreNoKeys) {
  const auto other = StartExchange();
  ASSERT_NE(other, nullptr);
  // The first exchange holds the address, so these processes exit on their own.
  const std::vector<std::string> keyless = {"exchange", "--data", directory() + "/keyless",
                                            "--listen", other->http_address()};
  const Finished finished = RunLockstep(keyless);
  EXPECT_EQ(finished.exit_code, 1) << finished.output;
  EXPECT_NE(finished.output.find("no user or operator can log on"), std::string::npos)
      << finished.output;

  std::vector<std::string> with_users = keyless;
  with_users.emplace_back("--auth");
  EXPECT_EQ(RunLockstep(with_users).output.find("no user or operator can log on"),
            std::string::npos);
}

TEST_F(ExchangeTest, NamesAnUnknownSubcommand) {
  const Finished command = RunLockstep({"exhange", "--data", data()});
  EXPECT_EQ(command.exit_code, 2);
  EXPECT_NE(command.output.find("'exhange'"), std::string::npos) << command.output;
  const Finished within = RunLockstep({"admin", "hold"});
  EXPECT_EQ(within.exit_code, 2);
  EXPECT_NE(within.output.find("'hold'"), std::string::npos) << within.output;
}

TEST_F(ExchangeTest, SecondProcessCannotUseTheSameDirectory) {
  const auto first = StartExchange();
  ASSERT_NE(first, nullptr);
  const std::string audit_log = data() + "/audit.log";
  const std::string half_written_line = R"({"n":)";
  std::ofstream(audit_log, std::ios::app) << half_written_line;
  const Finished second = RunLockstep(
      {"exchange", "--data", data(), "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0", "--dev"});
  EXPECT_EQ(second.exit_code, 1) << second.output;
  EXPECT_TRUE(ReadWholeTextFile(audit_log).value().ends_with(half_written_line));
  EXPECT_EQ(HttpGet(first->http_address(), "/healthz").status, 200);
}

}  // namespace
}  // namespace lockstep::testing_system
