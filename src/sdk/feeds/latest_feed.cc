#include "sdk/feeds/latest_feed.h"

#include <utility>

#include "client/wire.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/MarketDataKind.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

template <class Value>
struct FeedTraits;

template <>
struct FeedTraits<sdk::StatusChange> {
  using Codec = sbe::StatusUpdate;
  static constexpr std::uint8_t kKind = sbe::MarketDataKind::STATUS;

  static sdk::StatusChange Read(Codec& update, const SymbolInfo& symbol) {
    return {.symbol = symbol.name,
            .status = update.roleRaw() == sbe::SymbolRole::OPEN
                          ? static_cast<sdk::MarketStatus>(update.statusRaw())
                          : sdk::MarketStatus::kMigrating,
            .auction = {.phase = static_cast<sdk::AuctionPhase>(update.auctionStateRaw()),
                        .price = {update.auctionPrice(), symbol.price_scale},
                        .quantity = {update.auctionQuantity(), symbol.quantity_scale},
                        .surplus = {update.auctionSurplus(), symbol.quantity_scale},
                        .earliest_end_ns = update.auctionEndNs()},
            .delist_ns = update.delistNs(),
            .time_ns = update.header().timestampNs()};
  }
  static bool IsRepeat(const sdk::StatusChange& last, const sdk::StatusChange& next) {
    return last.status == next.status && last.auction == next.auction &&
           last.delist_ns == next.delist_ns;
  }
};

template <>
struct FeedTraits<sdk::MarkPriceChange> {
  using Codec = sbe::MarkPriceUpdate;
  static constexpr std::uint8_t kKind = sbe::MarketDataKind::MARK_PRICE;

  static sdk::MarkPriceChange Read(Codec& update, const SymbolInfo& symbol) {
    return {.symbol = symbol.name,
            .mark_price = {update.markPrice(), kContractScale},
            .index_price = {update.indexPrice(), kContractScale},
            .funding_rate = {update.fundingRate(), kContractScale},
            .next_funding_rate = {update.nextFundingRate(), kContractScale},
            .next_funding_ns = update.nextFundingNs(),
            .is_stale = update.isStale() != 0,
            .is_funded = update.isFunded() != 0,
            .time_ns = update.header().timestampNs()};
  }
  static bool IsRepeat(const sdk::MarkPriceChange& last, const sdk::MarkPriceChange& next) {
    return last.time_ns == next.time_ns;
  }
};

}  // namespace

template <class Value>
void LatestFeed<Value>::Add(const std::shared_ptr<const SymbolInfo>& symbol,
                            const Subscribers& subscribers) {
  if (subscribers.empty()) {
    return;
  }
  Stream& stream = streams_[symbol->id.value()];
  stream.symbol = symbol;
  stream.subscribers.insert(subscribers.begin(), subscribers.end());
  link_.Join(symbol->id.value(), FeedTraits<Value>::kKind);
  if (stream.latest) {
    DeliverLatest(stream);
  }
}

template <class Value>
void LatestFeed<Value>::Remove(std::uint64_t id) {
  for (auto& [symbol, stream] : streams_) {
    if (stream.subscribers.erase(id) != 0 && stream.subscribers.empty()) {
      static_cast<void>(Detach(symbol));
      return;
    }
  }
}

template <class Value>
auto LatestFeed<Value>::Detach(std::uint32_t symbol) -> Subscribers {
  const auto stream = streams_.extract(symbol);
  if (!stream) {
    return {};
  }
  link_.Leave(symbol, FeedTraits<Value>::kKind);
  return std::move(stream.mapped().subscribers);
}

template <class Value>
void LatestFeed<Value>::HandleUpdate(std::span<const std::byte> message) {
  auto update = As<typename FeedTraits<Value>::Codec>(message);
  const auto found = update ? streams_.find(update->header().symbol()) : streams_.end();
  if (found == streams_.end()) {
    return;
  }
  // Time orders the values, because a log position can repeat after a loss.
  Stream& stream = found->second;
  if (!stream.latest || stream.latest->time_ns <= update->header().timestampNs()) {
    stream.latest = FeedTraits<Value>::Read(*update, *stream.symbol);
    DeliverLatest(stream);
  }
}

template <class Value>
void LatestFeed<Value>::DeliverLatest(Stream& stream) {
  for (auto& [id, subscriber] : stream.subscribers) {
    if (!subscriber.delivered ||
        !FeedTraits<Value>::IsRepeat(*subscriber.delivered, *stream.latest)) {
      subscriber.delivered = stream.latest;
      link_.Defer([handler = subscriber.handler, value = *stream.latest] { handler(value); });
    }
  }
}

template class LatestFeed<sdk::StatusChange>;
template class LatestFeed<sdk::MarkPriceChange>;

}  // namespace lockstep
