#include "sdk/position_feed.h"

#include <optional>
#include <utility>

#include "base/strong_id.h"
#include "client/wire.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Returns nullopt if the account changed a setting or made a transfer.
std::optional<sdk::PositionEventType> ToEventType(const sbe::HoldingUpdate& update) {
  switch (update.changeRaw()) {
    case sbe::HoldingChange::TRADE:
      return sdk::PositionEventType::kTrade;
    case sbe::HoldingChange::FUNDING:
      return sdk::PositionEventType::kFunding;
    case sbe::HoldingChange::LIQUIDATION_FEE:
      return sdk::PositionEventType::kLiquidationFee;
    case sbe::HoldingChange::TAKEOVER:
      return sdk::PositionEventType::kTakeover;
    case sbe::HoldingChange::DELEVERAGING:
      return sdk::PositionEventType::kDeleveraging;
    case sbe::HoldingChange::DELISTING:
      return sdk::PositionEventType::kDelisting;
    default:
      return std::nullopt;
  }
}

// Converts the fields that both messages share. Returns nullopt if the symbol is unknown.
template <class Codec>
std::optional<sdk::PositionEvent> ToEvent(Codec& message, sdk::PositionEventType type,
                                          const ReferenceData& reference) {
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(message.header().symbol()));
  if (symbol == nullptr) {
    return std::nullopt;
  }
  sdk::PositionEvent event;
  event.type = type;
  event.symbol = symbol->name;
  event.side = static_cast<sdk::PositionSide>(message.sideRaw());
  event.quantity = {message.quantity(), symbol->quantity_scale};
  event.isolated_margin = {message.isolatedMargin(), kContractScale};
  event.wallet = {message.wallet(), kContractScale};
  event.time_ns = message.header().timestampNs();
  return event;
}

std::optional<sdk::PositionEvent> DecodeEvent(std::span<const std::byte> message,
                                              const ReferenceData& reference) {
  if (auto call = As<sbe::MarginCall>(message)) {
    return ToEvent(*call, sdk::PositionEventType::kMarginCall, reference);
  }
  auto update = Decode<sbe::HoldingUpdate>(message);
  auto event = ToEvent(update, *ToEventType(update), reference);
  if (event) {
    event->profit = {update.profit(), kContractScale};
    event->fee = {update.amount(), kContractScale};
    event->funding = {update.funding(), kContractScale};
  }
  return event;
}

}  // namespace

void PositionFeed::HandleMessage(std::span<const std::byte> message) {
  auto update = As<sbe::HoldingUpdate>(message);
  auto call = As<sbe::MarginCall>(message);
  if (!call && !(update && ToEventType(*update))) {
    return;
  }
  const sbe::EventHeader& header = call ? call->header() : update->header();
  // Events that precede an entry's commands have the max command index, which wraps to 0 here.
  const EventId id{header.position(), static_cast<std::uint16_t>(header.commandIndex() + 1),
                   header.eventIndex()};
  if (id > last_) {
    last_ = id;
    waiting_.emplace_back(message.begin(), message.end());
  }
}

std::vector<sdk::PositionEvent> PositionFeed::TakeEvents(const ReferenceData& reference) {
  std::vector<sdk::PositionEvent> events;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto event = DecodeEvent(waiting_.front(), reference);
    if (!event) {
      break;
    }
    events.push_back(std::move(*event));
  }
  return events;
}

}  // namespace lockstep
