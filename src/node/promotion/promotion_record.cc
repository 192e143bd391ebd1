#include "node/promotion/promotion_record.h"

#include <expected>

#include "base/os/data_directory.h"
#include "base/os/text_file.h"
#include "node/config/exchange_config.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

Result<std::optional<PromotionRecord>> ReadPromotionRecord(const std::string& data_directory) {
  using Found = std::optional<PromotionRecord>;
  const std::string path = data_part::kPromotion.In(data_directory);
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    return text.error().code() == StatusCode::kNotFound ? Result<Found>(Found())
                                                        : std::unexpected(text.error());
  }
  return ReadJson<Found>(*text, path, [](JsonReader& reader, Found& record) {
    record = PromotionRecord{.seed = reader.Text("seed"),
                             .position = reader.Number("position"),
                             .report = reader.Text("report"),
                             .report_json = reader.Text("reportJson"),
                             .is_done = reader.Flag("done")};
    reader.Take("grown", record->has_grown);
    return Status::Ok();
  });
}

Status WritePromotionRecord(const std::string& data_directory, const PromotionRecord& record) {
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("done", record.is_done);
    json.Field("grown", record.has_grown);
    json.Field("seed", record.seed);
    json.Field("position", record.position);
    json.Field("report", record.report);
    json.Field("reportJson", record.report_json);
  });
  return ReplaceTextFile(data_part::kPromotion.In(data_directory), text);
}

Status ApplyPromotion(ExchangeConfig& config) {
  if (config.members.empty()) {
    return Status::Ok();
  }
  const auto record = ReadPromotionRecord(config.data_directory);
  if (!record || !*record) {
    return record ? Status::Ok() : record.error();
  }
  if (!(*record)->is_done) {
    return {StatusCode::kInvalidArgument,
            "the promotion of this standby is unfinished: repeat the promote command"};
  }
  if ((*record)->has_grown && config.is_standby) {
    return {StatusCode::kInvalidArgument,
            "this promoted standby has other members by now, and would be a second cluster without "
            "them: set cluster.member, and list them all in [[cluster.members]]"};
  }
  if (!config.is_standby) {
    return Status::Ok();
  }
  if (!(*record)->seed.empty()) {
    return {StatusCode::kInvalidArgument,
            "this standby was promoted with --seed: set cluster.member, list the new cluster in "
            "[[cluster.members]], and remove [standby]"};
  }
  config.members = {*config.standby};
  config.member = config.members.front().id = 0;
  config.is_standby = false;
  config.standby.reset();
  config.standby_lease_seconds = 0;
  config.offsite_store.clear();  // that store belongs to the old cluster
  return Status::Ok();
}

Status NoteGrowth(const ExchangeConfig& config) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto record, ReadPromotionRecord(config.data_directory));
  // A seed already rules out a start with the standby's settings.
  if (!record || record->has_grown || !record->seed.empty() || config.members.size() == 1) {
    return Status::Ok();
  }
  record->has_grown = true;
  return WritePromotionRecord(config.data_directory, *record);
}

}  // namespace lockstep
