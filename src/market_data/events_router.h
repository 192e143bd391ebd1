// The market data thread. It reads the event ring, builds each symbol's book from those events
// alone, and sends its streams (trades, depth, orders, status, mark price) to their subscribers
// after each complete log entry.
//
// - Each entry that advances a symbol's sequence produces one DepthUpdate. Updates are contiguous:
//   firstUpdateId is the previous lastUpdateId + 1. A DepthUpdate has no levels if only the
//   symbol's definition changed. The trade and order streams forward the ring's events unchanged.
// - A message is encoded once, and only if it has a subscriber.
// - Entries replayed at startup update the books but are not published. An image (a loaded
//   snapshot) replaces all books.
// - Requests are handled between entries, so that snapshot and stream join without gaps or
//   duplicates. After a snapshot or a turn of requests, the router returns to the ring.
//
// Errors: an event that is inconsistent with the book is a bug and aborts the process.
// Threads: the owner calls Start and Stop. Any thread may call Subscribe, Unsubscribe, Disconnected
// and GetSummary. DoWork runs on the router thread, or on a test's thread if Start was not called.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/threads/event_ring.h"
#include "market_data/contract_gauges.h"
#include "market_data/event_counts.h"
#include "market_data/feed.h"
#include "market_data/market_observer.h"
#include "market_data/packet_feed.h"
#include "market_data/state_fold.h"
#include "market_data/symbol_feed.h"

namespace lockstep {

class EventsRouter final : public MarketDataFeed {
 public:
  // The router's state for metrics. The fields are not read atomically as a group.
  struct Summary {
    std::int64_t position = 0;      // the last complete log entry applied to the books
    std::int64_t timestamp_ns = 0;  // engine time of that entry
    std::uint64_t events = 0;       // read from the ring
    std::uint64_t batches = 0;      // complete entries
    std::uint64_t subscriptions = 0;
    std::uint64_t symbols = 0;
    std::size_t lag_bytes = 0;  // published on the ring and not yet read
  };

  // `reader` must outlive the router, its only poller. The optional `observer` must outlive the
  // router too, and is called on the router thread.
  explicit EventsRouter(EventRing::Reader& reader, MarketObserver* observer = nullptr)
      : reader_(reader), observer_(observer) {}
  ~EventsRouter() override { Stop(); }
  EventsRouter(const EventsRouter&) = delete;
  EventsRouter& operator=(const EventsRouter&) = delete;

  // Also publishes all books through `feed`, which must outlive the router. Call this before Start.
  void SetPacketFeed(PacketFeed& feed) { packet_feed_ = &feed; }

  void Start();
  // Drains the ring, then stops the thread. Idempotent. Nothing may be written to the ring
  // afterwards.
  void Stop();

  void Subscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol, FeedKind kind,
                 RequestId request_id) override;
  void Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol, FeedKind kind,
                   RequestId request_id) override;
  void Disconnected(SubscriberId subscriber) override;
  [[nodiscard]] std::size_t WaitingRequests(SubscriberId subscriber) override;

  // One duty cycle. Returns the number of handled events and requests.
  std::size_t DoWork();

  [[nodiscard]] Summary GetSummary() const;
  // Any thread may read these.
  [[nodiscard]] const EventCounts& counts() const { return counts_; }
  [[nodiscard]] const ContractGauges& contracts() const { return contracts_; }

  // Returns null for an unknown symbol. Call on the router thread, or on any thread after Stop.
  [[nodiscard]] const SymbolBook* FindBook(SymbolId symbol) const;

 private:
  enum class RequestType : std::uint8_t { kSubscribe, kUnsubscribe, kDisconnected };
  struct Request {
    RequestType type;
    FeedKind kind;
    SymbolId symbol;
    SubscriberId subscriber;
    MarketDataSink* sink;
    RequestId request_id;
  };
  using Subscription = std::pair<SymbolId, FeedKind>;

  void Run();
  // Sleeps until a request or an event arrives. If `dozing`, events wait for the next poll.
  void Sleep(bool dozing);
  [[nodiscard]] bool HasSubscribers() const;
  [[nodiscard]] bool IsIdle() const;
  void Enqueue(const Request& request);
  [[nodiscard]] std::optional<Request> TakeRequest();
  std::size_t HandleRequests();
  bool Handle(const Request& request);
  bool HandleSubscribe(const Request& request);
  void HandleUnsubscribe(const Request& request);
  void HandleDisconnected(SubscriberId subscriber);

  void OnEvent(std::span<const std::byte> message);
  // Handles a Trade or a BookUpdate, apart from its effect on the book.
  void OnBookChange(SymbolId symbol, SymbolFeed& feed, std::span<const std::byte> message);
  void OnDefinition(std::span<const std::byte> message);
  void OnMigrationReport(std::span<const std::byte> message);
  void OnBatchEnd(std::span<const std::byte> message);
  void OnMarkPrice(std::span<const std::byte> message);
  void PublishStates();
  void OnImage(std::uint16_t template_id);
  [[nodiscard]] SymbolFeed* Find(SymbolId symbol) const;
  SymbolFeed& Known(SymbolId symbol);
  void MarkUnpublished(SymbolId symbol, SymbolFeed& feed);
  [[nodiscard]] FeedStamp StampOf(SymbolId symbol) const;

  EventRing::Reader& reader_;
  MarketObserver* observer_;
  PacketFeed* packet_feed_ = nullptr;
  std::thread thread_;
  std::atomic<bool> stopping_{false};

  std::mutex requests_mutex_;
  std::unordered_map<std::uint64_t, std::deque<Request>> requests_;  // by subscriber; none is empty
  std::deque<std::uint64_t> turns_;  // the keys of requests_, the next to be served first
  std::atomic<bool> has_requests_{false};

  // Used only by the router thread:
  std::unordered_map<std::uint32_t, std::unique_ptr<SymbolFeed>> feeds_;
  SymbolId last_symbol_;  // consecutive events often share a symbol
  SymbolFeed* last_feed_ = nullptr;
  std::vector<std::pair<SymbolId, SymbolFeed*>> unpublished_;  // changed in this entry
  std::vector<SymbolFeed*> frozen_;                            // frozen in this entry
  std::unordered_map<std::uint64_t, std::vector<Subscription>> subscriptions_;
  bool image_has_books_ = false;  // the current image has already defined its symbols

  StateFold states_;
  FeedStamp image_stamp_;  // no BatchEnd follows an image
  EventCounts counts_;
  ContractGauges contracts_;
  bool has_contracts_ = false;
  std::atomic<std::int64_t> position_{0};
  std::atomic<std::int64_t> timestamp_ns_{0};
  std::atomic<std::uint64_t> events_{0};
  std::atomic<std::uint64_t> batches_{0};
  std::atomic<std::uint64_t> subscription_count_{0};
  std::atomic<std::uint64_t> symbol_count_{0};
};

}  // namespace lockstep
