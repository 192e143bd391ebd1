// The subscribed streams of one symbol, and the market data that they use.
//
// Processes every trade, with or without subscribers.
// Threads: the router's.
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

  // `seed` contains the trades up to entry `position`. Null: it has none of this symbol.
  void Seed(std::int64_t position, const SymbolSeed* seed);
  // Keeps the trades from now on for Continue. Returns the position of the last one before.
  std::int64_t AwaitSeed();
  // The symbol has come from another cluster. `seed` also contains what happened there, and the trades
  // here up to `position`.
  void Continue(std::int64_t position, const SymbolSeed& seed);

  // Calls `stream` for each entry until it is removed.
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

  // Adds a trade that no seed contains.
  void Count(const TradeTick& trade);

  SymbolMarket market_;
  std::int64_t seed_position_ = INT64_MIN;
  std::int64_t last_position_ = 0;     // of a trade
  std::int64_t forced_last_lots_ = 0;  // of the last trade of a liquidation
  bool awaits_seed_ = false;
  std::vector<std::pair<std::int64_t, TradeTick>> awaiting_;  // with their positions
  std::vector<Stream*> streams_;
  std::vector<TradeTick> trades_;  // of the current entry; only filled while there are streams
};

}  // namespace lockstep
