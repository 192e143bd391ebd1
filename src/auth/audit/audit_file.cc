#include "auth/audit/audit_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <span>
#include <system_error>
#include <utility>

#include "base/os/lost_pages.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::size_t kReadBytes = std::size_t{256} << 10U;
// Preallocate in large chunks, so that most lines need no fallocate call.
constexpr std::int64_t kReserveChunkBytes = std::int64_t{64} << 10U;

// Passes each line from `offset` on, without its newline, to `visit(line, offset)` until that
// returns false. Returns the bytes after the last newline, or the start of an overlong line.
Result<std::string> ReadLines(int fd, const std::string& path, std::int64_t offset,
                              const std::function<bool(std::string_view, std::int64_t)>& visit) {
  std::string pending;  // the bytes from `offset` on
  std::string buffer(kReadBytes, '\0');
  for (std::int64_t next = offset;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto read,
                              ReadAt(fd, path, std::as_writable_bytes(std::span(buffer)), next));
    if (read == 0) {
      return pending;
    }
    next += static_cast<std::int64_t>(read);
    pending.append(buffer, 0, read);
    std::size_t begin = 0;
    for (std::size_t end = pending.find('\n'); end != std::string::npos;
         end = pending.find('\n', begin)) {
      const std::string_view line = std::string_view(pending).substr(begin, end - begin);
      if (!visit(line, offset + static_cast<std::int64_t>(begin))) {
        return pending.substr(begin);
      }
      begin = end + 1;
    }
    pending.erase(0, begin);
    offset += static_cast<std::int64_t>(begin);
    if (pending.size() > kMaxAuditLineBytes) {
      return pending;
    }
  }
}

// Whether a crash could have left `tail` after the last durable line: a partial line, or blocks
// that were allocated to the file before their data reached the disk.
bool IsTorn(std::string_view tail) {
  const bool is_partial_line =
      tail.size() < kMaxAuditLineBytes && tail.find('\n') == std::string_view::npos;
  return is_partial_line || tail.find('\0') != std::string_view::npos;
}

Result<AuditScan> Scan(int fd, const std::string& path,
                       const std::function<void(std::string_view, std::int64_t)>& on_line) {
  AuditScan scan;
  Status problem;
  const auto rest = ReadLines(fd, path, 0, [&](std::string_view line, std::int64_t offset) {
    if (offset == 0) {
      scan.before = scan.last = LinkBefore(line);
    }
    auto link = CheckAuditLine(line, scan.last);
    if (!link) {
      problem = link.error();
      return false;
    }
    scan.last = std::move(*link);
    scan.good_bytes = offset + static_cast<std::int64_t>(line.size()) + 1;
    on_line(line, offset);
    return true;
  });
  if (!rest) {
    return std::unexpected(rest.error());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size, FileBytes(fd, path));
  scan.torn_bytes = size - scan.good_bytes;
  // Lines are synced in batches, so more lines may follow a bad one. A crash damages only the last
  // write, so only the first MiB of the tail is examined.
  std::string tail(
      static_cast<std::size_t>(std::min<std::int64_t>(scan.torn_bytes, std::int64_t{1} << 20U)),
      '\0');
  const auto read = ReadAt(fd, path, std::as_writable_bytes(std::span(tail)), scan.good_bytes);
  if (!read) {
    return std::unexpected(read.error());
  }
  if (!IsTorn(tail)) {
    if (problem.ok()) {
      problem = {StatusCode::kCorruption, "a line that is too long"};
    }
    return Error(StatusCode::kCorruption, path + ": " + problem.message());
  }
  return scan;
}

constexpr std::size_t kArchiveDigits = 12;

std::string AuditDirectoryOf(const std::string& path) {
  const std::string directory = std::filesystem::path(path).parent_path().string();
  return directory.empty() ? "." : directory;
}

std::string AuditArchivePath(const std::string& path, std::uint64_t first_line) {
  const std::string number = std::to_string(first_line);
  return path + "." + std::string(kArchiveDigits - std::min(kArchiveDigits, number.size()), '0') +
         number;
}

std::uint64_t FirstLineOfArchive(std::string_view name) {
  return LeadingNumber(name.substr(name.rfind('.') + 1), std::uint64_t{0});
}

