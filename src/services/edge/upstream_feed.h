// Presents all clusters' market streams as one StreamFeed, which hides the clusters from sessions.
//
// Each stream comes from two nodes of its cluster, if it has two, so that no message is lost when a
// node fails (redundant_stream.h). While a symbol migrates, its numbered streams come from both
// clusters (reorder_buffer.h). A connection carries at most kMaxNames streams. All-symbol streams
// ("!ticker@arr") come from every cluster, each with its own symbols.
// Threads: see StreamFeed.
// Lifetime: destroyed after the loop has stopped.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "client/routing/partition_state.h"
#include "market_data/stream_feed.h"
#include "net/client/connector.h"

namespace lockstep {

class UpstreamFeed final : public StreamFeed {
 public:
  static constexpr std::size_t kMaxNames = 1'000;
  using State = std::function<std::shared_ptr<const PartitionState>()>;

  // Construct it before the connector's loop starts. `state` is called on that loop.
  UpstreamFeed(Connector& connector, State state, const Clock& clock);
  ~UpstreamFeed() override;
  UpstreamFeed(const UpstreamFeed&) = delete;
  UpstreamFeed& operator=(const UpstreamFeed&) = delete;

  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void ForgetStreams(SubscriberId subscriber, StreamSink& sink) override;
  // Always responds with {}, because an edge has no market data of its own.
  void Ask(MarketQuery query, std::function<void(std::string)> response) override;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
