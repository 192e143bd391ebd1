#include "sdk/market_feed.h"

#include <algorithm>
#include <array>

#include "client/wire.h"
#include "lockstep/orders.h"
#include "lockstep_sbe/FeedResendRequest.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/MarketDataKind.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"
#include "protocol/timeline/id_jump.h"
#include "sdk/cluster_session.h"

namespace lockstep {
namespace {

constexpr auto kTrades = static_cast<std::uint8_t>(sbe::MarketDataKind::TRADES);
constexpr auto kDepth = static_cast<std::uint8_t>(sbe::MarketDataKind::DEPTH);
// A node that has just restarted may need seconds to store all trades.
constexpr std::int64_t kFetchPauseMs = 100;
constexpr int kMaxFailedFetches = 100;
// UDP has no back pressure, so packets are dropped while this many handler calls wait.
constexpr std::size_t kMaxWaitingCalls = 100'000;

}  // namespace

// ---- subscriptions ----

void MarketFeed::SubscribeTrades(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                                 TradeHandler handler) {
  const std::uint32_t symbol_id = symbol->id.value();
  session_().Do([&] {
    TradeStream& stream = trades_[symbol_id];
    stream.symbol = std::move(symbol);
    stream.subscribers[id] = {.handler = std::move(handler), .last_id = stream.last_id};
  });
  session_().Subscribe(symbol_id, kTrades);
}

MarketFeed::DepthStream& MarketFeed::ResetBook(std::shared_ptr<const SymbolInfo> symbol) {
  const std::uint32_t symbol_id = symbol->id.value();
  DepthStream& stream = depths_[symbol_id];
  if (!stream.handlers.empty()) {  // the new subscriber needs the whole book
    session_().client().Unsubscribe(symbol_id, kDepth);
  }
  stream.symbol = std::move(symbol);
  stream.last_id = 0;
  return stream;
}

void MarketFeed::SubscribeDepth(SubscriptionId id, std::shared_ptr<const SymbolInfo> symbol,
                                DepthHandler handler) {
  const std::uint32_t symbol_id = symbol->id.value();
  session_().Do([&] { ResetBook(std::move(symbol)).handlers[id] = std::move(handler); });
  session_().Subscribe(symbol_id, kDepth);
}

void MarketFeed::Unsubscribe(SubscriptionId id) {
  session_().Do([&] {
    statuses_.Remove(id);
    mark_prices_.Remove(id);
    orders_.Remove(id);
    for (auto& [symbol, stream] : trades_) {
      if (stream.subscribers.erase(id) > 0 && stream.subscribers.empty()) {
        session_().client().Unsubscribe(symbol, kTrades);
        stream.last_id = 0;
      }
    }
    for (auto& [symbol, stream] : depths_) {
      if (stream.handlers.erase(id) > 0 && stream.handlers.empty()) {
        session_().client().Unsubscribe(symbol, kDepth);
      }
    }
  });
}

// ---- migration to another cluster ----

bool MarketFeed::Detach(const std::string& symbol, std::function<void(const Streams&)> attach) {
  Streams streams;
  session_().Do([&] {
    const auto matches = [&](const auto& entry) { return entry.second.symbol->name == symbol; };
    if (const auto found = std::ranges::find_if(trades_, matches); found != trades_.end()) {
      session_().client().Unsubscribe(found->first, kTrades);
      if (!found->second.subscribers.empty()) {
        streams.trades = std::move(found->second);
      }
      trades_.erase(found);
    }
    if (const auto found = std::ranges::find_if(depths_, matches); found != depths_.end()) {
      session_().client().Unsubscribe(found->first, kDepth);
      if (!found->second.handlers.empty()) {
        streams.depth = std::move(found->second);
      }
      depths_.erase(found);
    }
    if (const auto attached = attached_.extract(symbol)) {
      streams.symbol = attached.mapped();
      streams.statuses = statuses_.Detach(streams.symbol->id.value());
      streams.mark_prices = mark_prices_.Detach(streams.symbol->id.value());
      streams.orders = orders_.Detach(streams.symbol->id.value());
    }
    if (streams.trades || streams.depth || streams.symbol) {
      session_().Defer([streams, attach = std::move(attach)] { attach(streams); });
    }
  });
  return streams.trades || streams.depth || streams.symbol;
}

void MarketFeed::Attach(const Streams& streams, const std::shared_ptr<const SymbolInfo>& symbol) {
  if (streams.symbol) {
    const std::shared_ptr<const SymbolInfo> info = symbol ? symbol : streams.symbol;
    session_().Do([&] {
      attached_[info->name] = info;
      statuses_.Add(info, streams.statuses);
      mark_prices_.Add(info, streams.mark_prices);
      orders_.Add(info, streams.orders);
    });
  }
  if (streams.trades) {
    const std::shared_ptr<const SymbolInfo> info = symbol ? symbol : streams.trades->symbol;
    session_().Do([&] {
      TradeStream& stream = trades_[info->id.value()];
      const bool has_subscribers = !stream.subscribers.empty();
      stream.symbol = info;
      stream.subscribers.insert(streams.trades->subscribers.begin(),
                                streams.trades->subscribers.end());
      stream.buffered.insert(stream.buffered.begin(), streams.trades->buffered.begin(),
                             streams.trades->buffered.end());
      // An existing subscriber does not receive these trades again.
      stream.last_id = streams.trades->last_id != 0 ? streams.trades->last_id : stream.last_id;
      if (has_subscribers && stream.last_id != 0 && !stream.is_fetching) {
        Fetch(stream, 0);
      }
    });
    session_().Subscribe(info->id.value(), kTrades);
  }
  if (streams.depth) {
    const std::shared_ptr<const SymbolInfo> info = symbol ? symbol : streams.depth->symbol;
    session_().Do([&] {
      DepthStream& stream = ResetBook(info);
      stream.handlers.insert(streams.depth->handlers.begin(), streams.depth->handlers.end());
      stream.delivered_id = std::max(stream.delivered_id, streams.depth->delivered_id);
    });
    session_().Subscribe(info->id.value(), kDepth);
  }
}

// ---- the connection ----

void MarketFeed::Join(std::uint32_t symbol, std::uint8_t kind) {
  session_().KeepListening();
  session_().client().Subscribe(symbol, kind);
}

void MarketFeed::Leave(std::uint32_t symbol, std::uint8_t kind) {
  session_().client().Unsubscribe(symbol, kind);
}

void MarketFeed::RequestPackets(std::uint64_t feed_id, std::uint64_t first, std::uint32_t count) {
  std::array<std::byte, kMessageHeaderBytes + sbe::FeedResendRequest::sbeBlockLength()> request{};
  Encode<sbe::FeedResendRequest>(request.data(), request.size())
      .feedId(feed_id)
      .firstPacket(first)
      .count(count);
  session_().client().feed().Send(request);
}

void MarketFeed::Defer(std::function<void()> call) { session_().Defer(std::move(call)); }

void MarketFeed::FollowConnection() {
  const std::uint64_t connection = session_().client().feed().connection();
  if (std::exchange(connection_, connection) != connection) {
    packets_.Reset();
    orders_.Reset();
  }
}

void MarketFeed::HandlePackets(std::span<const ReceivedPacket> packets, std::int64_t now_ns) {
  ClusterSession& session = session_();
  session.Do([&] {
    if (!orders_.empty() && session.client().feed().node()) {
      FollowConnection();
      packets_.HandlePackets(session.deferred() < kMaxWaitingCalls ? packets : packets.first(0),
                             now_ns);
    }
  });
}

void MarketFeed::AddStatistics(sdk::ClientStatistics& statistics) const {
  statistics.trades_fetched += fetched_;
  statistics.udp_updates += orders_.udp_updates();
  statistics.udp_packets_resent += packets_.resent();
}

void MarketFeed::HandleMessage(std::size_t node, std::span<const std::byte> message) {
  if (node == session_().client().feed().node()) {
    FollowConnection();
    if (packets_.HandleMessage(message)) {
      return;
    }
    orders_.HandleMessage(message);
  }
  switch (TemplateIdOf(message)) {
    case sbe::StatusUpdate::sbeTemplateId():
      return statuses_.HandleUpdate(message);
    case sbe::MarkPriceUpdate::sbeTemplateId():
      return mark_prices_.HandleUpdate(message);
    case sbe::SubscribeAck::sbeTemplateId():
      return OnSubscribed(node, message);
    case sbe::Trade::sbeTemplateId():
      return HandleTrade(message);
    case sbe::DepthUpdate::sbeTemplateId():
      return HandleDepth(message);
    default:
      return;
  }
}

void MarketFeed::OnSubscribed(std::size_t node, std::span<const std::byte> message) {
  auto ack = As<sbe::SubscribeAck>(message);
  if (!ack || ack->unsubscribe() != 0) {
    return;
  }
  if (ack->kindRaw() == kDepth) {
    if (const auto found = depths_.find(ack->symbol()); found != depths_.end()) {
      found->second.last_id = 0;
      found->second.change = {};
      found->second.is_behind = false;
      found->second.behind.clear();
    }
    return;
  }
  const auto found = trades_.find(ack->symbol());
  if (ack->kindRaw() != kTrades || found == trades_.end()) {
    return;
  }
  TradeStream& stream = found->second;
  stream.rest_address = session_().client().addresses(node).web;
  if (stream.last_id != 0 && !stream.is_fetching) {
    Fetch(stream, 0);  // fetch the trades that were missed during the switch to this node
  }
}

// ---- trades ----

void MarketFeed::HandleTrade(std::span<const std::byte> message) {
  auto event = As<sbe::Trade>(message);
  const auto found = event ? trades_.find(event->header().symbol()) : trades_.end();
  if (found == trades_.end() || found->second.subscribers.empty()) {
    return;
  }
  TradeStream& stream = found->second;
  const SymbolInfo& symbol = *stream.symbol;
  const sdk::Trade trade{
      .symbol = symbol.name,
      .trade_id = event->tradeId(),
      .price = {event->price(), symbol.price_scale},
      .quantity = {event->quantity(), symbol.quantity_scale},
      .taker_side = event->takerSideRaw() == sbe::Side::SELL ? sdk::Side::kSell : sdk::Side::kBuy,
      .time_ns = event->header().timestampNs()};
  if (stream.is_fetching) {
    stream.buffered.push_back(trade);
  } else if (stream.last_id == 0 || trade.trade_id == stream.last_id + 1) {
    DeliverTrade(stream, trade);
  } else if (trade.trade_id > stream.last_id) {
    stream.buffered.push_back(trade);
    Fetch(stream, 0);
  }
}

void MarketFeed::DeliverTrade(TradeStream& stream, const sdk::Trade& trade) {
  stream.last_id = trade.trade_id;
  for (auto& [id, subscriber] : stream.subscribers) {
    if (trade.trade_id > subscriber.last_id) {
      subscriber.last_id = trade.trade_id;
      session_().Defer([handler = subscriber.handler, trade] { handler(trade); });
    }
  }
}

void MarketFeed::Fetch(TradeStream& stream, std::int64_t pause_ms) {
  if (stream.rest_address.empty()) {
    return Release(stream, true);
  }
  stream.is_fetching = true;
  fetcher_.Enqueue(
      {.rest_address = stream.rest_address,
       .symbol = stream.symbol->name,
       .from_id = stream.last_id + 1,
       .pause_ms = pause_ms,
       .then = [this, symbol = stream.symbol->id.value()](Result<std::vector<sdk::Trade>> trades) {
         session_().Do([&] { HandleFetched(symbol, trades); });
       }});
}

void MarketFeed::HandleFetched(std::uint32_t symbol,
                               const Result<std::vector<sdk::Trade>>& trades) {
  const auto found = trades_.find(symbol);
  if (found == trades_.end()) {
    return;  // the subscriptions have migrated
  }
  TradeStream& stream = found->second;
  bool made_progress = false;
  if (trades) {
    for (const sdk::Trade& trade : *trades) {
      if (trade.trade_id == stream.last_id + 1 || IsIdJump(stream.last_id, trade.trade_id)) {
        DeliverTrade(stream, trade);
        ++fetched_;
        made_progress = true;
      }
    }
  }
  stream.failed_fetches = made_progress ? 0 : stream.failed_fetches + 1;
  const bool has_gap = !stream.buffered.empty() &&
                       stream.buffered.back().trade_id > stream.last_id &&
                       std::ranges::none_of(stream.buffered, [&](const sdk::Trade& trade) {
                         return trade.trade_id == stream.last_id + 1;
                       });
  const bool is_full = trades && trades->size() == TradeFetcher::kPage;
  if ((!trades || has_gap || is_full) && stream.failed_fetches < kMaxFailedFetches) {
    return Fetch(stream, made_progress ? 0 : kFetchPauseMs);
  }
  Release(stream, has_gap);
}

void MarketFeed::Release(TradeStream& stream, bool give_up) {
  stream.is_fetching = false;
  stream.failed_fetches = 0;
  while (!stream.buffered.empty()) {
    sdk::Trade trade = std::move(stream.buffered.front());
    stream.buffered.pop_front();
    if (trade.trade_id <= stream.last_id) {
      continue;
    }
    if (trade.trade_id != stream.last_id + 1 && stream.last_id != 0) {
      if (!give_up) {
        stream.buffered.push_front(std::move(trade));
        return Fetch(stream, 0);
      }
      trade.missed_before = trade.trade_id - stream.last_id - 1;
    }
    DeliverTrade(stream, trade);
  }
}

// ---- depth ----

void MarketFeed::HandleDepth(std::span<const std::byte> message) {
  auto update = As<sbe::DepthUpdate>(message);
  const auto found = update ? depths_.find(update->symbol()) : depths_.end();
  if (found == depths_.end() || found->second.handlers.empty()) {
    return;
  }
  DepthStream& stream = found->second;
  const bool is_snapshot = update->snapshot() != 0;
  if (!is_snapshot && stream.last_id == 0) {
    return;  // left over from before a resubscription
  }
  if (!is_snapshot && update->firstUpdateId() != stream.last_id + 1) {
    return Resubscribe(stream);
  }
  const SymbolInfo& symbol = *stream.symbol;
  stream.change.is_snapshot = is_snapshot;
  stream.last_id = update->lastUpdateId();
  const bool more = update->more() != 0;
  auto& levels = update->levels();
  while (levels.hasNext()) {
    levels.next();
    stream.change.levels.push_back(
        {.side = levels.sideRaw() == sbe::Side::SELL ? sdk::Side::kSell : sdk::Side::kBuy,
         .price = {levels.price(), symbol.price_scale},
         .quantity = {levels.quantity(), symbol.quantity_scale}});
  }
  if (!more) {
    FinishChange(stream);
  }
}

void MarketFeed::FinishChange(DepthStream& stream) {
  if (stream.is_behind || (stream.change.is_snapshot && stream.last_id < stream.delivered_id)) {
    return CatchUp(stream);
  }
  sdk::DepthChange change = std::exchange(stream.change, {});
  change.symbol = stream.symbol->name;
  change.last_update_id = stream.last_id;
  stream.delivered_id = stream.last_id;
  for (const auto& [id, handler] : stream.handlers) {
    session_().Defer([handler, change] { handler(change); });
  }
}

void MarketFeed::CatchUp(DepthStream& stream) {
  for (const sdk::DepthLevel& level : std::exchange(stream.change, {}).levels) {
    const std::pair key(static_cast<std::uint8_t>(level.side), level.price.units());
    if (level.quantity.IsZero()) {
      stream.behind.erase(key);
    } else {
      stream.behind[key] = level;
    }
  }
  stream.is_behind = stream.last_id < stream.delivered_id;
  if (stream.is_behind) {
    return;
  }
  stream.change.is_snapshot = true;
  for (auto& [key, level] : std::exchange(stream.behind, {})) {
    stream.change.levels.push_back(level);
  }
  FinishChange(stream);
}

void MarketFeed::Resubscribe(DepthStream& stream) {
  const std::uint32_t symbol = stream.symbol->id.value();
  stream.last_id = 0;
  stream.change = {};
  session_().client().Unsubscribe(symbol, kDepth);
  session_().client().Subscribe(symbol, kDepth);
}

}  // namespace lockstep
