#include "sdk/feeds/udp_listener.h"

#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <utility>

#include "net/address.h"
#include "net/client/datagram_receiver.h"

namespace lockstep {
namespace {

constexpr int kListenerPollMs = 20;
constexpr int kDatagramsPerTurn = 64;

void ReadPackets(int socket, std::vector<ReceivedPacket>& packets) {
  std::array<std::byte, 2'048> buffer{};  // a packet has at most 1,400 bytes
  for (int turn = 0; turn < kDatagramsPerTurn; ++turn) {
    const ssize_t size = recv(socket, buffer.data(), buffer.size(), 0);
    if (size < 0) {
      return;
    }
    if (auto packet =
            ReceivedPacket::Parse(std::span(buffer).first(static_cast<std::size_t>(size)))) {
      packets.push_back(std::move(*packet));
    }
  }
}

}  // namespace

Status UdpListener::Start(const std::vector<sdk::UdpFeedAddress>& feeds, OnPackets on_packets) {
  for (const sdk::UdpFeedAddress& feed : feeds) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseAddress(feed.address));
    LOCKSTEP_ASSIGN_OR_RETURN(auto socket,
                              OpenDatagramReceiver(address.host, address.port, feed.interface));
    sockets_.push_back(std::move(socket));
  }
  if (!sockets_.empty()) {
    thread_ = std::jthread([this, handler = std::move(on_packets)](const std::stop_token& stop) {
      Run(stop, handler);
    });
  }
  return Status::Ok();
}

void UdpListener::Run(const std::stop_token& stop, const OnPackets& on_packets) const {
  std::vector<pollfd> waits;
  waits.reserve(sockets_.size());
  for (const FileDescriptor& socket : sockets_) {
    waits.push_back({.fd = socket.get(), .events = POLLIN, .revents = 0});
  }
  std::vector<ReceivedPacket> packets;
  while (!stop.stop_requested()) {
    poll(waits.data(), waits.size(), kListenerPollMs);
    for (const pollfd& wait : waits) {
      if (wait.revents != 0) {
        ReadPackets(wait.fd, packets);
      }
    }
    on_packets(packets);
    packets.clear();
  }
}

}  // namespace lockstep
