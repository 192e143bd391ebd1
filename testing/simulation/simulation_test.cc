// Worlds from many seeds, and faults planted into the product that a world must find.
//
// LOCKSTEP_SEED=17 runs one world and prints its events; LOCKSTEP_SEEDS=5000 runs that many new
// seeds instead of the fixed ones.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <random>
#include <string>

#include "base/time_units.h"
#include "testing/simulation/simulation_run.h"

namespace lockstep::simulation {
namespace {

using Clock = std::chrono::steady_clock;

// The seeds from 1 to this one always run. A sanitizer makes a world fifty times slower.
#if defined(LOCKSTEP_SANITIZE_ADDRESS)
constexpr std::uint64_t kFixedSeeds = 16;
#else
constexpr std::uint64_t kFixedSeeds = 128;
#endif

std::string HowToRepeat(std::uint64_t seed) {
  return "repeat: LOCKSTEP_SEED=" + std::to_string(seed) +
         " build/release/simulation_test --gtest_filter=Simulation.Worlds\n";
}

// An assertion in the product ends the process. The command is printed nevertheless.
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
  World world(options);
  return world.Run();
}

std::uint64_t NumberFrom(const char* variable, std::uint64_t otherwise) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

// Most worlds are short: there are more beginnings and recoveries to see then.
SimulationOptions WorldOf(std::uint64_t seed) {
  SimulationOptions world = {.seed = seed,
                             .duration_ns = 4 * kNsPerSecond,
                             .clusters = 1 + static_cast<std::int32_t>(seed % 2)};
  switch (seed / 2 % 8) {
    case 0:
      world.duration_ns = 20 * kNsPerSecond;
      break;
    case 1:
      world.clusters = 1;
      world.duration_ns = 900 * kNsPerSecond;
      world.pace = kQuiet;
      break;
    case 2:
      // A contract needs some seconds until it has an index.
      world.duration_ns = 20 * kNsPerSecond;
      world.has_contract = true;
      break;
    case 3:
      world.duration_ns = 10 * kNsPerSecond;
      world.loses_disks = true;
      break;
    default:
      break;
  }
  return world;
}

TEST(Simulation, Worlds) {
  const std::uint64_t one = NumberFrom("LOCKSTEP_SEED", 0);
  std::uint64_t first = 1;
  std::uint64_t wanted = kFixedSeeds;
  if (one != 0) {
    first = one;
    wanted = 1;
  } else if (const std::uint64_t new_seeds = NumberFrom("LOCKSTEP_SEEDS", 0); new_seeds != 0) {
    first += std::random_device()();
    wanted = new_seeds;
  }
  SimulationReport all;
  const auto began = Clock::now();
  std::uint64_t count = 0;
  for (; count < wanted; ++count) {
    const std::uint64_t seed = first + count;
    SimulationOptions options = WorldOf(seed);
    options.prints_events = one != 0;
    const SimulationReport report = RunSimulation(options);
    ASSERT_EQ(report.fault, "") << "at " << static_cast<double>(report.ended_ns) / 1e9 << " s\n"
                                << HowToRepeat(seed);
    all.ended_ns += report.ended_ns;
    all.commands += report.commands;
    all.trades += report.trades;
    all.transfers += report.transfers;
    all.moves += report.moves;
    all.liquidations += report.liquidations;
    all.deleveragings += report.deleveragings;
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
      "%lu transfers, %lu moves of a symbol, %lu answers, %lu requests sent again, %lu repeated, "
      "%lu crashes, %lu liquidations, %lu deleveragings\n",
      first, first + count - 1, virtual_s, real_s, all.events, all.commands, all.trades,
      all.transfers, all.moves, all.responses, all.sent_again, all.repeated, all.crashes,
      all.liquidations, all.deleveragings);
  EXPECT_GT(all.trades, 10 * count);
  EXPECT_GT(all.responses, 0U);
}

// The events of that entry are more than half a megabyte.
TEST(Simulation, AnAuctionEndsWithAThousandTrades) {
  EXPECT_EQ(RunSimulation(WorldOf(1'604'370'338)).fault, "");
}

// Only so long a world has enough samples for a funding.
TEST(Simulation, AContractLivesThroughItsFundings) {
  const std::uint64_t seed = NumberFrom("LOCKSTEP_SEED", 1);
  const SimulationReport report = RunSimulation(
      {.seed = seed, .duration_ns = 3'700 * kNsPerSecond, .pace = kQuiet, .has_contract = true});
  EXPECT_EQ(report.fault, "");
  EXPECT_GT(report.fundings, 0U);
  EXPECT_GT(report.liquidations, 0U);
  EXPECT_GT(report.deleveragings, 0U);
}

TEST(Simulation, ASeedRepeatsExactly) {
  const SimulationOptions options = {.seed = 4'711, .duration_ns = 5'000'000'000, .clusters = 2};
  const SimulationReport first = RunSimulation(options);
  const SimulationReport second = RunSimulation(options);
  EXPECT_EQ(first.hash, second.hash);
  EXPECT_EQ(first.events, second.events);
  EXPECT_EQ(first.ended_ns, second.ended_ns);
}

// Returns the first fault that worlds with this planted one find.
std::string FaultFoundWith(Planted planted, std::int32_t clusters = 1) {
  constexpr std::uint64_t kSeeds = 20;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    if (const SimulationReport report =
            RunSimulation({.seed = seed,
                           .clusters = clusters,
                           .loses_disks = planted == Planted::kTrustsEmptyDisk,
                           .planted = planted});
        !report.fault.empty()) {
      return "seed " + std::to_string(seed) + ": " + report.fault;
    }
  }
  return {};
}

TEST(Simulation, FindsThatRequestsAreForgotten) {
  EXPECT_THAT(FaultFoundWith(Planted::kForgetsRequests), testing::HasSubstr("done twice"));
}

TEST(Simulation, FindsAnswersBeforeTheCommit) {
  EXPECT_NE(FaultFoundWith(Planted::kResponsesBeforeCommit), "");
}

TEST(Simulation, FindsAReplicaThatForgetsAnOrder) {
  EXPECT_THAT(FaultFoundWith(Planted::kForgetsAnOrder), testing::HasSubstr("has another entry"));
}

TEST(Simulation, FindsThatMoneyIsInTwoClusters) {
  EXPECT_THAT(FaultFoundWith(Planted::kReturnsCredited, 2),
              testing::HasSubstr("which answered RETURNED"));
}

TEST(Simulation, FindsThatTwoClustersTradeASymbol) {
  EXPECT_THAT(FaultFoundWith(Planted::kTakesBackTooEarly, 2),
              testing::HasSubstr("two clusters trade symbol"));
}

TEST(Simulation, FindsThatAnOrderDoesNotArrive) {
  EXPECT_THAT(FaultFoundWith(Planted::kLosesAPart, 2), testing::HasSubstr("has arrived nowhere"));
}

TEST(Simulation, FindsThatRequestsStayBehind) {
  EXPECT_THAT(FaultFoundWith(Planted::kLeavesRequests, 2), testing::HasSubstr("done twice"));
}

TEST(Simulation, FindsThatTheMapNamesTheTargetTooEarly) {
  EXPECT_THAT(FaultFoundWith(Planted::kNamesTooEarly, 2),
              testing::HasSubstr("which does not trade it"));
}

TEST(Simulation, FindsDisksThatLoseEntries) {
  EXPECT_NE(FaultFoundWith(Planted::kLosesSynced), "");
}

TEST(Simulation, FindsThatAnEmptyDiskIsTrusted) {
  EXPECT_NE(FaultFoundWith(Planted::kTrustsEmptyDisk), "");
}

TEST(Simulation, FindsASnapshotOfAnotherPosition) {
  EXPECT_THAT(FaultFoundWith(Planted::kMixesSnapshots), testing::HasSubstr("after the snapshot"));
}

}  // namespace
}  // namespace lockstep::simulation
