#include "testing/faults/slow_links.h"

#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <expected>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <utility>

#include "base/threads/thread_kind.h"

namespace lockstep::testing_system {
namespace {

using LinkClock = std::chrono::steady_clock;

constexpr std::string_view kDevice = "slow0";
// Offset in an IPv4 header. Member 0 has 10.0.0.1.
constexpr std::size_t kLastByteOfDestination = 19;

// The device belongs to the namespace in which its file was opened.
Result<FileDescriptor> OpenDeviceIn(int network) {
  const auto own = OpenFile("/proc/thread-self/ns/net", O_RDONLY);
  if (!own || setns(network, CLONE_NEWNET) != 0) {
    return Error(StatusCode::kUnavailable, "cannot enter a member's network namespace");
  }
  auto device = OpenFile("/dev/net/tun", O_RDWR | O_NONBLOCK);
  setns(own->get(), CLONE_NEWNET);
  ifreq request{};
  request.ifr_flags = IFF_TUN | IFF_NO_PI;
  kDevice.copy(request.ifr_name, kDevice.size());
  if (device && ioctl(device->get(), TUNSETIFF, &request) != 0) {
    return std::unexpected(IoError("/dev/net/tun", "ioctl", errno));
  }
  return device;
}

}  // namespace

Result<std::unique_ptr<SlowLinks>> SlowLinks::Make(const PrivateNetwork& network) {
  std::unique_ptr<SlowLinks> links(new SlowLinks());
  const std::vector<LocalHost> members = network.members();
  for (const LocalHost& member : members) {
    auto device = OpenDeviceIn(member.network);
    if (!device) {
      return Error(StatusCode::kUnavailable, device.error().message());
    }
    std::string commands = "set -e; ip link set slow0 txqueuelen 10000 up";
    for (const LocalHost& other : members) {
      if (&other != &member) {
        commands += "; ip route add " + other.address + " dev slow0 src " + member.address;
      }
    }
    if (Status set = network.RunOn(static_cast<int>(links->devices_.size()), commands); !set.ok()) {
      return std::unexpected(set);
    }
    links->devices_.push_back(std::move(*device));
  }
  links->thread_ = std::thread([links = links.get()] { links->Run(); });
  return links;
}

SlowLinks::~SlowLinks() {
  stopping_.store(true);
  if (thread_.joinable()) {
    thread_.join();
  }
}

void SlowLinks::SetDelay(std::chrono::microseconds one_way, std::chrono::microseconds jitter) {
  one_way_.store(one_way);
  jitter_.store(jitter);
}

void SlowLinks::Run() {
  ConfigureThread("slow-links", ThreadKind::kUrgent);
  std::vector<pollfd> waits;
  waits.reserve(devices_.size());
  for (const FileDescriptor& device : devices_) {
    waits.push_back({.fd = device.get(), .events = POLLIN, .revents = 0});
  }
  std::minstd_rand random(1);  // NOLINT: the same jitter in each run
  std::multimap<LinkClock::time_point, std::string> in_flight;
  std::array<char, 2'048> buffer{};
  while (!stopping_.load()) {
    const auto wake = in_flight.empty() ? LinkClock::now() + std::chrono::milliseconds(50)
                                        : in_flight.begin()->first;
    const auto pause = std::chrono::ceil<std::chrono::milliseconds>(wake - LinkClock::now());
    poll(waits.data(), waits.size(), std::max(static_cast<int>(pause.count()), 0));
    for (const pollfd& wait : waits) {
      for (ssize_t bytes = wait.revents; bytes > 0;) {
        bytes = read(wait.fd, buffer.data(), buffer.size());
        if (std::cmp_greater(bytes, kLastByteOfDestination) && buffer[0] >> 4 == 4) {
          const auto jitter = jitter_.load() * static_cast<int>(random() % 100) / 100;
          in_flight.emplace(LinkClock::now() + one_way_.load() + jitter,
                            std::string(buffer.data(), static_cast<std::size_t>(bytes)));
        }
      }
    }
    while (!in_flight.empty() && in_flight.begin()->first <= LinkClock::now()) {
      const std::string packet = std::move(in_flight.extract(in_flight.begin()).mapped());
      const std::size_t member = static_cast<unsigned char>(packet[kLastByteOfDestination]) - 1U;
      if (member < devices_.size()) {
        // A failed write drops the packet, as any network may.
        [[maybe_unused]] const ssize_t sent =
            write(devices_[member].get(), packet.data(), packet.size());
      }
    }
  }
}

}  // namespace lockstep::testing_system
