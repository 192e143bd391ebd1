// Checks the invariants of docs/solvency.md, from the engine's events and from what really happens
// outside: the true prices, and what the operator has set.
//
// The first two invariants are running sums. The colluders may gain what honest accounts pay by their own
// orders, by funding and by their own liquidation, and what moves of the index bring. The funds may lose
// what moves of the index cost them.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "testing/solvency/known_books.h"

namespace lockstep::solvency {

// What the checks leave to rounding: 0.00001 USDT.
inline constexpr std::int64_t kDust = 1'000;

struct Rates {
  std::int32_t maker_ppm = 0;
  std::int32_t taker_ppm = 0;
};

// What the referee knows besides the events.
struct Truth {
  Prices prices = kFirstPrices;
  std::array<bool, kContracts.size()> is_halted{};
  std::array<bool, kContracts.size()> is_delisted{};
  std::array<Rates, kAccounts + 1> rates{};  // as published to each account
};

// The first violation of each check, by the check's name. A name begins with its invariant's number.
using Findings = std::map<std::string_view, std::string>;

// How often something has happened.
struct Tally {
  std::uint64_t trades = 0;
  std::uint64_t fundings = 0;
  std::uint64_t liquidations = 0;
  std::uint64_t takeovers = 0;
  std::uint64_t deleveragings = 0;
  std::uint64_t delistings = 0;

  Tally& operator+=(const Tally& other);
};

class Referee {
 public:
  // `truth` must outlive the referee.
  explicit Referee(const Truth& truth) : truth_(truth) {}

  // Forgets what has happened so far: the sums begin with the present state.
  void Begin();
  void Take(std::span<const std::byte> event);
  // After the events of a command; after those of all entries that the work of a second needs.
  void EndCommand();
  void EndSecond();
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
  // What the colluders have gained beyond what they may, and what the funds have lost beyond it.
  [[nodiscard]] std::int64_t Profit() const { return Wealth() - allowed_; }
  [[nodiscard]] std::int64_t Shortfall() const { return floor_ - Reserves(); }
  // Of both funds, at the true prices.
  [[nodiscard]] std::int64_t FundsEquity() const;

 private:
  // One side of the fill that is being reported.
  struct Party {
    std::uint64_t account = 0;
    Place place;
    bool is_forced = false;
    std::int64_t fee = 0;
    std::uint32_t fee_asset = 0;
    Trader before;
  };
  // An opening order that is coming in, and what its account had then.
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
    Place scope;
    std::int64_t deficit = 0;  // what no fund has got yet
  };

  // Of the colluders, who walk away from a scope below 0.
  [[nodiscard]] std::int64_t Wealth() const;
  [[nodiscard]] std::int64_t BadDebt() const;
  [[nodiscard]] std::int64_t Reserves() const { return FundsEquity() + BadDebt(); }

  void TakeMark(std::span<const std::byte> event);
  void Revalue();
  void TakeReport(sbe::ExecutionReport& report);
  void TakeOrder(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced);
  void TakeFee(sbe::ExecutionReport& report);
  void TakeFill(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced);
  void CheckMargin(const OpenOrder& order, std::int64_t lots, std::int64_t notional);
  void TakeUpdate(sbe::HoldingUpdate& update);
  void CheckMatch();
  // `adds_risk`: money has left one of the scopes, or lots were opened.
  void CheckHarm(const Trader& before, const Trader& after, Place place, bool adds_risk);
  void TakeTakeover(sbe::HoldingUpdate& update, const Trader& before, Place place);
  void TakeDeleveraging(sbe::HoldingUpdate& update, const Trader& before, Place place);

  const Truth& truth_;
  KnownBooks books_;
  Findings findings_;
  Tally tally_;
  Prices fair_ = kFirstPrices;     // the true prices when each index last lived
  Prices settled_ = kFirstPrices;  // the marks of the second before
  Prices worst_{};                 // the worst bankruptcy price among the lots of each fund
  Prices fund_debt_{};             // after the previous second; unrealised profit repays none
  std::optional<Prices> new_fair_;
  std::array<std::int64_t, kContracts.size()> due_rates_{};
  std::int64_t taken_out_ = 0;  // by the colluders
  std::int64_t allowed_ = 0;
  std::int64_t floor_ = 0;
  bool has_changed_ = false;  // since the last check of the sums
  bool has_second_changed_ = false;
  std::array<Party, 2> parties_;  // maker and taker
  int updates_of_match_ = 0;
  Incoming incoming_;
  TakenMarginGroup taken_;
  std::array<bool, kAccounts + 1> was_squatting_{};
};

[[nodiscard]] std::string InUsdt(std::int64_t amount);

}  // namespace lockstep::solvency
