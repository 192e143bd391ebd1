#include "sequencer/journal/loaded_segment.h"

#include <fcntl.h>

#include <algorithm>
#include <cstring>
#include <new>
#include <vector>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

constexpr std::size_t kReadBytes = std::size_t{64} << 10U;

// memcmp compares many bytes at a time.
bool IsZero(std::span<const std::byte> bytes) {
  return bytes.empty() || (bytes.front() == std::byte{0} &&
                           std::memcmp(bytes.data(), bytes.data() + 1, bytes.size() - 1) == 0);
}

}  // namespace

Status LoadedSegment::Load(const Segment& segment) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(segment.path, O_RDONLY));
  base_ = segment.base;
  Clear(static_cast<std::size_t>(segment.bytes));
  std::vector<std::byte> buffer(kReadBytes);
  for (std::size_t offset = 0; offset < bytes_.size(); offset += kReadBytes) {
    const auto part = std::span(buffer).first(std::min(kReadBytes, bytes_.size() - offset));
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto got, ReadAt(file.get(), segment.path, part, static_cast<std::int64_t>(offset)));
    if (!IsZero(part.first(got))) {
      std::memcpy(&bytes_[offset], part.data(), got);
      data_bytes_ = offset + got;
    }
  }
  while (data_bytes_ > 0 && bytes_[data_bytes_ - 1] == std::byte{0}) {
    --data_bytes_;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(file_bytes_, FileBytes(file.get(), segment.path));
  return Status::Ok();
}

std::int64_t LoadedSegment::EndOfData(std::int64_t from) const {
  return std::max(from, base_ + static_cast<std::int64_t>(data_bytes_));
}

void LoadedSegment::Clear(std::size_t size) {
  if (size == bytes_.size()) {
    std::memset(bytes_.data(), 0, data_bytes_);
  } else {
    // Unlike a vector, calloc does not touch fresh pages.
    memory_.reset(std::calloc(size, 1));
    if (memory_ == nullptr) {
      throw std::bad_alloc();
    }
    bytes_ = {static_cast<std::byte*>(memory_.get()), size};
  }
  data_bytes_ = 0;
}

}  // namespace lockstep
