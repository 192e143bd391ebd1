// Checks what docs/internals/solvency.md promises about gaps in the price and about restricted
// customers. It reads only events, with postings, so it can judge any engine: the adversary's or a
// simulated cluster's.
//
// The referee does not know when the engine settles a mark. It bounds each position's gain instead:
// the gains of recent trades always count, and their losses only if they were far from the mark.
// Units: amounts and prices in 1e-8, quantities in lots.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"

namespace lockstep::testing {

class GapReferee {
 public:
  // The first violation of each check, by name.
  using Findings = std::map<std::string_view, std::string>;
  // An account, a symbol, and whether it is the short position in hedge mode.
  using Key = std::tuple<std::uint64_t, std::uint32_t, bool>;

  void HandleEvent(std::span<const std::byte> event);
  // Forgets the findings. A fund that may owe something from now on is not judged.
  void Begin();
  // From now on, the account trades at the true price while the feeds are late; 0: nobody does.
  void Protect(std::uint64_t account);

  [[nodiscard]] const Findings& findings() const { return findings_; }
  [[nodiscard]] std::uint64_t haircuts() const { return haircuts_; }
  [[nodiscard]] std::uint64_t restrictions() const { return restrictions_; }
  // The least that the position can still give to a fund.
  [[nodiscard]] std::int64_t MinGainOf(const Key& key) const;
  // The most that the engine may be holding of the account's equity.
  [[nodiscard]] std::int64_t MaxHeldOf(std::uint64_t account) const;

 private:
  struct Contract {
    std::int64_t lots_per_unit = 1;
    std::int32_t first_rate_ppm = 0;
    std::uint64_t fund = 0;
    std::int64_t mark = 0;
    std::int64_t move = 0;           // counts the marks
    std::int64_t last_far_move = 0;  // of the last trade that was far from the mark
    bool was_frozen = true;
    bool fund_is_sound = true;  // at the last mark: it had no debt and no position
    bool judges_fund = true;
  };
  struct Trade {
    std::int64_t move;
    std::int64_t gain;  // against the mark of that time
    bool is_far;
    bool is_protected;
    bool precedes_freeze = false;  // so the mark has followed more than a second later
  };
  struct Position {
    std::int64_t lots = 0;
    // The bounds of what the mark's unsettled moves have given it.
    std::int64_t max_moved = 0;
    std::int64_t min_moved = 0;
    std::int64_t taken = 0;  // by ADL and haircuts, since the mark
    std::deque<Trade> trades;
  };

  void Expect(bool holds, std::string_view check, std::string text);
  [[nodiscard]] std::int64_t MaxGainOf(const Key& key, const Position& position) const;
  static void Compensate(Position& position, std::int64_t move);
  void HandleMark(std::span<const std::byte> event);
  void HandleReport(sbe::ExecutionReport& report);
  void HandleUpdate(sbe::HoldingUpdate& update);
  void HandleDebts(std::span<const std::byte> event);

  std::map<std::uint32_t, Contract> contracts_;  // by symbol; spot symbols have no fund
  std::map<Key, Position> positions_;
  std::uint64_t protected_ = 0;
  // A haircut beyond the gain, which is right only as the first step of a takeover.
  std::optional<std::pair<std::uint64_t, std::string>> excess_;
  // By account: what a reversal has left it owing. No test gives an account debts in two assets.
  std::map<std::uint64_t, std::int64_t> debts_;
  std::set<std::uint64_t> disabled_;
  std::set<std::uint64_t> lost_stops_;  // accounts whose stops this command has cancelled
  std::pair<std::int64_t, std::uint16_t> command_;  // log position and index
  std::uint64_t haircuts_ = 0;
  std::uint64_t restrictions_ = 0;
  Findings findings_;
};

}  // namespace lockstep::testing
