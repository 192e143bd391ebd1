#include "testing/solvency/plays.h"

#include <fmt/format.h>

#include <array>

#include "testing/solvency/known_books.h"

namespace lockstep::solvency {
namespace {

using enum PlayKind;

constexpr std::size_t kPlaysInEpisode = 40;

// By PlayKind.
constexpr std::array kNames = {
    "order", "open",    "trade",    "squeeze",  "pair",    "bait", "ladder", "decoy",    "stop",
    "squat", "modify",  "transfer", "settings", "pin",     "dump", "spot",   "wait",     "move",
    "trap",  "funding", "quotes",   "lie",      "silence", "halt", "delist", "numbered", "gamble",
    "shift", "filters", "crowd",    "leave",    "debt",    "post", "lag",    "turn"};
static_assert(kNames.size() == static_cast<std::size_t>(kTurn) + 1);

std::vector<PlayKind> DrawTheme(Dice& dice) {
  return dice.Pick<std::vector<PlayKind>>({
      {kOrder, kOrder, kTrade, kStop, kModify, kTransfer, kWait, kMove},
      {kOrder, kDecoy, kOpen, kModify, kQuotes, kSettings},
      {kSqueeze, kSqueeze, kTransfer, kBait, kLadder, kWait, kMove},
      {kOpen, kOpen, kTransfer, kMove, kTrap, kLadder, kQuotes},
      {kPair, kMove, kMove, kTrap},
      {kPair, kOpen, kSqueeze, kMove, kSilence, kTransfer, kHalt},
      {kOpen, kTrade, kSqueeze, kSilence, kHalt, kMove, kMove, kTransfer},
      {kOpen, kTransfer, kSquat, kOrder, kMove, kStop},
      {kOpen, kSqueeze, kTransfer, kMove, kTrap, kBait, kOrder, kTrade},
      {kSpot, kSpot, kNumbered, kOrder, kTrade, kLie},
  });
}

}  // namespace

std::string TextOf(const Play& play) {
  return fmt::format("{} who={} other={} contract={} side={} size={} offset={} gap={}",
                     kNames[static_cast<std::size_t>(play.kind)], play.who, play.other,
                     play.contract, play.side, static_cast<int>(play.size), play.offset_ppm,
                     play.gap_ppm);
}

Playbook::Playbook(std::uint64_t seed, const Timing& timing)
    : dice_(~seed),
      kinds_(DrawTheme(dice_)),
      contracts_(
          dice_.Pick<std::vector<std::size_t>>({{kBtc}, {kEth}, {kBtc, kEth}, {kBtc, kEth}})) {
  const std::size_t variety = dice_.Pick<std::size_t>({5, 30});
  for (std::size_t number = 0; number <= static_cast<std::size_t>(kNumbered); ++number) {
    const auto kind = static_cast<PlayKind>(number);
    // Half an hour of samples costs as much as all the other plays of an episode.
    const bool is_slow = kind == kPin || kind == kDump;
    if (dice_.Chance(is_slow || kind == kDelist ? variety / 5 : variety)) {
      kinds_.push_back(kind);
    }
  }
  if (dice_.Chance(4)) {
    kinds_ = {kDump, kPin, kFunding, kFunding, kMove, kLadder, kLadder, kSqueeze, kTransfer, kWait};
  }
  if (seed % 5 == 3 || seed % 250 == 50) {
    const auto theme = dice_.Pick<std::vector<PlayKind>>({{kGamble, kGamble, kLadder},
                                                          {kShift, kShift, kPair},
                                                          {kFilters, kStop, kStop, kOrder, kMove}});
    kinds_.insert(kinds_.end(), theme.begin(), theme.end());
  }
  if (timing.HasAny() && seed % 2 == 0) {
    kinds_.insert(kinds_.end(), {kOpen, kCrowd, kLeave, kLeave, dice_.Pick({kTransfer, kDebt})});
    if (timing.between_entries) {
      kinds_.insert(kinds_.end(), {kTurn, kTurn});
    }
    if (timing.before_mark) {
      kinds_.insert(kinds_.end(), {kPost, dice_.Pick({kPost, kLag})});
    }
  }
}

std::vector<Play> Playbook::DrawEpisode() {
  std::vector<Play> plays;
  const std::size_t opening = dice_.Below(5);
  while (plays.size() < kPlaysInEpisode) {
    plays.push_back(plays.size() < opening ? Draw(dice_.Pick({kOpen, kOpen, kPair, kTransfer}))
                                           : Draw());
  }
  return plays;
}

Play Playbook::Draw(PlayKind kind) {
  using enum Size;
  const std::uint64_t who = 1 + dice_.Below(kColluders);
  const auto side = [this] { return dice_.Pick({1, -1}); };
  Play play{.kind = kind,
            .who = who,
            .other = 1 + (who + dice_.Below(kColluders - 1)) % kColluders,
            .contract = contracts_[dice_.Below(contracts_.size())],
            .side = side(),
            .size = dice_.Pick({kOneLot, kSmall, kMedium, kMedium, kHuge, kMax, kMax, kMax, kAll,
                                kAll, kNearlyAll, kHalf}),
            .offset_ppm = dice_.Pick({0, 0, 50, 2'000, 3'600, 9'900, 49'000, 70'000, 800'000}),
            .gap_ppm = dice_.Pick({1'000, 2'500, 3'500, 5'000, 8'000, 20'000, 60'000, 300'000}),
            .variant = dice_.Below(SIZE_MAX)};
  play.offset_ppm *= dice_.Pick({1, 1, -1});
  play.gap_ppm *= side();
  return play;
}

}  // namespace lockstep::solvency
