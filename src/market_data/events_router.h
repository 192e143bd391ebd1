// Market data's thread. It reads the event ring, builds each symbol's book only from these events,
// and sends the three streams (trades, depth, orders) to their subscribers after each complete log
// entry.
//
// - Each entry that moved a symbol's sequence causes one DepthUpdate. They are contiguous:
//   firstUpdateId is the previous lastUpdateId + 1. A DepthUpdate has no levels if only the
//   symbol's definition changed. Trades and orders are the unchanged events of the ring.
// - A message is encoded once, and only if somebody subscribes to it.
// - Entries that are replayed at the start change the books but are not published. An image (a
//   loaded snapshot) replaces all books.
// - Requests are answered between entries, so that snapshot and stream join without gap or
//   repetition. After a request for which a snapshot had to be made, the ring has priority again.
//
// Errors: an event that does not fit to the book is a bug and stops the process.
// Threads: Start, Stop: the owner's. Subscribe, Unsubscribe, Disconnected, GetSummary: any. DoWork:
// the router's own thread, or a test's if Start was not called.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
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
#include "market_data/symbol_feed.h"

namespace lockstep {

class EventsRouter final : public MarketDataFeed {
 public:
  // The router's state for metrics. Each field is correct, but they are not read at one moment.
  struct Summary {
    std::int64_t position = 0;      // of the last complete entry in the books
    std::int64_t timestamp_ns = 0;  // engine time of that entry
    std::uint64_t events = 0;       // read from the ring
    std::uint64_t batches = 0;      // complete entries
    std::uint64_t subscriptions = 0;
    std::uint64_t symbols = 0;
    std::size_t lag_bytes = 0;  // published on the ring and not yet read
  };

  // `reader` must outlive the router, and only the router may poll it. `observer`, if there is one,
  // must outlive the router too; it is called on the router's thread.
  explicit EventsRouter(EventRing::Reader& reader, MarketObserver* observer = nullptr)
      : reader_(reader), observer_(observer) {}
  ~EventsRouter() override { Stop(); }
  EventsRouter(const EventsRouter&) = delete;
  EventsRouter& operator=(const EventsRouter&) = delete;

  void Start();
  // Reads the rest of the ring, then ends the thread. Idempotent. The ring's writer must not write
  // afterwards.
  void Stop();

  void Subscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol, FeedKind kind,
                 RequestId request_id) override;
  void Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol, FeedKind kind,
                   RequestId request_id) override;
  void Disconnected(SubscriberId subscriber) override;

  // One duty cycle. Returns the number of handled events and requests.
  std::size_t DoWork();

  [[nodiscard]] Summary GetSummary() const;
  // Any thread.
  [[nodiscard]] const EventCounts& counts() const { return counts_; }
  [[nodiscard]] const ContractGauges& contracts() const { return contracts_; }

  // The book of a symbol; null: unknown. Call it on the router's thread, or on any thread after
  // Stop.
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
  // `dozing`: sleeps until the next poll or request; otherwise until there are events or requests.
  void Sleep(bool dozing);
  [[nodiscard]] bool IsHeard() const;
  [[nodiscard]] bool NoRequestsWait() const;
  void Enqueue(const Request& request);
  std::size_t HandleRequests();
  bool Handle(const Request& request);
  bool HandleSubscribe(const Request& request);
  void HandleUnsubscribe(const Request& request);
  void HandleDisconnected(SubscriberId subscriber);

  void OnEvent(std::span<const std::byte> message);
  void OnDefinition(std::span<const std::byte> message);
  void OnMoveReport(std::span<const std::byte> message);
  void OnBatchEnd(std::span<const std::byte> message);
  void OnImage(std::uint16_t template_id);
  [[nodiscard]] SymbolFeed* Find(SymbolId symbol) const;
  SymbolFeed& Known(SymbolId symbol);
  void MarkUnpublished(SymbolId symbol, SymbolFeed& feed);
  [[nodiscard]] FeedStamp StampOf(SymbolId symbol) const;

  EventRing::Reader& reader_;
  MarketObserver* observer_;
  std::thread thread_;
  std::atomic<bool> stopping_{false};

  std::mutex requests_mutex_;
  std::vector<Request> requests_;
  std::atomic<bool> has_requests_{false};

  // Used only by the router's thread:
  std::unordered_map<std::uint32_t, std::unique_ptr<SymbolFeed>> feeds_;
  SymbolId last_symbol_;  // successive events are often of the same symbol
  SymbolFeed* last_feed_ = nullptr;
  std::vector<std::pair<SymbolId, SymbolFeed*>> unpublished_;  // by the current entry
  std::vector<SymbolFeed*> frozen_;                            // likewise
  std::unordered_map<std::uint64_t, std::vector<Subscription>> subscriptions_;
  std::vector<Request> taken_requests_;
  std::size_t next_request_ = 0;  // in taken_requests_
  bool image_has_books_ = false;  // the current image has already defined its symbols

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
