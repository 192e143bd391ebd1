// A file for blocks that do not fit into memory. Another thread reads them once, in order, while
// the file grows.
//
// Shape: the appended blocks, each after its length (uint64, little-endian). The file is only
// useful to this process: everything in it can be built again from the log.
// Threads: Append: one. Read, Rewind: another one. The caller makes sure that Read reads only
// completed blocks, and that neither runs during Rewind.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

class SpoolFile {
 public:
  // `reserve_bytes`: disk space that the file leaves free for others.
  SpoolFile(std::string path, std::int64_t limit_bytes, std::int64_t reserve_bytes);

  // Creates the file, or empties the one of an earlier process.
  [[nodiscard]] Status Create();

  // kIoError: the disk refuses the block, or the file would become too large; nothing is added
  // then.
  [[nodiscard]] Status Append(std::span<const std::byte> block);
  [[nodiscard]] Status Read(std::vector<std::byte>& block);
  // Continues at the start of the file. Requires that everything has been read. Returns the disk
  // space if it is much.
  [[nodiscard]] Status Rewind();

  [[nodiscard]] std::int64_t end() const { return end_; }
  [[nodiscard]] std::int64_t read_end() const { return read_end_; }

 private:
  [[nodiscard]] Status CheckSpace(std::int64_t bytes) const;

  const std::string path_;
  const std::int64_t limit_bytes_;
  const std::int64_t reserve_bytes_;
  FileDescriptor file_;
  std::int64_t end_ = 0;       // used by the appending thread
  std::int64_t read_end_ = 0;  // used by the reading thread
};

}  // namespace lockstep
