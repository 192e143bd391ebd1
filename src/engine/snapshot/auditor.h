// Walks the whole state: recomputes every digest from the records, and checks each invariant that
// the incremental code relies on.
//
// Cost: O(orders * assets + accounts * assets * symbols), so it is not for the hot path.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/dedup/deduplicator.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class Auditor {
 public:
  // All three must outlive the auditor.
  Auditor(const EngineState& state, const Deduplicator& dedup, const PerpetualMarkets& perpetuals)
      : state_(state), dedup_(dedup), perpetuals_(perpetuals) {}

  // Returns kCorruption for the first invariant that does not hold.
  [[nodiscard]] Status Audit() const;

 private:
  [[nodiscard]] Status AuditBooks() const;
  // Adds the number of orders on this side of the book to `orders_seen`.
  [[nodiscard]] Status AuditBook(const Symbol& symbol, std::uint8_t side,
                                 std::uint32_t& orders_seen) const;
  [[nodiscard]] Status AuditLocks(AccountSlot account, std::uint32_t asset) const;
  [[nodiscard]] Status AuditConservation(std::uint32_t asset) const;
  [[nodiscard]] Status AuditCounts(std::uint32_t pair) const;
  [[nodiscard]] Status AuditDigests() const;
  [[nodiscard]] Status AuditPerpetuals() const;
  [[nodiscard]] Status AuditContract(SymbolSlot symbol) const;
  [[nodiscard]] Status AuditMarginCache() const;

  const EngineState& state_;
  const Deduplicator& dedup_;
  const PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
