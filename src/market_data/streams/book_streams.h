// The top of the book.
// - <s>@bookTicker: the best bid and offer, after each entry that changed them
// - <s>@depth5, 10, 20: that many levels, once per period if any of them changed. With
//   @0ms, after each entry that changed them
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "market_data/streams/stream.h"

namespace lockstep {

// Writes a bookTicker message. Only a contract's message has a time.
void AppendBookTicker(std::string& out, const SymbolMarket& market, const BestPrices& best,
                      std::int64_t time_ns);

class BookTickerStream final : public Stream {
 public:
  BookTickerStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), market_(market), sent_(market.Best()) {}

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnSilentAdvance(std::uint64_t symbol_sequence) override;

 private:
  const SymbolMarket& market_;
  BestPrices sent_;  // the prices that all subscribers know
};

class PartialDepthStream final : public Stream {
 public:
  PartialDepthStream(const SymbolMarket& market, const StreamKey& key, const StreamTopic& topic,
                     StreamContext& context)
      : Stream(topic, context),
        market_(market),
        period_ns_(key.period_ns),
        levels_(key.levels),
        sent_(LevelsAsText()),
        sent_id_(market.book().symbol_sequence()) {}

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;

 private:
  // The JSON text from the comma after lastUpdateId to the end.
  [[nodiscard]] std::string LevelsAsText() const;
  void Append(std::string& out, const std::string& levels) const;

  const SymbolMarket& market_;
  std::int64_t period_ns_;
  std::size_t levels_;
  // The levels in the last message or, before the first message, when the stream started.
  std::string sent_;
  std::uint64_t sent_id_;
};

}  // namespace lockstep
