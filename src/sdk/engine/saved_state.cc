#include "sdk/engine/saved_state.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/crc32c.h"

namespace lockstep {
namespace {

class VectorWriter final : public SnapshotWriter {
 public:
  bool Write(std::span<const std::byte> more) override {
    bytes.insert(bytes.end(), more.begin(), more.end());
    return true;
  }

  std::vector<std::byte> bytes;
};

class SpanReader final : public SnapshotReader {
 public:
  explicit SpanReader(std::span<const std::byte> bytes) : unread_(bytes) {}

  Status Read(std::span<std::byte> to) override {
    if (to.size() > unread_.size()) {
      return {StatusCode::kCorruption, "the state is cut short"};
    }
    std::ranges::copy(unread_.first(to.size()), to.begin());
    unread_ = unread_.subspan(to.size());
    return Status::Ok();
  }

 private:
  std::span<const std::byte> unread_;
};

}  // namespace

std::vector<std::byte> SaveState(const StateMachine& state, bool shares_balances) {
  VectorWriter writer;
  static_cast<void>(state.WriteSnapshot(writer));
  const std::uint64_t digest = state.Digest();
  writer.Write(std::as_bytes(std::span(&digest, 1)));
  const std::uint32_t checksum = shares_balances ? ~Crc32c(writer.bytes) : Crc32c(writer.bytes);
  writer.Write(std::as_bytes(std::span(&checksum, 1)));
  return std::move(writer.bytes);
}

Status LoadSavedState(std::span<const std::byte> bytes, StateMachine& state, bool shares_balances) {
  std::uint64_t digest = 0;
  std::uint32_t checksum = 0;
  if (bytes.size() < sizeof(digest) + sizeof(checksum)) {
    return {StatusCode::kCorruption, "the state is cut short"};
  }
  SpanReader trailer(bytes.last(sizeof(digest) + sizeof(checksum)));
  LOCKSTEP_RETURN_IF_ERROR(trailer.Read(std::as_writable_bytes(std::span(&digest, 1))));
  LOCKSTEP_RETURN_IF_ERROR(trailer.Read(std::as_writable_bytes(std::span(&checksum, 1))));
  checksum = shares_balances ? ~checksum : checksum;
  if (const auto found = Crc32c(bytes.first(bytes.size() - sizeof(checksum))); found != checksum) {
    return {found == ~checksum ? StatusCode::kInvalidArgument : StatusCode::kCorruption,
            "the state has a wrong checksum"};
  }
  SpanReader reader(bytes);
  LOCKSTEP_RETURN_IF_ERROR(state.LoadSnapshot(reader));
  return state.Digest() == digest ? Status::Ok()
                                  : Status(StatusCode::kCorruption, "the state has a wrong digest");
}

}  // namespace lockstep
