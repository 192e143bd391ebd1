// Gives a durable session one of its account's numbered places: docs/reference/matching.md, §21.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/memory/keyed_table.h"
#include "engine/state/session_table.h"
#include "protocol/sessions.h"

namespace lockstep {

// A firm's drop copies have the last places, so that a report finds them quickly.
inline constexpr std::uint64_t kFirstFirmPlace = std::uint64_t{2} * kMaxSessionsPerAccount;
inline constexpr std::uint64_t kPlacesPerAccount = kFirstFirmPlace + kMaxFirmDropCopies;

[[nodiscard]] constexpr bool IsFirmDropCopy(const TableKey& session) {
  return session[1] >= kFirstFirmPlace;
}

struct SessionPlace {
  TableKey key{};
  const SessionRow* known = nullptr;  // null: the session is new
  bool evicts = false;                // the new session replaces an idle drop copy
  bool needs_reset = false;           // the client may be continuing a stream that no longer exists
};

// Finds the session that an OPEN names, or else a place for it. `table` may be null.
[[nodiscard]] std::optional<SessionPlace> FindSessionPlace(const SessionTable* table,
                                                           std::uint64_t account,
                                                           const SessionName& name,
                                                           std::uint8_t options,
                                                           std::uint32_t rules);

[[nodiscard]] std::uint32_t CountSessionsOf(const SessionTable& table, std::uint64_t account,
                                            bool with_drop_copies);
// `table` may be null.
[[nodiscard]] bool HasFirmDropCopy(const SessionTable* table, std::uint64_t account);

}  // namespace lockstep
