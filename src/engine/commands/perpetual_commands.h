// The commands of perpetual contracts, other than orders: SetContract, DelistContract, PostPrice
// and ChangeHolding. docs/reference/futures-rules.md has their rules.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class PerpetualCommands {
 public:
  // All arguments must outlive this object.
  PerpetualCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                    PerpetualMarkets& perpetuals)
      : state_(state),
        current_(current),
        reporter_(state, current, events),
        perpetuals_(perpetuals) {}

  // Executes one of the four commands. Requires that the current command's context and
  // `parties.symbol` are set. Returns NONE, or the reason for which the caller writes a Reject.
  RejectReason Execute(std::span<const std::byte> command);
  // Transfers from the account's spot balance to its futures wallet; a negative amount goes back.
  RejectReason TransferToWallet(AccountSlot account, std::int64_t amount);

 private:
  RejectReason SetContract(std::span<const std::byte> command);
  RejectReason DelistContract();
  RejectReason PostPrice(std::span<const std::byte> command);
  RejectReason ChangePosition(std::span<const std::byte> command);
  // Pays from the account's futures wallet into the contract's insurance fund.
  RejectReason PayFund(AccountSlot account, SymbolSlot symbol, std::int64_t amount);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
