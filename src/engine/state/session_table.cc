#include "engine/state/session_table.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "engine/memory/hash.h"

namespace lockstep {

SessionTable::SessionTable(const EngineLimits& engine_limits)
    : arena_(decltype(sessions)::ArenaBytes(engine_limits.max_accounts) +
                 decltype(connections)::ArenaBytes(engine_limits.max_accounts),
             false),
      sessions(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      connections(arena_, engine_limits.max_accounts, engine_limits.hash_seed) {}

std::uint64_t SessionTable::Digest() const {
  return Mix(Mix(last_connection, last_stream, writer), sessions.digest(), connections.digest());
}

bool SessionTable::Write(SnapshotWriter& snapshot) const {
  const std::array counters = {last_connection, last_stream, writer};
  return snapshot.Write(std::as_bytes(std::span(counters))) && sessions.Write(snapshot) &&
         connections.Write(snapshot);
}

Status SessionTable::Read(SnapshotReader& snapshot, std::uint32_t max_accounts) {
  for (std::uint64_t* const counter : {&last_connection, &last_stream, &writer}) {
    LOCKSTEP_RETURN_IF_ERROR(snapshot.Read(std::as_writable_bytes(std::span(counter, 1))));
  }
  LOCKSTEP_RETURN_IF_ERROR(sessions.Read(snapshot, max_accounts));
  LOCKSTEP_RETURN_IF_ERROR(connections.Read(snapshot, max_accounts));
  const auto has_session = [&](const auto& row) {
    const SessionRow* const session = sessions.Find({row.key[0], row.value.place});
    return session != nullptr && session->connection == row.key[1];
  };
  if (!std::ranges::all_of(connections.rows(), has_session)) {
    return {StatusCode::kCorruption, "engine snapshot: a connection has no session"};
  }
  return Status::Ok();
}

}  // namespace lockstep
