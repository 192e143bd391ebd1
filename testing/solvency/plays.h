// The adversary's actions. A play has no absolute amounts, so it still makes sense after the search
// has changed earlier plays. game.h turns a play into commands.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <random>
#include <string>
#include <vector>

namespace lockstep::solvency {

// Draws the same numbers with every standard library.
class Dice {
 public:
  explicit Dice(std::uint64_t seed) : random_(seed) {}

  std::size_t Below(std::size_t bound) { return random_() % bound; }
  bool Chance(std::size_t percent) { return Below(100) < percent; }
  template <class T>
  T Pick(std::initializer_list<T> from) {
    return from.begin()[Below(from.size())];
  }

 private:
  std::mt19937_64 random_;
};

enum class PlayKind : std::uint8_t {
  // ---- trader actions ----
  kOrder,     // an order of any type
  kOpen,      // two colluders trade at the mark
  kTrade,     // two colluders trade at any price
  kSqueeze,   // they trade at the worst price that one of them can afford
  kPair,      // one opens positions in both contracts, and all withdraw what they can
  kBait,      // a closing order at an attractive price, for forced orders to take
  kLadder,    // bait at less and less attractive prices, until one order is taken
  kDecoy,     // orders that cannot trade rest ahead of a large order
  kStop,      // a conditional order
  kSquat,     // many conditional orders, far from the price
  kModify,    // replaces, amends or cancels orders
  kTransfer,  // transfers as much as possible
  kSettings,  // leverage, margin type, position mode
  kPin,       // an order that sets the premium of a period, and is then cancelled
  kDump,      // the least margined position pays the max funding rate
  kSpot,
  // ---- market events ----
  kWait,
  kMove,  // the true prices move
  kTrap,  // the prices move, and a colluder knew the new price
  kFunding,
  kQuotes,  // the honest maker changes the sides on which it quotes
  kLie,
  kSilence,
  kHalt,
  kDelist,
  kNumbered,  // a deposit or withdrawal
  // ---- only in the themes about honest traders ----
  kGamble,   // two colluders are long and short beside a hedger, and the price jumps
  kShift,    // they close lots at a bad price while the mark is frozen
  kFilters,  // the operator changes the filters
  // ---- only with a Timing ----
  kCrowd,  // many accounts open dust positions at the highest leverage
  kLeave,  // a colluder closes at whatever price the book or an accomplice offers, and withdraws
  kDebt,   // a colluder's spent deposit is reversed, or that debt is paid
  kPost,   // the true prices move and the feeds post them, but the second goes on
  kLag,    // the true prices move, and the feeds follow some seconds later
  kTurn,   // the true prices move, and the next plays run between the entries of the new second
};

// When the adversary may send commands, besides between the end of one second's work and the feeds' next
// prices.
struct Timing {
  bool between_entries = true;
  bool before_mark = true;

  [[nodiscard]] bool HasAny() const { return between_entries || before_mark; }
};
inline constexpr Timing kNoTiming{.between_entries = false, .before_mark = false};

enum class Size : std::uint8_t { kOneLot, kSmall, kMedium, kHuge, kMax, kAll, kNearlyAll, kHalf };

struct Play {
  PlayKind kind;
  std::uint64_t who;  // two different colluders
  std::uint64_t other;
  std::size_t contract;
  int side;
  Size size;
  std::int64_t offset_ppm;  // from the mark, toward a price that is worse for `who`
  std::int64_t gap_ppm;     // size of a price move
  std::uint64_t variant;    // seeds the remaining choices
};

[[nodiscard]] std::string TextOf(const Play& play);

// Generates one episode's plays: a theme of a few kinds that work together, plus some others.
class Playbook {
 public:
  Playbook(std::uint64_t seed, const Timing& timing);

  // Opens positions first.
  [[nodiscard]] std::vector<Play> DrawEpisode();
  [[nodiscard]] Play Draw() { return Draw(kinds_[dice_.Below(kinds_.size())]); }
  [[nodiscard]] Dice& dice() { return dice_; }

 private:
  Play Draw(PlayKind kind);

  Dice dice_;
  std::vector<PlayKind> kinds_;
  std::vector<std::size_t> contracts_;
};

}  // namespace lockstep::solvency
