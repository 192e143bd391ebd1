// The JSON that nodes and Coordinators exchange during a symbol migration: the migration's state in
// a cluster's log, and the symbol's parts. See docs/reference/openapi-admin.yaml.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct MigrationState {
  std::string role;  // a SymbolRole name from the schema; empty: unknown
  std::uint64_t number = 0;
  std::uint64_t hash = 0;
  std::uint32_t parts = 0;
  std::int64_t copied = 0;    // position in the other cluster's log
  std::uint32_t copier = 0;   // identifies the process that is copying
  std::string reason;         // why a part was rejected: a RejectReason name from the schema
  std::string cluster;        // the other cluster
  bool takes_packed = false;  // the node accepts packed parts; only a page of rows says so
};

// A page of symbol parts, cached request results or history rows.
struct MigrationRows {
  MigrationState state;  // not set for request results
  // The log position of this page. For history: the rows so far cover everything before it.
  std::int64_t position = 0;
  std::vector<std::string> rows;  // kSymbolPartBytes each, hex-encoded
  std::uint64_t after = 0;        // cursor for the next page
  std::string place;              // cursor for the next page of history
  bool more = false;
  std::uint64_t process = 0;  // the node's process; `after` is valid only within it
};

// Writes the state as members of an open JSON object.
class JsonWriter;
void WriteMigrationState(JsonWriter& json, const MigrationState& state);
[[nodiscard]] std::string ToJson(const MigrationRows& rows);

// The parsers ignore unknown members.
[[nodiscard]] Result<MigrationState> ParseMigrationState(std::string_view json);
[[nodiscard]] Result<MigrationRows> ParseMigrationRows(std::string_view json);

}  // namespace lockstep
