// The real engine with two contracts, their feeds, two spot symbols and a few accounts, watched by
// three referees. Each command has a log entry of its own.
//
// Units: as in known_books.h.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/event_sink.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/rules.h"
#include "testing/solvency/fairness_referee.h"
#include "testing/solvency/referee.h"
#include "testing/support/commands.h"
#include "testing/support/gap_referee.h"

namespace lockstep::solvency {

using Reason = sbe::RejectReason;
using Change = sbe::HoldingChange;

// The spot symbols, and the assets.
inline constexpr std::uint32_t kSolSymbol = 3;   // lots of 0.001, of an asset with 8 decimals
inline constexpr std::uint32_t kGoldSymbol = 4;  // lots of 0.01, of an asset with 2 decimals
inline constexpr std::uint32_t kUsdtAsset = 2;
inline constexpr std::uint32_t kSolAsset = 3;
inline constexpr std::uint32_t kGoldAsset = 4;

struct MarketSettings {
  std::uint32_t rules = kRulesOfSolvency;
  Safeguards omitted{};
  Rates rates{200, 500};
  std::uint32_t pool = 40;  // size of the order pool
  std::uint32_t steps_in_entry = 64;
  std::int32_t liquidation_ppm = 5'000;
  Listing listing{};
  bool judges_gaps = false;
};

// An order in a contract.
struct Ticket {
  std::uint64_t account = 1;
  std::size_t contract = kBtc;
  std::int64_t lots = 0;   // negative for a sell
  std::int64_t price = 0;  // 0: MARKET
  std::uint8_t time_in_force = testing::kGtc;
  bool is_reducing = false;
  std::int64_t trigger = 0;  // stop price; 0: none
  bool is_on_mark = false;
  bool is_maker_only = false;
  std::uint8_t self_trade_prevention = 0;
};

class WatchedMarket final : EventSink {
 public:
  // Starts with both indexes live, at the beginning of a one-hour funding period.
  explicit WatchedMarket(const MarketSettings& settings);

  // Each returns the engine's reject reason, or NONE.
  Reason::Value Send(const testing::Command& command);
  Reason::Value Place(const Ticket& ticket);
  Reason::Value ChangeHolding(std::uint64_t account, std::size_t contract, Change::Value change,
                              std::int64_t value, bool is_short = false);
  // Sends a deposit, or a withdrawal if `amount` is negative, from a dedicated source.
  Reason::Value SendNumbered(std::uint64_t number, std::int64_t amount);

  // Reverses a deposit that the account has spent, or pays that debt if it has one.
  void ToggleDebt(std::uint64_t account);

  // Does nothing if the account exists.
  void CreateAccount(std::uint64_t account);
  // Funds the futures wallet, and sets leverage and margin type for both contracts.
  void SetUpAccount(std::uint64_t account, std::int64_t amount, std::int64_t leverage,
                    std::array<bool, kContracts.size()> is_isolated = {});
  void PayFund(std::size_t contract, std::int64_t amount);
  void SetRates(std::uint64_t account, const Rates& rates);
  void SetStatus(std::size_t contract, sbe::TradingStatus::Value status);
  void Delist(std::size_t contract);
  void Activate(std::uint32_t rules);
  // Keeps the contract's fees.
  void SetFilters(std::size_t contract, testing::SymbolRules filters);
  // Makes the referees start from the current state.
  void BeginWatching();

  // These three settings take effect with the next Wait.
  void SetPrice(std::size_t contract, std::int64_t price) { truth_.prices[contract] = price; }
  // Offsets the feed that has half of the total weight from the true price.
  void SetLie(std::size_t contract, std::int64_t ppm) { lies_ppm_[contract] = ppm; }
  void SetSilent(std::size_t contract, bool is_silent) { is_silent_[contract] = is_silent; }

  // The feeds post the true prices, which the marks follow in the next second.
  void Post();
  // Posts prices, advances time in one step, and runs one log entry. The entries of the following
  // commands continue the second's work. More than 9 s makes the indexes stale.
  void BeginSecond(std::int64_t seconds = 1);
  // The same, but runs all work of the previous second and of the new one.
  void Wait(std::int64_t seconds = 1);
  [[nodiscard]] bool has_work() const { return has_work_; }
  // Advances half a funding period, which collects enough premium samples.
  void Sample();
  // Advances until the next funding has been paid. A long wait freezes the contracts.
  enum class Thaw : std::uint8_t { kBeforeFunding, kWithFunding };
  void AwaitFunding(Thaw thaw = Thaw::kBeforeFunding);

  [[nodiscard]] Referee& referee() { return referee_; }
  [[nodiscard]] testing::GapReferee& gaps() { return gaps_; }
  // Of all referees.
  [[nodiscard]] Findings findings() const;
  [[nodiscard]] const KnownBooks& books() const { return referee_.books(); }
  [[nodiscard]] const Truth& truth() const { return truth_; }
  [[nodiscard]] bool is_silent(std::size_t contract) const { return is_silent_[contract]; }
  [[nodiscard]] const MatchingEngine& engine() const { return engine_; }
  // Excludes price updates and clock ticks.
  [[nodiscard]] std::uint64_t commands() const { return commands_; }
  // Starts appending all events to `events`.
  void KeepEvents(std::vector<testing::Command>* events) { kept_ = events; }

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override;
  void Apply(std::span<const testing::Command> commands);
  void SendLine(const std::string& line);
  void EndSecondIfDone();
  void FinishSecond();

  Truth truth_;
  testing::GapReferee gaps_;
  Referee referee_{truth_, gaps_};
  FairnessReferee fairness_{truth_, referee_.books(), gaps_};
  MatchingEngine engine_;
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> event_{};
  std::vector<testing::Command>* kept_ = nullptr;
  std::int64_t log_position_ = 0;
  std::int64_t now_ns_ = 1'699'977'600 * kNsPerSecond;
  std::uint64_t number_ = 0;  // of the last price or deposit
  std::uint64_t commands_ = 0;
  Prices lies_ppm_{};
  std::array<bool, kContracts.size()> is_silent_{};
  Reason::Value reject_reason_ = Reason::NONE;
  bool was_applied_before_ = false;
  bool has_work_ = false;
  std::set<std::uint64_t> created_;
  std::set<std::uint64_t> debtors_;
  std::set<std::pair<std::uint64_t, std::int64_t>> applied_;  // by SendNumbered
};

}  // namespace lockstep::solvency
