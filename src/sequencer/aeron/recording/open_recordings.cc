#include "sequencer/aeron/recording/open_recordings.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstring>
#include <expected>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include "base/os/posix_file.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/recording/aeron_frame.h"
#include "sequencer/aeron/recording/entry_packing.h"

namespace lockstep {
namespace {

// ---- Aeron's formats: Catalog.java, RecordingDescriptor ----

constexpr const char* kCatalogName = "archive.catalog";
constexpr std::int64_t kNullPosition = -1;
constexpr std::int32_t kValidRecording = 1;
constexpr int kCatalogMajorVersion = 3;
// The unit in which the kernel writes. Larger pages are multiples of it.
constexpr std::int64_t kPageBytes = 4'096;
constexpr std::int32_t kMaxUdpBytes = 65'504;

struct CatalogHeader {
  std::int32_t version;
  std::int32_t length;
  std::int64_t next_recording;
  std::int32_t alignment;
  std::array<std::byte, 12> reserved;
};
static_assert(sizeof(CatalogHeader) == 32);

struct Descriptor {
  std::int32_t length;  // without the first 32 bytes
  std::int32_t state;
  std::array<std::byte, 24> checksum_and_reserved;
  std::int64_t control_session;
  std::int64_t correlation;
  std::int64_t recording;
  std::int64_t start_ms;
  std::int64_t stop_ms;
  std::int64_t start_position;
  std::int64_t stop_position;
  std::int32_t initial_term;
  std::int32_t segment_bytes;
  std::int32_t term_bytes;
  std::int32_t mtu;
  std::int32_t session;
  std::int32_t stream;
};
static_assert(sizeof(Descriptor) == 112);
constexpr std::int64_t kDescriptorHeaderBytes = 32;

bool IsZero(std::span<const std::byte> bytes) {
  return std::ranges::all_of(bytes, [](std::byte byte) { return byte == std::byte{0}; });
}

constexpr std::int64_t AlignedUp(std::int64_t bytes, std::int64_t alignment) {
  return (bytes + alignment - 1) / alignment * alignment;
}

// ---- one file of a recording ----

class Segment {
 public:
  // `base` is the position of the segment's first byte.
  static Result<Segment> Open(const std::string& directory, const Descriptor& recording,
                              std::int64_t base) {
    std::string path = fmt::format("{}/{}-{}.rec", directory, recording.recording, base);
    LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(path, O_RDWR));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, FileBytes(file.get(), path));
    return Segment(std::move(path), std::move(file), bytes, recording, base);
  }

  [[nodiscard]] const std::string& path() const { return path_; }

  // Returns the position after the last complete frame. If there is none, returns `base` or the
  // start of the recording.
  Result<std::int64_t> FindEnd(const WarningHandler& warn) {
    std::int64_t at = std::max<std::int64_t>(recording_.start_position - base_, 0);
    std::int64_t last = at;
    AeronFrame header{};
    AeronFrame next{};
    bool is_readable = true;
    while (at < recording_.segment_bytes) {
      LOCKSTEP_RETURN_IF_ERROR(ReadHeader(at, next));
      is_readable = IsInPlace(next, at);
      if (!is_readable) {
        break;
      }
      header = next;
      last = at;
      NoteFrame(header, at);
      at += AlignedUp(header.length, AeronFrame::kAlignment);
    }
    if (at != last) {
      // If the next header is invalid, the length of this frame may be damaged.
      const auto is_complete = IsComplete(header, last);
      if (!is_complete || !*is_complete) {
        return !is_complete ? std::unexpected(is_complete.error()) : EndBefore(last, warn);
      }
    }
    return is_readable || IsZero(std::as_bytes(std::span(&next, 1)))
               ? Result<std::int64_t>(base_ + at)
               : EndBefore(at, warn);
  }

