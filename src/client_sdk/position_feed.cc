#include "client_sdk/position_feed.h"

#include <optional>
#include <utility>

#include "base/strong_id.h"
#include "client/wire.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Nothing: the account has changed a setting or moved money.
std::optional<sdk::HoldingEventType> TypeOf(const sbe::HoldingUpdate& update) {
  switch (update.changeRaw()) {
    case sbe::HoldingChange::TRADE:
      return sdk::HoldingEventType::kTrade;
    case sbe::HoldingChange::FUNDING:
      return sdk::HoldingEventType::kFunding;
    case sbe::HoldingChange::LIQUIDATION_FEE:
      return sdk::HoldingEventType::kLiquidationFee;
    case sbe::HoldingChange::TAKEOVER:
      return sdk::HoldingEventType::kTakeover;
    case sbe::HoldingChange::DELEVERAGING:
      return sdk::HoldingEventType::kDeleveraging;
    case sbe::HoldingChange::DELISTING:
      return sdk::HoldingEventType::kDelisting;
    default:
      return std::nullopt;
  }
}

// The fields that both messages have. Nothing: the symbol is unknown.
template <class Codec>
std::optional<sdk::HoldingEvent> EventOf(Codec& message, sdk::HoldingEventType type,
                                         const ReferenceData& reference) {
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(message.header().symbol()));
  if (symbol == nullptr) {
    return std::nullopt;
  }
  sdk::HoldingEvent event;
  event.type = type;
  event.symbol = symbol->name;
  event.side = static_cast<sdk::HoldingSide>(message.sideRaw());
  event.quantity = {message.quantity(), symbol->quantity_scale};
  event.isolated_margin = {message.isolatedMargin(), kContractScale};
  event.wallet = {message.wallet(), kContractScale};
  event.time_ns = message.header().timestampNs();
  return event;
}

std::optional<sdk::HoldingEvent> EventIn(std::span<const std::byte> message,
                                         const ReferenceData& reference) {
  if (auto call = As<sbe::MarginCall>(message)) {
    return EventOf(*call, sdk::HoldingEventType::kMarginCall, reference);
  }
  auto update = Decode<sbe::HoldingUpdate>(message);
  auto event = EventOf(update, *TypeOf(update), reference);
  if (event) {
    event->profit = {update.profit(), kContractScale};
    event->fee = {update.amount(), kContractScale};
    event->funding = {update.funding(), kContractScale};
  }
  return event;
}

}  // namespace

void PositionFeed::TakeMessage(std::span<const std::byte> message) {
  auto update = As<sbe::HoldingUpdate>(message);
  auto call = As<sbe::MarginCall>(message);
  if (!call && !(update && TypeOf(*update))) {
    return;
  }
  const sbe::EventHeader& header = call ? call->header() : update->header();
  // What an entry does before its commands has the highest index, which becomes 0 here.
  const Place place{header.position(), static_cast<std::uint16_t>(header.commandIndex() + 1),
                    header.eventIndex()};
  if (place > last_) {
    last_ = place;
    waiting_.emplace_back(message.begin(), message.end());
  }
}

std::vector<sdk::HoldingEvent> PositionFeed::TakeEvents(const ReferenceData& reference) {
  std::vector<sdk::HoldingEvent> events;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto event = EventIn(waiting_.front(), reference);
    if (!event) {
      break;
    }
    events.push_back(std::move(*event));
  }
  return events;
}

}  // namespace lockstep
