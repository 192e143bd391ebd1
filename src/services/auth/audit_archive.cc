#include "services/auth/audit_archive.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/private_file.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "base/logging.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/fingerprint.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

// The number of the last line that has left the store, or has been passed over.
constexpr char kArchivedRecord[] = "log-archived";
constexpr std::uint64_t kDeletionsPerCommit = 100;

struct AuditExtent {
  std::uint64_t deleted = 0;
  std::uint64_t last = 0;
};

std::uint64_t NumberIn(Vault::Transaction& transaction, const char* record) {
  return LeadingNumber(transaction.Read(record).value_or(""), std::uint64_t{0});
}

Result<AuditExtent> ReadAuditExtent(Vault& vault) {
  const auto extent = vault.Transact([](Vault::Transaction& transaction) {
    return AuthResult<AuditExtent>({.deleted = NumberIn(transaction, kArchivedRecord),
                                    .last = NumberIn(transaction, Vault::kLogHead)});
  });
  if (!extent) {
    return Error(StatusCode::kUnavailable, extent.error().message);
  }
  return *extent;
}

std::uint64_t NumberOfLine(std::string_view line) {
  return LeadingNumber(line.substr(line.find(':') + 1), std::uint64_t{0});
}

Result<std::vector<Vault::OpenedRecord>> StoredLines(Vault& vault, std::uint64_t first,
                                                     std::uint64_t count) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto lines, vault.ReadLog(first, count));
  std::erase_if(lines, [&](const auto& line) { return NumberOfLine(line.text) >= first + count; });
  return lines;
}

// No customer can cause such a line. JSON escapes the quotes in a customer's texts.
bool IsOperatorsLine(std::string_view line) {
  if (!line.contains(R"("by":"HTTP")")) {
    return true;
  }
  constexpr std::string_view kMember = R"("permissions":")";
  const std::size_t at = line.find(kMember);
  if (at == std::string_view::npos || line.contains(R"("act":"LOG_IN")")) {
    return false;
  }
  line.remove_prefix(at + kMember.size());
  return std::ranges::any_of(
      SplitAt(line.substr(0, line.find('"')), ','),
      [](std::string_view name) { return (PermissionNamed(name) & kAllRoles) != 0; });
}

// Empty if there is no such file.
Result<std::string> ReadSegmentFile(const std::string& path) {
  constexpr std::int64_t kMaxSegmentBytes = std::int64_t{64} << 20U;
  const auto bytes = ReadWholeFile(path, kMaxSegmentBytes);
  if (bytes) {
    return std::string(reinterpret_cast<const char*>(bytes->data()), bytes->size());
  }
  if (bytes.error().code() == StatusCode::kNotFound) {
    return std::string();
  }
  return std::unexpected(bytes.error());
}

}  // namespace

std::uint64_t AuditArchive::SegmentStart(std::uint64_t line) const {
  return line - (line - 1) % sizes_.segment_lines;
}

std::string AuditArchive::PathOf(std::uint64_t first) const {
  return fmt::format("{}/{:012}.log", directory_, first);
}

Result<bool> AuditArchive::Step() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto extent, ReadAuditExtent(vault_));
  const std::uint64_t oldest = SegmentStart(extent.deleted + 1);
  if (copied_ < oldest || copied_ > extent.last) {  // a restored store has fewer lines
    copied_ = oldest - 1;
  }
  if (copied_ + sizes_.segment_lines + sizes_.stored_lines / 2 <= extent.last) {
    LOCKSTEP_RETURN_IF_ERROR(CopySegment(copied_ + 1));
    copied_ += sizes_.segment_lines;
    return true;
  }
  if (oldest - 1 + sizes_.segment_lines + sizes_.stored_lines > extent.last) {
    return false;
  }
  // The file may have been removed since it was written, or the store may have been restored.
  LOCKSTEP_RETURN_IF_ERROR(CopySegment(oldest));
  LOCKSTEP_RETURN_IF_ERROR(DeleteAfter(extent.deleted));
  return true;
}

Status AuditArchive::CopySegment(std::uint64_t first) const {
  const std::string path = PathOf(first);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lines, StoredLines(vault_, first, sizes_.segment_lines));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto known, ReadSegmentFile(path));
  std::string text;
  std::size_t found_at = 0;
  for (const Vault::OpenedRecord& line : lines) {
    text += line.text;
    found_at = known.find(line.text, found_at);
  }
  if (found_at != std::string::npos) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(directory_));
  LOCKSTEP_RETURN_IF_ERROR(SyncParentDirectory(directory_));
  if (!known.empty()) {  // a restored store has used these numbers again
    LOCKSTEP_RETURN_IF_ERROR(RenameFile(path, path + ".replaced-" + Fingerprint(known)));
  }
  return WritePrivateFile(path, AsBytes(text));
}

Status AuditArchive::DeleteAfter(std::uint64_t deleted) {
  const std::uint64_t first = SegmentStart(deleted + 1);
  const std::uint64_t segment_end = first - 1 + sizes_.segment_lines;
  const std::uint64_t end = std::min(segment_end, deleted + kDeletionsPerCommit);
  const auto done = vault_.Transact([&](Vault::Transaction& transaction) -> AuthResult<bool> {
    if (NumberIn(transaction, kArchivedRecord) != deleted) {
      return false;  // another service was faster
    }
    const auto lines = StoredLines(vault_, deleted + 1, end - deleted);
    if (!lines) {
      return Refuse(AuthErrorKind::kStoreFailed);
    }
    for (const Vault::OpenedRecord& line : *lines) {
      if (!IsOperatorsLine(line.text)) {
        transaction.DeleteListed(line.name, line.version);
      }
    }
    transaction.Write(kArchivedRecord, std::to_string(end));
    return true;
  });
  if (!done) {
    return {StatusCode::kUnavailable, done.error().message};
  }
  if (*done && end == segment_end) {
    LogInfo("auth", "audit lines {} to {} have moved from the store to {}", first, end,
            PathOf(first));
  }
  return Status::Ok();
}

Result<std::uint64_t> AuditArchive::Read(
    std::uint64_t from, const std::function<void(std::string_view)>& on_line) const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto extent, ReadAuditExtent(vault_));
  std::uint64_t missing = 0;
  for (std::uint64_t number = std::max<std::uint64_t>(from, 1); number <= extent.last;) {
    const std::uint64_t first = SegmentStart(number);
    // The store first: a line that leaves it in the meantime is in the file.
    LOCKSTEP_ASSIGN_OR_RETURN(const auto stored, StoredLines(vault_, first, sizes_.segment_lines));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto file, ReadSegmentFile(PathOf(first)));
    std::map<std::uint64_t, std::string_view> lines;
    for (const std::string_view line : SplitAt(file, '\n')) {
      lines[NumberOfLine(line)] = line;
    }
    for (const Vault::OpenedRecord& line : stored) {
      lines[NumberOfLine(line.text)] = std::string_view(line.text).substr(0, line.text.size() - 1);
    }
    for (; number < first + sizes_.segment_lines && number <= extent.last; ++number) {
      if (lines.contains(number)) {
        on_line(lines.at(number));
      } else {
        ++missing;
      }
    }
  }
  return missing;
}

}  // namespace lockstep
