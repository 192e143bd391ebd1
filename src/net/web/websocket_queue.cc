#include "net/web/websocket_queue.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace lockstep {
namespace {

// The most frames for which a queue makes room in advance.
constexpr std::size_t kMaxReservedFrames = 32;
// Written frames are erased once there are this many and they fill half the vector.
constexpr std::size_t kCompactAt = 256;

}  // namespace

std::array<std::string_view, 4> WebSocketQueue::Frame::Parts() const {
  return {header.text(), message.prefix,
          message.text ? std::string_view(*message.text) : std::string_view(), message.suffix};
}

std::size_t WebSocketQueue::Frame::bytes() const {
  std::size_t sum = 0;
  for (const std::string_view part : Parts()) {
    sum += part.size();
  }
  return sum;
}

void WebSocketQueue::Push(WebSocketText message, WebSocketOpcode opcode) {
  const std::size_t length =
      message.prefix.size() + (message.text ? message.text->size() : 0) + message.suffix.size();
  if (frames_.empty()) {
    frames_.reserve(std::min(last_burst_ + last_burst_ / 4, kMaxReservedFrames));
  }
  Frame& frame = frames_.emplace_back();
  frame.message = std::move(message);
  frame.header = MakeWebSocketHeader(opcode, length);
  size_ += frame.header.size + length + kFrameCost;
}

void WebSocketQueue::PushControl(WebSocketOpcode opcode, std::string payload) {
  Push({.prefix = {},
        .text = std::make_shared<const std::string>(std::move(payload)),
        .suffix = {},
        .owner = nullptr},
       opcode);
}

std::size_t WebSocketQueue::Gather(std::span<iovec> vectors) const {
  std::size_t count = 0;
  std::size_t skip = written_;
  for (std::size_t i = next_; i < frames_.size(); ++i) {
    for (std::string_view part : frames_[i].Parts()) {
      const std::size_t skipped = std::min(skip, part.size());
      skip -= skipped;
      part.remove_prefix(skipped);
      if (part.empty()) {
        continue;
      }
      if (count == vectors.size()) {
        return count;
      }
      vectors[count++] = {.iov_base = const_cast<char*>(part.data()), .iov_len = part.size()};
    }
  }
  return count;
}

std::size_t WebSocketQueue::CopyTo(std::span<char> into) const {
  auto end = into.begin();
  std::size_t skip = written_;
  for (const Frame& frame : std::span(frames_).subspan(next_)) {
    for (const std::string_view part : frame.Parts()) {
      const std::size_t skipped = std::min(skip, part.size());
      skip -= skipped;
      end = std::copy(part.begin() + skipped, part.end(), end);
    }
  }
  return static_cast<std::size_t>(end - into.begin());
}

std::size_t WebSocketQueue::Consume(std::size_t bytes) {
  std::size_t messages = 0;
  while (next_ < frames_.size()) {
    Frame& frame = frames_[next_];
    const std::size_t rest = frame.bytes() - written_;
    if (bytes < rest) {
      written_ += bytes;
      break;
    }
    bytes -= rest;
    size_ -= frame.bytes() + kFrameCost;
    const auto opcode = static_cast<unsigned char>(frame.header.bytes[0]) & 0xFU;
    messages += opcode < static_cast<unsigned>(WebSocketOpcode::kClose) ? 1 : 0;
    frame.message = {};
    written_ = 0;
    ++next_;
  }
  if (next_ == frames_.size()) {
    last_burst_ = std::exchange(next_, 0);
    frames_ = std::vector<Frame>();
  } else if (next_ >= kCompactAt && next_ * 2 >= frames_.size()) {
    frames_.erase(frames_.begin(), frames_.begin() + static_cast<std::ptrdiff_t>(next_));
    next_ = 0;
  }
  return messages;
}

void WebSocketQueue::DropUnsent() {
  const std::size_t kept = next_ + (written_ > 0 ? 1 : 0);
  while (frames_.size() > kept) {
    size_ -= frames_.back().bytes() + kFrameCost;
    frames_.pop_back();
  }
}

}  // namespace lockstep
