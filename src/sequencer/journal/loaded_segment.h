// The bytes of one segment in memory. If the file is too short, the rest is zero.
//
// Segments are preallocated, so the last two are mostly zeros. Those parts take no memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <span>

#include "base/status.h"
#include "sequencer/journal/segment.h"

namespace lockstep {

class LoadedSegment {
 public:
  // Replaces the segment that was loaded before.
  Status Load(const Segment& segment);

  [[nodiscard]] std::int64_t file_bytes() const { return file_bytes_; }
  // The bytes from a log position to the end of the segment.
  [[nodiscard]] std::span<const std::byte> From(std::int64_t position) const {
    return bytes_.subspan(static_cast<std::size_t>(position - base_));
  }
  // The position after the last non-zero byte at or after `from`; `from` if all are zero.
  [[nodiscard]] std::int64_t EndOfData(std::int64_t from) const;

 private:
  void Clear(std::size_t size);

  std::unique_ptr<void, void (*)(void*)> memory_{nullptr, std::free};
  std::span<std::byte> bytes_;
  std::size_t data_bytes_ = 0;  // all later bytes are zero
  std::int64_t base_ = 0;
  std::int64_t file_bytes_ = 0;
};

}  // namespace lockstep
