#include "engine/commands/request_priority.h"

#include "engine/commands/command_decoder.h"
#include "protocol/commands.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

bool IsClosingOrder(const EngineState& state, const PerpetualMarkets& perpetuals,
                    AccountSlot account, std::span<const std::byte> command) {
  const auto codec = Decode<sbe::NewOrder>(command);
  const SymbolSlot symbol = state.symbols.Find(codec.symbol());
  if (!state.symbols[symbol].is_contract) {
    return false;
  }
  OrderRequest request = DecodeOrder(codec);
  DecodeAttributes(state.rules(), command, 1, request);
  return perpetuals.state().IsClosing(account, symbol, request);
}

}  // namespace

RequestPriority PriorityOf(const EngineState& state, const PerpetualMarkets& perpetuals,
                           const CommandContext& context, std::span<const std::byte> command) {
  const AccountSlot account = state.accounts.Find(context.account);
  bool is_operators = RowOf(context.template_id).senders.customer == 0;
  switch (context.template_id) {
    case sbe::CancelOrder::sbeTemplateId():
    case sbe::CancelOrderList::sbeTemplateId():
    case sbe::CancelAll::sbeTemplateId():
    case sbe::CancelAllAfter::sbeTemplateId():
    // The rest have numbers of their own. Customers cause transfers, so those get no reserve.
    case sbe::PostPrice::sbeTemplateId():
    case sbe::TransferIn::sbeTemplateId():
    case sbe::TransferDone::sbeTemplateId():
    case sbe::TransferBack::sbeTemplateId():
      return RequestPriority::kRepeatable;
    case sbe::ImportChunk::sbeTemplateId():
      return state.rules() >= kRulesOfRepeatableImports ? RequestPriority::kRepeatable
                                                        : RequestPriority::kOperator;
    case sbe::AdvanceWithdrawal::sbeTemplateId():
      return Decode<sbe::AdvanceWithdrawal>(command).stateRaw() == sbe::PaymentState::CANCELED
                 ? RequestPriority::kRepeatable
                 : RequestPriority::kOperator;
    case sbe::ListWithdrawalAddress::sbeTemplateId():
      is_operators = TargetAccountOf(command) != context.account;
      break;
    case sbe::NewOrder::sbeTemplateId():
      if (IsClosingOrder(state, perpetuals, account, command)) {
        return RequestPriority::kClosing;
      }
      break;
    default:
      break;
  }
  if (is_operators) {
    return RequestPriority::kOperator;
  }
  return state.IsFunded(account) ? RequestPriority::kOrdinary : RequestPriority::kRepeatable;
}

}  // namespace lockstep
