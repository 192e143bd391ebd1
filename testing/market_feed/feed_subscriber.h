// A gateway's sink with its subscribers in memory. Each subscriber builds copies of the books only
// from its messages, and fails the test on a gap, a duplicate or an invalid message.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "market_data/depth_replica.h"
#include "market_data/feed.h"
#include "testing/support/order_book_fold.h"

namespace lockstep {

// One subscriber's copy of one symbol.
class FeedSubscriber {
 public:
  // `message`: without the framing header.
  void OnMessage(std::span<const std::byte> message);

  [[nodiscard]] std::vector<FoldedOrder> Orders() const;
  [[nodiscard]] const DepthReplica& depth() const { return depth_; }
  [[nodiscard]] const std::vector<std::uint64_t>& trade_ids() const { return trade_ids_; }
  [[nodiscard]] std::uint64_t orders_sequence() const { return orders_sequence_; }
  [[nodiscard]] std::size_t messages() const { return messages_; }
  [[nodiscard]] std::size_t acks() const { return acks_; }
  [[nodiscard]] std::size_t rejects() const { return rejects_; }
  [[nodiscard]] std::size_t depth_messages() const { return depth_messages_; }

 private:
  void OnBookSnapshot(std::span<const std::byte> message);
  void OnBookUpdate(std::span<const std::byte> message);
  void OnTrade(std::span<const std::byte> message);
  void OnSubscribeAck(std::span<const std::byte> message);

  DepthReplica depth_;
  OrderBookFold orders_;
  std::uint64_t orders_sequence_ = 0;
  bool in_book_snapshot_ = false;
  bool wants_trades_ = false;
  bool wants_orders_ = false;
  std::vector<std::uint64_t> trade_ids_;
  std::size_t messages_ = 0;
  std::size_t acks_ = 0;
  std::size_t rejects_ = 0;
  std::size_t depth_messages_ = 0;
};

class RecordingSink final : public MarketDataSink {
 public:
  void Deliver(std::span<const SubscriberId> subscribers,
               std::shared_ptr<const std::vector<std::byte>> framed_messages) override;

  // Calls visit(subscriber) while no message is being delivered. A subscriber without messages is
  // empty.
  template <class Visit>
  decltype(auto) With(SubscriberId subscriber, Visit&& visit) {
    const std::lock_guard lock(mutex_);
    return visit(subscribers_[subscriber.value()]);
  }

  // Waits until done(subscriber) returns true; checks it after each delivery. Returns false after a
  // minute.
  template <class Done>
  bool Await(SubscriberId subscriber, Done&& done) {
    std::unique_lock lock(mutex_);
    return delivered_.wait_for(lock, std::chrono::minutes(1),
                               [&] { return done(subscribers_[subscriber.value()]); });
  }

  [[nodiscard]] std::size_t largest_frame_bytes() const { return largest_frame_bytes_; }

 private:
  std::mutex mutex_;
  std::condition_variable delivered_;
  std::map<std::uint64_t, FeedSubscriber> subscribers_;
  std::size_t largest_frame_bytes_ = 0;
};

// Whether an order-by-order book and a depth book agree.
bool SameDepth(const std::vector<FoldedOrder>& orders, const DepthFold& depth);

}  // namespace lockstep
