#include <fmt/format.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <ostream>
#include <string>

#include "protocol/timeline/continuity_guards.h"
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
  const std::uint64_t seeds = is_one ? 1 : NumberFromEnvironment("LOCKSTEP_SEEDS", 48);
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
                                  "funded order",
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
                                  "restore",
                                  "restore to an earlier time",
                                  "silent rollback",
                                  "witnessed rollback",
                                  "unfinished reconciliation",
                                  "corrected transfer"}) {
    EXPECT_GE(runs_with[event], seeds / 48) << event;
  }
  for (const char* const rare : {"order on an old site", "rebuild", "waiver", "corrected payout"}) {
    EXPECT_GE(runs_with[rare], seeds / 200) << rare;
  }
}

// A Coordinator's poll of a lost site hangs while the operator reconciles.
TEST(Continuity, FactsOfALostSiteCloseNoReconciledMarket) {
  EXPECT_EQ(RunSeed(9705).violation, "");
}

// A revocation commits while the feed is read, reaches one node, and is then lost with the site.
TEST(Continuity, ANodeNoticesTheLossOfTheNewestChangeThatItGot) {
  EXPECT_EQ(RunSeed(8412).violation, "");
}

// A Coordinator at the old site raises the epoch after another has listed a symbol at the new site.
TEST(Continuity, AListingOutlastsALaterMapOfTheOldSite) { EXPECT_EQ(RunSeed(9841).violation, ""); }

// An Auth service reads its store's position at the new site, and the changed keys at the old one.
TEST(Continuity, ANodeGetsARevocationWhileTwoSitesServe) { EXPECT_EQ(RunSeed(851).violation, ""); }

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
  std::uint64_t first_seed;  // selects the kind of faults, and shortens the search
};

[[maybe_unused]] void PrintTo(const Omission& omission, std::ostream* out) {
  *out << omission.name;
}

constexpr auto kOmissions = std::to_array<Omission>({
    {"HoldClaim", ContinuityGuard::kHoldClaim, 146},
    {"HoldDeposit", ContinuityGuard::kHoldDeposit, 2},
    {"HoldOpenTransfers", ContinuityGuard::kHoldOpenTransfers, 2},
    {"HoldTransferResult", ContinuityGuard::kHoldTransferResult, 33},
    {"HoldMigration", ContinuityGuard::kHoldMigration, 97},
    {"HoldDepositAddress", ContinuityGuard::kHoldDepositAddress, 18},
    {"HoldAdminPayment", ContinuityGuard::kHoldAdminPayment, 258},
    {"TimelineCustody", ContinuityGuard::kTimelineCustody, 25},
    {"TimelineIds", ContinuityGuard::kTimelineIds, 50},
    {"TimelineMoney", ContinuityGuard::kTimelineMoney, 350},
    {"TimelineMarkets", ContinuityGuard::kTimelineMarkets, 62},
    {"StartIds", ContinuityGuard::kStartIds, 536},
    {"StartAddresses", ContinuityGuard::kStartAddresses, 1896},
    {"StartWitnesses", ContinuityGuard::kStartWitnesses, 56},
    {"StartRevocations", ContinuityGuard::kStartRevocations, 552},
    {"PointCheck", ContinuityGuard::kPointCheck, 761},
    {"OffsiteFork", ContinuityGuard::kOffsiteFork, 583},
    {"TransferHash", ContinuityGuard::kTransferHash, 1896},
    {"AdoptNewerMap", ContinuityGuard::kAdoptNewerMap, 258},
    {"ActionOnce", ContinuityGuard::kActionOnce, 51},
    {"RepeatFreezes", ContinuityGuard::kRepeatFreezes, 302},
    {"AccountIdFloor", ContinuityGuard::kAccountIdFloor, 34},
    {"KeepRevocations", ContinuityGuard::kKeepRevocations, 34},
});

class ContinuityWithout : public testing::TestWithParam<Omission> {};

TEST_P(ContinuityWithout, BreaksAnInvariant) {
  const Omission& omission = GetParam();
  const std::uint64_t end =
      omission.first_seed + kPlanCount * NumberFromEnvironment("LOCKSTEP_SEEDS", 500);
  for (std::uint64_t seed = omission.first_seed; seed < end; seed += kPlanCount) {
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
