#include "gateway/sbe/client_message.h"

#include <cstring>

#include "lockstep_sbe/FeedResendRequest.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/ResendRequest.h"
#include "lockstep_sbe/Subscribe.h"
#include "market_data/feed.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/shape.h"

namespace lockstep {

bool IsOrderCommand(std::uint16_t template_id) {
  return RowOf(template_id).on_binary_port == OnBinaryPort::kCustomerMessage;
}

bool IsAdminCommand(std::uint16_t template_id) {
  return RowOf(template_id).on_binary_port == OnBinaryPort::kAdminMessage;
}

RequestId RequestIdOf(std::span<const std::byte> message, std::uint16_t template_id) {
  RequestId id;
  std::size_t offset = kMessageHeaderBytes;
  if (IsOrderCommand(template_id) || IsAdminCommand(template_id) ||
      template_id == sbe::Query::sbeTemplateId()) {
    offset += sbe::CommandHeader::requestIdHighEncodingOffset();
  } else if (template_id != sbe::Subscribe::sbeTemplateId()) {
    return id;
  }
  static_assert(sizeof(id) == 16);
  if (message.size() >= offset + sizeof(id)) {
    std::memcpy(&id, message.data() + offset, sizeof(id));
  }
  return id;
}

std::uint32_t SymbolOf(std::span<const std::byte> message, std::uint16_t template_id) {
  if (template_id == sbe::Query::sbeTemplateId()) {
    return FieldAt<std::uint32_t>(message, sbe::Query::symbolEncodingOffset());
  }
  if (template_id == sbe::Subscribe::sbeTemplateId()) {
    static_assert(sbe::Subscribe::symbolEncodingOffset() != CommandRow::kNoField);
    return FieldAt<std::uint32_t>(message, sbe::Subscribe::symbolEncodingOffset());
  }
  return IsOrderCommand(template_id) ? SymbolNamedBy(message) : 0;
}

Demand DemandOf(std::span<const std::byte> message) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  switch (template_id) {
    case sbe::Query::sbeTemplateId():
      return {Lane::kRead};
    case sbe::Subscribe::sbeTemplateId():
      return FieldAt<std::uint8_t>(message, sbe::Subscribe::kindEncodingOffset()) ==
                     static_cast<std::uint8_t>(FeedKind::kOrders)
                 ? kBulkReadDemand
                 : kSubscriptionDemand;
    case sbe::ResendRequest::sbeTemplateId():
      return kBulkReadDemand;
    case sbe::FeedResendRequest::sbeTemplateId():
      return kSubscriptionDemand;
    default:
      return {IsOrderCommand(template_id) &&
                      CheckShape(message, RowOf(template_id).shape) == ShapeError::kNone
                  ? LaneOfCommand(message)
                  : Lane::kOrdinary};
  }
}

}  // namespace lockstep
