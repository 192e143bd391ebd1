// Keeps the newest packets of the UDP feed, so that the binary gateway can resend them over TCP.
//
// Cost: at most kCapacity packets, which is 100 MB if all are full.
// Threads: any. No call holds the lock for longer than it takes to copy kMaxResend pointers.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

namespace lockstep {

class PacketStore {
 public:
  using Packet = std::shared_ptr<const std::vector<std::byte>>;

  static constexpr std::size_t kCapacity = 65'536;
  static constexpr std::size_t kMaxResend = 256;

  struct Found {
    std::uint64_t first_available = 0;  // the number of the oldest stored packet
    std::vector<Packet> packets;
  };

  // `feed_id` identifies this run of the process. Its packets are numbered from 1.
  explicit PacketStore(std::uint64_t feed_id) : feed_id_(feed_id) {}

  [[nodiscard]] std::uint64_t feed_id() const { return feed_id_; }

  // Stores the packet with the next number.
  void Add(Packet packet) {
    const std::scoped_lock lock(mutex_);
    if (packets_.size() == kCapacity) {
      packets_.pop_front();
      ++first_;
    }
    packets_.push_back(std::move(packet));
  }

  // Returns up to `count` consecutive packets, and at most kMaxResend. Returns none unless the packet
  // `first` of this feed is stored.
  [[nodiscard]] Found Find(std::uint64_t feed_id, std::uint64_t first, std::size_t count) const {
    const std::scoped_lock lock(mutex_);
    Found found{.first_available = first_, .packets = {}};
    if (feed_id == feed_id_ && first >= first_ && first - first_ < packets_.size()) {
      const auto begin = packets_.begin() + static_cast<std::ptrdiff_t>(first - first_);
      const auto wanted = static_cast<std::ptrdiff_t>(std::min(count, kMaxResend));
      found.packets.assign(begin, begin + std::min(wanted, packets_.end() - begin));
    }
    return found;
  }

 private:
  const std::uint64_t feed_id_;
  mutable std::mutex mutex_;
  std::uint64_t first_ = 1;
  std::deque<Packet> packets_;
};

}  // namespace lockstep
