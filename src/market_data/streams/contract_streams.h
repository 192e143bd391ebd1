// The streams that only perpetual contracts have.
// - <s>@markPrice, !markPrice@arr: mark price, index price and funding rate, once per period
// - <s>@forceOrder, !forceOrder@arr: each contract's largest liquidation of the period
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "market_data/streams/stream.h"

namespace lockstep {

class MarkStream final : public Stream {
 public:
  MarkStream(const SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
             StreamContext& context)
      : Stream(topic, context), market_(market), period_ns_(period_ns) {}

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& /*entry*/) override {}
  void OnMark() override;

 private:
  const SymbolMarket& market_;
  const std::int64_t period_ns_;
};

class AllMarksStream final : public Stream {
 public:
  // `markets` always lists all contracts, and must outlive the stream.
  AllMarksStream(const std::vector<SymbolMarket*>& markets, std::int64_t period_ns,
                 const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), markets_(markets), period_ns_(period_ns) {}

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& /*entry*/) override {}
  // All mark prices of a second arrive in one entry, so the message waits for the entry's end.
  void OnMark() override { WakeAt(now().monotonic_ns); }
  void OnTimer() override;

 private:
  const std::vector<SymbolMarket*>& markets_;
  const std::int64_t period_ns_;
};

// Serves either one contract or all contracts.
class ForcedOrderStream final : public Stream {
 public:
  ForcedOrderStream(std::int64_t period_ns, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), period_ns_(period_ns) {}

  void OnEntry(const MarketEntry& /*entry*/) override {}
  void OnForced(const SymbolMarket& market, const ForcedTick& order) override;
  void OnTimer() override;
  void OnSilentAdvance(std::uint64_t /*symbol_sequence*/) override { largest_.clear(); }

 private:
  const std::int64_t period_ns_;
  std::map<const SymbolMarket*, ForcedTick> largest_;
};

}  // namespace lockstep
