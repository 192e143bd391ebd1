#include "sequencer/aeron/recording/recording_reader.h"

#include <fcntl.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <expected>
#include <iterator>
#include <optional>
#include <span>
#include <string>

#include "base/os/posix_file.h"
#include "base/strings.h"
#include "protocol/entry.h"
#include "sequencer/aeron/recording/aeron_frame.h"

namespace lockstep {
namespace {

constexpr std::size_t kWindowBytes = std::size_t{1} << 20U;

// Aeron's SessionMessageHeader, which precedes each entry.
struct AeronSessionHeader {
  MessageHeaderView message;
  std::int64_t term;
  std::int64_t session;
  std::int64_t timestamp_ns;
};
static_assert(sizeof(AeronSessionHeader) == 32);

bool IsFrameAt(const AeronFrame& frame, std::int64_t position) {
  constexpr std::int64_t kMinTermBytes = 65'536;  // every term's size is a multiple of this
  return frame.length >= AeronFrame::kAlignment &&
         (position - frame.term_offset) % kMinTermBytes == 0 &&
         (frame.type == AeronFrame::kPadding || frame.type == AeronFrame::kData);
}

}  // namespace

Result<RecordingReader> RecordingReader::Open(const std::string& archive, std::int64_t recording,
                                              std::int64_t from, std::int64_t until) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(archive));
  RecordingReader reader;
  reader.path_ = archive;
  reader.position_ = from;
  reader.until_ = until;
  const std::string prefix = std::to_string(recording) + "-";
  for (const std::string& name : names) {
    if (name.starts_with(prefix) && name.ends_with(".rec")) {
      reader.files_[LeadingNumber<std::int64_t>(name.substr(prefix.size()))] = archive + "/" + name;
    }
  }
  return reader;
}

Status RecordingReader::Damaged() const {
  return {StatusCode::kCorruption, path_ + ": the frame at recording position " +
                                       std::to_string(position_) + " is missing or damaged"};
}

Result<std::span<const std::byte>> RecordingReader::Peek(std::size_t bytes) {
  if (static_cast<std::size_t>(position_ - window_position_) + bytes > window_.size()) {
    const auto after = files_.upper_bound(position_);
    if (after == files_.begin()) {
      return std::unexpected(Damaged());
    }
    const auto& [base, path] = *std::prev(after);
    path_ = path;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
    window_.resize(std::min(kWindowBytes, static_cast<std::size_t>(until_ - position_)));
    const auto got = ReadAt(file.get(), path, window_, position_ - base);
    window_.resize(got.value_or(0));
    window_position_ = position_;
    if (window_.size() < bytes) {  // a frame never spans two files
      return std::unexpected(got ? Damaged() : got.error());
    }
  }
  return std::span<const std::byte>(window_).subspan(
      static_cast<std::size_t>(position_ - window_position_), bytes);
}

Result<std::optional<RecordedEntry>> RecordingReader::Next() {
  message_.clear();
  while (position_ < until_) {
    AeronFrame frame{};
    auto bytes = Peek(sizeof(frame));
    if (!bytes) {
      return std::unexpected(bytes.error());
    }
    std::memcpy(&frame, bytes->data(), sizeof(frame));
    const std::int64_t end = position_ + frame.AlignedLength();
    // A committed position may lie between two fragments, but never inside a frame.
    if (!IsFrameAt(frame, position_) || end > until_) {
      return std::unexpected(Damaged());
    }
    if (frame.type == AeronFrame::kPadding) {
      position_ = end;
      continue;
    }
    bytes = Peek(static_cast<std::size_t>(frame.length));
    if (!bytes) {
      return std::unexpected(bytes.error());
    }
    if ((frame.flags & AeronFrame::kFirstFragment) != 0) {
      message_.clear();  // a leader may have failed between two fragments
    } else if (message_.empty()) {
      return std::unexpected(Damaged());
    }
    const auto payload = bytes->subspan(sizeof(frame));
    message_.insert(message_.end(), payload.begin(), payload.end());
    position_ = end;
    if ((frame.flags & AeronFrame::kLastFragment) == 0) {
      continue;
    }
    AeronSessionHeader header{};
    if (message_.size() >= sizeof(header) &&
        ReadMessageHeader(message_).template_id == kAeronSessionMessage) {
      std::memcpy(&header, message_.data(), sizeof(header));
      return RecordedEntry{.position = end,
                           .timestamp_ns = header.timestamp_ns,
                           .logged = std::span(message_).subspan(sizeof(header))};
    }
    message_.clear();
  }
  return std::optional<RecordedEntry>();
}

}  // namespace lockstep
