// One WebSocket's queue of outbound frames. Their payloads are shared with other sockets.
//
// Shape: a vector and the index of the next frame. An empty queue holds no memory.
// Threads: loop thread only.
#pragma once

#include <sys/uio.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "net/web_handler.h"
#include "net/websocket_frame.h"

namespace lockstep {

class WebSocketQueue {
 public:
  // Added to the size of each frame, so that the byte limit also bounds the number of small frames.
  static constexpr std::size_t kFrameCost = 96;

  void Push(WebSocketText message, WebSocketOpcode opcode = WebSocketOpcode::kText);
  void PushControl(WebSocketOpcode opcode, std::string payload);

  // Points `vectors` at the oldest unsent bytes and returns how many it filled. They are valid
  // until the queue changes.
  [[nodiscard]] std::size_t Gather(std::span<iovec> vectors) const;
  // Copies all unsent bytes, and returns their number. `into` must have at least size() bytes.
  [[nodiscard]] std::size_t CopyTo(std::span<char> into) const;
  // Removes the oldest `bytes` after a write. Returns the number of messages that this completes.
  std::size_t Consume(std::size_t bytes);
  // Removes all frames except a partially written one.
  void DropUnsent();

  // The total size of all frames, including kFrameCost for each.
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return next_ == frames_.size(); }

 private:
  struct Frame {
    WebSocketHeader header;
    WebSocketText message;

    [[nodiscard]] std::array<std::string_view, 4> Parts() const;
    [[nodiscard]] std::size_t bytes() const;
  };

  std::vector<Frame> frames_;
  std::size_t next_ = 0;     // frames with a lower index were written
  std::size_t written_ = 0;  // bytes of frames_[next_] already written
  std::size_t size_ = 0;
  std::size_t last_burst_ = 0;  // the number of frames when the queue last ran empty
};

}  // namespace lockstep
