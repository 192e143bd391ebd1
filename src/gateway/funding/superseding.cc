#include "gateway/funding/superseding.h"

#include <cstdint>
#include <optional>
#include <string_view>

#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/trailing_record.h"

namespace lockstep {
namespace {

struct ChangedOrder {
  std::uint64_t id;  // 0: named only by its client id, or a list
  std::string_view client_id;
};

std::optional<ChangedOrder> OrderChangedBy(std::span<const std::byte> command) {
  const auto named = [&](std::size_t id_offset) {
    return ChangedOrder{FieldAt<std::uint64_t>(command, id_offset), TrailingField(command, 0)};
  };
  switch (ReadMessageHeader(command).template_id) {
    case sbe::CancelOrder::sbeTemplateId():
      return named(sbe::CancelOrder::orderIdEncodingOffset());
    case sbe::AmendOrder::sbeTemplateId():
      return named(sbe::AmendOrder::orderIdEncodingOffset());
    case sbe::ReplaceOrder::sbeTemplateId():
      return named(sbe::ReplaceOrder::orderIdEncodingOffset());
    case sbe::CancelReplace::sbeTemplateId():
      return named(sbe::CancelReplace::cancelOrderIdEncodingOffset());
    case sbe::CancelOrderList::sbeTemplateId():
      return named(CommandRow::kNoField);
    default:
      return std::nullopt;
  }
}

// A command's client ids are its first data fields.
bool HasClientId(std::span<const std::byte> command, std::string_view client_id) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  const int fields = template_id == sbe::PlaceOrderList::sbeTemplateId() ? 4
                     : template_id == sbe::NewOrder::sbeTemplateId()     ? 1
                                                                         : 2;
  for (int field = 0; field < fields; ++field) {
    if (TrailingField(command, field) == client_id) {
      return true;
    }
  }
  return false;
}

bool CancelsAllOf(std::span<const std::byte> cancel_all, std::span<const std::byte> command) {
  const auto cancel = Decode<sbe::CancelAll>(cancel_all);
  const bool spares_side =
      cancel.sideRaw() != sbe::Side::NONE &&
      ReadMessageHeader(command).template_id == sbe::NewOrder::sbeTemplateId() &&
      Decode<sbe::NewOrder>(command).sideRaw() != cancel.sideRaw();
  return !spares_side && (cancel.symbol() == 0 || cancel.symbol() == SymbolNamedBy(command));
}

}  // namespace

bool Supersedes(std::span<const std::byte> later, std::span<const std::byte> earlier) {
  if (FamilyOf(ReadMessageHeader(earlier).template_id) != CommandFamily::kOrder) {
    return false;
  }
  if (ReadMessageHeader(later).template_id == sbe::CancelAll::sbeTemplateId()) {
    return CancelsAllOf(later, earlier);
  }
  const std::optional<ChangedOrder> named = OrderChangedBy(later);
  if (!named || SymbolNamedBy(later) != SymbolNamedBy(earlier)) {
    return false;
  }
  if (!named->client_id.empty() && HasClientId(earlier, named->client_id)) {
    return true;
  }
  const std::optional<ChangedOrder> changed = OrderChangedBy(earlier);
  if (!changed) {
    return false;  // a new order has no order id yet
  }
  return named->id != 0 && changed->id != 0
             ? named->id == changed->id
             : named->client_id.empty() || changed->client_id.empty();
}

}  // namespace lockstep
