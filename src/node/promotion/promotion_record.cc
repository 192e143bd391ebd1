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
    return Status::Ok();
  });
}

Status WritePromotionRecord(const std::string& data_directory, const PromotionRecord& record) {
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("done", record.is_done);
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

}  // namespace lockstep
