// Implements StreamFeed: manages the JSON streams and their subscriptions on the router thread.
//
// - A stream exists while it has subscribers. A subscription to an unknown symbol waits until the
//   symbol is listed.
// - An entry's messages are delivered when the entry is complete. Periodic messages are delivered
//   at the first entry boundary after the period ends. Replayed entries produce no messages.
// - Requests are handled between entries, in order, and after everything that was on the ring when
//   they were made. Each duty cycle gives them one turn, so that the ring has priority. Queries of
//   many symbols wait in their own queue, and other requests overtake them.
//
// Threads: any thread may call Continue and the StreamFeed methods. Seed runs before the router
// starts, all other methods on the router thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/threads/waker.h"
#include "market_data/market_observer.h"
#include "market_data/stream_feed.h"
#include "market_data/stream_name.h"
#include "market_data/streams/market/market_seed.h"
#include "market_data/streams/stream.h"
#include "market_data/streams/stream_outbox.h"
#include "market_data/streams/symbol_streams.h"
#include "protocol/reference_data.h"

namespace lockstep {

class StreamPublisher final : public StreamFeed, public MarketObserver {
 public:
  // The router thread sleeps on `waker`. Both arguments must outlive this object, which must
  // outlive the router.
  StreamPublisher(const Clock& clock, Waker& waker) : clock_(clock), waker_(waker) {}

  // Candles, 24-hour statistics and last prices continue from `seed`. Trades up to the seed's log
  // position do not change them.
  void Seed(MarketSeed seed) { seed_ = std::move(seed); }

  // Reads a symbol's seed that covers at least the log position `position`, and calls `done`, on
  // any thread, with the log position that the seed actually covers.
  using SeedReader = std::function<void(
      std::int64_t position, std::function<void(std::int64_t position, SymbolSeed seed)> done)>;
  // Continues the candles and statistics of a symbol that has migrated here.
  void Continue(SymbolId symbol, SeedReader read);

  // StreamFeed
  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void ForgetStreams(SubscriberId subscriber, StreamSink& sink) override;
  void Ask(MarketQuery query, std::function<void(std::string)> response) override;
  [[nodiscard]] Progress RequestProgress() const override;

  // MarketObserver
  void BeginDutyCycle() override;
  void OnDefinition(std::span<const std::byte> message) override;
  SymbolObserver& OnSymbol(SymbolId symbol, const SymbolBook& book) override;
  void OnEntryEnd(bool replaying) override;
  std::size_t Work() override;
  [[nodiscard]] bool HasSubscribers() const override { return !subscriptions_.empty(); }
  [[nodiscard]] bool RequestsWaiting() const override;
  [[nodiscard]] std::int64_t MaxSleepNs() const override;

 private:
  enum class RequestType : std::uint8_t { kSubscribe, kUnsubscribe, kForget, kQuery, kContinue };
  struct Request {
    RequestType type;
    SubscriberId subscriber{};
    StreamSink* sink = nullptr;
    std::string name{};
    MarketQuery query{};
    std::function<void(std::string)> response{};
    std::function<void(SymbolStreams&)> step{};  // runs on query.symbols.front()
  };

  // A name with at least one subscriber.
  struct Subscription {
    StreamTopic topic;
    std::optional<StreamKey> key;  // empty for an invalid name
    // The stream's symbol; null for all symbols, or while the symbol is unknown.
    SymbolStreams* symbol = nullptr;
    std::unique_ptr<Stream> stream;  // null until the stream can start
  };
  struct MarketList {
    void Add(SymbolId id, SymbolMarket& market);
    void Remove(SymbolId id);

    std::vector<SymbolId> ids;           // sorted
    std::vector<SymbolMarket*> markets;  // in the same order
  };
  using Owner = std::pair<const StreamSink*, SubscriberId>;

  void Enqueue(Request request);
  std::size_t HandleRequests();
  void Handle(Request& request);
  void Subscribe(SubscriberId subscriber, StreamSink& sink, const std::string& name);
  void Unsubscribe(SubscriberId subscriber, const StreamSink& sink, const std::string& name);
  void Forget(SubscriberId subscriber, const StreamSink& sink);
  void Respond(const Request& request);
  void EnqueueStep(SymbolId symbol, std::function<void(SymbolStreams&)> step);
  // Creates the subscription's stream if its symbol is known.
  void Attach(Subscription& subscription);
  void Leave(SubscriberId subscriber, const StreamSink& sink, const std::string& name);
  std::size_t RunTimers();

  const Clock& clock_;
  Waker& waker_;

  std::mutex requests_mutex_;
  std::vector<Request> requests_;
  std::atomic<bool> has_requests_{false};
  std::atomic<std::uint64_t> requests_made_{0};
  std::atomic<std::uint64_t> requests_handled_{0};

  // Used only by the router thread:
  std::vector<Request> taken_requests_;
  std::size_t next_request_ = 0;  // index into taken_requests_
  std::deque<Request> wide_queries_;
  MarketSeed seed_;
  ReferenceData reference_;
  StreamContext context_;
  std::map<SymbolId, std::unique_ptr<SymbolStreams>> symbols_;
  std::unordered_map<std::string, SymbolStreams*> symbol_of_name_;  // lower case
  MarketList spot_;
  MarketList contracts_;
  std::unordered_map<std::string, std::unique_ptr<Subscription>> subscriptions_;  // by name
  // The subscriptions to attach when a symbol is listed, by symbol name; "": all-symbols streams.
  std::map<std::string, std::set<Subscription*>> awaiting_symbol_;
  std::map<Owner, std::vector<std::string>> names_of_;
};

}  // namespace lockstep
