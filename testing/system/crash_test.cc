// Repeatedly kills an exchange (kill -9) under load at random moments, keeping the data directory.
// After each restart:
// - Every acknowledged order, fill and balance in the clients' own ledgers must exist exactly once.
// - A request retried with the same id must execute only once.
// - The state digest must match a fresh replay of the log.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "apps/bots/tape_market.h"
#include "testing/system/crash_trader.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

// With the default settings, restarts replay the whole log. With a snapshot for every MiB, they
// start from snapshots that were taken under load and interrupted by kills, and old segments are
// removed.
struct Restart {
  const char* name;
  const char* settings;
  bool takes_snapshots;
};

class CrashTest : public SystemTest, public ::testing::WithParamInterface<Restart> {
 protected:
  [[nodiscard]] std::vector<std::string> Options() const {
    const std::string path = directory() + "/exchange.toml";
    std::ofstream(path) << GetParam().settings;
    return {"--config", path};
  }

  // Ensures that every restart has a snapshot to start from.
  void TradeUntilSnapshot(const LocalExchange& exchange, CrashTrader& maker,
                          CrashTrader& taker) const {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(120);
    maker.Reconnect(exchange.sbe_address());
    taker.Reconnect(exchange.sbe_address());
    while (std::filesystem::is_empty(data() + "/snapshots")) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline) << "no snapshot was taken";
      ASSERT_TRUE(maker.Trade() && taker.Trade());
    }
    // Each round starts with retried requests, which must cause no events. So the other trader must
    // have no orders in flight.
    maker.Settle();
    taker.Settle();
  }

  // The result of `lockstep inspect digest` for a copy of the files after the crash.
  [[nodiscard]] std::string DigestOfCopy() const {
    const std::string copy = directory() + "/copy";
    std::filesystem::remove_all(copy);
    std::filesystem::copy(data(), copy, std::filesystem::copy_options::recursive);
    const Finished finished = RunLockstep({"inspect", "digest", copy});
    EXPECT_EQ(finished.exit_code, 0) << finished.output;
    return finished.output;
  }
};

std::string Hex(std::uint64_t digest) { return fmt::format("{:016x}", digest); }

int Rounds() {
  const char* set = std::getenv("LOCKSTEP_CRASH_ROUNDS");
  return set != nullptr ? std::stoi(set) : 10;
}

// Both traders must record the same quantity for each trade between them.
void CompareFills(const AccountLedger& one, const AccountLedger& other) {
  for (const auto& [name, quantity] : one.fills()) {
    const auto found = other.fills().lower_bound({name.first, 0});
    if (found != other.fills().end() && found->first.first == name.first) {
      ASSERT_EQ(found->second, quantity) << "trade " << name.first;
    }
  }
}

TEST_P(CrashTest, NothingAcknowledgedIsLostOrDuplicated) {
  const std::vector<std::string> options = Options();
  const std::uint64_t seed = std::random_device{}();
  SCOPED_TRACE("seed " + std::to_string(seed));
  std::mt19937_64 random(seed);
  auto exchange = StartExchange(options);
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  CrashTrader maker(keys->maker, random());
  CrashTrader taker(keys->taker, random());
  if (GetParam().takes_snapshots) {
    TradeUntilSnapshot(*exchange, maker, taker);
    ASSERT_EQ(maker.fault() + taker.fault(), "");
  }
  const int rounds = Rounds();
  for (int round = 0; round < rounds; ++round) {
    SCOPED_TRACE("round " + std::to_string(round));
    for (CrashTrader* trader : {&maker, &taker}) {
      trader->Reconnect(exchange->sbe_address());
      ASSERT_EQ(trader->fault(), "");
    }
    const auto uptime = std::chrono::milliseconds(20 + random() % 400);
    std::thread killer([&exchange, uptime] {
      // The moment is random on purpose.
      std::this_thread::sleep_for(uptime);
      exchange->Kill();
    });
    bool maker_connected = true;
    bool taker_connected = true;
    while (maker_connected || taker_connected) {
      maker_connected = maker_connected && maker.Trade();
      taker_connected = taker_connected && taker.Trade();
    }
    killer.join();
    ASSERT_EQ(maker.fault(), "");
    ASSERT_EQ(taker.fault(), "");

    const std::string digest = DigestOfCopy();
    exchange = StartExchange(options);
    ASSERT_NE(exchange, nullptr);
    auto admin = LogOn(*exchange, keys->admin);
    ASSERT_TRUE(admin);
    CommandBuilder commands;
    const auto state = QueryReferenceData(**admin, commands);
    ASSERT_TRUE(state);
    EXPECT_NE(digest.find(Hex(state->digest)), std::string::npos)
        << "restarted: " << Hex(state->digest) << ", fresh replay: " << digest;

    for (CrashTrader* trader : {&maker, &taker}) {
      trader->Reconnect(exchange->sbe_address());
      ASSERT_EQ(trader->fault(), "");
    }
    for (CrashTrader* trader : {&maker, &taker}) {
      trader->CompareHistory();
      trader->CompareWithExchange();
      ASSERT_EQ(trader->fault(), "");
    }
    CompareFills(maker.ledger(), taker.ledger());
  }
  fmt::print(
      "{} kills, {} acknowledged commands, {} fills, {} requests retried of which {} had been "
      "executed\n",
      rounds, maker.acknowledged() + taker.acknowledged(),
      maker.ledger().fill_count() + taker.ledger().fill_count(),
      maker.repeated() + taker.repeated(),
      maker.repeated_executed_before() + taker.repeated_executed_before());
  EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
}

INSTANTIATE_TEST_SUITE_P(
    Restarts, CrashTest,
    ::testing::Values(Restart{"FromTheLog", "", false},
                      Restart{"FromSnapshots",
                              "[journal]\nsegment_mib = 1\n[snapshot]\nlog_mib = 1\n", true}),
    [](const auto& restart) { return std::string(restart.param.name); });

}  // namespace
}  // namespace lockstep::testing_system
