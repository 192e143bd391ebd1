#include "protocol/text/migration_state.h"

#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

MigrationState ReadState(const JsonReader& from) {
  MigrationState state;
  from.Take("role", state.role);
  from.Take("move", state.number);
  from.Take("hash", state.hash);
  from.Take("parts", state.parts);
  from.Take("copied", state.copied);
  from.Take("copier", state.copier);
  from.Take("reason", state.reason);
  from.Take("cluster", state.cluster);
  from.Take("takesPacked", state.takes_packed);
  return state;
}

}  // namespace

void WriteMigrationState(JsonWriter& json, const MigrationState& state) {
  json.Field("role", state.role);
  json.Field("move", state.number);
  json.Field("hash", state.hash);
  json.Field("parts", state.parts);
  json.Field("copied", state.copied);
  json.Field("copier", state.copier);
  json.Field("reason", state.reason);
  json.Field("cluster", state.cluster);
}

std::string ToJson(const MigrationRows& rows) {
  return JsonObject([&](JsonWriter& json) {
    WriteMigrationState(json, rows.state);
    json.Field("position", rows.position);
    json.ListField("rows", rows.rows);
    json.Field("after", rows.after);
    json.Field("place", rows.place);
    json.Field("more", rows.more);
    json.Field("process", rows.process);
    json.Field("takesPacked", true);
  });
}

Result<MigrationState> ParseMigrationState(std::string_view json) {
  return ReadJson<MigrationState>(json, "the response",
                                  [](JsonReader& from, MigrationState& state) {
                                    state = ReadState(from);
                                    return Status::Ok();
                                  });
}

Result<MigrationRows> ParseMigrationRows(std::string_view json) {
  return ReadJson<MigrationRows>(json, "the response", [](JsonReader& from, MigrationRows& rows) {
    rows.state = ReadState(from);
    from.Take("position", rows.position);
    from.Take("rows", rows.rows);
    from.Take("after", rows.after);
    from.Take("place", rows.place);
    rows.more = from.Flag("more");
    from.Take("process", rows.process);
    return Status::Ok();
  });
}

}  // namespace lockstep
