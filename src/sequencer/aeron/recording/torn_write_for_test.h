// Changes the file of a recording as if a kill had interrupted its last write.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace lockstep {

// The position of a frame, as offsets in the file.
struct RecordedFrame {
  static constexpr std::int64_t kPage = 4'096;

  std::int64_t begin = 0;
  std::int64_t end = 0;

  // The offset at which the frame's last page begins; 0: the frame lies in one page. A kill can
  // interrupt the write only here.
  [[nodiscard]] std::int64_t PageBoundary() const {
    const std::int64_t boundary = (end - 1) / kPage * kPage;
    return boundary > begin ? boundary : 0;
  }
};

// All frames in their order, including padding.
inline std::vector<RecordedFrame> FramesOf(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::vector<RecordedFrame> frames;
  std::int64_t at = 0;
  for (std::int32_t length = 0;
       file.seekg(at) && file.read(reinterpret_cast<char*>(&length), sizeof(length)) && length > 0;
       at = frames.back().end) {
    frames.push_back({.begin = at, .end = at + (length + 31) / 32 * 32});
  }
  return frames;
}

// The frames that Aeron 1.51 accepts although their last page is missing. It reads chunks of 1 MiB
// that begin with a frame, and computes page boundaries relative to them.
inline std::vector<RecordedFrame> FramesThatAeronMisjudges(const std::string& path) {
  constexpr std::int64_t kPiece = 1 << 20;
  std::vector<RecordedFrame> misjudged;
  std::int64_t piece = 0;
  for (const RecordedFrame& frame : FramesOf(path)) {
    if (frame.begin >= piece + kPiece) {
      piece = frame.begin;
    }
    const RecordedFrame as_seen = {.begin = frame.begin - piece, .end = frame.end - piece};
    if (frame.PageBoundary() != 0 && as_seen.PageBoundary() == 0) {
      misjudged.push_back(frame);
    }
  }
  return misjudged;
}

// Makes the file look as if nothing had ever been written from this offset on.
inline void EndWriteAt(const std::string& path, std::int64_t offset) {
  const auto size = std::filesystem::file_size(path);
  std::filesystem::resize_file(path, static_cast<std::uintmax_t>(offset));
  std::filesystem::resize_file(path, size);
}

}  // namespace lockstep
