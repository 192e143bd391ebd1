// The log is a sequence of frames. Each frame starts at a position that is a multiple of 8.
//
// Shape: LogFrameHeader (40 bytes, little-endian), payload, zeros up to the next multiple of 8. The
// CRC32C covers everything after itself, including the zeros. docs/reference/formats/journal.md
// explains durable_start.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace lockstep {

enum class FrameKind : std::uint8_t {
  kEntry = 1,       // payload: one log entry
  kCommitMark = 2,  // no payload; its durable_start proves that everything before it is durable
  kSegmentEnd = 3,  // payload: int64, position of the first frame of the next segment
};

struct LogFrameHeader {
  std::uint32_t crc32c;
  std::uint32_t payload_bytes;
  std::int64_t position;      // of this frame; a frame found at another position is invalid
  std::int64_t timestamp_ns;  // sequencer's clock
  std::int64_t
      durable_start;  // all bytes before this were known to be durable when the frame was written
  FrameKind kind;
  std::uint8_t reserved[7];
};
static_assert(sizeof(LogFrameHeader) == 40 && alignof(LogFrameHeader) == 8);

inline constexpr std::size_t kLogFrameHeaderBytes = sizeof(LogFrameHeader);
inline constexpr std::size_t kSegmentEndFrameBytes = kLogFrameHeaderBytes + sizeof(std::int64_t);

[[nodiscard]] constexpr std::size_t FrameBytes(std::size_t payload_bytes) {
  return kLogFrameHeaderBytes + ((payload_bytes + 7) & ~std::size_t{7});
}

// Writes a frame to `to`, which must have FrameBytes(payload.size()) bytes.
void WriteFrame(std::byte* to, FrameKind kind, std::int64_t position, std::int64_t timestamp_ns,
                std::int64_t durable_start, std::span<const std::byte> payload);

struct FrameView {
  LogFrameHeader header;
  std::span<const std::byte> payload;

  [[nodiscard]] std::int64_t EndPosition() const {
    return header.position + static_cast<std::int64_t>(FrameBytes(header.payload_bytes));
  }
};

// Reads the frame at the start of `bytes`, which begin at `position` in the log. Returns nullptr
// and sets `frame` if it is valid, otherwise the reason why it is not.
[[nodiscard]] const char* ReadFrame(std::span<const std::byte> bytes, std::int64_t position,
                                    FrameView& frame);

// Like ReadFrame, but without checks, for frames that this process wrote to memory itself.
[[nodiscard]] FrameView TrustedFrame(const std::byte* bytes);

// For kSegmentEnd: the position of the next segment's first frame.
[[nodiscard]] std::int64_t NextSegmentPosition(const FrameView& frame);

}  // namespace lockstep
