// Splits a byte stream into framed messages (protocol/frame.h).
//
// Shape: buffers at most one incomplete message; complete ones are passed on without a copy. After
// an error the rest of the stream is unusable, because the next message boundary is unknown.
//
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "protocol/frame.h"

namespace lockstep {

enum class FrameError : std::uint8_t {
  kNone,
  kTooShort,       // the length does not even cover a message header
  kTooLarge,       // the length is above the limit; nothing was stored
  kWrongEncoding,  // not SBE 1.0 little-endian
};

class FrameParser {
 public:
  // `max_message_bytes` includes the frame header.
  explicit FrameParser(std::size_t max_message_bytes) : max_message_bytes_(max_message_bytes) {}

  // Passes each complete message, without its frame header, to `handler(std::span<std::byte>) ->
  // bool`. The handler may modify the bytes. If it returns false, the rest of `bytes` is dropped.
  // Errors are sticky: all later calls return the same one.
  template <class Handler>
  FrameError Feed(std::span<std::byte> bytes, Handler&& handler);

  [[nodiscard]] std::size_t PartialBytes() const { return partial_.size(); }

 private:
  // Reads a frame header. Sets `error_`, or returns the length of the whole frame.
  std::size_t Measure(std::span<const std::byte> header);
  // Moves bytes from the front of `from` to the partial message until it has `target` bytes.
  // Returns false if there are not enough.
  bool FillPartial(std::span<std::byte>& from, std::size_t target);

  std::size_t max_message_bytes_;
  FrameError error_ = FrameError::kNone;
  std::vector<std::byte> partial_;
};

template <class Handler>
FrameError FrameParser::Feed(std::span<std::byte> bytes, Handler&& handler) {
  while (error_ == FrameError::kNone && !bytes.empty()) {
    if (partial_.empty() && bytes.size() >= kFrameHeaderBytes) {
      const std::size_t length = Measure(bytes);
      if (error_ != FrameError::kNone) {
        break;
      }
      if (length <= bytes.size()) {
        const auto message = bytes.subspan(kFrameHeaderBytes, length - kFrameHeaderBytes);
        bytes = bytes.subspan(length);
        if (!handler(message)) {
          return error_;
        }
        continue;
      }
    }
    if (!FillPartial(bytes, kFrameHeaderBytes)) {
      break;
    }
    const std::size_t length = Measure(partial_);
    if (error_ != FrameError::kNone || !FillPartial(bytes, length)) {
      break;
    }
    const bool keep_reading = handler(std::span(partial_).subspan(kFrameHeaderBytes));
    partial_.clear();
    if (!keep_reading) {
      break;
    }
  }
  return error_;
}

}  // namespace lockstep
