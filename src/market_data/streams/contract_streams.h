// The streams that only perpetual contracts have.
// - <s>@markPrice, !markPrice@arr: mark, index and funding, in each period
// - <s>@forceOrder, !forceOrder@arr: of each contract, the largest liquidation of a period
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
  // `markets`: always all contracts; must outlive the stream.
  AllMarksStream(const std::vector<SymbolMarket*>& markets, std::int64_t period_ns,
                 const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), markets_(markets), period_ns_(period_ns) {}

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& /*entry*/) override {}
  // All marks of a second come in one entry, so the message waits for its end.
  void OnMark() override { WakeAt(now().monotonic_ns); }
  void OnTimer() override;

 private:
  const std::vector<SymbolMarket*>& markets_;
  const std::int64_t period_ns_;
};

// For one contract or for all.
class ForcedOrderStream final : public Stream {
 public:
  ForcedOrderStream(std::int64_t period_ns, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), period_ns_(period_ns) {}

  void OnEntry(const MarketEntry& /*entry*/) override {}
  void OnForced(const SymbolMarket& market, const ForcedTick& order) override;
  void OnTimer() override;
  void OnUnseen(std::uint64_t /*symbol_sequence*/) override { largest_.clear(); }

 private:
  const std::int64_t period_ns_;
  std::map<const SymbolMarket*, ForcedTick> largest_;
};

}  // namespace lockstep
