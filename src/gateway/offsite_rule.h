// Decides how much of this node's log the copies at the second site confirm.
//
// A position alone proves nothing, because a cluster that was rolled back reuses positions. So a
// copy reports its last entry, which this node's log must have too. A copy that is ahead or has
// forked may know of payments that the cluster has lost. Then neither copy counts.
// Threads: not thread-safe.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

namespace lockstep {

enum class OffsiteCopy : std::uint8_t { kStandby, kStore };

// The last durable entry of a copy. The copy has checked that its earlier entries lead to this one.
struct CopyEnd {
  std::int64_t position = 0;  // 0: none
  std::int64_t time_ns = 0;

  friend bool operator==(const CopyEnd&, const CopyEnd&) = default;
};

class OffsiteRule {
 public:
  // Whether this node's applied log has the entry; nullopt: that part cannot be read.
  using HasEntry = std::function<std::optional<bool>(const CopyEnd&)>;

  explicit OffsiteRule(HasEntry has_entry) : has_entry_(std::move(has_entry)) {}

  void OnReport(OffsiteCopy copy, const CopyEnd& end);
  // The newest confirmed entry, or none. Calls `has_entry` once for each new report.
  [[nodiscard]] CopyEnd Confirmed(std::int64_t applied_position);
  [[nodiscard]] bool HasFork() const;
  // Returns a copy's entry that this log will never have, or none. `own` is the last applied entry.
  [[nodiscard]] CopyEnd LostEntry(const CopyEnd& own) const;

 private:
  struct Copy {
    CopyEnd reported;
    CopyEnd compared;
    CopyEnd matched;
    bool has_forked = false;
    CopyEnd forked_at;  // the entry that revealed the fork
  };

  HasEntry has_entry_;
  std::array<Copy, 2> copies_;
};

}  // namespace lockstep
