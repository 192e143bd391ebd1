// A file for blocks that do not fit in memory. Another thread reads each block once, in order,
// while the file grows.
//
// Shape: each block follows its length (uint64, little-endian). Only this process uses the file,
// and all its contents can be rebuilt from the log.
// Threads: one thread calls Append, another calls Read and Rewind. The caller ensures that Read
// reads only complete blocks, and that neither Append nor Read overlaps Rewind.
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

  // Creates the file, or truncates one left by an earlier run.
  [[nodiscard]] Status Create();

  // Returns kIoError and appends nothing if the write fails or the file would grow too large.
  [[nodiscard]] Status Append(std::span<const std::byte> block);
  [[nodiscard]] Status Read(std::vector<std::byte>& block);
  // Restarts at the beginning of the file, and frees the disk space if the file is large. Requires
  // that everything has been read.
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