  // Walks the frames from the first. Returns `until`, or the end of the last complete frame before
  // a zeroed header or the end of the file. kCorruption: a header is invalid but not zeroed.
  Result<std::int64_t> FindGap(std::int64_t until) {
    std::int64_t at = std::max<std::int64_t>(recording_.start_position - base_, 0);
    AeronFrame last{};
    for (AeronFrame header{}; base_ + at < until;
         at += AlignedUp(header.length, AeronFrame::kAlignment)) {
      LOCKSTEP_RETURN_IF_ERROR(ReadHeader(at, header));
      if (header.length == 0) {
        // The gap may begin within the previous frame.
        const std::int64_t last_at = at - AlignedUp(last.length, AeronFrame::kAlignment);
        LOCKSTEP_ASSIGN_OR_RETURN(const auto is_complete, IsComplete(last, last_at));
        return base_ + (is_complete ? at : last_at);
      }
      if (!IsInPlace(header, at)) {
        return Damaged(at);
      }
      if (IsCutOff(header, at)) {
        return base_ + at;
      }
      last = header;
      NoteFrame(header, at);
    }
    return base_ + at == until ? Result<std::int64_t>(until) : Damaged(until - base_);
  }

  // Whether a frame begins anywhere after this position.
  Result<bool> HasFrameAfter(std::int64_t position) {
    AeronFrame header{};
    for (std::int64_t at = std::max<std::int64_t>(position + AeronFrame::kAlignment - base_, 0);
         at < recording_.segment_bytes; at += AeronFrame::kAlignment) {
      if (at % static_cast<std::int64_t>(kPieceBytes) == 0 &&
          lseek(file_.get(), at, SEEK_DATA) < 0 && errno == ENXIO) {
        break;
      }
      LOCKSTEP_RETURN_IF_ERROR(ReadHeader(at, header));
      if (IsInPlace(header, at)) {
        return true;
      }
    }
    return false;
  }

  // Removes all bytes from this position on, so that the file has a hole there.
  [[nodiscard]] Status CutAt(std::int64_t position) const {
    const std::int64_t offset = position - base_;
    const std::int64_t page = AlignedUp(offset, kPageBytes);
    std::vector<std::byte> rest(static_cast<std::size_t>(page - offset));
    LOCKSTEP_RETURN_IF_ERROR(Read(rest, offset));
    if (IsZero(rest) && lseek(file_.get(), page, SEEK_DATA) < 0 && errno == ENXIO) {
      return Status::Ok();
    }
    for (const std::int64_t bytes : {offset, std::int64_t{recording_.segment_bytes}}) {
      if (ftruncate(file_.get(), bytes) != 0) {
        return IoError(path_, "ftruncate", errno);
      }
    }
    return Status::Ok();
  }

 private:
  static constexpr std::size_t kPieceBytes = std::size_t{1} << 20U;

  Segment(std::string path, FileDescriptor file, std::int64_t file_bytes,
          const Descriptor& recording, std::int64_t base)
      : path_(std::move(path)),
        file_(std::move(file)),
        file_bytes_(file_bytes),
        recording_(recording),
        base_(base) {}

