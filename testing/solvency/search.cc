#include "testing/solvency/search.h"

#include <fmt/format.h>

#include <cstddef>
#include <utility>
#include <vector>

namespace lockstep::solvency {
namespace {

constexpr std::uint64_t kClimbsEvery = 50;  // seeds
constexpr int kStepsPerClimb = 25;

struct Episode {
  Findings findings;
  std::uint64_t commands = 0;
  Tally tally;
  std::int64_t score = 0;
};

Episode PlayAll(const Opponent& opponent, std::uint64_t seed, const std::vector<Play>& plays) {
  Game game(opponent, seed);
  Referee& referee = game.market().referee();
  const std::int64_t funds = referee.FundsEquity();
  for (const Play& play : plays) {
    game.Do(play);
  }
  game.End();
  // Fees keep the profit negative, so the score also rewards fund losses, takeovers and ADL.
  const auto touched =
      static_cast<std::int64_t>(referee.tally().takeovers + referee.tally().deleveragings);
  return {.findings = game.market().findings(),
          .commands = game.market().commands(),
          .tally = referee.tally(),
          .score = referee.Profit() + referee.Shortfall() + funds - referee.FundsEquity() +
                   touched * 100 * kUsdt};
}

// Shrinks the episode to the plays that the violation needs, and describes it.
std::string Describe(const Opponent& opponent, std::uint64_t seed, std::vector<Play> plays,
                     std::string_view check) {
  for (std::size_t at = plays.size(); at-- != 0;) {
    std::vector<Play> fewer = plays;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
    if (PlayAll(opponent, seed, fewer).findings.contains(check)) {
      plays = std::move(fewer);
    }
  }
  std::string text = PlayAll(opponent, seed, plays).findings.at(check);
  text +=
      fmt::format(" (seed {}, scales {} and {}, prices {} and {})", seed, listing.price_scale,
                  listing.quantity_scale, listing.first_prices[kBtc], listing.first_prices[kEth]);
  for (const Play& play : plays) {
    text += "\n    " + TextOf(play);
  }
  return text;
}

// Replaces up to three plays, each with a random play or a copy of an earlier one.
std::vector<Play> Mutated(std::vector<Play> plays, Playbook& playbook) {
  Dice& dice = playbook.dice();
  for (std::size_t count = 1 + dice.Below(3); count != 0; --count) {
    const std::size_t at = dice.Below(plays.size());
    plays[at] = at >= 3 && dice.Chance(25) ? plays[at - 3] : playbook.Draw();
  }
  return plays;
}

}  // namespace

SearchResult Search(const Opponent& opponent, std::uint64_t first_seed,
                    const std::function<bool(const SearchResult&)>& is_enough) {
  SearchResult result;
  for (std::uint64_t seed = first_seed; !is_enough(result); ++seed) {
    const auto score_of = [&](const std::vector<Play>& plays) {
      const Episode episode = PlayAll(opponent, seed, plays);
      ++result.episodes;
      result.commands += episode.commands;
      result.tally += episode.tally;
      for (const auto& [check, text] : episode.findings) {
        if (!result.faults.contains(check)) {
          result.faults[check] = Describe(opponent, seed, plays, check);
        }
      }
      return episode.score;
    };
    Playbook playbook(seed, opponent.timing);
    std::vector<Play> best = playbook.DrawEpisode();
    std::int64_t best_score = score_of(best);
    for (int step = 0; seed % kClimbsEvery == 0 && step < kStepsPerClimb; ++step) {
      std::vector<Play> plays = Mutated(best, playbook);
      if (const std::int64_t score = score_of(plays); score >= best_score) {
        best = std::move(plays);
        best_score = score;
      }
    }
  }
  return result;
}

}  // namespace lockstep::solvency
