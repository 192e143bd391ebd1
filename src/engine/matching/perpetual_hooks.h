// All that the Matcher needs from perpetual contracts. It calls these hooks only for a symbol with
// `is_contract`. Every order on such a symbol is extended, so plain spot orders pay nothing.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/checks/book_probe.h"
#include "engine/matching/taker.h"

namespace lockstep {

class PerpetualHooks {
 public:
  // The side whose equity cannot bear a match.
  enum class Bankrupt : std::uint8_t { kNobody, kMaker, kTaker };

  // The worst price at which a MARKET order may trade; 0 if there is no bound.
  [[nodiscard]] virtual std::int64_t MarketLimit(SymbolSlot symbol, std::uint8_t side) const = 0;
  // What a FOK taker would trade. Requires kRulesOfEquity.
  [[nodiscard]] virtual Executable Probe(OrderSlot taker) = 0;
  // How many resting orders the current taker may meet.
  [[nodiscard]] virtual std::uint64_t MaxFills() const = 0;
  // Runs before each match. The Matcher expires the order of a bankrupt side.
  [[nodiscard]] virtual Bankrupt CheckMatch(const Taker& taker, OrderSlot maker,
                                            std::int64_t lots) const = 0;
  // Books a match, and sets the fees in `settlement`.
  virtual void Settle(const Taker& taker, OrderSlot maker, std::int64_t price_ticks,
                      Settlement& settlement) = 0;
  // Runs after the execution reports of a match.
  virtual void AfterFill(const Taker& taker, OrderSlot maker) = 0;
  // This many more lots of the order rest in the book and need margin. Negative for fewer.
  virtual void AddRestingLots(OrderSlot order, std::int64_t lots) = 0;
  // Replaces a triggered stop with a new order, which may be rejected.
  virtual void ActivateStop(OrderSlot order) = 0;
  // Runs just before an ended order's slot is freed.
  virtual void Forget(OrderSlot order) = 0;

 protected:
  ~PerpetualHooks() = default;
};

}  // namespace lockstep
