#include "history/backlog.h"

#include <cstring>
#include <utility>

#include "base/os/prefetch.h"
#include "protocol/packing.h"

namespace lockstep {
namespace {

constexpr std::size_t kEventHeaderBytes = 8;
// The best packing ratio is 26:1, for the longest event when it repeats the previous one.
constexpr std::size_t kMaxPackingRatio = 32;

std::size_t PaddedBytes(std::size_t length) {
  return (kEventHeaderBytes + length + 7) & ~std::size_t{7};
}

}  // namespace

void AppendToBlock(std::vector<std::byte>& block, std::span<const std::byte> event) {
  const std::uint64_t header = event.size();
  const auto header_bytes = std::as_bytes(std::span(&header, 1));
  static_assert(sizeof(header) == kEventHeaderBytes);
  const std::size_t end = block.size() + PaddedBytes(event.size());
  PrefetchAhead(block.data() + block.size(), event.size());
  block.insert(block.end(), header_bytes.begin(), header_bytes.end());
  block.insert(block.end(), event.begin(), event.end());
  block.resize(end);
}

std::span<const std::byte> NextInBlock(std::span<const std::byte> block, std::size_t& offset) {
  if (offset == block.size()) {
    return {};
  }
  std::uint32_t length = 0;
  std::memcpy(&length, &block[offset], sizeof(length));
  const auto event = block.subspan(offset + kEventHeaderBytes, length);
  PrefetchAhead(event.data(), length);
  offset += PaddedBytes(length);
  return event;
}

Backlog::Backlog(std::string spool_path, const BacklogOptions& options)
    : limit_bytes_(options.memory_bytes),
      spool_(std::move(spool_path), options.spool_limit_bytes, options.spool_reserve_bytes) {}

Status Backlog::Push(std::vector<std::byte> block) {
  {
    const std::lock_guard lock(mutex_);
    if (!failure_.ok()) {
      return failure_;
    }
    // A block that is larger than the whole limit is accepted if memory is empty.
    if (!spooling_ && (blocks_.empty() || memory_bytes_ + block.size() <= limit_bytes_)) {
      memory_bytes_ += block.size();
      blocks_.push_back(std::move(block));
      return Status::Ok();
    }
    spooling_ = true;
    appending_ = true;
  }
  return PushToSpool(block);
}

// Writes the block's size, then its packed events.
std::span<const std::byte> Backlog::PackForSpool(std::span<const std::byte> block) {
  const std::uint64_t bytes = block.size();
  if (packed_.size() < sizeof(bytes) + MaxPackedBytes(bytes)) {
    packed_.resize(sizeof(bytes) + MaxPackedBytes(bytes));
  }
  std::memcpy(packed_.data(), &bytes, sizeof(bytes));
  const std::size_t packed =
      PackRecords(block, kEventHeaderBytes, std::span(packed_).subspan(sizeof(bytes)));
  return std::span(packed_).first(sizeof(bytes) + packed);
}

Status Backlog::PushToSpool(std::span<const std::byte> block) {
  const auto packed = PackForSpool(block);
  Status appended = spool_.Append(packed);
  const std::lock_guard lock(mutex_);
  appending_ = false;
  if (!appended.ok()) {
    failure_ = appended;
    return appended;
  }
  spool_end_ = spool_.end();
  spool_bytes_ = spool_end_ - spool_read_;
  spooled_bytes_ += packed.size();
  return Status::Ok();
}

Status Backlog::ReadFromSpool(std::vector<std::byte>& block) {
  Status corrupt(StatusCode::kCorruption, "the spool file does not contain what was written to it");
  LOCKSTEP_RETURN_IF_ERROR(spool_.Read(packed_read_));
  std::uint64_t bytes = 0;
  if (packed_read_.size() < sizeof(bytes)) {
    return corrupt;
  }
  std::memcpy(&bytes, packed_read_.data(), sizeof(bytes));
  if (bytes > packed_read_.size() * kMaxPackingRatio) {
    return corrupt;
  }
  block.resize(bytes);
  return UnpackRecords(std::span(packed_read_).subspan(sizeof(bytes)), kEventHeaderBytes, block)
             ? Status::Ok()
             : corrupt;
}

Result<bool> Backlog::Pop(std::vector<std::byte>& block) {
  {
    const std::lock_guard lock(mutex_);
    if (!blocks_.empty()) {
      block = std::move(blocks_.front());
      blocks_.pop_front();
      memory_bytes_ -= block.size();
      return true;
    }
    if (!spooling_) {
      return false;
    }
    if (spool_read_ == spool_end_) {
      if (appending_) {
        return false;
      }
      // Everything has been read. While this lock is held and appending_ is false, no thread
      // appends.
      LOCKSTEP_RETURN_IF_ERROR(spool_.Rewind());
      spool_end_ = 0;
      spool_read_ = 0;
      spooling_ = false;
      return false;
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(ReadFromSpool(block));
  const std::lock_guard lock(mutex_);
  spool_read_ = spool_.read_end();
  spool_bytes_ = spool_end_ - spool_read_;
  return true;
}

bool Backlog::Empty() const {
  const std::lock_guard lock(mutex_);
  return blocks_.empty() && (!spooling_ || (appending_ && spool_read_ == spool_end_));
}

}  // namespace lockstep
