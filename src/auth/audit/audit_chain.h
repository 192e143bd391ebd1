// The format of an audit log line, and the hash that chains it to the previous line.
//
//   {"number":7,"time":"2026-11-25T14:30:00.000123Z",<members>,"hash":"<64 hex digits>"}\n
//
// The hash is the SHA-256 of the previous line's hash as 64 hex digits (zeros for line 1), followed
// by this line's bytes up to `,"hash":`. A changed, removed or inserted line therefore breaks the
// chain at that line or the next. The chain cannot detect lines missing from the end of the file.
// Line numbers start at 1 and have no gaps. See docs/reference/formats/audit.md.
//
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// The number and hash of a line, which the next line needs.
struct AuditLink {
  std::uint64_t number = 0;  // 0: there is no line yet
  std::string hash = std::string(64, '0');

  friend bool operator==(const AuditLink&, const AuditLink&) = default;
};

// The max line length, including the newline. A line holds the parameters of one request, which the
// HTTP parser limits to less than this.
inline constexpr std::size_t kMaxAuditLineBytes = std::size_t{64} << 10U;

// Appends the next line to `out`. `members`: JSON members without braces, not empty, without
// newlines. Returns the link after the line.
AuditLink AppendAuditLine(std::string& out, const AuditLink& previous, std::int64_t wall_ns,
                          std::string_view members);

// The members of a file's first line, if an archive has the lines up to `previous`.
[[nodiscard]] std::string ContinuationMembers(const AuditLink& previous);
// The link that a file's first line follows: the start of the chain, unless it is a continuation.
[[nodiscard]] AuditLink LinkBefore(std::string_view first_line);

// Verifies that `line` (without its newline) follows `previous`, and returns the new link.
// kCorruption describes the mismatch.
Result<AuditLink> CheckAuditLine(std::string_view line, const AuditLink& previous);

}  // namespace lockstep
