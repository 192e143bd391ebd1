// The subscribed streams of one symbol, and the market data that they use.
//
// Processes every trade, with or without subscribers.
// Threads: the router thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "market_data/market_observer.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream.h"

namespace lockstep {

class SymbolStreams final : public SymbolObserver {
 public:
  explicit SymbolStreams(const SymbolBook& book) : market_(book) {}

  // `seed` covers the trades up to the log position `position`. Null: the symbol had no trades.
  void Seed(std::int64_t position, const SymbolSeed* seed);
  // Starts buffering trades for Continue. Returns the log position of the latest trade so far.
  std::int64_t AwaitSeed();
  // Applies the seed of a symbol that has migrated here. `seed` covers its trades on the other
  // cluster, and the local trades up to `position`.
  void Continue(std::int64_t position, const SymbolSeed& seed);

  // Notifies `stream` of each entry until the stream is removed.
  void Add(Stream& stream) { streams_.push_back(&stream); }
  void Remove(Stream& stream) { std::erase(streams_, &stream); }

  // An image has set the book to `symbol_sequence`.
  void OnImage(std::uint64_t symbol_sequence);

  void OnTrade(std::span<const std::byte> message) override;
  void OnAuction(std::span<const std::byte> message) override;
  void OnContractEvent(std::span<const std::byte> message) override;
  [[nodiscard]] bool WantsEntries() const override { return !streams_.empty(); }
  void OnEntry(const FeedStamp& stamp, std::span<const DepthFold::Change> changes) override;
  void OnFreeze() override;
  void OnDiscard() override { OnImage(market_.book().symbol_sequence()); }

  [[nodiscard]] SymbolMarket& market() { return market_; }

 private:
  void OnClosing(std::span<const std::byte> message);

  // Adds a trade that the seed does not cover.
  void Count(const TradeTick& trade);

  SymbolMarket market_;
  std::int64_t seed_position_ = INT64_MIN;
  std::int64_t last_position_ = 0;     // log position of the latest trade
  std::int64_t forced_last_lots_ = 0;  // size of the latest liquidation fill
  bool awaits_seed_ = false;
  std::vector<std::pair<std::int64_t, TradeTick>> awaiting_;  // with log positions
  std::vector<Stream*> streams_;
  std::vector<TradeTick> trades_;  // the current entry's trades; empty without streams
};

}  // namespace lockstep
