// Reads the lines of a text file: plain or gzip, with any line ending, in UTF-8 or UTF-16.
// Returns them in UTF-8 without a byte-order mark.
//
// Cost: one scan for the line ending, and no copy except for UTF-16.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/os/text_encoding.h"
#include "base/status.h"

namespace lockstep {

class LineReader {
 public:
  // The longest line that Next returns.
  static constexpr std::size_t kMaxLineBytes = std::size_t{1} << 20U;

  // kIoError: the file cannot be opened; kInvalidArgument: it is a folder.
  [[nodiscard]] static Result<std::unique_ptr<LineReader>> Open(const std::string& path);
  ~LineReader();
  LineReader(const LineReader&) = delete;
  LineReader& operator=(const LineReader&) = delete;

  // Sets `line` to the next line without its ending, valid until the next call. Returns false at
  // the end of the file. kCorruption: the gzip data is corrupt, the file is not text, or a line is
  // longer than kMaxLineBytes.
  [[nodiscard]] Result<bool> Next(std::string_view& line);
  // Makes Next return the same line again. Allowed once after each Next.
  void Repeat();

  [[nodiscard]] std::uint64_t line_number() const { return line_number_; }
  // Whether the file has ended within its last line, as a file that is cut off does.
  [[nodiscard]] bool lacks_final_break() const { return lacks_final_break_; }
  [[nodiscard]] double Progress() const;
  // "path:line: what", for errors in the last line.
  [[nodiscard]] Status LineError(std::string_view what) const;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  LineReader(std::string path, void* file, std::uint64_t file_bytes);
  // Appends more of the file to the buffer.
  [[nodiscard]] Status Fill();
  // Reads up to `capacity` bytes. Returns the number read; 0 at the end of the file.
  [[nodiscard]] Result<std::size_t> Read(char* to, std::size_t capacity);
  // Detects the line ending. Called after the first Fill.
  void ChooseLineEnd();

  std::string path_;
  void* file_;  // zlib's gzFile
  std::uint64_t file_bytes_;
  std::uint64_t line_number_ = 0;
  std::vector<char> buffer_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  std::size_t last_begin_ = 0;  // start of the last returned line
  bool at_end_ = false;
  bool has_started_ = false;
  bool lacks_final_break_ = false;
  char line_end_ = '\n';
  TextEncoding encoding_ = TextEncoding::kUtf8;
  std::string utf16_ = {};  // bytes read but not converted yet
};

}  // namespace lockstep
