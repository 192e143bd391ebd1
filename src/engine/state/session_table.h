// The replicated state of durable sessions: "Durable sessions" in docs/reference/matching.md.
//
// An order changes only its connection's row, which is small so that its digest is cheap. The table
// has its own memory, which an engine reserves for its first session.
#pragma once

#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/keyed_table.h"
#include "protocol/custody.h"
#include "protocol/sessions.h"

namespace lockstep {

using SessionName = FixedText<kMaxSessionNameBytes>;

struct SessionRow {
  SessionName name{};
  std::uint64_t stream = 0;
  std::uint64_t connection = 0;  // 0: not connected
  std::uint64_t next_in = 0;     // while connected, the ConnectionRow has the current value
  std::uint64_t offset = 0;      // the last outgoing number minus the account's private sequence
  std::uint32_t closed_second = 0;
  std::uint16_t options = 0;
  std::uint8_t needs_reset = 0;
  std::uint8_t has_evicted = 0;  // 1: the session took the place of another
};

struct ConnectionRow {
  std::uint64_t next_in;
  std::uint64_t place;  // of its session among those of the account
};

class SessionTable {
  Arena arena_;

 public:
  explicit SessionTable(const EngineLimits& engine_limits);

  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& snapshot) const;
  [[nodiscard]] Status Read(SnapshotReader& snapshot, std::uint32_t max_accounts);

  std::uint64_t last_connection = 0;
  std::uint64_t last_stream = 0;
  std::uint64_t writer = 0;  // identifies the process and ingress epoch of all connections
  KeyedTable<SessionRow, 1> sessions;        // account, place
  KeyedTable<ConnectionRow, 1> connections;  // account, connection
};

}  // namespace lockstep
