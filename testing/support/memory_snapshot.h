// An in-memory snapshot: written once, then read from the start.
#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "base/state_machine.h"
#include "base/status.h"

namespace lockstep::testing_support {

class MemorySnapshot final : public SnapshotWriter, public SnapshotReader {
 public:
  MemorySnapshot() = default;
  explicit MemorySnapshot(std::vector<std::byte> bytes) : bytes_(std::move(bytes)) {}

  bool Write(std::span<const std::byte> bytes) override {
    bytes_.insert(bytes_.end(), bytes.begin(), bytes.end());
    return true;
  }
  Status Read(std::span<std::byte> bytes) override {
    if (bytes.size() > bytes_.size() - read_) {
      return {StatusCode::kCorruption, "the snapshot ends early"};
    }
    std::copy_n(bytes_.begin() + static_cast<std::ptrdiff_t>(read_), bytes.size(), bytes.begin());
    read_ += bytes.size();
    return Status::Ok();
  }

  [[nodiscard]] const std::vector<std::byte>& bytes() const { return bytes_; }
  [[nodiscard]] bool AtEnd() const { return read_ == bytes_.size(); }

 private:
  std::vector<std::byte> bytes_;
  std::size_t read_ = 0;
};

}  // namespace lockstep::testing_support
