#include "engine/order_trial.h"

#include <array>
#include <cstddef>
#include <span>

#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/account_checks.h"
#include "engine/checks/attribute_checks.h"
#include "engine/checks/placement_checks.h"
#include "engine/commands/command_decoder.h"
#include "engine/engine_parts.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "lockstep_sbe/NewOrder.h"
#include "protocol/entry.h"
#include "protocol/shape.h"

namespace lockstep {
namespace {

constexpr std::array kTriedShapes = {ShapeOf<sbe::NewOrder>(1)};

RejectReason CheckTriedParties(const EngineState& state, const OrderParties& parties) {
  if (parties.account == kNoAccount) {
    if (const RejectReason reason = CheckAccountWithoutRow(state, true, true);
        reason != RejectReason::NONE) {
      return reason;
    }
  } else if (!state.accounts[parties.account].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  return parties.symbol == kNoSymbol ? RejectReason::UNKNOWN_SYMBOL : RejectReason::NONE;
}

}  // namespace

RejectReason TryOrder(EngineParts& parts, AccountSlot account, std::span<const std::byte> command) {
  if (CheckShape(command, kTriedShapes) != ShapeError::kNone) {
    return RejectReason::UNKNOWN_COMMAND;
  }
  const EngineState& state = parts.state;
  auto codec = Decode<sbe::NewOrder>(command);
  OrderRequest request = DecodeOrder(codec);
  request.client_id = codec.getClientOrderIdAsStringView();
  DecodeAttributes(state.rules(), command, 1, request);
  const SymbolSlot slot = state.symbols.Find(codec.symbol());
  const OrderParties parties{
      .account = account, .symbol = slot, .pair = state.orders.pairs.Find(account, slot)};
  if (slot != kNoSymbol && state.migrations.IsElsewhere(codec.symbol())) {
    return RejectReason::SYMBOL_MOVES;
  }
  if (const RejectReason reason = CheckTriedParties(state, parties);
      reason != RejectReason::NONE && !parts.perpetuals.LetsClose(reason, parties, request)) {
    return reason;
  }
  const Symbol& symbol = state.symbols[slot];
  if (symbol.is_contract) {
    return parts.perpetuals.orders().checks().CheckNewOrder(parties, request);
  }
  const RejectReason reason = CheckSpotOrder(state, account, symbol, request, false);
  return reason != RejectReason::NONE ? reason : CheckSpotPlacement(state, parties, request);
}

}  // namespace lockstep
