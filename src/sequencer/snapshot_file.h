// Reads and writes snapshot files. All sequencers use the same format:
// docs/reference/formats/snapshot.md.
//
// Shape, little-endian:
// - header: 64 bytes
// - chunks: length, CRC32C, up to 256 KiB of the state machine's bytes
// - trailer: 32 bytes with the number of bytes, the number of chunks and the state's digest
//
// Reading a truncated or changed file returns kCorruption with the file and the offset.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "base/state_machine.h"
#include "base/status.h"

namespace lockstep {

inline constexpr std::size_t kSnapshotChunkBytes = std::size_t{256} * 1024;
inline constexpr std::size_t kSnapshotHeaderBytes = 64;
inline constexpr std::size_t kSnapshotChunkHeaderBytes = 8;
inline constexpr std::size_t kSnapshotTrailerBytes = 32;

// Writes with write(2) from its own buffer and allocates nothing, so it can run in a forked child.
class SnapshotFileWriter final : public SnapshotWriter {
 public:
  // `fd` must be an empty file.
  void Begin(int fd, std::int64_t position, std::int64_t written_ns);
  [[nodiscard]] bool Write(std::span<const std::byte> bytes) override;
  // Writes the remaining bytes and the trailer, and syncs. False: a system call failed.
  [[nodiscard]] bool Finish(std::uint64_t digest);
  // errno of the failed call; 0: none has failed.
  [[nodiscard]] int error_number() const { return error_number_; }

 private:
  bool WriteOut(std::span<const std::byte> bytes);
  bool WriteChunk();

  int fd_ = -1;
  int error_number_ = 0;
  std::uint64_t payload_bytes_ = 0;
  std::uint64_t chunk_count_ = 0;
  std::size_t used_ = 0;
  std::array<std::byte, kSnapshotChunkHeaderBytes + kSnapshotChunkBytes> chunk_{};
};

struct SnapshotMetadata {
  // The state includes all entries up to this log position.
  std::int64_t position = 0;
  std::int64_t written_ns = 0;  // wall clock at the fork
  std::uint64_t payload_bytes = 0;
  std::uint64_t digest = 0;
};

// Reads one file from start to end.
// Threads: one at a time.
class SnapshotFileReader final : public SnapshotReader {
 public:
  static Result<SnapshotFileReader> Open(const std::string& path);

  [[nodiscard]] Status Read(std::span<std::byte> bytes) override;
  // Call this after the last Read. Checks that all bytes were read, that the trailer is correct and
  // that nothing follows it.
  [[nodiscard]] Status Finish();
  // Reads and checks the remaining bytes, then does the same as Finish.
  [[nodiscard]] Status SkipAll();

  // position and written_ns are valid from the start, the other members after Finish.
  [[nodiscard]] const SnapshotMetadata& metadata() const { return metadata_; }

 private:
  SnapshotFileReader(FileDescriptor file, std::string path)
      : file_(std::move(file)), path_(std::move(path)) {}
  Status ReadHeader();
  Status NextChunk();
  [[nodiscard]] Status Corrupt(const char* what) const;

  FileDescriptor file_;
  std::string path_;
  SnapshotMetadata metadata_;
  std::int64_t offset_ = 0;  // of the next read
  std::vector<std::byte> chunk_;
  std::size_t chunk_at_ = 0;
  std::uint64_t chunk_count_ = 0;
  bool ended_ = false;  // the trailer was read and is correct
};

// Reads the whole file and checks every checksum.
Result<SnapshotMetadata> VerifySnapshotFile(const std::string& path);

}  // namespace lockstep
