#include "node/services/node_udp_feed.h"

#include "base/logging.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

Result<DatagramSender> OpenSender(const DatagramRoute& route) {
  if (route.address.empty()) {
    return Error(StatusCode::kInvalidArgument, "[udp_feed] needs an address");
  }
  auto sender = DatagramSender::Open(route);
  if (!sender) {
    return Error(sender.error().code(), "[udp_feed]: " + sender.error().message());
  }
  return sender;
}

}  // namespace

Status NodeUdpFeed::Check(const ExchangeConfig& config) {
  if (config.udp_feed == DatagramRoute()) {
    return Status::Ok();
  }
  const auto sender = OpenSender(config.udp_feed);
  return sender ? Status::Ok() : sender.error();
}

NodeUdpFeed::NodeUdpFeed(const ExchangeConfig& config, std::uint64_t feed_id, const Clock& clock)
    : route_(config.udp_feed) {
  if (!route_.address.empty()) {
    feed_.emplace(feed_id, config.member, clock,
                  [this](std::span<const std::byte> packet) { Send(packet); });
  }
}

SbeServerConfig NodeUdpFeed::WithResends(SbeServerConfig sbe_config) const {
  sbe_config.feed_packets = feed_ ? &feed_->store() : nullptr;
  return sbe_config;
}

Status NodeUdpFeed::Open(EventsRouter& router, Metrics& metrics) {
  if (!feed_) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(sender_, OpenSender(route_));
  router.SetPacketFeed(*feed_);
  metrics.AddCounter("lockstep_udp_feed_packets_total", "Packets of the UDP feed", {},
                     [this] { return static_cast<double>(packets_.load()); });
  metrics.AddCounter("lockstep_udp_feed_send_failures_total",
                     "Packets that the kernel refused; receivers can still request them", {},
                     [this] { return static_cast<double>(failures_.load()); });
  return Status::Ok();
}

void NodeUdpFeed::Begin() {
  if (feed_) {
    feed_->Begin();
  }
}

void NodeUdpFeed::Send(std::span<const std::byte> packet) {
  packets_.fetch_add(1, std::memory_order_relaxed);
  const int error = sender_ ? sender_->Send(packet) : 0;
  if (error != 0 && failures_.fetch_add(1, std::memory_order_relaxed) == 0) {
    LogWarning("udp feed", "{} (further failures are only counted)",
               IoError(route_.address, "sendto", error).message());
  }
}

}  // namespace lockstep
