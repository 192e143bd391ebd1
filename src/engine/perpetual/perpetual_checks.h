// Validates orders on perpetual contracts. The letters of the checks are those of
// docs/reference/futures-rules.md. Each check returns NONE or the first reason to reject, and
// changes no state.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/checks/book_probe.h"
#include "engine/perpetual/match_simulator.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"

namespace lockstep {

[[nodiscard]] RejectReason ToRejectReason(FuturesRejection rejection);

class PerpetualChecks {
 public:
  // The arguments must outlive the checks.
  PerpetualChecks(const EngineState& engine, const PerpetualState& state, MatchSimulator& simulator)
      : engine_(engine), state_(state), simulator_(simulator) {}

  // All checks of a new order. Caps a reducing order without a trigger at the position's size.
  [[nodiscard]] RejectReason CheckNewOrder(const OrderParties& parties,
                                           OrderRequest& request) const;
  // The fields, the filters and the price band of an order without a trigger.
  [[nodiscard]] RejectReason CheckForm(const OrderParties& parties,
                                       const OrderRequest& request) const;
  // `cached`: as in FuturesOrder.
  [[nodiscard]] RejectReason CheckMargin(AccountSlot account, SymbolSlot slot,
                                         const OrderRequest& request,
                                         CachedMargin* cached = nullptr) const;
  // Whether the order that a triggered stop places may go on to the margin check.
  [[nodiscard]] bool AdmitsTriggered(const OrderParties& parties,
                                     const OrderRequest& request) const;
  // The limit of a triggered stop: since rules 9, no more aggressive than the price band allows.
  [[nodiscard]] std::int64_t TriggeredLimit(SymbolSlot slot, std::uint8_t side,
                                            std::int64_t price_ticks) const;
  // The price band around the mark price.
  [[nodiscard]] RejectReason CheckMarkBand(SymbolSlot slot, std::uint8_t side,
                                           std::int64_t price_ticks) const;

  // The worst price at which a MARKET order may trade; 0 if there is no bound.
  [[nodiscard]] std::int64_t MarketLimit(SymbolSlot symbol, std::uint8_t side) const;
  // The mark price in ticks, rounded so that a stop triggers exactly when the mark has reached it.
  [[nodiscard]] std::int64_t MarkTicks(SymbolSlot slot, bool is_rising) const;
  // Whether the last price is so far from the mark that price protection blocks a stop order.
  [[nodiscard]] bool IsLastFarFromMark(SymbolSlot slot) const;

 private:
  [[nodiscard, gnu::noinline]] RejectReason CheckStop(const OrderParties& parties,
                                                      const OrderRequest& request) const;
  [[nodiscard]] RejectReason CutToPosition(const OrderParties& parties,
                                           OrderRequest& request) const;
  [[nodiscard]] RejectReason CheckPlacement(const OrderParties& parties,
                                            const OrderRequest& request) const;
  // Checks f to l for an order that adds these lots at this notional.
  [[nodiscard]] RejectReason CheckAmounts(AccountSlot account, SymbolSlot symbol,
                                          const OrderRequest& request, const Executable& all,
                                          CachedMargin* cached, std::int64_t slippage = 0) const;
  // Whether an order that trades at once passes CheckAmounts at every price within its limit.
  [[nodiscard]] bool PassesAtWorst(AccountSlot account, SymbolSlot symbol,
                                   const OrderRequest& request, std::int64_t limit_ticks,
                                   CachedMargin* cached) const;

  const EngineState& engine_;
  const PerpetualState& state_;
  MatchSimulator& simulator_;
};

}  // namespace lockstep
