// Moves old lines of the audit log from the store into files, so that logins cannot fill the store.
// Lines about operators' actions are copied too, but also stay in the store.
//
// Shape: the log is divided into segments of equal length. Each file holds one segment as plain
// text, and is named after its first line. Every service copies a segment when it is half as old as
// the store allows, so all services that share a store have it long before one of them deletes it.
// A service deletes only lines that are durable in its own files.
// Threads: one calls Step; any may call Read.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "services/auth/vault.h"

namespace lockstep {

struct AuditArchiveSizes {
  std::uint64_t stored_lines = 20'000;  // about 8 MB
  std::uint64_t segment_lines = 1'000;  // part of the format
};

class AuditArchive {
 public:
  // Creates `directory` when the first segment is due.
  AuditArchive(Vault& vault, std::string directory, const AuditArchiveSizes& sizes = {})
      : vault_(vault), directory_(std::move(directory)), sizes_(sizes) {}

  // Writes at most one file and makes at most one commit. Returns false if nothing was due.
  [[nodiscard]] Result<bool> Step();

  // Passes each line from number `from` on to `on_line`, without its newline. Returns how many
  // lines are neither in the store nor in this directory.
  [[nodiscard]] Result<std::uint64_t> Read(
      std::uint64_t from, const std::function<void(std::string_view)>& on_line) const;

 private:
  [[nodiscard]] std::uint64_t SegmentStart(std::uint64_t line) const;
  [[nodiscard]] std::string PathOf(std::uint64_t first) const;
  [[nodiscard]] Status CopySegment(std::uint64_t first) const;
  [[nodiscard]] Status DeleteAfter(std::uint64_t deleted);

  Vault& vault_;
  const std::string directory_;
  const AuditArchiveSizes sizes_;
  std::uint64_t copied_ = 0;  // the end of the last segment that this process has copied ahead
};

}  // namespace lockstep