// Adds the archived lines in [from, last] to `lines`, up to `limit`.
Status ReadArchivedLines(const std::string& path, std::uint64_t from, std::uint64_t last,
                         std::size_t limit, std::vector<std::string>& lines) {
  std::vector<std::string> archives = AuditFilesOf(path);
  archives.pop_back();
  for (std::size_t i = 0; i < archives.size() && lines.size() < limit; ++i) {
    if (i + 1 < archives.size() && FirstLineOfArchive(archives[i + 1]) <= from) {
      continue;
    }
    std::uint64_t number = FirstLineOfArchive(archives[i]);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto fd, OpenFile(archives[i], O_RDONLY));
    const auto rest = ReadLines(fd.get(), archives[i], 0, [&](std::string_view line, std::int64_t) {
      if (number >= from && number <= last) {
        lines.emplace_back(line);
      }
      return ++number <= last && lines.size() < limit;
    });
    if (!rest) {
      return rest.error();
    }
  }
  return Status::Ok();
}

}  // namespace

Result<AuditScan> ScanAuditFile(
    const std::string& path, const std::function<void(std::string_view, std::int64_t)>& on_line) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto fd, OpenFile(path, O_RDONLY));
  return Scan(fd.get(), path, on_line);
}

std::vector<std::string> AuditFilesOf(const std::string& path) {
  std::vector<std::string> files;
  for (const auto& name : ListFiles(AuditDirectoryOf(path)).value_or(std::vector<std::string>())) {
    std::string archive = AuditArchivePath(path, FirstLineOfArchive(name));
    if (std::filesystem::path(archive).filename() == name) {
      files.push_back(std::move(archive));
    }
  }
  files.push_back(path);
  return files;
}

Result<AuditFile> AuditFile::Open(const std::string& path) {
  LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(path, EvictedPages::kBecomeZeros));
  LOCKSTEP_ASSIGN_OR_RETURN(auto fd, OpenFile(path, O_RDWR | O_CREAT));
  LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(AuditDirectoryOf(path)));
  AuditFile file(path, std::move(fd));
  std::uint64_t number = 0;
  const auto scan = Scan(file.fd_.get(), path, [&](std::string_view, std::int64_t offset) {
    file.Index(++number, offset);
  });
  if (!scan) {
    return std::unexpected(scan.error());
  }
  file.last_ = scan->last;
  file.archived_ = scan->before.number;
  file.bytes_ = scan->good_bytes;
  file.reserved_bytes_ = scan->good_bytes;
  if (scan->torn_bytes != 0) {
    LOCKSTEP_RETURN_IF_ERROR(file.SetTailAside(*scan));
  }
  return file;
}

Status AuditFile::SetTailAside(const AuditScan& scan) {
  const std::string aside = path_ + ".torn-" + std::to_string(scan.good_bytes);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto fd, OpenFile(aside, O_WRONLY | O_CREAT | O_TRUNC));
  std::string buffer(kReadBytes, '\0');
  for (std::int64_t done = 0; done < scan.torn_bytes;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto read,
                              ReadAt(fd_.get(), path_, std::as_writable_bytes(std::span(buffer)),
                                     scan.good_bytes + done));
    LOCKSTEP_RETURN_IF_ERROR(
        WriteAt(fd.get(), aside, AsBytes(std::string_view(buffer).substr(0, read)), done));
    done += static_cast<std::int64_t>(read);
  }
  LOCKSTEP_RETURN_IF_ERROR(SyncData(fd.get(), aside));
  if (ftruncate(fd_.get(), scan.good_bytes) != 0) {
    return IoError(path_, "ftruncate", errno);
  }
  torn_tail_ = path_ + ": " + std::to_string(scan.torn_bytes) + " bytes after line " +
               std::to_string(scan.last.number) + " are incomplete: moved to " + aside;
  return SyncData(fd_.get(), path_);
}

void AuditFile::Index(std::uint64_t number, std::int64_t offset) {
  if (number % kIndexEvery == 1) {
    index_.push_back(offset);
  }
}

