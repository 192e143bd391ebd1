// Incremental book updates.
// - <s>@depth, <s>@depth@100ms: the changed levels, once per period if there are any
// - <s>@depth@0ms, /topic/market/depth/S: the changed levels after every entry
//
// U and u are symbol sequences. Each message's U is the previous message's u + 1, even if entries
// between them changed no level. The first U is the sequence at the first subscription + 1. So if a
// client subscribes and then queries the book, the snapshot's id falls within the next message or
// after it. The last message before a migration ends at the sequence where the next cluster starts,
// so it may have no levels.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "market_data/streams/market/depth_accumulator.h"
#include "market_data/streams/stream.h"

namespace lockstep {

// Writes a depthUpdate up to its levels. A perpetual contract adds `pu`, the previous `u`.
void BeginDepthEvent(std::string& out, const SymbolMarket& market, std::int64_t time_ns,
                     std::uint64_t first_update_id, std::uint64_t last_update_id);

class DiffDepthStream final : public Stream {
 public:
  DiffDepthStream(const SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
                  StreamContext& context);

  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;
  void OnFreeze() override;
  void OnSilentAdvance(std::uint64_t symbol_sequence) override {
    pending_.Restart(symbol_sequence);
  }

 private:
  void SendPending();

  const SymbolMarket& market_;
  std::int64_t period_ns_;
  DepthAccumulator pending_;
  std::vector<DepthFold::Change> changes_;
};

class EntryDepthStream final : public Stream {
 public:
  EntryDepthStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context);

  void OnEntry(const MarketEntry& entry) override;
  void OnFreeze() override;
  void OnSilentAdvance(std::uint64_t symbol_sequence) override {
    last_update_id_ = symbol_sequence;
  }

 private:
  void SendChanges(std::int64_t time_ns, std::span<const DepthFold::Change> changes);

  const SymbolMarket& market_;
  std::uint64_t last_update_id_;
};

}  // namespace lockstep
