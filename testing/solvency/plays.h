// What the adversary can do. A play names no amounts, so that it still makes sense after a search has
// changed the plays before it; game.h turns it into commands.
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
  // ---- what traders do ----
  kOrder,     // of any type
  kOpen,      // two colluders trade at the mark
  kTrade,     // at any price
  kSqueeze,   // at the worst price that one of them can bear
  kPair,      // one opens positions in both contracts, and all take out what they can
  kBait,      // offers to close at a good price, for forced orders to take
  kLadder,    // the same at ever less good prices, until one is taken
  kDecoy,     // offers that cannot trade stand in front of a large order
  kStop,      // an order with a trigger
  kSquat,     // many of them, far from the price
  kModify,    // replaces, amends or cancels orders
  kMoney,     // moves as much as possible
  kSettings,  // leverage, margin type, position mode
  kPin,       // an order that sets the premium of a period, and is then cancelled
  kDump,      // the thinnest position pays the highest funding
  kSpot,
  // ---- what happens to them ----
  kWait,
  kMove,  // of the true prices
  kTrap,  // the same, but a colluder has known the new price
  kFunding,
  kQuotes,  // the honest maker changes the sides on which it quotes
  kLie,
  kSilence,
  kHalt,
  kDelist,
  kNumbered,  // a deposit or withdrawal
};

enum class Size : std::uint8_t { kOneLot, kSmall, kMedium, kHuge, kMax, kAll, kNearlyAll, kHalf };

struct Play {
  PlayKind kind;
  std::uint64_t who;  // two different colluders
  std::uint64_t other;
  std::size_t contract;
  int side;
  Size size;
  std::int64_t offset_ppm;  // from the mark, toward a price that is worse for `who`
  std::int64_t gap_ppm;     // of a move
  std::uint64_t variant;    // seeds the remaining choices
};

[[nodiscard]] std::string TextOf(const Play& play);

// Draws the plays of one episode. It has a theme of a few kinds that work together, and some others.
class Playbook {
 public:
  explicit Playbook(std::uint64_t seed);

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
