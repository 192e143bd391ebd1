// Replays recorded order flow through the real gateway.

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "apps/bots/tape_market.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/support/shared_file.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class ReplaySystemTest : public SystemTest {
 protected:
  // Replays the first rows of a tape into a new exchange and returns the report.
  rapidjson::Document ReplayFresh(const std::string& format, const std::string& tape,
                                  const std::string& name) {
    auto exchange = LocalExchange::Start(Executable(), directory() + "/" + name);
    EXPECT_TRUE(exchange);
    if (!exchange) {
      return {};
    }
    rapidjson::Document report = Replay(**exchange, format, tape);
    EXPECT_EQ((*exchange)->Terminate().value_or(-1), 0);
    return report;
  }

  rapidjson::Document Replay(const LocalExchange& exchange, const std::string& format,
                             const std::string& tape) {
    const std::string path = directory() + "/report.json";
    const Finished finished =
        RunLockstep({"replay", "--format", format, "--sbe", exchange.sbe_address(), "--keys",
                     exchange.keys_path(), "--rows", "10000", "--report", path, tape});
    EXPECT_EQ(finished.exit_code, 0) << finished.output;
    std::ifstream file(path);
    const std::string text((std::istreambuf_iterator<char>(file)),
                           std::istreambuf_iterator<char>());
    rapidjson::Document report;
    report.Parse(text.c_str());
    EXPECT_FALSE(report.HasParseError()) << text;
    return report;
  }
};

TEST_F(ReplaySystemTest, LobsterFlowMatchesTheVenuesMakersAndIsDeterministic) {
  const std::string tape = SharedFile("data/lobster_flow/GOOG_2012-06-21_flow_L10.csv.gz");
  if (tape.empty()) {
    GTEST_SKIP() << "the recorded data is missing: put it at ../shared/data or set "
                    "LOCKSTEP_SHARED_DIR";
  }
  const auto first = ReplayFresh("lobster-flow", tape, "first");
  ASSERT_TRUE(first.IsObject());
  EXPECT_EQ(first["rows"].GetUint64(), 10'000U);
  EXPECT_EQ(first["unexpected_rejects"].GetUint64(), 0U);
  EXPECT_EQ(first["known"].GetUint64(), 182U);
  EXPECT_EQ(first["known_match"].GetUint64(), 182U);
  EXPECT_EQ(first["queued"].GetUint64(), 40U);
  EXPECT_EQ(first["queued_match"].GetUint64(), 40U);
  const auto second = ReplayFresh("lobster-flow", tape, "second");
  ASSERT_TRUE(second.IsObject());
  EXPECT_STREQ(first["digest"].GetString(), second["digest"].GetString());
  EXPECT_STRNE(first["digest"].GetString(), "0000000000000000");
}

TEST_F(ReplaySystemTest, BitstampEventsCauseNoUnexpectedRejects) {
  const std::string tape = SharedFile("data/bitstamp_l3/btcusd_2015-05-01_orders.csv.gz");
  if (tape.empty()) {
    GTEST_SKIP() << "the recorded data is missing: put it at ../shared/data or set "
                    "LOCKSTEP_SHARED_DIR";
  }
  const auto first = ReplayFresh("bitstamp-l3", tape, "first");
  ASSERT_TRUE(first.IsObject());
  EXPECT_EQ(first["unexpected_rejects"].GetUint64(), 0U);
  EXPECT_GT(first["trades"].GetUint64(), 0U);
  const auto second = ReplayFresh("bitstamp-l3", tape, "second");
  ASSERT_TRUE(second.IsObject());
  EXPECT_STREQ(first["digest"].GetString(), second["digest"].GetString());
}

// At the end of this tape, some orders rest and some have traded.
constexpr const char* kDay =
    "1000,A,1,B,1000000,50,0\n"
    "2000,A,2,S,1010000,30,0\n"
    "3000,A,3,B,1000000,20,0\n"
    "4000,X,1,B,1000000,10,0\n"
    "5000,X,2,S,1010000,30,0\n"
    "6000,A,4,S,1020000,70,0\n"
    "7000,R,3,B,1000000,5,0\n"
    "8000,A,5,B,990000,40,0\n"
    "9000,D,5,B,990000,40,0\n";

TEST_F(ReplaySystemTest, RepeatedRunsInOneMarketGiveTheSameResult) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string tape = directory() + "/DAY_1.csv";
  std::ofstream(tape) << kDay;
  for (int run = 0; run < 3; ++run) {
    const auto report = Replay(*exchange, "lobster-flow", tape);
    ASSERT_TRUE(report.IsObject());
    EXPECT_EQ(report["rows"].GetUint64(), 9U);
    EXPECT_EQ(report["trades"].GetUint64(), 2U) << run;
    EXPECT_EQ(report["known_match"].GetUint64(), 2U) << run;
    EXPECT_EQ(report["unexpected_rejects"].GetUint64(), 0U) << run;
  }
  // For this replay, the orders left by earlier runs belong to another account.
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  const std::string others = directory() + "/others.json";
  std::ofstream(others) << KeysFileText(
      {.maker = keys->taker, .taker = keys->taker, .admin = keys->admin});
  const auto run_as_others = [&](const std::vector<std::string>& more) {
    std::vector<std::string> arguments = {
        "replay", "--format", "lobster-flow", "--sbe", exchange->sbe_address(), "--keys",
        others,   tape};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return RunLockstep(arguments);
  };
  const Finished refused = run_as_others({});
  EXPECT_NE(refused.exit_code, 0);
  EXPECT_NE(refused.output.find("other accounts have open orders in DAYUSD"), std::string::npos)
      << refused.output;
}

