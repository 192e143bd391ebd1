#include "gateway/api/crossings.h"

#include <string>

#include "base/status.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

std::string ToJson(const Crossings& crossings) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("migrations", crossings.migrations);
    json.ListField("frozen", crossings.frozen);
    json.ListField("imported", crossings.imported);
    json.Field("sequence", crossings.sequence);
    json.ObjectsField("locks", crossings.locks, [&](const Crossings::Lock& lock) {
      json.Field("symbol", lock.symbol);
      json.Field("asset", lock.asset);
      json.Field("scale", lock.scale);
      json.Field("units", lock.units);
    });
    WriteTransferList(json, crossings.transfers);
  });
}

Result<Crossings> ParseCrossings(std::string_view json) {
  return ReadJson<Crossings>(json, "the crossings", [](JsonReader& from, Crossings& crossings) {
    from.Take("migrations", crossings.migrations);
    from.Take("frozen", crossings.frozen);
    from.Take("imported", crossings.imported);
    from.Take("sequence", crossings.sequence);
    from.ForEach("locks", [&](JsonReader& lock) {
      crossings.locks.push_back({.symbol = lock.Text("symbol"),
                                 .asset = lock.Text("asset"),
                                 .scale = lock.Number("scale"),
                                 .units = lock.Number("units")});
    });
    ReadTransferList(from, crossings.transfers);
    return Status::Ok();
  });
}

}  // namespace lockstep
