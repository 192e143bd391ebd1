// A stretch of the committed log, in the form in which it travels to a standby or a backup store.
//
// A chunk describes and checks itself (docs/reference/formats/backup.md), so a file may hold
// several in a row. Consecutive chunks leave no gap: one's `to` is the next one's `from`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

struct LogChunkHeader {
  std::uint64_t cluster_id = 0;
  // The chunk has all entries with a position in (from, to]. It may have none.
  std::int64_t from = 0;
  std::int64_t to = 0;
  // The time of the last entry; 0 if there is none.
  std::int64_t last_time_ns = 0;
  // How far the source knew the log to be committed.
  std::int64_t committed = 0;
  // The source's digest after one of the chunk's entries, and that entry's position; 0: none.
  std::int64_t digest_position = 0;
  std::uint64_t digest = 0;
};

// The arguments of StateMachine::Apply.
struct LogEntry {
  std::int64_t position = 0;
  std::int64_t time_ns = 0;
  std::span<const std::byte> bytes;  // aligned to 8 bytes
};

using LogEntryVisitor = std::function<void(const LogEntry&)>;

class LogChunk {
 public:
  // Copies the chunk at the start of `bytes`. kCorruption: it is cut short or damaged.
  [[nodiscard]] static Result<LogChunk> Parse(std::string_view bytes);

  [[nodiscard]] const LogChunkHeader& header() const { return header_; }
  // The encoded chunk, which is compressed.
  [[nodiscard]] const std::string& bytes() const { return bytes_; }
  // Visits all entries in order, or none if it returns kCorruption.
  [[nodiscard]] Status Visit(const LogEntryVisitor& visit) const;

 private:
  friend class LogChunkWriter;
  LogChunk() = default;

  LogChunkHeader header_;
  std::string bytes_;
};

class LogChunkWriter {
 public:
  // The writer must not be full.
  void Add(const LogEntry& entry);
  [[nodiscard]] bool IsFull() const;
  // Fills in `last_time_ns`.
  [[nodiscard]] LogChunk Finish(LogChunkHeader header) const;

 private:
  std::string entries_;
  std::int64_t last_time_ns_ = 0;
};

}  // namespace lockstep
