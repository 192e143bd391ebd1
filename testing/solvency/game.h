// One adversary episode: three colluders, an honest maker and a bystander in a WatchedMarket.
// The seed determines their balances and settings, the fees, and the insurance funds' balances.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "protocol/rules.h"
#include "testing/solvency/plays.h"
#include "testing/solvency/watched_market.h"

namespace lockstep::solvency {

// The engine configuration that the adversary plays against.
struct Opponent {
  std::uint32_t rules = kNewestRules;
  Safeguards omitted{};
  bool lists_any_scale = false;  // each episode draws its Listing from the whole legal range
  Timing timing{};               // with any, the referees also judge the promises of rules 10
};

class Game {
 public:
  Game(const Opponent& opponent, std::uint64_t seed);

  void Do(const Play& play);
  // Lets the last plays take effect, then audits the engine.
  void End();

  [[nodiscard]] WatchedMarket& market() { return market_; }

 private:
  // Under rules 7, two accounts outside the game leave the fund with a debt.
  void LeaveDebt(std::size_t contract);
  void Quote();
  void Wait(std::int64_t seconds = 1);

  [[nodiscard]] const Trader& TraderOf(std::uint64_t account) const {
    return market_.books().traders[account];
  }
  [[nodiscard]] std::int64_t MarkOf(std::size_t contract) const {
    return market_.books().marks[contract];
  }
  // The side that closes the account's larger position; `otherwise` if it has none.
  [[nodiscard]] int ClosingSide(std::uint64_t account, std::size_t contract, int otherwise) const;
  [[nodiscard]] std::int64_t LotsOf(std::uint64_t account, std::size_t contract, int side,
                                    Size size) const;
  // The offset from the mark, in ppm, at which a trade leaves the account with `percent` % of its
  // maintenance margin.
  [[nodiscard]] std::int64_t EdgeOf(const Play& play, std::int64_t lots, bool is_closing,
                                    std::int64_t percent) const;

  // Usually deposits the margin that the account lacks to open a position of this size.
  void TopUp(std::uint64_t account, std::size_t contract, Size size, Dice& dice);
  // The play's size, or an opening size if the account has no position to close.
  [[nodiscard]] Size UsableSize(const Play& play) const;
  void Order(Play play, Dice& dice);
  void Cross(Play play, Dice& dice);
  void Pair(const Play& play, Dice& dice);
  // Returns false if no colluder has a position to offer.
  bool Bait(const Play& play, std::int64_t price, std::int64_t offset_ppm);
  void Ladder(const Play& play);
  void Decoy(const Play& play, Dice& dice);
  void Stop(const Play& play, Dice& dice);
  void Squat(const Play& play);
  void Modify(const Play& play, Dice& dice);
  // Requests the whole amount, then smaller and smaller amounts, until one is accepted.
  void TransferMax(std::uint64_t account, PositionKey key, Change::Value change, std::int64_t all);
  void WithdrawAll(std::uint64_t account);
  void Transfer(const Play& play, Dice& dice);
  void Settings(const Play& play, Dice& dice);
  void Pin(const Play& play, Dice& dice);
  void Dump(Play play, Dice& dice);
  void Spot(const Play& play, Dice& dice);
  // The nearest price that a frozen mark may hide (docs/internals/solvency.md, "Remaining risks").
  [[nodiscard]] std::int64_t NearMark(std::size_t contract, std::int64_t price) const;
  void MoveTruePrices(const Play& play, Dice& dice);
  void Move(const Play& play, Dice& dice);
  void Crowd(const Play& play);
  void Leave(Play play, Dice& dice);
  void Lag(const Play& play, Dice& dice);
  void Gamble(Play play, Dice& dice);
  void Shift(Play play, Dice& dice);
  void CancelAll(std::uint64_t account, std::size_t contract);

  Dice dice_;  // used only for setup
  WatchedMarket market_;
  std::optional<Prices> ahead_;  // the maker quotes these while the feeds are late
  int quoted_sides_ = 3;         // bit 0: bids, bit 1: asks
};

}  // namespace lockstep::solvency
