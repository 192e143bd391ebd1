#include "protocol/text/transfer_list.h"

#include <cstdint>
#include <vector>

#include "base/status.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void WriteTransferList(JsonWriter& json, const TransferList& list) {
  json.ListField("clusters", list.clusters, [&](const ClusterPair& pair) {
    json.BeginObject();
    json.Field("cluster", pair.cluster);
    json.Field("lastSent", pair.last_sent);
    json.Field("settledSent", pair.settled_sent);
    json.Field("lastReceived", pair.last_received);
    json.Field("settledReceived", pair.settled_received);
    json.Field("open", pair.open);
    json.Field("refused", pair.refused);
    json.EndObject();
  });
  json.ListField("transfers", list.transfers, [&](const ListedTransfer& transfer) {
    json.BeginObject();
    json.Field("cluster", transfer.cluster);
    json.Field("number", transfer.number);
    json.Field("accountId", transfer.account);
    json.Field("assetId", transfer.asset);
    json.Field("asset", transfer.asset_name);
    json.Field("scale", transfer.asset_scale);
    json.Field("units", transfer.amount);
    json.Field("accountIsDisabled", transfer.is_disabled);
    json.Field("wasRefused", transfer.was_refused);
    json.TimeField("time", transfer.sent_ns);
    json.EndObject();
  });
  json.Field("more", list.more);
  if (list.has_shortfalls) {
    json.Field("hasShortfalls", true);
  }
}

void ReadTransferList(JsonReader& from, TransferList& list) {
  from.ForEach("clusters", [&](JsonReader& item) {
    ClusterPair& pair = list.clusters.emplace_back();
    pair.cluster = item.Text("cluster");
    item.Take("lastSent", pair.last_sent);
    item.Take("settledSent", pair.settled_sent);
    item.Take("lastReceived", pair.last_received);
    item.Take("settledReceived", pair.settled_received);
    item.Take("open", pair.open);
    item.Take("refused", pair.refused);
  });
  from.ForEach("transfers", [&](JsonReader& item) {
    ListedTransfer& transfer = list.transfers.emplace_back();
    transfer.cluster = item.Text("cluster");
    transfer.number = static_cast<std::uint64_t>(item.Number("number"));
    transfer.account = static_cast<std::uint64_t>(item.Number("accountId"));
    item.Take("assetId", transfer.asset);
    transfer.asset_name = item.Text("asset");
    transfer.asset_scale = item.Number("scale");
    transfer.amount = item.Number("units");
    transfer.is_disabled = item.Flag("accountIsDisabled");
    transfer.was_refused = item.Flag("wasRefused");
  });
  list.more = from.Flag("more");
  from.Take("hasShortfalls", list.has_shortfalls);
}

std::string ToJson(const TransferList& list) {
  return JsonObject([&](JsonWriter& json) { WriteTransferList(json, list); });
}

Result<TransferList> ParseTransferList(std::string_view json) {
  return ReadJson<TransferList>(json, "the list of transfers",
                                [](JsonReader& from, TransferList& list) {
                                  ReadTransferList(from, list);
                                  return Status::Ok();
                                });
}

Result<std::vector<TransferResult>> ParseTransferResults(std::string_view json) {
  using Results = std::vector<TransferResult>;
  return ReadJson<Results>(json, "the response", [](JsonReader& from, Results& results) {
    from.ForEach("results", [&](JsonReader& item) {
      TransferResult& result = results.emplace_back();
      result.number = static_cast<std::uint64_t>(item.Number("number"));
      item.Take("next", result.next);
      item.Take("units", result.units);
      item.Take("inTransit", result.is_in_transit);
      result.state = item.Text("state");
    });
    return Status::Ok();
  });
}

}  // namespace lockstep
