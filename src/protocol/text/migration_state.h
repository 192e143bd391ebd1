// What a cluster's log says of a symbol that moves between clusters, and parts of the symbol, as JSON
// between nodes and Coordinators: docs/openapi-admin.yaml.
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
  std::string role;  // a name of the schema's SymbolRole; empty: not known
  std::uint64_t number = 0;
  std::uint64_t hash = 0;
  std::uint32_t parts = 0;
  std::int64_t copied = 0;   // position of the other log
  std::uint32_t copier = 0;  // who copies
  std::string reason;        // why a part was refused: a name of the schema's RejectReason
  std::string cluster;       // the other one
};

// Parts of a symbol, remembered requests, or rows of history.
struct MoveRows {
  MigrationState state;  // not with requests
  // Of the log, when this was so. Of history: the rows up to here contain everything before it.
  std::int64_t position = 0;
  std::vector<std::string> rows;  // each kSymbolPartBytes as hexadecimal text
  std::uint64_t after = 0;        // the next rows follow this place
  std::string place;              // of history: the same
  bool more = false;
  std::uint64_t process = 0;  // of the node: `after` has no meaning in another one
};

// Writes the members of an object.
class JsonWriter;
void WriteMigrationState(JsonWriter& json, const MigrationState& state);
[[nodiscard]] std::string ToJson(const MoveRows& rows);

// Other members are ignored.
[[nodiscard]] Result<MigrationState> ParseMigrationState(std::string_view json);
[[nodiscard]] Result<MoveRows> ParseMoveRows(std::string_view json);

}  // namespace lockstep
