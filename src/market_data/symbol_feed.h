// The market data of one symbol: its book, its streams, and their subscribers.
//
// For each batch, call the Apply methods in event order, then Publish, or Discard if the batch must
// not be published. Nothing is unpublished between batches, so a snapshot taken there joins the
// stream without gaps or duplicates.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "market_data/feed.h"
#include "market_data/feed_messages.h"
#include "market_data/market_observer.h"
#include "market_data/state_fold.h"
#include "market_data/symbol_book.h"
#include "market_data/topic.h"

namespace lockstep {

class SymbolFeed {
 public:
  explicit SymbolFeed(SymbolId symbol) : symbol_(symbol) {}

  // Notifies `observer`, which must outlive this object, of every trade and entry from now on.
  void SetObserver(SymbolObserver& observer) { observer_ = &observer; }

  // These take one whole event of this symbol, with its message header.
  void ApplyBookUpdate(std::span<const std::byte> message);
  void ApplyTrade(std::span<const std::byte> message);
  // Applies a SymbolDefinition. It carries the next sequence after a change, and the current
  // sequence in a query response.
  void ApplyDefinition(std::uint64_t symbol_sequence, sbe::TradingStatus::Value status, bool image);
  void ApplyAuction(std::span<const std::byte> message);
  // See SymbolObserver::OnContractEvent.
  void ApplyContractEvent(std::span<const std::byte> message);

  // These publish at once, and return the frame. `message`: a MarkPrice event.
  const FrameBuffer& PublishMarkPrice(std::span<const std::byte> message);
  FrameBuffer PublishState(const FeedStamp& stamp, const TradingState& state);

  // Whether changes were applied but neither published nor discarded. Images never count.
  [[nodiscard]] bool HasUnpublished() const {
    return book_.symbol_sequence() != published_sequence_;
  }
  void Publish(const FeedStamp& stamp);
  void Discard();
  // See SymbolObserver::OnFreeze.
  void Freeze();

  // Empties the book and sets the sequence to 0; subscriptions stay.
  void Clear();

  // Responds with an ack and, except for trades, a snapshot. Call only between batches. Returns
  // whether it had to build a snapshot, which is slow for a large book.
  bool Subscribe(SubscriberId subscriber, MarketDataSink& sink, FeedKind kind, RequestId request_id,
                 const FeedStamp& stamp, const TradingState& state);
  void Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, FeedKind kind,
                   RequestId request_id);
  void Forget(SubscriberId subscriber, FeedKind kind) { TopicOf(kind).Remove(subscriber); }

  [[nodiscard]] const SymbolBook& book() const { return book_; }

 private:
  // Built once and shared by all subscriptions until the book changes.
  struct Snapshot {
    std::uint64_t symbol_sequence = 0;
    std::shared_ptr<const FrameBuffer> frames;
  };

  Topic& TopicOf(FeedKind kind);
  // Returns true if the snapshot had to be rebuilt.
  bool MakeSnapshot(FeedKind kind, const FeedStamp& stamp, Snapshot& snapshot) const;
  void ForgetSnapshots() {
    depth_snapshot_.frames.reset();
    orders_snapshot_.frames.reset();
  }

  SymbolId symbol_;
  SymbolBook book_;
  SymbolObserver* observer_ = nullptr;
  std::uint64_t published_sequence_ = 0;  // as of the last published or discarded batch
  Topic trades_;
  Topic depth_;
  Topic orders_;
  Topic status_;
  Topic mark_prices_;
  FrameBuffer last_mark_price_;
  FrameBuffer trade_frames_;  // frames of the current batch
  FrameBuffer order_frames_;
  std::vector<DepthFold::Change> changes_;
  Snapshot depth_snapshot_;
  Snapshot orders_snapshot_;
};

}  // namespace lockstep
