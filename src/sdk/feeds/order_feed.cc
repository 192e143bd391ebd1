#include "sdk/feeds/order_feed.h"

#include <optional>
#include <utility>

#include "client/wire.h"
#include "lockstep/orders.h"
#include "lockstep_sbe/BookSnapshot.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kOrdersKind = sbe::MarketDataKind::ORDERS;
constexpr std::size_t kMaxHeldMessages = 100'000;

struct EventPlace {
  std::uint32_t symbol = 0;  // 0: the message is too short for an event
  std::uint64_t sequence = 0;
};

EventPlace PlaceOfEvent(std::span<const std::byte> message) {
  if (message.size() < kMessageHeaderBytes + sbe::EventHeader::encodedLength()) {
    return {};
  }
  const sbe::EventHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                                sbe::EventHeader::sbeSchemaVersion());
  return {header.symbol(), header.symbolSequence()};
}

sdk::BookAction BookActionOf(std::uint8_t action) {
  switch (action) {
    case sbe::BookAction::ADD:
      return sdk::BookAction::kAdd;
    case sbe::BookAction::REDUCE:
      return sdk::BookAction::kReduce;
    case sbe::BookAction::MOVE:
      return sdk::BookAction::kMove;
    default:
      return sdk::BookAction::kRemove;
  }
}

// `row`: a BookUpdate, or a row of a BookSnapshot.
template <class Row>
sdk::BookOrder BookOrderOf(sdk::BookAction action, const Row& row, const SymbolInfo& symbol) {
  return {.action = action,
          .order_id = row.orderId(),
          .side = row.sideRaw() == sbe::Side::SELL ? sdk::Side::kSell : sdk::Side::kBuy,
          .price = {row.price(), symbol.price_scale},
          .quantity = {row.quantity(), symbol.quantity_scale}};
}

std::optional<sdk::BookOrder> ChangedOrderOf(std::span<const std::byte> event,
                                             const SymbolInfo& symbol) {
  if (const auto update = As<sbe::BookUpdate>(event)) {
    return BookOrderOf(BookActionOf(update->actionRaw()), *update, symbol);
  }
  if (const auto trade = As<sbe::Trade>(event)) {
    return sdk::BookOrder{
        .action = sdk::BookAction::kFill,
        .order_id = trade->makerOrderId(),
        .side = trade->takerSideRaw() == sbe::Side::SELL ? sdk::Side::kBuy : sdk::Side::kSell,
        .price = {trade->price(), symbol.price_scale},
        .quantity = {trade->makerLeavesQuantity(), symbol.quantity_scale}};
  }
  return std::nullopt;
}

}  // namespace

// ---- subscriptions ----

void OrderFeed::Add(const std::shared_ptr<const SymbolInfo>& symbol,
                    const Subscribers& subscribers) {
  if (subscribers.empty()) {
    return;
  }
  Stream& stream = streams_[symbol->id.value()];
  stream.symbol = symbol;
  stream.subscribers.insert(subscribers.begin(), subscribers.end());
  if (stream.phase == Phase::kOnTcp) {
    link_.Leave(symbol->id.value(), kOrdersKind);
  }
  if (stream.phase != Phase::kInSnapshot) {
    Resubscribe(stream);
  }
}

void OrderFeed::Remove(std::uint64_t id) {
  for (auto& [symbol, stream] : streams_) {
    if (stream.subscribers.erase(id) != 0 && stream.subscribers.empty()) {
      static_cast<void>(Detach(symbol));
      return;
    }
  }
}

OrderFeed::Subscribers OrderFeed::Detach(std::uint32_t symbol) {
  const auto stream = streams_.extract(symbol);
  if (!stream) {
    return {};
  }
  link_.Leave(symbol, kOrdersKind);
  return std::move(stream.mapped().subscribers);
}

OrderFeed::Stream* OrderFeed::Find(std::uint32_t symbol) {
  const auto found = streams_.find(symbol);
  return found == streams_.end() ? nullptr : &found->second;
}

void OrderFeed::Resubscribe(Stream& stream) {
  stream.phase = Phase::kAwaitingAck;
  link_.Join(stream.symbol->id.value(), kOrdersKind);
}

void OrderFeed::Reset() {
  for (auto& [symbol, stream] : streams_) {
    Resubscribe(stream);
  }
}

// ---- the connection ----

void OrderFeed::HandleMessage(std::span<const std::byte> message) {
  switch (TemplateIdOf(message)) {
    case sbe::SubscribeAck::sbeTemplateId():
      return HandleAck(message);
    case sbe::BookSnapshot::sbeTemplateId():
      return HandleSnapshot(message);
    case sbe::Trade::sbeTemplateId():
    case sbe::BookUpdate::sbeTemplateId():
      break;
    default:
      return;
  }
  // A subscription to TRADES repeats each trade, after the entry's orders.
  const auto [symbol, sequence] = PlaceOfEvent(message);
  Stream* const stream = Find(symbol);
  if (stream != nullptr && sequence > stream->sequence &&
      (stream->phase == Phase::kOnTcp || stream->phase == Phase::kLeavingTcp)) {
    stream->sequence = sequence;
    DeliverEvent(*stream, message);
  }
}

