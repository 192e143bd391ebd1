#include "base/tables/line_reader.h"

#include <sys/stat.h>
#include <zlib.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace lockstep {
namespace {

// Room for the longest line, its ending, and part of the next line.
constexpr std::size_t kBufferBytes = LineReader::kMaxLineBytes + (std::size_t{64} << 10U);

gzFile Handle(void* file) { return static_cast<gzFile>(file); }

}  // namespace

LineReader::LineReader(std::string path, void* file, std::uint64_t file_bytes)
    : path_(std::move(path)), file_(file), file_bytes_(file_bytes), buffer_(kBufferBytes) {}

LineReader::~LineReader() { gzclose(Handle(file_)); }

Result<std::unique_ptr<LineReader>> LineReader::Open(const std::string& path) {
  struct stat info{};
  const bool exists = stat(path.c_str(), &info) == 0;
  if (exists && S_ISDIR(info.st_mode)) {
    return Error(StatusCode::kInvalidArgument, path + " is a folder, not a file");
  }
  gzFile file = exists ? gzopen(path.c_str(), "rb") : nullptr;
  if (file == nullptr) {
    return Error(StatusCode::kIoError,
                 "cannot open " + path + (exists ? "" : ": there is no such file"));
  }
  return std::unique_ptr<LineReader>(
      new LineReader(path, file, static_cast<std::uint64_t>(info.st_size)));
}

Result<bool> LineReader::Next(std::string_view& line) {
  for (;;) {
    const auto* found =
        static_cast<const char*>(std::memchr(buffer_.data() + begin_, line_end_, end_ - begin_));
    if (found != nullptr || (at_end_ && begin_ < end_)) {
      const std::size_t stop =
          found != nullptr ? static_cast<std::size_t>(found - buffer_.data()) : end_;
      line = {buffer_.data() + begin_, stop - begin_};
      while (line.ends_with('\r')) {
        line.remove_suffix(1);
      }
      lacks_final_break_ = found == nullptr;
      last_begin_ = begin_;
      begin_ = std::min(stop + 1, end_);
      ++line_number_;
      if (line.size() > kMaxLineBytes) {
        return std::unexpected(LineError("the line is longer than 1 MiB: is it the right file?"));
      }
      return true;
    }
    if (at_end_) {
      return false;
    }
    std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
    end_ -= begin_;
    begin_ = 0;
    if (end_ == buffer_.size()) {
      ++line_number_;
      return std::unexpected(LineError("the line is longer than 1 MiB: is it the right file?"));
    }
    LOCKSTEP_RETURN_IF_ERROR(Fill());
  }
}

void LineReader::Repeat() {
  begin_ = last_begin_;
  --line_number_;
}

Status LineReader::Fill() {
  if (!has_started_) {
    std::string first(kTextStartBytes, '\0');
    std::size_t size = 0;
    for (bool more = true; more && size < first.size();) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto count, Read(first.data() + size, first.size() - size));
      size += count;
      more = count != 0;
    }
    first.resize(size);
    const TextStart start = DetectEncoding(first);
    if (!start.other_kind.empty()) {
      return {StatusCode::kCorruption, path_ + " is " + std::string(start.other_kind)};
    }
    encoding_ = start.encoding;
    const std::string_view text = std::string_view(first).substr(start.mark_bytes);
    if (encoding_ == TextEncoding::kUtf8) {
      std::ranges::copy(text, buffer_.data());
      end_ = text.size();
    } else {
      utf16_ = text;
    }
  }
  if (encoding_ == TextEncoding::kUtf8) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto count, Read(buffer_.data() + end_, buffer_.size() - end_));
    end_ += count;
    at_end_ = count == 0;
  } else {
    // Two bytes of UTF-16 become at most three bytes of UTF-8.
    const std::size_t kept = utf16_.size();
    const std::size_t capacity = std::max<std::size_t>((buffer_.size() - end_) / 2, 4) - kept;
    utf16_.resize(kept + capacity);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto count, Read(utf16_.data() + kept, capacity));
    utf16_.resize(kept + count);
    std::string text;
    utf16_.erase(0, AppendUtf16(utf16_, encoding_, text));
    if (end_ + text.size() > buffer_.size()) {
      buffer_.resize(end_ + text.size());
    }
    std::ranges::copy(text, buffer_.data() + end_);
    end_ += text.size();
    at_end_ = count == 0;
  }
  if (!has_started_) {
    has_started_ = true;
    ChooseLineEnd();
  }
  return Status::Ok();
}

void LineReader::ChooseLineEnd() {
  const std::string_view text(buffer_.data(), end_);
  const std::size_t first = text.find_first_of("\r\n");
  const std::size_t after = text.find_first_not_of('\r', std::min(first, text.size()));
  // '\r' alone ends the lines of old Mac files. Some programs on Windows write "\r\r\n".
  if (after != first && after != std::string_view::npos && text[after] != '\n') {
    line_end_ = '\r';
  }
}

Result<std::size_t> LineReader::Read(char* to, std::size_t capacity) {
  const int count = gzread(Handle(file_), to, static_cast<unsigned>(capacity));
  int code = Z_OK;
  const char* text = gzerror(Handle(file_), &code);
  if (count < 0 || (code != Z_OK && code != Z_STREAM_END)) {
    return std::unexpected(LineError(std::string("cannot be decompressed: ") + text));
  }
  return static_cast<std::size_t>(count);
}

double LineReader::Progress() const {
  const auto offset = static_cast<double>(gzoffset(Handle(file_)));
  return file_bytes_ == 0 ? 1.0 : std::min(1.0, offset / static_cast<double>(file_bytes_));
}

Status LineReader::LineError(std::string_view what) const {
  return {StatusCode::kCorruption,
          path_ + ":" + std::to_string(line_number_) + ": " + std::string(what)};
}

}  // namespace lockstep