TEST_F(ReplaySystemTest, ManyTapesShareOneQuoteAsset) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string tape = directory() + "/DAY_1.csv";
  std::ofstream(tape) << kDay;
  // More than twice the number of one-billion deposits that the maximum balance can hold.
  constexpr int kMarkets = 25;
  for (int market = 0; market < kMarkets; ++market) {
    const Finished finished = RunLockstep({"replay", "--format", "lobster-flow", "--sbe",
                                           exchange->sbe_address(), "--keys", exchange->keys_path(),
                                           "--symbol", "M" + std::to_string(market) + "USD", tape});
    ASSERT_EQ(finished.exit_code, 0) << market << ": " << finished.output;
  }
}

TEST_F(ReplaySystemTest, DamagedTapeIsRejectedBeforeTheFirstOrder) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string tape = directory() + "/DAY_1.csv";
  std::ofstream(tape) << kDay << "10000,D,77,B,990000,40,0\n";
  const Finished finished =
      RunLockstep({"replay", "--format", "lobster-flow", "--sbe", exchange->sbe_address(), "--keys",
                   exchange->keys_path(), tape});
  EXPECT_EQ(finished.exit_code, 1);
  EXPECT_NE(finished.output.find("DAY_1.csv:10: order 77 is not open"), std::string::npos)
      << finished.output;
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  auto client = SbeClient::Connect(exchange->sbe_address());
  ASSERT_TRUE(client);
  ASSERT_TRUE((*client)->Logon(keys->admin));
  CommandBuilder commands;
  const auto listings = QueryReferenceData(**client, commands);
  ASSERT_TRUE(listings);
  EXPECT_FALSE(listings->symbols.contains("DAYUSD"));
}

TEST_F(ReplaySystemTest, MalformedTapeIsReportedWithItsLineNumber) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string tape = directory() + "/tape.csv";
  std::ofstream(tape) << "1,A,1,B,100,5,0\nnonsense\n";
  const Finished finished =
      RunLockstep({"replay", "--format", "lobster-flow", "--sbe", exchange->sbe_address(), "--keys",
                   exchange->keys_path(), tape});
  EXPECT_EQ(finished.exit_code, 1);
  EXPECT_NE(finished.output.find("tape.csv:2:"), std::string::npos) << finished.output;
}

TEST_F(ReplaySystemTest, BotsMakeTheMarketMove) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const Finished finished = RunLockstep({"bots", "--http", exchange->http_address(), "--keys",
                                         exchange->keys_path(), "--seconds", "3"});
  EXPECT_EQ(finished.exit_code, 0) << finished.output;
  EXPECT_NE(finished.output.find(" trades"), std::string::npos) << finished.output;
  EXPECT_EQ(finished.output.find(" 0 trades"), std::string::npos) << finished.output;
}

}  // namespace
}  // namespace lockstep::testing_system
