// LOCKSTEP_ADVERSARY_COMMANDS and LOCKSTEP_ADVERSARY_SEED set the length and the first seed of the
// search that must find nothing.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "testing/solvency/search.h"

namespace lockstep::solvency {
namespace {

// The limit for a search that must find a violation.
constexpr std::uint64_t kMaxEpisodes = 50'000;

constexpr auto kFaultsOfRules8 = std::to_array<std::string_view>(
    {"3 shift", "fair last resort", "fair rank", "fair takeover", "fair stop", "fair closing"});

std::uint64_t SettingOr(const char* name, std::uint64_t otherwise) {
  const char* const value = std::getenv(name);
  return value == nullptr ? otherwise : std::stoull(value);
}

void Print(const SearchResult& result) {
  const Tally& tally = result.tally;
  fmt::print(
      "{} commands in {} episodes: {} trades, {} fundings, {} liquidations, {} takeovers, {} "
      "deleveragings, {} haircuts, {} positions delisted\n",
      result.commands, result.episodes, tally.trades, tally.fundings, tally.liquidations,
      tally.takeovers, tally.deleveragings, tally.haircuts, tally.delistings);
  for (const auto& [check, text] : result.faults) {
    fmt::print("  {}: {}\n", check, text);
  }
}

TEST(AdversaryTest, FindsNothingUnderRules10) {
  const std::uint64_t commands = SettingOr("LOCKSTEP_ADVERSARY_COMMANDS", 500'000);
  const SearchResult result =
      Search({}, SettingOr("LOCKSTEP_ADVERSARY_SEED", 1),
             [&](const auto& so_far) { return so_far.commands >= commands; });
  Print(result);
  EXPECT_TRUE(result.faults.empty());
  const Tally& tally = result.tally;
  EXPECT_GT(std::min({tally.fundings, tally.liquidations, tally.takeovers, tally.deleveragings,
                      tally.haircuts, tally.delistings}),
            0U);
}

TEST(AdversaryTest, FindsNothingUnderRules10AtAnyScale) {
  const std::uint64_t commands = SettingOr("LOCKSTEP_ADVERSARY_COMMANDS", 500'000);
  const SearchResult result =
      Search({.lists_any_scale = true}, SettingOr("LOCKSTEP_ADVERSARY_SEED", 1),
             [&](const auto& so_far) { return so_far.commands >= commands; });
  Print(result);
  EXPECT_TRUE(result.faults.empty());
  const Tally& tally = result.tally;
  EXPECT_GT(std::min({tally.fundings, tally.liquidations, tally.takeovers, tally.deleveragings}),
            0U);
}

// In seeds 1,002,691 and 1,094,875, a position's profit covers a fund's old debt, and then the
// price reverses. In 2,156,086, funding is due in the second in which a frozen contract resumes. In
// 1,012,340 and 2,013,387, a fund must recover one unit lost to rounding in a takeover.
TEST(AdversaryTest, FindsNothingInRareEpisodes) {
  for (const std::uint64_t seed :
       {1'002'691U, 1'005'406U, 1'094'875U, 2'156'086U, 1'012'340U, 2'013'387U}) {
    SearchResult result = Search({.rules = 8, .timing = kNoTiming}, seed,
                                 [](const auto& so_far) { return so_far.episodes != 0; });
    for (const std::string_view check : kFaultsOfRules8) {
      result.faults.erase(check);
    }
    Print(result);
    EXPECT_TRUE(result.faults.empty()) << seed;
  }
}

// In seed 45,313, a contract freezes after a far trade, whose winner loses the gain in another
// contract. In 143,902, an account with a stop runs out of funds in two seconds in a row.
TEST(AdversaryTest, FindsNothingInRareEpisodesOfRules10) {
  for (const std::uint64_t seed : {45'313U, 143'902U}) {
    const SearchResult result =
        Search({}, seed, [](const auto& so_far) { return so_far.episodes != 0; });
    Print(result);
    EXPECT_TRUE(result.faults.empty()) << seed;
  }
}

// The winner's equity at the settled marks is exactly 0, and the ADL price is rounded against it.
TEST(AdversaryTest, RoundingDoesNotSpareAWinner) {
  EXPECT_TRUE(Search({.rules = 9, .timing = kNoTiming}, 146'042, [](const auto& so_far) {
                return so_far.episodes != 0;
              }).faults.empty());
}

TEST(AdversaryTest, BreaksEachInvariantUnderRules7) {
  const std::vector<std::string_view> checks = {
      "1 profit", "2 fund pays", "2 fund below 0", "2 deficit", "3 healthy", "3 margin",
      "3 frozen", "4 isolation", "5 ADL price",    "5 rank",    "6 mark",    "6 depth",
      "6 bound",  "7 fees",      "7 spot fees",    "7 rate",    "8 pool",    "8 slots",
      "8 halt",   "8 shield",    "9 replay"};
  const SearchResult result =
      Search({.rules = 7, .timing = kNoTiming}, 1, [&](const SearchResult& so_far) {
        return so_far.episodes >= kMaxEpisodes || std::ranges::all_of(checks, [&](auto check) {
                 return so_far.faults.contains(check);
               });
      });
  Print(result);
  for (const std::string_view check : checks) {
    EXPECT_TRUE(result.faults.contains(check)) << check;
  }
  EXPECT_FALSE(result.faults.contains("2 books"));
}

TEST(AdversaryTest, BothRefereesFindFaultsUnderRules8) {
  const auto has_all = [](const SearchResult& result) {
    return std::ranges::all_of(kFaultsOfRules8,
                               [&](auto check) { return result.faults.contains(check); });
  };
  const SearchResult result =
      Search({.rules = 8, .timing = kNoTiming}, 1, [&](const SearchResult& so_far) {
        return so_far.episodes >= kMaxEpisodes || has_all(so_far);
      });
  Print(result);
  EXPECT_TRUE(has_all(result));
}

// Returns whether the search has found all of these.
bool FindsUnderRules9(const Timing& timing, const std::vector<std::string_view>& checks) {
  const auto has_all = [&](const SearchResult& result) {
    return std::ranges::all_of(checks, [&](auto check) { return result.faults.contains(check); });
  };
  const SearchResult result = Search({.rules = 9, .timing = timing}, 1, [&](const auto& so_far) {
    return so_far.episodes >= kMaxEpisodes || has_all(so_far);
  });
  Print(result);
  return has_all(result);
}

TEST(AdversaryTest, LeavesAFundInDebtBetweenTheEntriesOfRules9) {
  EXPECT_TRUE(FindsUnderRules9({.before_mark = false}, {"gap debt"}));
}

TEST(AdversaryTest, ChargesAPositionWithoutGainBeforeTheMarkOfRules9) {
  EXPECT_TRUE(FindsUnderRules9({.between_entries = false}, {"gap ADL", "gap credit", "debtor stops",
                                                            "debtor release", "fair debtor"}));
}

// A safeguard of rules 10 can hide the lack of an older one, so each meets its own rules.
TEST(AdversaryTest, FindsAFaultWithoutAnyOneSafeguard) {
  for (std::size_t number = 0; number < kSafeguardNames.size(); ++number) {
    const auto safeguard = static_cast<Safeguard>(number);
    const bool is_older = Safeguards::OfRules(9).Has(safeguard);
    const Opponent opponent{.rules = is_older ? 9U : 10U,
                            .omitted = Safeguards(safeguard),
                            .timing = is_older ? kNoTiming : Timing{}};
    const SearchResult result = Search(opponent, 1, [](const SearchResult& so_far) {
      return !so_far.faults.empty() || so_far.episodes >= kMaxEpisodes;
    });
    fmt::print("without {}: ", kSafeguardNames[number]);
    Print(result);
    EXPECT_FALSE(result.faults.empty()) << kSafeguardNames[number];
  }
}

}  // namespace
}  // namespace lockstep::solvency
