#include "market_data/streams/symbol_streams.h"

#include <cstdlib>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/Trade.h"
#include "market_data/depth_fold.h"
#include "market_data/feed_messages.h"
#include "market_data/streams/market/market_seed.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"

namespace lockstep {

void SymbolStreams::Seed(std::int64_t position, const SymbolSeed* seed) {
  seed_position_ = position;
  if (seed != nullptr) {
    market_.Seed(*seed);
  }
}

std::int64_t SymbolStreams::AwaitSeed() {
  awaits_seed_ = true;
  awaiting_.clear();
  return last_position_;
}

void SymbolStreams::Continue(std::int64_t position, const SymbolSeed& seed) {
  Seed(position, &seed);
  awaits_seed_ = false;
  for (const auto& [traded_at, trade] : std::exchange(awaiting_, {})) {
    if (traded_at > position) {
      Count(trade);
    }
  }
}

void SymbolStreams::Count(const TradeTick& trade) {
  if (market_.NeedsRoll(trade.time_ns)) {
    for (Stream* stream : streams_) {
      stream->OnNextSecond(trade.time_ns);
    }
    market_.RollTo(trade.time_ns);
  }
  market_.Add(trade);
}

void SymbolStreams::OnImage(std::uint64_t symbol_sequence) {
  trades_.clear();
  for (Stream* stream : streams_) {
    stream->OnSilentAdvance(symbol_sequence);
  }
}

void SymbolStreams::OnFreeze() {
  for (Stream* stream : streams_) {
    stream->OnFreeze();
  }
}

void SymbolStreams::OnTrade(std::span<const std::byte> message) {
  auto trade = Decode<sbe::Trade>(message);
  const TradeTick tick{.trade_id = trade.tradeId(),
                       .aggregate_trade_id = trade.aggregateTradeId(),
                       .price_ticks = trade.price(),
                       .quantity_lots = trade.quantity(),
                       .time_ns = trade.header().timestampNs(),
                       .taker_is_buyer = trade.takerSide() == sbe::Side::BUY};
  last_position_ = trade.header().position();
  if (awaits_seed_) {
    awaiting_.emplace_back(last_position_, tick);
  }
  if (last_position_ > seed_position_) {
    Count(tick);
  }
  if (!streams_.empty()) {
    trades_.push_back(tick);
  }
}

void SymbolStreams::OnAuction(std::span<const std::byte> message) {
  auto report = Decode<sbe::AuctionReport>(message);
  const AuctionTick tick{.timestamp_ns = report.header().timestampNs(),
                         .state = report.state(),
                         .price_ticks = report.price(),
                         .quantity_lots = report.quantity(),
                         .surplus_lots = report.surplus(),
                         .earliest_end_ns = report.earliestEndNs()};
  for (Stream* stream : streams_) {
    stream->OnAuction(tick);
  }
}

void SymbolStreams::OnContractEvent(std::span<const std::byte> message) {
  if (ReadMessageHeader(message).template_id == sbe::MarkPrice::sbeTemplateId()) {
    market_.SetMark(MarkOf(message));
    for (Stream* stream : streams_) {
      stream->OnMark();
    }
    return;
  }
  if (ReadMessageHeader(message).template_id == sbe::HoldingUpdate::sbeTemplateId()) {
    return OnClosing(message);
  }
  auto report = Decode<sbe::ExecutionReport>(message);
  if (report.execType() == sbe::ExecType::TRADE) {
    forced_last_lots_ = report.lastQuantity();
  }
  if (report.leavesQuantity() != 0 || report.cumulativeQuantity() == 0 ||
      AccountId(report.header().account()) == market_.fund()) {
    return;
  }
  const ForcedTick tick{.timestamp_ns = report.header().timestampNs(),
                        .is_buy = report.side() == sbe::Side::BUY,
                        .price_ticks = report.price(),
                        .quantity_lots = report.quantity(),
                        .last_lots = forced_last_lots_,
                        .filled_lots = report.cumulativeQuantity(),
                        .filled_quote = report.cumulativeQuote()};
  for (Stream* stream : streams_) {
    stream->OnForced(market_, tick);
  }
}

// A takeover is published as an order that was filled at its limit price.
void SymbolStreams::OnClosing(std::span<const std::byte> message) {
  auto update = Decode<sbe::HoldingUpdate>(message);
  const std::int64_t lots = std::abs(update.closedQuantity());
  if (update.change() != sbe::HoldingChange::TAKEOVER || lots == 0) {
    return;
  }
  const SymbolText& text = market_.text();
  const Int128 price = Int128{update.closedNotional()} * PowerOfTen(text.quantity_scale()) / lots;
  const ForcedTick tick{.timestamp_ns = update.header().timestampNs(),
                        .is_buy = update.closedQuantity() < 0,
                        .price_ticks = static_cast<std::int64_t>(
                            price / PowerOfTen(kContractScale - text.price_scale())),
                        .quantity_lots = lots,
                        .last_lots = lots,
                        .filled_lots = lots,
                        .filled_quote = update.closedNotional()};
  for (Stream* stream : streams_) {
    stream->OnForced(market_, tick);
  }
}

void SymbolStreams::OnEntry(const FeedStamp& stamp, std::span<const DepthFold::Change> changes) {
  const MarketEntry entry{
      .timestamp_ns = stamp.timestamp_ns, .trades = trades_, .changes = changes};
  for (Stream* stream : streams_) {
    stream->OnEntry(entry);
  }
  trades_.clear();
}

}  // namespace lockstep
