// Checks the invariants of docs/internals/solvency.md, using the engine's events and the facts
// outside it: the true prices and the operator's settings.
//
// The first two invariants are running sums. The colluders may gain from index moves, and from what
// honest accounts pay through their own orders, funding and liquidations. The insurance funds may
// lose only through index moves, and on a sale the fees that the sold lots have paid.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "testing/solvency/known_books.h"
#include "testing/support/gap_referee.h"

namespace lockstep::solvency {

// The tolerance for rounding: 0.00001 USDT.
inline constexpr std::int64_t kDust = 1'000;

struct Rates {
  std::int32_t maker_ppm = 0;
  std::int32_t taker_ppm = 0;
};

// What the referee knows besides the events.
struct Truth {
  Prices prices = listing.first_prices;
  std::array<bool, kContracts.size()> is_halted{};
  std::array<bool, kContracts.size()> is_delisted{};
  std::array<Rates, kAccounts + 1> rates{};  // as published to each account
  std::int32_t liquidation_ppm = 0;
  bool ranks_by_entry_price = true;  // as published before rules 9
  bool judges_gaps = false;          // the promises of rules 10 count, whatever the rules
};

// The first violation of each check, by name. A check's name starts with its invariant's number.
using Findings = std::map<std::string_view, std::string>;

// Event counts.
struct Tally {
  std::uint64_t trades = 0;
  std::uint64_t fundings = 0;
  std::uint64_t liquidations = 0;
  std::uint64_t takeovers = 0;
  std::uint64_t deleveragings = 0;
  std::uint64_t delistings = 0;
  std::uint64_t haircuts = 0;

  Tally& operator+=(const Tally& other);
};

class Referee {
 public:
  // The arguments must outlive the referee.
  Referee(const Truth& truth, const testing::GapReferee& gaps) : truth_(truth), gaps_(gaps) {}

  // Resets the findings, and restarts the sums from the current state.
  void Begin();
  void HandleEvent(std::span<const std::byte> event);
  // Call these after a command's events, and after all entries of a second's work, respectively.
  void EndCommand();
  void EndSecond();
  // A halt has frozen the contract during a second's work, so its last move may be unsettled.
  void Interrupt(std::size_t contract);
  // `text` is called only for the first violation.
  template <class Text>
  void Expect(bool holds, std::string_view check, Text&& text) {
    if (!holds && !findings_.contains(check)) {
      findings_[check] = text();
    }
  }

  [[nodiscard]] const KnownBooks& books() const { return books_; }
  [[nodiscard]] const Findings& findings() const { return findings_; }
  [[nodiscard]] const Tally& tally() const { return tally_; }
  // The colluders' gain and the funds' loss beyond what the invariants allow.
  [[nodiscard]] std::int64_t Profit() const { return Wealth() - allowed_; }
  [[nodiscard]] std::int64_t Shortfall() const { return floor_ - Reserves(); }
  // The equity of both funds at the true prices.
  [[nodiscard]] std::int64_t FundsEquity() const;

 private:
  // One side of the fill that is being reported.
  struct Party {
    std::uint64_t account = 0;
    PositionKey key;
    bool is_forced = false;
    std::int64_t fee = 0;
    std::uint32_t fee_asset = 0;
    Trader before;
  };
  // An incoming opening order, and its account's state on arrival.
  struct Incoming {
    std::uint64_t id = 0;
    std::int64_t available = 0;
    std::int64_t value = 0;
    OpenNotional open;
    std::int64_t lots = 0;  // filled
    std::int64_t notional = 0;
  };
  struct TakenMarginGroup {
    std::uint64_t account = 0;
    PositionKey group;
    std::int64_t deficit = 0;  // the part not yet passed to a fund
  };

  // The colluders' total equity. They abandon any margin group with negative equity.
  [[nodiscard]] std::int64_t Wealth() const;
  [[nodiscard]] std::int64_t BadDebt() const;
  [[nodiscard]] std::int64_t Reserves() const { return FundsEquity() + BadDebt(); }

  void HandleMark(std::span<const std::byte> event);
  void Revalue();
  void HandlePosting(std::span<const std::byte> event);
  void HandleReport(sbe::ExecutionReport& report);
  void HandleOrder(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced);
  void HandleFee(sbe::ExecutionReport& report);
  void HandleFill(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced);
  // `bought`: by the taker.
  void BookFees(std::int64_t bought);
  void CheckMargin(const OpenOrder& order, std::int64_t lots, std::int64_t notional);
  void HandleUpdate(sbe::HoldingUpdate& update);
  void CheckMatch();
  // `adds_risk`: funds have left a margin group, or lots were opened.
  void CheckHarm(const Trader& before, const Trader& after, PositionKey key, bool adds_risk);
  void CheckShift(const Trader& before, const Trader& after, PositionKey group,
                  const Prices& hidden);
  void HandleTakeover(sbe::HoldingUpdate& update, const Trader& before, PositionKey key);
  void HandleDeleveraging(sbe::HoldingUpdate& update, const Trader& before, PositionKey key);

  const Truth& truth_;
  const testing::GapReferee& gaps_;
  KnownBooks books_;
  Findings findings_;
  Tally tally_;
  Prices fair_ = listing.first_prices;     // the true prices when each index was last live
  Prices settled_ = listing.first_prices;  // the previous second's marks
  Prices worst_{};                         // the worst bankruptcy price among each fund's lots
  Prices fund_debt_{};  // after the previous second; unrealised PnL repays no debt
  // Of the last live seconds, for as long as a fund's own gain may be held and repays no debt.
  std::array<std::deque<std::int64_t>, kContracts.size()> recent_debts_;
  std::array<bool, kContracts.size()> is_interrupted_{};
  std::optional<Prices> new_fair_;
  std::optional<Prices> overtaken_;  // the marks of a second whose work had not ended
  std::array<std::int64_t, kContracts.size()> due_rates_{};
  std::int64_t withdrawn_ = 0;  // net withdrawals by the colluders
  std::int64_t allowed_ = 0;
  std::int64_t floor_ = 0;
  std::int64_t unpaid_credit_ = 0;  // that the funds may have spent, less what they have received
  bool has_changed_ = false;        // since the last check of the sums
  bool has_second_changed_ = false;
  std::array<Party, 2> parties_;  // maker and taker
  int updates_of_match_ = 0;
  Incoming incoming_;
  TakenMarginGroup taken_;
  std::array<bool, kAccounts + 1> was_squatting_{};
};

[[nodiscard]] std::string InUsdt(std::int64_t amount);

}  // namespace lockstep::solvency
