#include "sequencer/journal/log_reader.h"

#include <fcntl.h>

#include <algorithm>
#include <utility>

#include "base/limits.h"
#include "base/os/posix_file.h"
#include "sequencer/journal/loaded_segment.h"

namespace lockstep {
namespace {

std::string Where(const Segment& segment, std::int64_t position) {
  return segment.path + ": offset " + std::to_string(position - segment.base);
}

// The first frame from `from` on that says "durable beyond `bad`"; -1: there is none.
std::int64_t FindProof(const Segment& segment, const LoadedSegment& loaded, std::int64_t from,
                       std::int64_t bad) {
  FrameView frame{};
  const std::int64_t end = std::min(
      loaded.EndOfData(from), segment.End() - static_cast<std::int64_t>(kLogFrameHeaderBytes));
  for (std::int64_t at = from; at <= end; at += 8) {
    if (ReadFrame(loaded.From(at), at, frame) == nullptr && frame.header.durable_start > bad) {
      return at;
    }
  }
  return -1;
}

class Reader {
 public:
  Reader(const std::vector<Segment>& segments, std::int64_t start, const FrameVisitor& visit)
      : segments_(segments), start_(start), visit_(visit) {}

  Result<LogEnd> Run();

 private:
  [[nodiscard]] Status Seek();
  [[nodiscard]] Status EnterNextSegment(const FrameView& end_frame);
  void Visit(const FrameView& frame);
  [[nodiscard]] Status DecideTail(const char* reason);
  [[nodiscard]] const Segment& current() const { return segments_[end_.segment]; }

  const std::vector<Segment>& segments_;
  const std::int64_t start_;
  const FrameVisitor& visit_;
  LoadedSegment loaded_;
  LogEnd end_;
  bool reached_start_ = false;
};

Status Reader::Seek() {
  const Segment& first = segments_.front();
  if (first.base > start_) {
    return {StatusCode::kCorruption,
            first.path + ": offset 0: the log begins at position " + std::to_string(first.base) +
                ", after " +
                (start_ == 0 ? "its start, and there is no good snapshot"
                             : "the newest good snapshot at " + std::to_string(start_))};
  }
  while (end_.segment + 1 < segments_.size() && segments_[end_.segment + 1].base <= start_) {
    ++end_.segment;
  }
  end_.position = current().FirstFrame();
  end_.entry_position = start_;
  reached_start_ = start_ <= end_.position;
  return loaded_.Load(current());
}

Status Reader::EnterNextSegment(const FrameView& end_frame) {
  if (end_.segment + 1 == segments_.size()) {
    return {StatusCode::kCorruption, Where(current(), end_.position) +
                                         ": the segment is full, but the next one, at position " +
                                         std::to_string(current().End()) + ", is missing"};
  }
  if (loaded_.file_bytes() != current().bytes) {
    return {StatusCode::kCorruption,
            Where(current(), current().base + loaded_.file_bytes()) + ": the segment is truncated"};
  }
  ++end_.segment;
  end_.position = current().FirstFrame();
  if (NextSegmentPosition(end_frame) != end_.position) {
    return {StatusCode::kCorruption,
            Where(current(), end_.position) + ": not the expected next segment"};
  }
  return loaded_.Load(current());
}

void Reader::Visit(const FrameView& frame) {
  end_.ends_with_entry = frame.header.kind == FrameKind::kEntry;
  end_.position = frame.EndPosition();
  if (frame.header.position < start_) {
    return;
  }
  if (end_.ends_with_entry) {
    end_.entry_position = end_.position;
    ++end_.entries;
    end_.entry_bytes += frame.payload.size();
  }
  visit_(frame);
}

Status Reader::DecideTail(const char* reason) {
  const std::int64_t bad = end_.position;
  std::int64_t proof = FindProof(current(), loaded_, bad, bad);
  std::string proof_path = current().path;
  std::int64_t proof_base = current().base;
  end_.keep_segments = segments_.size();
  end_.torn_end = loaded_.EndOfData(bad);
  end_.torn_reason = reason;
  if (loaded_.file_bytes() != current().bytes) {
    end_.torn_reason = "the segment is truncated";
    end_.torn_end = std::max(end_.torn_end, current().End());
  }
  LoadedSegment later;
  for (std::size_t i = end_.segment + 1; i < segments_.size() && proof < 0; ++i) {
    LOCKSTEP_RETURN_IF_ERROR(later.Load(segments_[i]));
    proof = FindProof(segments_[i], later, segments_[i].FirstFrame(), bad);
    proof_path = segments_[i].path;
    proof_base = segments_[i].base;
    const std::int64_t first = segments_[i].FirstFrame();
    if (later.file_bytes() != segments_[i].bytes || later.EndOfData(first) != first) {
      end_.keep_segments = std::min(end_.keep_segments, i);
    }
  }
  if (proof >= 0) {
    return {StatusCode::kCorruption,
            Where(current(), bad) + ": " + end_.torn_reason +
                ", but the data here was acknowledged: the frame at offset " +
                std::to_string(proof - proof_base) + " of " + proof_path + " proves it"};
  }
  if (!reached_start_) {
    return {StatusCode::kCorruption, Where(current(), bad) + ": " + reason +
                                         ": the log ends at position " + std::to_string(bad) +
                                         ", before the snapshot at " + std::to_string(start_)};
  }
  return Status::Ok();
}

Result<LogEnd> Reader::Run() {
  Status status = Seek();
  while (status.ok()) {
    FrameView frame{};
    const char* wrong = ReadFrame(loaded_.From(end_.position), end_.position, frame);
    if (wrong != nullptr) {
      status = DecideTail(wrong);
      break;
    }
    if (frame.header.kind == FrameKind::kSegmentEnd) {
      status = EnterNextSegment(frame);
      continue;
    }
    Visit(frame);
    reached_start_ = reached_start_ || end_.position == start_;
    if (!reached_start_ && end_.position > start_) {
      status = {StatusCode::kCorruption,
                Where(current(), start_) + ": the snapshot's position is not the end of a frame"};
    }
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return std::move(end_);
}

// After a failed sync, Linux marks the pages clean although the disk lacks them. They can be read, but
// no later sync writes them unless they are written again.
Status WriteAgain(const Segment& segment, std::int64_t from, std::int64_t to) {
  constexpr std::int64_t kPieceBytes = 1 << 20;
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(segment.path, O_RDWR));
  std::vector<std::byte> piece;
  for (; from < to; from += kPieceBytes) {
    piece.resize(static_cast<std::size_t>(std::min(kPieceBytes, to - from)));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes,
                              ReadAt(file.get(), segment.path, piece, from - segment.base));
    LOCKSTEP_RETURN_IF_ERROR(
        WriteAt(file.get(), segment.path, std::span(piece).first(bytes), from - segment.base));
  }
  return Status::Ok();
}

Status ZeroRange(const Segment& segment, std::int64_t from, std::int64_t to) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(segment.path, O_RDWR));
  // Write front to back: if this is interrupted, the rest is still a torn tail.
  const std::vector<std::byte> zeros(static_cast<std::size_t>(to - from));
  Status written = WriteAt(file.get(), segment.path, zeros, from - segment.base);
  return written.ok() ? SyncData(file.get(), segment.path) : written;
}

}  // namespace

