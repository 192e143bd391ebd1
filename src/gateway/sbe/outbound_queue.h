// The bytes waiting to be written to one socket, in order: private bytes, and buffers shared with
// other sockets.
//
// Shape: a list of segments. Small appends extend the last private segment, so a batch's events go
// out in one gather write with few pieces.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <sys/uio.h>

#include <cstddef>
#include <deque>
#include <memory>
#include <span>
#include <vector>

#include "protocol/wire/wire_version.h"

namespace lockstep {

class OutboundQueue {
 public:
  void set_version(WireVersion version) { version_ = version; }

  // Queues one frame, and translates it from the log's schema version to the client's.
  void Append(std::span<const std::byte> frame);
  // Queues frames that clients of every version can read.
  void AppendShared(std::shared_ptr<const std::vector<std::byte>> buffer);

  // Points `vectors` at the oldest bytes and returns how many were filled. Valid until the next
  // change.
  [[nodiscard]] std::size_t Gather(std::span<iovec> vectors) const;

  // Removes the oldest `bytes`, which have been written.
  void Consume(std::size_t bytes);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }

 private:
  // A segment grows to about this size. The memory of a written segment is reused.
  static constexpr std::size_t kSegmentBytes = std::size_t{64} << 10U;

  struct Segment {
    std::vector<std::byte> own;
    std::shared_ptr<const std::vector<std::byte>> shared;  // null: the bytes are in `own`
    std::size_t written = 0;

    [[nodiscard]] std::span<const std::byte> Rest() const {
      return std::span<const std::byte>(shared ? *shared : own).subspan(written);
    }
  };

  std::deque<Segment> segments_;
  std::vector<std::byte> spare_;
  std::size_t size_ = 0;
  WireVersion version_ = WireVersion::kOne;
};

}  // namespace lockstep