  // Returns zeros for bytes after the end of the file: a copy may end with its last frame.
  Status Read(std::span<std::byte> bytes, std::int64_t offset) const {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto got, ReadAt(file_.get(), path_, bytes, offset));
    std::ranges::fill(bytes.subspan(got), std::byte{0});
    return Status::Ok();
  }

  Status ReadHeader(std::int64_t offset, AeronFrame& header) {
    if (piece_.empty() || offset - piece_at_ > std::ssize(piece_) - std::int64_t{sizeof(header)}) {
      piece_.resize(kPieceBytes);
      piece_at_ = offset;
      LOCKSTEP_RETURN_IF_ERROR(Read(piece_, offset));
    }
    std::memcpy(&header, &piece_[static_cast<std::size_t>(offset - piece_at_)], sizeof(header));
    return Status::Ok();
  }

  [[nodiscard]] bool IsInPlace(const AeronFrame& header, std::int64_t offset) const {
    const std::int64_t position = base_ + offset;
    const std::int64_t term_offset = position % recording_.term_bytes;
    const std::int64_t max_length = recording_.term_bytes - term_offset;
    // The archive's replay would never get past a frame of another type.
    return (header.type == AeronFrame::kData || header.type == AeronFrame::kPadding) &&
           header.length >= std::int32_t{sizeof(AeronFrame)} &&
           header.length <= (header.type == AeronFrame::kPadding
                                 ? max_length
                                 : std::min<std::int64_t>(max_length, recording_.mtu)) &&
           header.term_offset == term_offset &&
           header.term - recording_.initial_term == position / recording_.term_bytes;
  }

  [[nodiscard]] bool IsCutOff(const AeronFrame& header, std::int64_t offset) const {
    return header.type != AeronFrame::kPadding && offset + header.length > file_bytes_;
  }

  void NoteFrame(const AeronFrame& header, std::int64_t offset) {
    message_at_ = (header.flags & AeronFrame::kFirstFragment) != 0 ? offset : message_at_;
  }

  // Joins the last message's fragments, of which the last is at `offset`. No message spans two files.
  [[nodiscard]] Result<std::vector<std::byte>> ReadMessage(std::int64_t offset) const {
    std::vector<std::byte> message;
    AeronFrame header{};
    for (std::int64_t at = message_at_; at >= 0 && at <= offset; at += header.AlignedLength()) {
      LOCKSTEP_RETURN_IF_ERROR(Read(std::as_writable_bytes(std::span(&header, 1)), at));
      const std::size_t begin = message.size();
      message.resize(begin + static_cast<std::size_t>(header.length) - sizeof(header));
      LOCKSTEP_RETURN_IF_ERROR(
          Read(std::span(message).subspan(begin), at + std::int64_t{sizeof(header)}));
    }
    return message;
  }

  // Whether the last frame is complete: see open_recordings.h.
  [[nodiscard]] Result<bool> IsComplete(const AeronFrame& header, std::int64_t offset) const {
    // For padding, the archive writes only the header.
    if (header.type == AeronFrame::kPadding) {
      return true;
    }
    if (IsCutOff(header, offset)) {
      return false;
    }
    std::vector<std::byte> bytes(static_cast<std::size_t>(header.length));
    LOCKSTEP_RETURN_IF_ERROR(Read(bytes, offset));
    const std::span<const std::byte> frame(bytes);
    constexpr std::size_t kSessionHeaderBytes = kAeronHeaderBytes - sizeof(AeronFrame);
    const bool ends_message = (header.flags & AeronFrame::kLastFragment) != 0;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto message, ReadMessage(offset));
    const bool is_entry = ends_message && message.size() >= kSessionHeaderBytes &&
                          ReadMessageHeader(message).template_id == kAeronSessionMessage;
    const auto logged = std::span(message).subspan(is_entry ? kSessionHeaderBytes : message.size());
    const auto unpacker = std::make_unique<EntryUnpacker>();
    const auto entry = unpacker->Unpack(logged);
    if (is_entry && (!entry || HasChecksum(logged))) {
      // Treat an entry of a newer program as complete, because this program cannot check it.
      return entry || entry.error().code() != StatusCode::kCorruption;
    }
    const std::int64_t boundary = (offset + header.length - 1) / kPageBytes * kPageBytes;
    if (boundary <= offset || !IsZero(frame.subspan(static_cast<std::size_t>(boundary - offset)))) {
      return true;
    }
    if (!ends_message || IsHole(boundary) || IsZero(frame.subspan(sizeof(AeronFrame)))) {
      return false;
    }
    // An unpacked entry, or one of Aeron's own messages, may legitimately end with zeros.
    return !is_entry || entry->data() == logged.data() ||
           std::ranges::equal(std::make_unique<EntryPacker>()->Pack(*entry, 0), logged);
  }

  // Called when the frame at `offset` is damaged or incomplete. Returns this offset as the end of
  // the recording. If another frame follows where this one may have ended, returns an error
  // instead, so that the following frames are not lost.
  Result<std::int64_t> EndBefore(std::int64_t offset, const WarningHandler& warn) const {
    const std::int64_t term_end = offset - offset % recording_.term_bytes + recording_.term_bytes;
    std::vector<std::byte> bytes(static_cast<std::size_t>(recording_.mtu) + sizeof(AeronFrame));
    std::array<std::byte, sizeof(AeronFrame)> next_term{};
    for (const Status& read : {Read(bytes, offset), Read(next_term, term_end)}) {
      if (!read.ok()) {
        return std::unexpected(read);
      }
    }
    const std::span<const std::byte> following(bytes);
    // Padding may be longer than any other frame.
    bool is_followed = !IsFrame(following, offset) && IsFrame(next_term, term_end);
    for (std::int64_t at = AeronFrame::kAlignment; at <= recording_.mtu && offset + at <= term_end;
         at += AeronFrame::kAlignment) {
      const auto length = static_cast<std::size_t>(at);
      if (IsFrame(following.subspan(length), offset + at)) {
        is_followed = !HasMissingPage(following.first(length), offset);
        break;
      }
    }
    if (is_followed) {
      return Damaged(offset);
    }
    warn(fmt::format("the last write to {} was cut short: it is left out, from offset {} on", path_,
                     offset));
    return base_ + offset;
  }

  [[nodiscard]] Result<std::int64_t> Damaged(std::int64_t offset) const {
    return Error(StatusCode::kCorruption,
                 fmt::format("{}: the frame at offset {} is corrupt", path_, offset));
  }

  [[nodiscard]] bool IsFrame(std::span<const std::byte> bytes, std::int64_t offset) const {
    AeronFrame header{};
    std::memcpy(&header, bytes.data(), sizeof(header));
    return offset < recording_.segment_bytes && IsInPlace(header, offset);
  }

  // Whether a whole page is zero, as after a power loss.
  static bool HasMissingPage(std::span<const std::byte> bytes, std::int64_t offset) {
    for (std::int64_t at = AlignedUp(offset, kPageBytes) - offset;
         at + kPageBytes <= std::ssize(bytes); at += kPageBytes) {
      if (IsZero(bytes.subspan(static_cast<std::size_t>(at), std::size_t{kPageBytes}))) {
        return true;
      }
    }
    return false;
  }

  [[nodiscard]] bool IsHole(std::int64_t offset) const {
    const off_t data = lseek(file_.get(), offset, SEEK_DATA);
    return data < 0 ? errno == ENXIO : data != offset;
  }

  std::string path_;
  FileDescriptor file_;
  std::int64_t file_bytes_;
  Descriptor recording_;
  std::int64_t base_;
  std::vector<std::byte> piece_;
  std::int64_t piece_at_ = 0;
  std::int64_t message_at_ = -1;  // offset of the last first fragment that a search has passed
};

