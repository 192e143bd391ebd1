// The operator's own money, the closing of a customer's positions, and approvals by two operators.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/payment_handler.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/LedgerBook.h"

namespace lockstep {

class HouseCommands : public PaymentHandler {
 public:
  HouseCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                PerpetualMarkets& perpetuals)
      : PaymentHandler(state, current, events), perpetuals_(perpetuals) {}

  RejectReason CollectFunds(std::span<const std::byte> command);
  RejectReason ClosePositions();
  RejectReason ApproveAction(std::span<const std::byte> command);
  // Writes a HouseFunds row for each fee account and insurance fund.
  [[nodiscard]] QuerySummary QueryFunds() const;

 private:
  struct Fund {
    sbe::LedgerBook::Value book;
    std::uint32_t asset;  // slot
    SymbolSlot contract = kNoSymbol;
  };

  [[nodiscard]] std::int64_t BalanceOf(const Fund& fund) const;
  [[nodiscard]] std::int64_t CollectableOf(const Fund& fund) const;
  void Report(const Fund& fund) const;
  // Returns whether a part of the position remains.
  bool Close(AccountSlot account, SymbolSlot contract, PositionSide side);

  PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
