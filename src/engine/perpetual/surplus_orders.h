// Cancels the orders on perpetual contracts that nothing covers any more: reducing orders beyond
// their position, and orders beyond the account's allowance (docs/reference/futures-rules.md).
//
// These cancels are not responses to the current command. They use the OrderTable's scratch.
// Cost: constant for most fills. A taker visits the reducing orders of each of its parties.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/config/engine_limits.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/memory/arena.h"
#include "engine/perpetual/attached_exits.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class SurplusOrders {
 public:
  static std::size_t ArenaBytes(const EngineLimits& engine_limits) {
    return Arena::BytesFor<std::uint32_t>(engine_limits.max_orders);
  }
  // `arena`, `engine`, `matcher` and `state` must outlive this object.
  SurplusOrders(Arena& arena, EngineState& engine, const Reporter& reporter, Matcher& matcher,
                PerpetualState& state)
      : engine_(engine),
        reporter_(reporter),
        matcher_(matcher),
        state_(state),
        exits_(engine, state),
        maker_pairs_(arena.Array<std::uint32_t>(engine.engine_limits().max_orders)) {}

  // Cancels each reducing order of the pair, except for `taker`, that is larger than the position.
  // If no position is left, also cancels the conditional orders that end with it, and leaves the
  // attached exits without lots.
  void CancelLarger(std::uint32_t pair, OrderSlot taker);
  // Cancels the pair's last reducing orders until the others together fit the position.
  void CancelUncovered(std::uint32_t pair);
  // Cancels the orders that the account has beyond its OrderAllowance.
  void CancelExcess(AccountSlot account);

  // Remembers for EndMatches that a maker of this pair has traded.
  void RecordMaker(std::uint32_t pair);
  // A taker of this pair has finished matching. Runs CancelUncovered for its makers and for it.
  void EndMatches(std::uint32_t pair);

 private:
  [[gnu::noinline]] void Cancel(std::span<const OrderSlot> orders, EndReason reason);

  const EngineState& engine_;
  Reporter reporter_;
  Matcher& matcher_;
  PerpetualState& state_;
  AttachedExits exits_;
  std::uint32_t* maker_pairs_;
  std::uint32_t maker_count_ = 0;
};

}  // namespace lockstep
