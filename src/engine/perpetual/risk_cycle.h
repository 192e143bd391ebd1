// The work that time brings to perpetual contracts: mark prices, funding, margin checks and
// liquidations, the insurance funds, and the closing of delisted contracts.
//
// A cycle starts with the first entry of each second. Each entry does a limited amount of the work,
// until PerpetualState::has_work is false; commands run in between. Since rules 10, the marks do
// not move again until the takeovers and deficits of their last move are done.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/perpetual/perpetual_orders.h"
#include "engine/perpetual/perpetual_reporter.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/perpetual/pricing/contract_prices.h"
#include "engine/perpetual/risk/risk_host.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class RiskCycle final : public FuturesHost {
 public:
  // The references must outlive the cycle; `reporter` is copied.
  RiskCycle(EngineState& engine, const Reporter& reporter, Matcher& matcher, PerpetualState& state,
            PerpetualOrders& orders)
      : engine_(engine),
        reporter_(reporter),
        matcher_(matcher),
        state_(state),
        orders_(orders),
        positions_(engine, reporter.events(), state) {}

  // Runs before the commands of an entry. `is_new_second`: this is the first entry of its second.
  void Run(bool is_new_second);

  // ---- FuturesHost ----

  void CancelOrders(const MarginGroup& group) override;
  void CancelExcessOrders(std::uint32_t account) override;
  void Trade(const ForcedOrder& order, ForcedTrades& trades) override;
  [[nodiscard]] bool IsBusy() const override { return reports_ >= state_.LiquidationBudget(); }
  void CallMargin(const MarginGroup& group) override { positions_.ReportMarginCall(group); }
  void Report(const PositionReport& report) override;

 private:
  // Updates the contract's prices, and begins a funding if one is due. With `marks_wait`, it only
  // publishes the previous prices again.
  void OnSecond(SymbolSlot slot, bool marks_wait);
  [[nodiscard]] ContractBook ReadBook(SymbolSlot slot);
  // Returns false if the next entry must continue.
  bool RunFunds();
  // Returns true if the contract is not due to close, or has finished closing.
  bool ContinueClosing(SymbolSlot slot);

  EngineState& engine_;
  Reporter reporter_;
  Matcher& matcher_;
  PerpetualState& state_;
  PerpetualOrders& orders_;
  PerpetualReporter positions_;
  std::uint64_t reports_ = 0;  // that this entry's liquidations have caused
};

}  // namespace lockstep
