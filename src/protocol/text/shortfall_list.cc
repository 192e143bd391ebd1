#include "protocol/text/shortfall_list.h"

#include <vector>

#include "base/status.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteShortfallList(JsonWriter& json, const std::vector<WalletShortfall>& shortfalls) {
  json.ObjectsField("shortfalls", shortfalls, [&](const WalletShortfall& shortfall) {
    json.Field("id", shortfall.id);
    json.Field("accountId", shortfall.account);
    json.Field("assetId", shortfall.asset);
    json.Field("units", shortfall.units);
    json.Field("splits", shortfall.splits);
    if (shortfall.searched_ms != 0) {
      json.Field("searchedMs", shortfall.searched_ms);
    }
  });
}

Result<std::vector<WalletShortfall>> ParseShortfallList(std::string_view json) {
  using List = std::vector<WalletShortfall>;
  return ReadJson<List>(json, "the list of shortfalls", [](JsonReader& from, List& list) {
    from.ForEach("shortfalls", [&](JsonReader& item) {
      WalletShortfall& shortfall = list.emplace_back();
      item.Take("id", shortfall.id);
      item.Take("accountId", shortfall.account);
      item.Take("assetId", shortfall.asset);
      shortfall.units = item.Number("units");
      item.Take("splits", shortfall.splits);
      item.Take("searchedMs", shortfall.searched_ms);
    });
    return Status::Ok();
  });
}

}  // namespace lockstep
