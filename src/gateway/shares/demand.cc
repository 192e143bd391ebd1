#include "gateway/shares/demand.h"

#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/Side.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/sessions.h"

namespace lockstep {

Lane LaneOfCommand(std::span<const std::byte> command) {
  if (ReadMessageHeader(command).template_id == sbe::SessionStep::sbeTemplateId()) {
    const SessionStep step = DecodeSessionStep(command);
    if (step.kind != StepKind::EXECUTE) {
      return Lane::kUrgent;  // the session's cancels wait behind this step
    }
    command = step.payload;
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

}  // namespace lockstep
