// The futures wallets and positions of a simulated cluster with one contract, built from its events
// alone. Each mark price triggers an exact check of the conservation invariant in
// docs/reference/futures-rules.md. The adversary's referee of price gaps sees the same events.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>

#include "lockstep_sbe/HoldingChange.h"
#include "testing/simulation/verdict.h"
#include "testing/support/gap_referee.h"

namespace lockstep::simulation {

class PositionBook {
 public:
  explicit PositionBook(Verdict& verdict) : verdict_(verdict) {}

  // Call this for every event of the cluster's log, on its first execution.
  void OnEvent(std::span<const std::byte> event);

  [[nodiscard]] bool has_contract() const { return symbol_ != 0; }
  [[nodiscard]] bool IsContract(std::uint32_t symbol) const { return symbol == symbol_; }
  [[nodiscard]] std::int64_t WalletOf(std::uint64_t account) const;
  // The number of position updates of this kind.
  [[nodiscard]] std::uint64_t CountOf(sbe::HoldingChange::Value change) const;
  [[nodiscard]] const testing::GapReferee& referee() const { return referee_; }

 private:
  // All accounts are in one-way mode.
  struct Account {
    std::int64_t wallet = 0;
    std::int64_t isolated = 0;
    std::int64_t lots = 0;
    std::int64_t cost = 0;
  };

  void OnUpdate(std::span<const std::byte> event);
  void OnMark(std::span<const std::byte> event);

  Verdict& verdict_;
  testing::GapReferee referee_;
  std::uint32_t symbol_ = 0;
  std::uint64_t fund_ = 0;  // the insurance fund's account
  std::map<std::uint64_t, Account> accounts_;
  std::int64_t paid_in_ = 0;  // net of fees
  std::map<sbe::HoldingChange::Value, std::uint64_t> counts_;
};

}  // namespace lockstep::simulation
