#include "recovery/backup/heal_record.h"

#include <rapidjson/document.h>

#include <cstdlib>
#include <expected>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/text_file.h"
#include "base/time_units.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

Result<HealRecord> ReadHealRecord(const std::string& data_directory) {
  const std::string path = data_part::kHealRecord.In(data_directory);
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    return text.error().code() == StatusCode::kNotFound ? Result<HealRecord>(HealRecord())
                                                        : std::unexpected(text.error());
  }
  return ReadJson<HealRecord>(*text, path, [](JsonReader& reader, HealRecord& record) {
    record.due = reader.Text("due");
    record.healed = reader.Number("healed");
    record.seen = reader.Text("seen");
    const rapidjson::Value* const begun = reader.Find("begunNs");
    if (begun != nullptr && begun->IsArray()) {
      for (const rapidjson::Value& at : begun->GetArray()) {
        record.begun_ns.push_back(at.IsInt64() ? at.GetInt64() : 0);
      }
    }
    return Status::Ok();
  });
}

Status WriteHealRecord(const std::string& data_directory, const HealRecord& record) {
  std::string text;
  JsonWriter json(text);
  json.BeginObject();
  json.Field("due", record.due);
  json.Field("healed", record.healed);
  json.ListField("begunNs", record.begun_ns);
  json.Field("seen", record.seen);
  json.EndObject();
  return ReplaceTextFile(data_part::kHealRecord.In(data_directory), text);
}

Status RecordHealDue(const std::string& data_directory, std::string why, std::string seen,
                     std::int64_t wall_ns) {
  // A record that cannot be read is replaced.
  HealRecord record = ReadHealRecord(data_directory).value_or(HealRecord());
  std::erase_if(record.begun_ns,
                [&](std::int64_t at) { return std::abs(wall_ns - at) >= kNsPerHour; });
  if (record.begun_ns.size() >= kMaxHealsPerHour) {
    return {StatusCode::kUnavailable,
            "it has healed " + std::to_string(record.begun_ns.size()) + " times within an hour"};
  }
  record.begun_ns.push_back(wall_ns);
  record.due = std::move(why);
  record.seen = std::move(seen);
  return WriteHealRecord(data_directory, record);
}

Status RecordHealed(const std::string& data_directory) {
  auto record = ReadHealRecord(data_directory);
  if (!record || record->due.empty()) {
    return Status::Ok();
  }
  record->due.clear();
  record->seen.clear();
  ++record->healed;
  return WriteHealRecord(data_directory, *record);
}

}  // namespace lockstep