// ---- a recording ----

class Recording {
 public:
  // `files` lists the archive's directory.
  Recording(const std::string& directory, const std::vector<std::string>& files,
            const Descriptor& descriptor)
      : directory_(directory), descriptor_(descriptor) {
    const std::string prefix = std::to_string(descriptor.recording) + "-";
    constexpr std::string_view kSuffix = ".rec";
    for (const std::string& name : files) {
      if (name.starts_with(prefix) && name.ends_with(kSuffix)) {
        std::int64_t base = 0;
        const char* const end = name.data() + name.size() - kSuffix.size();
        if (std::from_chars(name.data() + prefix.size(), end, base).ptr == end) {
          bases_.push_back(base);
        }
      }
    }
    std::ranges::sort(bases_);
  }

  [[nodiscard]] Result<std::int64_t> FindEnd(const WarningHandler& warn) const {
    std::int64_t end = descriptor_.start_position;
    for (auto base = bases_.rbegin(); base != bases_.rend(); ++base) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto segment, Segment::Open(directory_, descriptor_, *base));
      const auto found = segment.FindEnd(warn);
      if (!found) {
        return found;
      }
      end = *found;
      // The archive creates the next file as soon as the previous one is full, so the last file may
      // be empty.
      if (end > *base) {
        break;
      }
    }
    return end;
  }

  // The position of the first gap between `from` and `end`; `end`: there is none.
  [[nodiscard]] Result<std::int64_t> FindGap(std::int64_t from, std::int64_t end) const {
    const std::int64_t bytes = descriptor_.segment_bytes;
    const std::int64_t start = descriptor_.start_position;
    const std::int64_t first = start - start % descriptor_.term_bytes;
    const std::int64_t skipped = std::max<std::int64_t>(std::min(from, end - 1) - first, 0) / bytes;
    for (std::int64_t base = first + skipped * bytes; base < end && start < end; base += bytes) {
      if (std::ranges::count(bases_, base) == 0) {
        return std::max(base, start);
      }
      auto segment = Segment::Open(directory_, descriptor_, base);
      const std::int64_t until = std::min(base + bytes, end);
      auto reached = segment ? segment->FindGap(until) : std::unexpected(segment.error());
      if (!reached || *reached < until) {
        return reached;
      }
    }
    return end;
  }

  [[nodiscard]] Result<bool> HasFrameAfter(std::int64_t position) const {
    for (const std::int64_t base : bases_) {
      if (base + descriptor_.segment_bytes <= position) {
        continue;
      }
      auto segment = Segment::Open(directory_, descriptor_, base);
      auto has = segment ? segment->HasFrameAfter(position) : std::unexpected(segment.error());
      if (!has || *has) {
        return has;
      }
    }
    return false;
  }

  // Removes everything after this position.
  [[nodiscard]] Status CutAt(std::int64_t end) const {
    for (const std::int64_t base : bases_) {
      if (base + descriptor_.segment_bytes <= end) {
        continue;
      }
      LOCKSTEP_ASSIGN_OR_RETURN(const auto segment, Segment::Open(directory_, descriptor_, base));
      LOCKSTEP_RETURN_IF_ERROR(base > end ? RemoveFile(segment.path()) : segment.CutAt(end));
    }
    return Status::Ok();
  }

 private:
  const std::string& directory_;
  const Descriptor& descriptor_;
  std::vector<std::int64_t> bases_;  // the first position of each file, ascending
};

