#include "gateway/shares/demand.h"

#include <cstddef>
#include <cstdint>
#include <span>

#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/Side.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/sessions.h"

namespace lockstep {

std::span<const std::byte> CommandIn(std::span<const std::byte> message) {
  if (ReadMessageHeader(message).template_id != sbe::SessionStep::sbeTemplateId()) {
    return message;
  }
  const SessionStep step = DecodeSessionStep(message);
  return step.kind == StepKind::EXECUTE ? step.payload : std::span<const std::byte>();
}

Lane LaneOfCommand(std::span<const std::byte> command) {
  command = CommandIn(command);
  if (command.empty()) {
    return Lane::kUrgent;  // the session's cancels wait behind this step
  }
  switch (ReadMessageHeader(command).template_id) {
    case sbe::CancelOrder::sbeTemplateId():
    case sbe::CancelOrderList::sbeTemplateId():
    case sbe::CancelAll::sbeTemplateId():
    case sbe::PostPrice::sbeTemplateId():
      return Lane::kUrgent;
    default:
      return ClaimsToClose(command) ? Lane::kUrgent : Lane::kOrdinary;
  }
}

bool ClaimsToClose(std::span<const std::byte> command) {
  if (ReadMessageHeader(command).template_id != sbe::NewOrder::sbeTemplateId()) {
    return false;
  }
  const OrderAttributes attributes = AttributesOf(command, 1);
  const bool sells =
      FieldAt<std::uint8_t>(command, sbe::NewOrder::sideEncodingOffset()) == sbe::Side::SELL;
  return attributes.holding_side == sbe::HoldingSide::BOTH
             ? attributes.reduce_only != 0
             : sells == (attributes.holding_side == sbe::HoldingSide::LONG);
}

bool AddsMargin(std::span<const std::byte> command) {
  if (ReadMessageHeader(command).template_id != sbe::ChangeHolding::sbeTemplateId()) {
    return false;
  }
  const auto holding = Decode<sbe::ChangeHolding>(command);
  return holding.value() > 0 && (holding.changeRaw() == sbe::HoldingChange::MARGIN ||
                                 holding.changeRaw() == sbe::HoldingChange::WALLET);
}

std::uint32_t NewOrdersIn(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::NewOrder::sbeTemplateId():
    case sbe::CancelReplace::sbeTemplateId():
      return 1;
    case sbe::PlaceOrderList::sbeTemplateId(): {
      auto list = Decode<sbe::PlaceOrderList>(command);
      const auto count = [](const auto& order) { return order.orderType() != 0 ? 1U : 0U; };
      return count(list.working()) + count(list.first()) + count(list.second());
    }
    default:
      return 0;
  }
}

std::uint32_t RowsStoredBy(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::AmendOrder::sbeTemplateId():
    case sbe::ReplaceOrder::sbeTemplateId():
    case sbe::ChangeHolding::sbeTemplateId():
    case sbe::TransferOut::sbeTemplateId():
    case sbe::InternalTransfer::sbeTemplateId():
    case sbe::RequestWithdrawal::sbeTemplateId():
      return 1;
    default:
      return NewOrdersIn(command);
  }
}

}  // namespace lockstep
