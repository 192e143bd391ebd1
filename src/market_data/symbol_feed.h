// The market data of one symbol: its book, the three streams made from it, and their subscribers.
//
// For each batch: Apply… (events in order), then Publish, or Discard if the batch must not be
// published. Between batches everything has been published, so that a snapshot made there joins the
// stream without gap or repetition.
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
#include "market_data/symbol_book.h"
#include "market_data/topic.h"

namespace lockstep {

class SymbolFeed {
 public:
  explicit SymbolFeed(SymbolId symbol) : symbol_(symbol) {}

  // Calls `observer` for every trade and entry from now on. It must outlive this object.
  void SetObserver(SymbolObserver& observer) { observer_ = &observer; }

  // These take one whole event of this symbol, with its message header.
  void ApplyBookUpdate(std::span<const std::byte> message);
  void ApplyTrade(std::span<const std::byte> message);
  // Applies the sequence of a SymbolDefinition: the next one after a change, the present one in an
  // answer to a query.
  void ApplyDefinition(std::uint64_t symbol_sequence, sbe::TradingStatus::Value status, bool image);
  void ApplyAuction(std::span<const std::byte> message);
  // See SymbolObserver::OnContractEvent.
  void ApplyOfContract(std::span<const std::byte> message);

  // Changes have been applied and neither published nor discarded. Images never count.
  [[nodiscard]] bool HasUnpublished() const {
    return book_.symbol_sequence() != published_sequence_;
  }
  void Publish(const FeedStamp& stamp);
  void Discard();
  // See SymbolObserver::OnFreeze.
  void Freeze();

  // Empties the book and sets the sequence to 0; subscriptions stay.
  void Clear();

  // Answers a request with an ack and, for depth and orders, a snapshot. Call it only between
  // batches. Returns whether a snapshot had to be made, which takes longer for a larger book.
  bool Subscribe(SubscriberId subscriber, MarketDataSink& sink, FeedKind kind, RequestId request_id,
                 const FeedStamp& stamp);
  void Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, FeedKind kind,
                   RequestId request_id);
  void Forget(SubscriberId subscriber, FeedKind kind) { TopicOf(kind).Remove(subscriber); }

  [[nodiscard]] const SymbolBook& book() const { return book_; }

 private:
  // Made once for all subscriptions while the book does not change.
  struct Snapshot {
    std::uint64_t symbol_sequence = 0;
    std::shared_ptr<const FrameBuffer> frames;
  };

  Topic& TopicOf(FeedKind kind);
  // True: the snapshot had to be made.
  bool MakeSnapshot(FeedKind kind, const FeedStamp& stamp, Snapshot& snapshot) const;
  void ForgetSnapshots() {
    depth_snapshot_.frames.reset();
    orders_snapshot_.frames.reset();
  }

  SymbolId symbol_;
  SymbolBook book_;
  SymbolObserver* observer_ = nullptr;
  std::uint64_t published_sequence_ = 0;  // after the last batch that was published or discarded
  Topic trades_;
  Topic depth_;
  Topic orders_;
  FrameBuffer trade_frames_;  // of the current batch
  FrameBuffer order_frames_;
  std::vector<DepthFold::Change> changes_;
  Snapshot depth_snapshot_;
  Snapshot orders_snapshot_;
};

}  // namespace lockstep
