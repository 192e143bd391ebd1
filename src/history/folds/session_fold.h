// Stores the events that durable sessions may have to resend: each numbered SessionEvent under its
// stream, and each sequenced event of an account that has a session under that account. A row's
// value is the event itself.
//
// Cost: one row for each event, however many sessions the account has. Other accounts get no rows.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "history/store/row_batch.h"

namespace lockstep {

class SessionFold {
 public:
  // Needs all SessionEvents since startup, including an image's, to know which sessions exist.
  // Events up to `folded_position` are already stored. Returns true if it added a row.
  bool OnSessionEvent(std::span<const std::byte> event, std::int64_t folded_position,
                      RowBatch& rows);
  // Accepts any ExecutionReport or BalanceUpdate.
  void OnAccountEvent(std::span<const std::byte> event, RowBatch& rows) const {
    if (has_sessions()) {
      AppendAccountEvent(event, rows);
    }
  }

  [[nodiscard]] bool has_sessions() const { return !streams_.empty(); }

 private:
  void AppendAccountEvent(std::span<const std::byte> event, RowBatch& rows) const;

  // By account; no list is empty.
  std::unordered_map<std::uint64_t, std::vector<std::uint64_t>> streams_;
};

}  // namespace lockstep
