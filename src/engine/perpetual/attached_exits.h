// Ties a take profit and a stop loss, the *exits*, to an opening order:
// docs/reference/futures-rules.md.
//
// The exits arrive first and name the opening order by its client order id, so even its first fill
// is protected. An exit without lots to close is in Stage::kPending, where nothing triggers it. An
// unneeded exit gets an expiry date and ends later, because the caller may be traversing orders.
// Cost: each call changes at most two exits.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"

namespace lockstep {

// The client order id of the opening order, if the request is for an exit; otherwise empty.
[[nodiscard]] std::string_view OpeningClientId(std::uint32_t rules, const OrderRequest& request);

// Whether the requested order can claim every exit that waits for its client order id.
[[nodiscard]] bool FitsWaitingExits(const OrderTable& orders, const PerpetualState& state,
                                    std::uint32_t pair, const OrderRequest& request);

class AttachedExits {
 public:
  // The arguments must outlive this object.
  AttachedExits(EngineState& engine, PerpetualState& state) : engine_(engine), state_(state) {}

  // Makes a new stop an exit that waits for its opening order, and meanwhile protects the existing
  // position. Returns the stage in which the exit starts.
  [[nodiscard]] Stage Add(OrderSlot exit) const;
  // Ties a new opening order to the exits that wait for it, if any. Requires FitsWaitingExits.
  [[gnu::noinline]] void Claim(OrderSlot opening) const;
  // These two require Tie::kOpening. OnFill runs after the match is booked.
  [[gnu::noinline]] void OnFill(OrderSlot opening, std::int64_t lots) const;
  [[gnu::noinline]] void OnEnd(OrderSlot opening) const;
  // One exit has closed these lots, so the other one must not close them again.
  void OnClosed(SymbolSlot symbol, const Bracket& bracket, std::int64_t lots) const;
  // Sets how many lots the exit may close.
  void SetLots(OrderSlot exit, std::int64_t lots) const;

 private:
  template <class Visitor>
  void ForEachExit(SymbolSlot symbol, const Bracket& bracket, const Visitor& visitor) const;

  EngineState& engine_;
  PerpetualState& state_;
};

}  // namespace lockstep