Result<LogEnd> ReadLog(const std::vector<Segment>& segments, std::int64_t start,
                       const FrameVisitor& visit) {
  return Reader(segments, start, visit).Run();
}

Status ReadCommittedEntries(const std::vector<Segment>& segments, std::int64_t from,
                            std::int64_t until, const FrameVisitor& visit) {
  constexpr auto kMaxFrameBytes = static_cast<std::int64_t>(FrameBytes(limits::kMaxBatchBytes));
  std::vector<std::byte> buffer;
  for (const Segment& segment : segments) {
    if (from >= segment.End() || from >= until) {
      continue;
    }
    if (from < segment.base) {
      return {StatusCode::kNotFound, segment.path + ": the log before this segment is gone"};
    }
    from = std::max(from, segment.FirstFrame());
    const std::int64_t first = from;
    buffer.resize(
        static_cast<std::size_t>(std::min(until + kMaxFrameBytes, segment.End()) - first));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(segment.path, O_RDONLY));
    LOCKSTEP_ASSIGN_OR_RETURN(const std::size_t got,
                              ReadAt(file.get(), segment.path, buffer, first - segment.base));
    while (from < std::min(until, segment.End())) {
      FrameView frame{};
      const auto bytes =
          std::span(buffer).first(got).subspan(static_cast<std::size_t>(from - first));
      if (const char* const wrong = ReadFrame(bytes, from, frame)) {
        return {StatusCode::kCorruption, Where(segment, from) + ": " + wrong};
      }
      from = frame.header.kind == FrameKind::kSegmentEnd ? segment.End() : frame.EndPosition();
      if (frame.header.kind == FrameKind::kEntry && from <= until) {
        visit(frame);
      }
    }
  }
  return Status::Ok();
}

Status CutTail(const std::vector<Segment>& segments, const LogEnd& end, std::int64_t durable) {
  // Remove the last segment first, so that no segment in the middle is ever missing.
  for (std::size_t i = segments.size(); i-- > end.keep_segments;) {
    LOCKSTEP_RETURN_IF_ERROR(RemoveFile(segments[i].path));
  }
  // If the previous process was killed between write and sync, the data just read may be only in
  // the page cache. Its last write may also have completed the previous segment, so sync both.
  for (std::size_t i = end.segment == 0 ? 0 : end.segment - 1; i <= end.segment; ++i) {
    const std::int64_t from = i == end.segment ? end.position : segments[i].End();
    LOCKSTEP_RETURN_IF_ERROR(
        WriteAgain(segments[i], std::max(durable, segments[i].FirstFrame()), from));
    LOCKSTEP_RETURN_IF_ERROR(ZeroRange(segments[i], from, i == end.segment ? end.torn_end : from));
  }
  return Status::Ok();
}

}  // namespace lockstep