// Reserves blocks after the end of the file without changing its size.
Status AuditFile::Reserve(std::int64_t end) {
  if (end <= reserved_bytes_) {
    return Status::Ok();
  }
  const std::int64_t wanted = end - bytes_ + kReserveChunkBytes;
  if (fallocate(fd_.get(), FALLOC_FL_KEEP_SIZE, bytes_, wanted) == 0) {
    reserved_bytes_ = bytes_ + wanted;
    return Status::Ok();
  }
  if (errno == EOPNOTSUPP) {
    // The file system cannot reserve space: a full disk will be noticed when writing.
    return Status::Ok();
  }
  // The remaining space may still be enough for this line and its outcome.
  const int error_number = errno;
  if (fallocate(fd_.get(), FALLOC_FL_KEEP_SIZE, bytes_, end - bytes_) == 0) {
    reserved_bytes_ = end;
    return Status::Ok();
  }
  return IoError(path_, "fallocate", error_number);
}

// Truncating also dirties the page with the last good line, so the sync rewrites that page.
Status AuditFile::Repair() {
  if (is_clean_) {
    return Status::Ok();
  }
  if (ftruncate(fd_.get(), bytes_) != 0) {
    return IoError(path_, "ftruncate", errno);
  }
  reserved_bytes_ = bytes_;
  Status synced = SyncData(fd_.get(), path_);
  if (synced.ok()) {
    synced = SyncDirectory(AuditDirectoryOf(path_));  // Archive may have renamed the file
  }
  is_clean_ = synced.ok();
  return synced;
}

Status AuditFile::Append(std::string_view lines, const AuditLink& last,
                         std::int64_t reserve_bytes) {
  LOCKSTEP_RETURN_IF_ERROR(Repair());
  const std::int64_t end = bytes_ + static_cast<std::int64_t>(lines.size());
  LOCKSTEP_RETURN_IF_ERROR(Reserve(end + reserve_bytes));
  if (Status status = AppendAndSync(fd_.get(), path_, lines, bytes_); !status.ok()) {
    is_clean_ = false;
    return status;
  }
  std::uint64_t number = last_.number - archived_;
  for (std::size_t begin = 0; begin < lines.size(); begin = lines.find('\n', begin) + 1) {
    Index(++number, bytes_ + static_cast<std::int64_t>(begin));
  }
  last_ = last;
  bytes_ = end;
  return Status::Ok();
}

Status AuditFile::Archive(std::int64_t wall_ns, std::int64_t reserve_bytes) {
  LOCKSTEP_RETURN_IF_ERROR(Repair());
  // A link, so that `path_` always exists. An interrupted attempt may have made it already.
  const std::string archive = AuditArchivePath(path_, archived_ + 1);
  if (std::error_code absent; !std::filesystem::equivalent(path_, archive, absent) &&
                              link(path_.c_str(), archive.c_str()) != 0) {
    return IoError(archive, "link", errno);
  }
  LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(AuditDirectoryOf(path_)));

  const std::string new_path = path_ + ".new";
  LOCKSTEP_ASSIGN_OR_RETURN(auto fd, OpenFile(new_path, O_RDWR | O_CREAT | O_TRUNC));
  AuditFile next(path_, std::move(fd));
  next.last_ = last_;
  next.archived_ = last_.number;
  std::string line;
  const AuditLink first = AppendAuditLine(line, last_, wall_ns, ContinuationMembers(last_));
  LOCKSTEP_RETURN_IF_ERROR(next.Append(line, first, reserve_bytes));
  LOCKSTEP_RETURN_IF_ERROR(RenameFile(new_path, path_));
  *this = std::move(next);
  Status synced = SyncDirectory(AuditDirectoryOf(path_));
  is_clean_ = synced.ok();
  return synced;
}

Result<std::vector<std::string>> AuditFile::Read(std::uint64_t from, std::size_t limit) const {
  std::vector<std::string> lines;
  from = std::max<std::uint64_t>(from, 1);
  if (from <= archived_) {
    LOCKSTEP_RETURN_IF_ERROR(ReadArchivedLines(path_, from, archived_, limit, lines));
    from = archived_ + 1;
  }
  if (from > last_.number || lines.size() >= limit) {
    return lines;
  }
  const std::uint64_t slot = (from - archived_ - 1) / kIndexEvery;
  std::uint64_t number = archived_ + slot * kIndexEvery;
  const auto rest =
      ReadLines(fd_.get(), path_, index_[slot], [&](std::string_view line, std::int64_t offset) {
        if (++number >= from && offset < bytes_) {
          lines.emplace_back(line);
        }
        return lines.size() < limit;
      });
  if (!rest) {
    return std::unexpected(rest.error());
  }
  return lines;
}

}  // namespace lockstep
