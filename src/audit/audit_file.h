// The file of the audit log: appends lines durably, reads them by number, and repairs the end after
// a crash.
//
// Opening the file checks every line. A crash can leave bytes after the last good line: an
// incomplete line, or zeros that the disk had not yet replaced. These are moved to
// `<path>.torn-<offset>`, and the file is cut there. Any other error is kCorruption, and nothing is
// changed, because the file may be evidence.
//
// Half-failure: after a failed Append, incomplete lines are cut off again, so the file is as
// before. After a failed fdatasync or cut it is unknown what the disk has after the last durable
// line. The next Append then cuts the file there first, and writes nothing until that has
// succeeded.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/audit_chain.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

struct AuditScan {
  AuditLink last;               // of the last good line
  std::int64_t good_bytes = 0;  // size up to its end, including the newline
  std::int64_t torn_bytes = 0;  // bytes after that, which a crash has left
};

// Checks the lines of an audit log without changing it. Calls `on_line(line, offset)` for each good
// one. kNotFound, kIoError; kCorruption names the line.
Result<AuditScan> ScanAuditFile(const std::string& path,
                                const std::function<void(std::string_view, std::int64_t)>& on_line);

class AuditFile {
 public:
  // Creates the file if there is none. kIoError, kCorruption.
  static Result<AuditFile> Open(const std::string& path);

  // Appends whole lines and makes them durable; `last` is the last of them. Also reserves
  // `reserve_bytes` on the disk, so that the outcome that follows an intent has room on a full
  // disk. kIoError: nothing was appended.
  [[nodiscard]] Status Append(std::string_view lines, const AuditLink& last,
                              std::int64_t reserve_bytes);

  // Up to `limit` lines, starting with number `from`.
  [[nodiscard]] Result<std::vector<std::string>> Read(std::uint64_t from, std::size_t limit) const;

  [[nodiscard]] const AuditLink& last() const { return last_; }
  [[nodiscard]] const std::string& path() const { return path_; }
  // Says in words what Open had to move away; empty: nothing.
  [[nodiscard]] const std::string& torn_tail() const { return torn_tail_; }

 private:
  AuditFile(std::string path, FileDescriptor fd) : path_(std::move(path)), fd_(std::move(fd)) {}
  [[nodiscard]] Status SetTailAside(const AuditScan& scan);
  [[nodiscard]] Status Reserve(std::int64_t end);
  // Cuts off whatever a failed Append may have left.
  [[nodiscard]] Status Mend();
  void Index(std::uint64_t number, std::int64_t offset);

  // The offset of every kIndexEvery-th line is remembered.
  static constexpr std::uint64_t kIndexEvery = 64;

  std::string path_;
  FileDescriptor fd_;
  AuditLink last_;
  std::int64_t bytes_ = 0;
  std::int64_t reserved_bytes_ = 0;
  std::vector<std::int64_t> index_;  // [i]: offset of line i * kIndexEvery + 1
  std::string torn_tail_;
  bool is_mended_ = true;  // false: there may be bytes after bytes_
};

}  // namespace lockstep