// Returns where the recording actually ends, and adds it to `gaps` if it ends at a gap.
Result<std::int64_t> EndAtGap(const Recording& recording, const Descriptor& descriptor,
                              std::int64_t end, GapSearch& gaps) {
  auto gap = recording.FindGap(gaps.from, end);
  if (!gap) {
    return gap;
  }
  const bool is_open = descriptor.stop_position == kNullPosition;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto has_lost,
                            *gap == end && is_open ? recording.HasFrameAfter(end) : *gap < end);
  if (has_lost) {
    gaps.found.push_back(descriptor.recording);
  }
  return gap;
}

// Truncates the recording at its end, and returns that position.
Result<std::int64_t> Close(const std::string& directory, const std::vector<std::string>& files,
                           const Descriptor& descriptor, const WarningHandler& warn,
                           GapSearch* gaps) {
  const Recording recording(directory, files, descriptor);
  auto end = descriptor.stop_position == kNullPosition
                 ? recording.FindEnd(warn)
                 : Result<std::int64_t>(descriptor.stop_position);
  if (end && gaps != nullptr) {
    end = EndAtGap(recording, descriptor, *end, *gaps);
  }
  const Status cut = end ? recording.CutAt(*end) : Status::Ok();
  return cut.ok() ? end : std::unexpected(cut);
}

// ---- the catalog ----

