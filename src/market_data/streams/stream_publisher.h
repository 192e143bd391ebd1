// Implements StreamFeed: manages the subscriptions to JSON streams and the streams themselves, on
// the router's thread.
//
// - A stream exists while it has subscribers. A name whose symbol does not exist yet waits for it.
// - Messages caused by an entry are delivered when the entry is complete. Messages for the end of a
//   period are delivered at the first moment between entries after it. Replayed entries cause none.
// - Requests are handled between entries, in their order, and after everything that was on the ring
//   when they were made. At most one query is answered in each duty cycle, so that the ring has
//   priority.
//
// Threads: the calls of StreamFeed: any. Seed: before the router starts. The rest: the router's.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/threads/waker.h"
#include "market_data/market_observer.h"
#include "market_data/stream_feed.h"
#include "market_data/streams/market/market_seed.h"
#include "market_data/streams/stream.h"
#include "market_data/streams/stream_name.h"
#include "market_data/streams/stream_outbox.h"
#include "market_data/streams/symbol_streams.h"
#include "protocol/reference_data.h"

namespace lockstep {

class StreamPublisher final : public StreamFeed, public MarketObserver {
 public:
  // `waker`: the router's thread sleeps on it. Both must outlive this object, which must outlive
  // the router.
  StreamPublisher(const Clock& clock, Waker& waker) : clock_(clock), waker_(waker) {}

  // Candles, 24-hour statistics and last prices continue from `seed`; trades up to its position do
  // not change them.
  void Seed(MarketSeed seed) { seed_ = std::move(seed); }

  // Reads a symbol's seed that contains everything up to `position`, and calls `done` with the
  // position up to which it does. Any thread.
  using SeedReader = std::function<void(
      std::int64_t position, std::function<void(std::int64_t position, SymbolSeed seed)> done)>;
  // The symbol has come from another cluster: its candles and statistics continue from there. Any
  // thread.
  void Continue(SymbolId symbol, SeedReader read);

  // StreamFeed
  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void ForgetStreams(SubscriberId subscriber, StreamSink& sink) override;
  void Ask(MarketQuery query, std::function<void(std::string)> response) override;

  // MarketObserver
  void BeginTurn() override;
  void OnDefinition(std::span<const std::byte> message) override;
  SymbolObserver& OnSymbol(SymbolId symbol, const SymbolBook& book) override;
  void OnEntryEnd(bool replaying) override;
  std::size_t Work() override;
  [[nodiscard]] bool IsHeard() const override { return !subscriptions_.empty(); }
  [[nodiscard]] bool RequestsWaiting() const override;
  [[nodiscard]] std::int64_t LongestSleepNs() const override;

 private:
  enum class RequestType : std::uint8_t { kSubscribe, kUnsubscribe, kForget, kAsk, kContinue };
  struct Request {
    RequestType type;
    SubscriberId subscriber;
    StreamSink* sink = nullptr;
    std::string name;
    MarketQuery query;
    std::function<void(std::string)> response;
    std::function<void(SymbolStreams&)> step{};  // with the streams of query.symbols.front()
  };

  // A name with at least one subscriber.
  struct Subscription {
    StreamTopic topic;
    std::optional<StreamKey> key;  // nothing: the name has no meaning
    // the symbol of the stream; null: all symbols, or not known yet
    SymbolStreams* symbol = nullptr;
    std::unique_ptr<Stream> stream;  // null: there are no messages yet
  };
  using Owner = std::pair<const StreamSink*, SubscriberId>;

  void Enqueue(Request request);
  std::size_t HandleRequests();
  void Subscribe(SubscriberId subscriber, StreamSink& sink, const std::string& name);
  void Unsubscribe(SubscriberId subscriber, const StreamSink& sink, const std::string& name);
  void Forget(SubscriberId subscriber, const StreamSink& sink);
  void Answer(const Request& request);
  void EnqueueStep(SymbolId symbol, std::function<void(SymbolStreams&)> step);
  // Creates the subscription's stream if its symbol is known.
  void Attach(Subscription& subscription);
  void Leave(SubscriberId subscriber, const StreamSink& sink, const std::string& name);
  void ListMarkets();
  std::size_t RunTimers();

  const Clock& clock_;
  Waker& waker_;

  std::mutex requests_mutex_;
  std::vector<Request> requests_;
  std::atomic<bool> has_requests_{false};

  // Used only by the router's thread:
  std::vector<Request> taken_requests_;
  std::size_t next_request_ = 0;  // in taken_requests_
  MarketSeed seed_;
  ReferenceData reference_;
  StreamContext context_;
  std::map<SymbolId, std::unique_ptr<SymbolStreams>> symbols_;
  std::unordered_map<std::string, SymbolStreams*> symbol_of_name_;                // in lower case
  std::vector<SymbolMarket*> markets_;                                            // of spot, by id
  std::vector<SymbolMarket*> contracts_;                                          // by id
  std::unordered_map<std::string, std::unique_ptr<Subscription>> subscriptions_;  // by name
  std::map<Owner, std::vector<std::string>> names_of_;
};

}  // namespace lockstep
