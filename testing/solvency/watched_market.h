// The real engine with two contracts, their feeds, two spot symbols and seven accounts, under the eyes of a
// referee. All work of a second is finished before the next command comes.
//
// Units: as in known_books.h.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "base/event_sink.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/rules.h"
#include "testing/solvency/referee.h"
#include "testing/support/commands.h"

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
  std::uint32_t pool = 40;  // of orders
  std::uint32_t steps_in_entry = 64;
};

// An order in a contract.
struct Ticket {
  std::uint64_t account = 1;
  std::size_t contract = kBtc;
  std::int64_t lots = 0;   // below 0: a sell
  std::int64_t price = 0;  // 0: MARKET
  std::uint8_t time_in_force = testing::kGtc;
  bool is_reducing = false;
  std::int64_t trigger = 0;  // of a stop
  bool is_on_mark = false;
  bool is_maker_only = false;
  std::uint8_t self_trade_prevention = 0;
};

class WatchedMarket final : EventSink {
 public:
  // Both indexes live, and a funding period of an hour has just begun.
  explicit WatchedMarket(const MarketSettings& settings);

  // Each returns why the engine has refused it, or NONE.
  Reason::Value Send(const testing::Command& command);
  Reason::Value Place(const Ticket& ticket);
  Reason::Value ChangeHolding(std::uint64_t account, std::size_t contract, Change::Value change,
                              std::int64_t value, bool is_short = false);
  // A deposit, or below 0 a withdrawal, of a source that nothing else uses.
  Reason::Value SendNumbered(std::uint64_t number, std::int64_t amount);

  // Fills the futures wallet, and sets leverage and margin type for both contracts.
  void Equip(std::uint64_t account, std::int64_t money, std::int64_t leverage,
             std::array<bool, kContracts.size()> is_isolated = {});
  void PayFund(std::size_t contract, std::int64_t money);
  void SetRates(std::uint64_t account, const Rates& rates);
  void SetStatus(std::size_t contract, sbe::TradingStatus::Value status);
  void Delist(std::size_t contract);

  // The feeds learn these three with the next Wait.
  void SetPrice(std::size_t contract, std::int64_t price) { truth_.prices[contract] = price; }
  // The feed with half of all weight is so far from the true price.
  void SetLie(std::size_t contract, std::int64_t ppm) { lies_ppm_[contract] = ppm; }
  void SetSilent(std::size_t contract, bool is_silent) { is_silent_[contract] = is_silent; }

  // The feeds post, and the time passes in one step. More than 9 s make the indexes stale.
  void Wait(std::int64_t seconds = 1);
  // Half a funding period passes, which is enough for its premium.
  void Sample();
  // The time passes until the next funding has been paid. A long wait freezes the contracts.
  enum class Thaw : std::uint8_t { kBeforeFunding, kWithFunding };
  void AwaitFunding(Thaw thaw = Thaw::kBeforeFunding);

  [[nodiscard]] Referee& referee() { return referee_; }
  [[nodiscard]] const KnownBooks& books() const { return referee_.books(); }
  [[nodiscard]] const Truth& truth() const { return truth_; }
  [[nodiscard]] bool is_silent(std::size_t contract) const { return is_silent_[contract]; }
  [[nodiscard]] const MatchingEngine& engine() const { return engine_; }
  // Without the feeds' prices and the ticks of the clock.
  [[nodiscard]] std::uint64_t commands() const { return commands_; }
  // From now on, the events are also appended here.
  void KeepEvents(std::vector<testing::Command>* events) { kept_ = events; }

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override;
  void Apply(std::span<const testing::Command> commands);

  Truth truth_;
  Referee referee_{truth_};
  MatchingEngine engine_;
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> event_{};
  std::vector<testing::Command>* kept_ = nullptr;
  std::int64_t position_ = 0;
  std::int64_t now_ns_ = 1'699'977'600 * kNsPerSecond;
  std::uint64_t number_ = 0;  // of the last price or deposit
  std::uint64_t commands_ = 0;
  Prices lies_ppm_{};
  std::array<bool, kContracts.size()> is_silent_{};
  Reason::Value refusal_ = Reason::NONE;
  bool was_applied_before_ = false;
  std::set<std::pair<std::uint64_t, std::int64_t>> applied_;  // by SendNumbered
};

}  // namespace lockstep::solvency
