// The audit log file: appends lines durably, reads them by number, and repairs a torn tail.
//
// Open verifies every line. A crash can leave a partial line, or zeros that the disk had not yet
// overwritten, after the last good line. Open moves these bytes to `<path>.torn-<offset>` and
// truncates the file. For any other damage it returns kCorruption and changes nothing, because the
// file may be evidence.
//
// Partial failure: a failed Append tries to truncate its lines, but the disk contents past the last
// durable line are then unknown. The next Append truncates the file there and syncs it, and writes
// nothing until that succeeds.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/audit/audit_chain.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

struct AuditScan {
  AuditLink before;             // link of the last archived line
  AuditLink last;               // link of the last good line
  std::int64_t good_bytes = 0;  // offset just past that line's newline
  std::int64_t torn_bytes = 0;  // length of the torn tail
};

// Checks the lines of an audit log without changing it. Calls `on_line(line, offset)` for each good
// one. kNotFound, kIoError; kCorruption names the line.
Result<AuditScan> ScanAuditFile(const std::string& path,
                                const std::function<void(std::string_view, std::int64_t)>& on_line);

// The paths of the log's archives, oldest first, and then `path` itself.
[[nodiscard]] std::vector<std::string> AuditFilesOf(const std::string& path);

class AuditFile {
 public:
  // Creates the file if there is none. kIoError, kCorruption.
  static Result<AuditFile> Open(const std::string& path);

  // Appends whole lines and makes them durable; `last` is the link of the final line. Also
  // preallocates `reserve_bytes`, so that an intent's outcome fits even on a full disk. kIoError:
  // nothing was appended.
  [[nodiscard]] Status Append(std::string_view lines, const AuditLink& last,
                              std::int64_t reserve_bytes);

  // Moves all lines to `<path>.<first line's number>`, and continues the chain in a new file with
  // `reserve_bytes` of room. A crash or an error leaves either the old or the new file in place.
  [[nodiscard]] Status Archive(std::int64_t wall_ns, std::int64_t reserve_bytes);

  // Returns up to `limit` lines, starting at line number `from`. Skips the lines of archives that
  // have been removed. Cost: an archive has no index, and is read from its start.
  [[nodiscard]] Result<std::vector<std::string>> Read(std::uint64_t from, std::size_t limit) const;

  [[nodiscard]] const AuditLink& last() const { return last_; }
  [[nodiscard]] std::int64_t bytes() const { return bytes_; }
  [[nodiscard]] const std::string& path() const { return path_; }
  // Describes the torn tail that Open moved aside; empty if there was none.
  [[nodiscard]] const std::string& torn_tail() const { return torn_tail_; }

 private:
  AuditFile(std::string path, FileDescriptor fd) : path_(std::move(path)), fd_(std::move(fd)) {}
  [[nodiscard]] Status SetTailAside(const AuditScan& scan);
  [[nodiscard]] Status Reserve(std::int64_t end);
  // Truncates whatever a failed Append may have left.
  [[nodiscard]] Status Repair();
  void Index(std::uint64_t number, std::int64_t offset);

  // The index holds the offset of every kIndexEvery-th line.
  static constexpr std::uint64_t kIndexEvery = 64;

  std::string path_;
  FileDescriptor fd_;
  AuditLink last_;
  std::uint64_t archived_ = 0;  // lines before this file
  std::int64_t bytes_ = 0;
  std::int64_t reserved_bytes_ = 0;
  std::vector<std::int64_t> index_;  // [i]: offset of the file's line i * kIndexEvery + 1
  std::string torn_tail_;
  bool is_clean_ = true;  // false: there may be bytes after bytes_
};

}  // namespace lockstep