void OrderFeed::HandleAck(std::span<const std::byte> message) {
  const auto ack = As<sbe::SubscribeAck>(message);
  Stream* const stream = ack && ack->kindRaw() == kOrdersKind ? Find(ack->symbol()) : nullptr;
  if (stream == nullptr) {
    return;
  }
  const auto held = std::exchange(stream->held, {});
  if (ack->unsubscribe() == 0) {
    // If the feed has left TCP since it asked, the ack belongs to an earlier subscriber.
    if (stream->phase == Phase::kLeavingTcp || stream->phase == Phase::kOnUdp) {
      return Resubscribe(*stream);
    }
    stream->phase = Phase::kInSnapshot;
    stream->snapshot.clear();
  } else if (stream->phase == Phase::kLeavingTcp) {
    stream->phase = Phase::kOnUdp;
    stream->sequence = ack->symbolSequence();
    for (const std::vector<std::byte>& event : held) {
      ApplyFromPacket(*stream, event);
    }
  } else {
    Resubscribe(*stream);
  }
}

void OrderFeed::HandleSnapshot(std::span<const std::byte> message) {
  auto snapshot = As<sbe::BookSnapshot>(message);
  Stream* const stream = snapshot ? Find(snapshot->symbol()) : nullptr;
  if (stream == nullptr || stream->phase != Phase::kInSnapshot) {
    return;
  }
  for (auto& rows = snapshot->orders(); rows.hasNext();) {
    stream->snapshot.push_back(BookOrderOf(sdk::BookAction::kAdd, rows.next(), *stream->symbol));
  }
  if (snapshot->more() == 0) {
    stream->phase = Phase::kOnTcp;
    stream->sequence = snapshot->symbolSequence();
    on_tcp_.insert(snapshot->symbol());
    Deliver(*stream, /*is_snapshot=*/true, std::exchange(stream->snapshot, {}));
  }
}

// ---- packets ----

void OrderFeed::HandlePacket(const ReceivedPacket& packet) {
  for (const std::uint32_t symbol : std::exchange(on_tcp_, {})) {
    if (Stream* const stream = Find(symbol); stream != nullptr && stream->phase == Phase::kOnTcp) {
      stream->phase = Phase::kLeavingTcp;
      link_.Leave(symbol, kOrdersKind);
    }
  }
  for (const std::vector<std::byte>& message : packet.messages) {
    if (Stream* const stream = Find(PlaceOfEvent(message).symbol)) {
      ApplyFromPacket(*stream, message);
    }
  }
}

void OrderFeed::ApplyFromPacket(Stream& stream, std::span<const std::byte> message) {
  if (stream.phase == Phase::kLeavingTcp) {
    stream.held.emplace_back(message.begin(), message.end());
    if (stream.held.size() > kMaxHeldMessages) {
      Resubscribe(stream);
    }
  }
  if (stream.phase != Phase::kOnUdp) {
    return;
  }
  const std::uint64_t sequence = PlaceOfEvent(message).sequence;
  const auto status = As<sbe::StatusUpdate>(message);  // it reveals a gap when a symbol returns
  if (sequence == stream.sequence + 1) {
    stream.sequence = sequence;
    udp_updates_ += DeliverEvent(stream, message) ? 1U : 0U;
  } else if ((status ? status->lastSequence() : sequence) > stream.sequence) {
    Resubscribe(stream);
  }
}

void OrderFeed::HandleBreak() {
  for (auto& [symbol, stream] : streams_) {
    if (stream.phase == Phase::kLeavingTcp || stream.phase == Phase::kOnUdp) {
      Resubscribe(stream);
    }
  }
}

// ---- users ----

bool OrderFeed::DeliverEvent(const Stream& stream, std::span<const std::byte> message) {
  const std::optional<sdk::BookOrder> order = ChangedOrderOf(message, *stream.symbol);
  if (order) {
    Deliver(stream, /*is_snapshot=*/false, {*order});
  }
  return order.has_value();
}

void OrderFeed::Deliver(const Stream& stream, bool is_snapshot,
                        std::vector<sdk::BookOrder> orders) {
  const sdk::OrderBookChange change{.symbol = stream.symbol->name,
                                    .is_snapshot = is_snapshot,
                                    .sequence = stream.sequence,
                                    .orders = std::move(orders)};
  for (const auto& [id, handler] : stream.subscribers) {
    link_.Defer([handler, change] { handler(change); });
  }
}

}  // namespace lockstep
