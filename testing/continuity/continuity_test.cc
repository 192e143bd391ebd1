#include <fmt/core.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <ostream>
#include <string>

#include "base/continuity_guards.h"
#include "testing/continuity/continuity_run.h"
#include "testing/continuity/run_report.h"

namespace lockstep::continuity {
namespace {

std::uint64_t NumberFromEnvironment(const char* name, std::uint64_t otherwise) {
  const char* const text = std::getenv(name);
  return text == nullptr ? otherwise : std::stoull(text);
}

TEST(Continuity, RandomRuns) {
  const bool is_one = std::getenv("LOCKSTEP_SEED") != nullptr;
  const std::uint64_t first =
      NumberFromEnvironment("LOCKSTEP_SEED", NumberFromEnvironment("LOCKSTEP_FIRST_SEED", 1));
  const std::uint64_t seeds = is_one ? 1 : NumberFromEnvironment("LOCKSTEP_SEEDS", 100);
  std::map<std::string, std::uint64_t> runs_with;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    const RunReport report = RunSeed(seed, is_one);
    if (!report.violation.empty()) {
      ADD_FAILURE() << "LOCKSTEP_SEED=" << seed << " " << report.violation;
    }
    for (const auto& [event, count] : report.counts) {
      ++runs_with[event];
    }
  }
  for (const auto& [event, runs] : runs_with) {
    fmt::print("{:6} runs with: {}\n", runs, event);
  }
  for (const char* const event : {"spot order",
                                  "futures order",
                                  "cancel",
                                  "funding by the edge",
                                  "transfer",
                                  "withdrawal",
                                  "cancelled withdrawal",
                                  "revocation",
                                  "freeze",
                                  "listing",
                                  "migration",
                                  "kill",
                                  "cut",
                                  "emptied host",
                                  "lost host",
                                  "promotion",
                                  "order on an old site",
                                  "restore",
                                  "restore to an earlier time",
                                  "rebuild",
                                  "waiver",
                                  "silent rollback",
                                  "witnessed rollback",
                                  "unfinished reconciliation",
                                  "corrected transfer",
                                  "corrected payout"}) {
    EXPECT_GE(runs_with[event], seeds / 100) << event;
  }
}

TEST(Continuity, ASeedRepeatsItsRun) {
  const RunReport first = RunSeed(3);
  EXPECT_NE(RunSeed(4).duration_ns, first.duration_ns);
  const RunReport second = RunSeed(3);
  EXPECT_EQ(second.duration_ns, first.duration_ns);
  EXPECT_EQ(second.counts, first.counts);
}

struct Omission {
  const char* name;
  ContinuityGuard guard;
  std::uint64_t first_seed;  // only shortens the search
};

[[maybe_unused]] void PrintTo(const Omission& omission, std::ostream* out) {
  *out << omission.name;
}

constexpr auto kOmissions = std::to_array<Omission>({
    {"HoldClaim", ContinuityGuard::kHoldClaim, 1},
    {"HoldDeposit", ContinuityGuard::kHoldDeposit, 1},
    {"HoldOpenTransfers", ContinuityGuard::kHoldOpenTransfers, 1},
    {"HoldTransferResult", ContinuityGuard::kHoldTransferResult, 1},
    {"HoldMigration", ContinuityGuard::kHoldMigration, 1},
    {"HoldDepositAddress", ContinuityGuard::kHoldDepositAddress, 1},
    {"HoldAdminPayment", ContinuityGuard::kHoldAdminPayment, 1},
    {"TimelineCustody", ContinuityGuard::kTimelineCustody, 1},
    {"TimelineIds", ContinuityGuard::kTimelineIds, 1},
    {"TimelineMoney", ContinuityGuard::kTimelineMoney, 1},
    {"TimelineMarkets", ContinuityGuard::kTimelineMarkets, 1},
    {"PointCheck", ContinuityGuard::kPointCheck, 1},
    {"OffsiteFork", ContinuityGuard::kOffsiteFork, 1},
    {"TransferHash", ContinuityGuard::kTransferHash, 1},
    {"AdoptNewerMap", ContinuityGuard::kAdoptNewerMap, 1},
    {"ActionOnce", ContinuityGuard::kActionOnce, 1},
    {"RepeatFreezes", ContinuityGuard::kRepeatFreezes, 1},
    {"AccountIdFloor", ContinuityGuard::kAccountIdFloor, 1},
    {"KeepRevocations", ContinuityGuard::kKeepRevocations, 1},
});

class ContinuityWithout : public testing::TestWithParam<Omission> {};

TEST_P(ContinuityWithout, BreaksAnInvariant) {
  const Omission& omission = GetParam();
  const std::uint64_t end = omission.first_seed + NumberFromEnvironment("LOCKSTEP_SEEDS", 2'000);
  for (std::uint64_t seed = omission.first_seed; seed < end; ++seed) {
    omitted_continuity_guard = omission.guard;
    const std::string violation = RunSeed(seed).violation;
    omitted_continuity_guard = ContinuityGuard::kNone;
    if (!violation.empty() && RunSeed(seed).violation.empty()) {
      fmt::print("without {}, seed {}: {}\n", omission.name, seed, violation);
      return;
    }
  }
  FAIL() << "no seed needs this guard";
}

INSTANTIATE_TEST_SUITE_P(Guard, ContinuityWithout, testing::ValuesIn(kOmissions),
                         [](const auto& one) { return std::string(one.param.name); });

}  // namespace
}  // namespace lockstep::continuity