Result<std::vector<std::byte>> ReadWhole(const FileDescriptor& file, const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size, FileBytes(file.get(), path));
  std::vector<std::byte> bytes(static_cast<std::size_t>(size));
  const auto got = ReadAt(file.get(), path, bytes, 0);
  return got ? Result<std::vector<std::byte>>(std::move(bytes)) : std::unexpected(got.error());
}

bool IsPlausible(const Descriptor& recording) {
  const auto is_power_of_two = [](std::int32_t bytes) {
    return bytes > 0 && std::has_single_bit(static_cast<std::uint32_t>(bytes));
  };
  return is_power_of_two(recording.term_bytes) && is_power_of_two(recording.segment_bytes) &&
         recording.segment_bytes >= recording.term_bytes && recording.mtu > 0 &&
         recording.mtu <= kMaxUdpBytes && recording.start_position >= 0 &&
         (recording.stop_position == kNullPosition ||
          recording.stop_position >= recording.start_position);
}

struct CatalogEntry {
  std::int64_t offset = 0;
  Descriptor recording{};
};

// The valid recordings; none if the file does not exist.
Result<std::vector<CatalogEntry>> ReadCatalog(const std::string& path) {
  std::vector<CatalogEntry> entries;
  const auto file = OpenFile(path, O_RDONLY);
  if (!file && file.error().code() == StatusCode::kNotFound) {
    return entries;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto catalog,
                            file ? ReadWhole(*file, path) : std::unexpected(file.error()));
  CatalogHeader header{};
  std::ranges::copy_n(catalog.begin(), std::min(std::ssize(catalog), std::ptrdiff_t{32}),
                      std::as_writable_bytes(std::span(&header, 1)).begin());
  if (header.version >> 16 != kCatalogMajorVersion || header.alignment <= 0) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  Descriptor recording{};
  for (std::int64_t at = sizeof(header);
       at + std::int64_t{sizeof(recording)} <= std::ssize(catalog);
       at += AlignedUp(recording.length + kDescriptorHeaderBytes, header.alignment)) {
    std::memcpy(&recording, &catalog[static_cast<std::size_t>(at)], sizeof(recording));
    if (recording.length == 0) {
      break;
    }
    const bool is_valid = recording.state == kValidRecording;
    if (recording.length < 0 || at + recording.length > std::ssize(catalog) ||
        (is_valid && !IsPlausible(recording))) {
      return Error(StatusCode::kCorruption,
                   fmt::format("{}: recording {} is damaged", path, recording.recording));
    }
    if (is_valid) {
      entries.push_back({.offset = at, .recording = recording});
    }
  }
  return entries;
}

}  // namespace

Result<std::vector<RecordingExtent>> ListRecordings(const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto catalog,
                            ReadCatalog(fmt::format("{}/{}", directory, kCatalogName)));
  std::vector<RecordingExtent> recordings;
  recordings.reserve(catalog.size());
  for (const CatalogEntry& entry : catalog) {
    recordings.push_back({.id = entry.recording.recording,
                          .start = entry.recording.start_position,
                          .end = entry.recording.stop_position,
                          .mtu = entry.recording.mtu});
  }
  return recordings;
}

Status CloseRecordings(const std::string& directory, std::int64_t wall_ns,
                       const WarningHandler& warn, GapSearch* gaps) {
  const std::string path = fmt::format("{}/{}", directory, kCatalogName);
  auto catalog = ReadCatalog(path);
  if (!catalog || catalog->empty()) {
    return catalog ? Status::Ok() : catalog.error();
  }
  const auto file = OpenFile(path, O_WRONLY);
  const auto files = ListFiles(directory);
  if (!file || !files) {
    return !file ? file.error() : files.error();
  }
  for (auto& [offset, recording] : *catalog) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto end, Close(directory, *files, recording, warn, gaps));
    if (recording.stop_position != end) {
      recording.stop_position = end;
      recording.stop_ms = wall_ns / 1'000'000;
      LOCKSTEP_RETURN_IF_ERROR(
          WriteAt(file->get(), path, std::as_bytes(std::span(&recording, 1)), offset));
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
