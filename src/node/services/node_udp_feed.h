// A node's UDP feed, as its settings describe it. Without an address it has no socket and no
// metrics, and sends nothing.
//
// Lifetime: outlives the router and the binary gateway.
// Threads: the main thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/clock.h"
#include "base/status.h"
#include "gateway/sbe/sbe_server.h"
#include "market_data/events_router.h"
#include "market_data/packet_feed.h"
#include "net/client/datagram_sender.h"
#include "net/web/metrics.h"
#include "node/config/exchange_config.h"

namespace lockstep {

class NodeUdpFeed {
 public:
  // Finds unusable settings before the data directory is touched. Returns the errors of Open.
  [[nodiscard]] static Status Check(const ExchangeConfig& config);

  // `config` and `clock` must outlive this object.
  NodeUdpFeed(const ExchangeConfig& config, std::uint64_t feed_id, const Clock& clock);

  // Lets the binary gateway resend this feed's packets.
  [[nodiscard]] SbeServerConfig WithResends(SbeServerConfig sbe_config) const;
  // Call this before the router starts. Returns the errors of DatagramSender::Open.
  [[nodiscard]] Status Open(EventsRouter& router, Metrics& metrics);
  // Starts sending. Call this once the gateway accepts resend requests.
  void Begin();

 private:
  void Send(std::span<const std::byte> packet);  // on the router thread

  const DatagramRoute& route_;
  std::optional<PacketFeed> feed_;
  std::optional<DatagramSender> sender_;
  std::atomic<std::uint64_t> packets_{0};
  std::atomic<std::uint64_t> failures_{0};
};

}  // namespace lockstep
