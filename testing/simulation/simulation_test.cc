// Simulation runs from many seeds, and planted faults that the simulation must detect.
//
// LOCKSTEP_SEED=17 runs one seed and prints its events; LOCKSTEP_SEEDS=5000 runs that many random
// seeds instead of the fixed ones.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <random>
#include <string>

#include "base/time_units.h"
#include "testing/simulation/simulation_run.h"

namespace lockstep::simulation {
namespace {

using Clock = std::chrono::steady_clock;

// Seeds 1 to kFixedSeeds always run. A sanitizer makes a run fifty times slower.
#if defined(LOCKSTEP_SANITIZE_ADDRESS)
constexpr std::uint64_t kFixedSeeds = 16;
#else
constexpr std::uint64_t kFixedSeeds = 128;
#endif

std::string HowToRepeat(std::uint64_t seed) {
  return "repeat: LOCKSTEP_SEED=" + std::to_string(seed) +
         " build/release/simulation_test --gtest_filter=Simulation." +
         ::testing::UnitTest::GetInstance()->current_test_info()->name() + "\n";
}

// The command that reproduces the run, printed even if an assertion aborts the process.
std::string& CommandAtAbort() {
  static std::string command;
  return command;
}

void PrintCommand(int /*signal*/) {
  const std::string& command = CommandAtAbort();
  static_cast<void>(!write(STDERR_FILENO, command.data(), command.size()));
}

SimulationReport RunSimulation(const SimulationOptions& options) {
  CommandAtAbort() = HowToRepeat(options.seed);
  static_cast<void>(std::signal(SIGABRT, PrintCommand));
  SimulationRun run(options);
  return run.Run();
}

std::uint64_t NumberFrom(const char* variable, std::uint64_t otherwise) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

// Most runs are short, which covers more startups and recoveries.
SimulationOptions OptionsForSeed(std::uint64_t seed) {
  SimulationOptions options = {.seed = seed,
                               .duration_ns = 4 * kNsPerSecond,
                               .clusters = 1 + static_cast<std::int32_t>(seed % 2)};
  switch (seed / 2 % 8) {
    case 0:
      options.duration_ns = 20 * kNsPerSecond;
      break;
    case 1:
      options.clusters = 1;
      options.duration_ns = 900 * kNsPerSecond;
      options.pace = kQuiet;
      break;
    case 2:
      // A contract needs a few seconds to get a live index.
      options.duration_ns = 20 * kNsPerSecond;
      options.has_contract = true;
      break;
    case 3:
      options.duration_ns = 10 * kNsPerSecond;
      options.loses_disks = true;
      options.has_custody = true;
      break;
    case 4:
      options.duration_ns = 10 * kNsPerSecond;
      options.has_custody = true;
      break;
    default:
      break;
  }
  return options;
}

struct Seeds {
  std::uint64_t first;
  std::uint64_t count;
  bool prints_events = false;
};

// The seeds from 1 to `fixed`, unless the environment asks for others.
Seeds ChosenSeeds(std::uint64_t fixed) {
  if (const std::uint64_t one = NumberFrom("LOCKSTEP_SEED", 0); one != 0) {
    return {one, 1, true};
  }
  const std::uint64_t count = NumberFrom("LOCKSTEP_SEEDS", 0);
  return count == 0 ? Seeds{1, fixed} : Seeds{std::uint64_t{1} + std::random_device()(), count};
}

TEST(Simulation, RandomRuns) {
  const auto [first, wanted, prints_events] = ChosenSeeds(kFixedSeeds);
  SimulationReport all;
  const auto began = Clock::now();
  std::uint64_t count = 0;
  for (; count < wanted; ++count) {
    const std::uint64_t seed = first + count;
    SimulationOptions options = OptionsForSeed(seed);
    options.prints_events = prints_events;
    const SimulationReport report = RunSimulation(options);
    ASSERT_EQ(report.fault, "") << "at " << static_cast<double>(report.ended_ns) / 1e9 << " s\n"
                                << HowToRepeat(seed);
    all.ended_ns += report.ended_ns;
    all.commands += report.commands;
    all.trades += report.trades;
    all.transfers += report.transfers;
    all.migrations += report.migrations;
    all.liquidations += report.liquidations;
    all.deleveragings += report.deleveragings;
    all.haircuts += report.haircuts;
    all.restrictions += report.restrictions;
    all.payouts += report.payouts;
    all.responses += report.responses;
    all.repeated += report.repeated;
    all.sent_again += report.sent_again;
    all.crashes += report.crashes;
    all.events += report.events;
  }
  const double virtual_s = static_cast<double>(all.ended_ns) / 1e9;
  const double real_s = std::chrono::duration<double>(Clock::now() - began).count();
  std::printf(
      "seeds %lu to %lu: %.0f simulated seconds in %.1f s, %lu events, %lu commands, %lu trades, "
      "%lu transfers, %lu migrations, %lu responses, %lu requests resent, %lu repeated, "
      "%lu crashes, %lu liquidations, %lu deleveragings, %lu haircuts, %lu restrictions, %lu "
      "withdrawals paid\n",
      first, first + count - 1, virtual_s, real_s, all.events, all.commands, all.trades,
      all.transfers, all.migrations, all.responses, all.sent_again, all.repeated, all.crashes,
      all.liquidations, all.deleveragings, all.haircuts, all.restrictions, all.payouts);
  EXPECT_GT(all.trades, 10 * count);
  EXPECT_GT(all.responses, 0U);
  EXPECT_TRUE(count < 16 || (all.payouts > 0 && all.restrictions > 0));
}

// One seed for each kind of run, for the quick tier of tests. RandomRuns has none of these seeds.
TEST(Simulation, EachKindOfRunOnce) {
  for (std::uint64_t seed = 144; seed < 154; ++seed) {
    const SimulationReport report = RunSimulation(OptionsForSeed(seed));
    ASSERT_EQ(report.fault, "") << HowToRepeat(seed);
    EXPECT_GT(report.responses, 0U);
  }
}

SimulationOptions FixOptionsForSeed(std::uint64_t seed) {
  SimulationOptions options = {.seed = seed, .has_fix = true};
  switch (seed % 8) {
    case 0:
    case 4:
      options.duration_ns = 2 * kOutageNs;
      options.pace = kQuiet;
      options.outage = seed % 8 == 0 ? Outage::kOfFixClients : Outage::kOfAllNodes;
      break;
    case 1:
    case 5:
      options.has_contract = true;
      break;
    case 2:
      options.clusters = 2;
      break;
    case 3:
      options.loses_disks = true;
      options.has_custody = true;
      break;
    default:
      break;
  }
  return options;
}

TEST(Simulation, FixSessionsLoseNothing) {
  const Seeds seeds = ChosenSeeds(kFixedSeeds / 8);
  FixTotals all;
  std::uint64_t leader_crashes = 0;
  for (std::uint64_t seed = seeds.first; seed < seeds.first + seeds.count; ++seed) {
    SimulationOptions options = FixOptionsForSeed(seed);
    options.prints_events = seeds.prints_events;
    const SimulationReport report = RunSimulation(options);
    EXPECT_EQ(report.fault, "") << "at " << report.ended_ns / kNsPerMs << " ms\n"
                                << HowToRepeat(seed);
    all.Add(report.fix);
    leader_crashes += report.leader_crashes;
  }
  std::printf(
      "%lu leader crashes, %lu logons, %lu requests (%lu stale), %lu messages, %lu fills resent, "
      "%lu forced fills\n",
      leader_crashes, all.logons, all.requests, all.stale_requests, all.messages, all.resent_fills,
      all.forced_fills);
  if (seeds.count >= 16) {
    EXPECT_GE(leader_crashes, 100U);
    EXPECT_GT(all.stale_requests, 0U);
    EXPECT_GT(all.resent_fills, 0U);
    EXPECT_GT(all.forced_fills, 0U);
  }
}

// That entry produces more than half a megabyte of events.
TEST(Simulation, AnAuctionEndsWithAThousandTrades) {
  EXPECT_EQ(RunSimulation(OptionsForSeed(1'604'370'338)).fault, "");
}

// Only a run this long collects enough samples for a funding.
TEST(Simulation, AContractRunsThroughAFunding) {
  const std::uint64_t seed = NumberFrom("LOCKSTEP_SEED", 1);
  const SimulationReport report = RunSimulation(
      {.seed = seed, .duration_ns = 3'700 * kNsPerSecond, .pace = kQuiet, .has_contract = true});
  EXPECT_EQ(report.fault, "");
  EXPECT_GT(report.fundings, 0U);
  EXPECT_GT(report.liquidations, 0U);
  EXPECT_GT(report.deleveragings, 0U);
}

TEST(Simulation, ASeedIsDeterministic) {
  const SimulationOptions options = {.seed = 4'711,
                                     .duration_ns = 5'000'000'000,
                                     .clusters = 2,
                                     .has_custody = true,
                                     .has_fix = true};
  const SimulationReport first = RunSimulation(options);
  const SimulationReport second = RunSimulation(options);
  EXPECT_EQ(first.hash, second.hash);
  EXPECT_EQ(first.events, second.events);
  EXPECT_EQ(first.ended_ns, second.ended_ns);
}

// Returns the first violation that the simulation finds with this planted fault.
std::string FaultFoundWith(Planted planted, std::int32_t clusters = 1) {
  constexpr std::uint64_t kSeeds = 100;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    if (const SimulationReport report =
            RunSimulation({.seed = seed,
                           .clusters = clusters,
                           .has_custody = planted >= Planted::kSharesClaimant,
                           .has_fix = planted == Planted::kSkipsResentFills ||
                                      planted == Planted::kCountsNoOrders,
                           .loses_disks = planted == Planted::kTrustsEmptyDisk,
                           .planted = planted});
        !report.fault.empty()) {
      return "seed " + std::to_string(seed) + ": " + report.fault;
    }
  }
  return {};
}

TEST(Simulation, FindsThatRequestsAreForgotten) {
  EXPECT_THAT(FaultFoundWith(Planted::kForgetsRequests), ::testing::HasSubstr("executed twice"));
}

TEST(Simulation, FindsResponsesBeforeTheCommit) {
  EXPECT_NE(FaultFoundWith(Planted::kRespondsBeforeCommit), "");
}

TEST(Simulation, FindsAStaleRead) {
  EXPECT_THAT(FaultFoundWith(Planted::kSkipsReadIndex),
              ::testing::HasSubstr("had been reported before"));
}

TEST(Simulation, FindsAReplicaThatForgetsAnOrder) {
  EXPECT_THAT(FaultFoundWith(Planted::kForgetsAnOrder),
              ::testing::HasSubstr("has a different entry"));
}

TEST(Simulation, FindsThatFundsAreInTwoClusters) {
  EXPECT_THAT(FaultFoundWith(Planted::kReturnsCredited, 2),
              ::testing::HasSubstr("which reported RETURNED"));
}

TEST(Simulation, FindsThatTwoClustersTradeASymbol) {
  EXPECT_THAT(FaultFoundWith(Planted::kRollsBackTooEarly, 2),
              ::testing::HasSubstr("two clusters trade symbol"));
}

TEST(Simulation, FindsThatAnOrderDoesNotArrive) {
  EXPECT_THAT(FaultFoundWith(Planted::kLosesAPart, 2), ::testing::HasSubstr("never arrived"));
}

TEST(Simulation, FindsThatRequestsStayBehind) {
  EXPECT_THAT(FaultFoundWith(Planted::kLeavesRequests, 2), ::testing::HasSubstr("executed twice"));
}

TEST(Simulation, FindsThatTheMapAssignsTheTargetTooEarly) {
  EXPECT_THAT(FaultFoundWith(Planted::kAssignsTooEarly, 2),
              ::testing::HasSubstr("which does not trade it"));
}

TEST(Simulation, FindsAFillThatAResendSkips) {
  EXPECT_THAT(FaultFoundWith(Planted::kSkipsResentFills),
              ::testing::HasSubstr("where the log has"));
}

TEST(Simulation, FindsAFixOrderExecutedTwice) {
  EXPECT_THAT(FaultFoundWith(Planted::kCountsNoOrders), ::testing::HasSubstr("a second response"));
}

TEST(Simulation, FindsAWithdrawalPaidTwice) {
  EXPECT_THAT(FaultFoundWith(Planted::kSharesClaimant), ::testing::HasSubstr("held, paid, paid"));
}

TEST(Simulation, FindsAWithdrawalPaidAndRefunded) {
  EXPECT_THAT(FaultFoundWith(Planted::kReleasesOnTimeout),
              ::testing::HasSubstr("held, paid, credited"));
}

TEST(Simulation, FindsADepositCreditedTwice) {
  EXPECT_THAT(FaultFoundWith(Planted::kRenamesDeposits),
              ::testing::HasSubstr("received, credited, credited"));
}

TEST(Simulation, FindsDisksThatLoseEntries) {
  EXPECT_NE(FaultFoundWith(Planted::kLosesSynced), "");
}

TEST(Simulation, FindsThatAnEmptyDiskIsTrusted) {
  EXPECT_NE(FaultFoundWith(Planted::kTrustsEmptyDisk), "");
}

TEST(Simulation, FindsASnapshotOfTheWrongLogPosition) {
  EXPECT_THAT(FaultFoundWith(Planted::kMixesSnapshots), ::testing::HasSubstr("after the snapshot"));
}

}  // namespace
}  // namespace lockstep::simulation
