#include "gateway/fix/session/output_buffer.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string_view>
#include <vector>

namespace lockstep::fix {
namespace {

constexpr std::size_t kMinOutputBytes = std::size_t{16} << 10U;
constexpr std::size_t kBurstOutputBytes = std::size_t{128} << 10U;
// An empty buffer above this size returns its memory.
constexpr std::size_t kMaxIdleOutputBytes = std::size_t{4} << 20U;

}  // namespace

void OutputBuffer::Append(std::string_view message) {
  if (is_sealed_ || message.empty()) {
    return;
  }
  if (bytes_.size() - end_ < message.size()) {
    MakeRoom(message.size());
  }
  if (keeps_records_) {
    AddToRecord(message.size());
  }
  std::memcpy(bytes_.data() + end_, message.data(), message.size());
  end_ += message.size();
}

void OutputBuffer::MakeRoom(std::size_t bytes) {
  // Moving no more bytes than were sent keeps the cost of a byte constant.
  if (begin_ != 0 && begin_ >= size()) {
    std::memmove(bytes_.data(), bytes_.data() + begin_, size());
    end_ -= begin_;
    begin_ = 0;
    records_.erase(records_.begin(), records_.begin() + static_cast<std::ptrdiff_t>(first_record_));
    first_record_ = 0;
  }
  if (bytes_.size() - end_ < bytes) {
    // Reserved pages cost nothing, so a burst is neither copied often nor given more than it uses.
    const std::size_t wanted = end_ + std::max(bytes, kMinOutputBytes);
    if (wanted > kBurstOutputBytes) {
      bytes_.reserve(kMaxIdleOutputBytes);
    }
    bytes_.resize(wanted);
  }
}

void OutputBuffer::AddToRecord(std::size_t bytes) {
  if (is_last_record_open_ && records_.back() + bytes <= kMaxRecordBytes) {
    records_.back() += bytes;
  } else {
    records_.push_back(bytes);
    is_last_record_open_ = true;
  }
}

std::string_view OutputBuffer::Front() const {
  return {bytes_.data() + begin_, records_.empty() ? size() : records_[first_record_]};
}

void OutputBuffer::Consume(std::size_t bytes) {
  begin_ += bytes;
  if (!records_.empty()) {
    if (first_record_ + 1 == records_.size()) {
      is_last_record_open_ = false;
    }
    records_[first_record_] -= bytes;
    if (records_[first_record_] == 0) {
      ++first_record_;
    }
  }
  if (empty()) {
    begin_ = end_ = first_record_ = 0;
    records_.clear();
    if (bytes_.size() > kMaxIdleOutputBytes) {
      bytes_ = std::vector<char>();
    }
  }
}

}  // namespace lockstep::fix
