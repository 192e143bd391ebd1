#include "services/coordinator/map/node_map.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "admin/audited_actions.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

Result<NodeMap> ParseNodeMap(std::string_view json) {
  const rapidjson::Document document = ParseJson(json);
  NodeMap node{.cluster = std::string(FindJsonString(document, "cluster"))};
  if (document.HasParseError() || node.cluster.empty()) {
    return Error(StatusCode::kCorruption, "a node's map names no cluster");
  }
  JsonReader(document).Take("epoch", node.epoch);
  node.site.standby = FindJsonString(document, "standby");
  if (const auto* const members = FindJsonMember(document, "members")) {
    LOCKSTEP_ASSIGN_OR_RETURN(node.site.members, ParsePartitionNodes(SerializeJson(*members)));
  }
  if (const auto* const map = FindJsonMember(document, "map")) {
    LOCKSTEP_ASSIGN_OR_RETURN(node.map, ParsePartitionMap(SerializeJson(*map)));
  }
  return node;
}

void NodeMapHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (const bool is_known = request.path() == kNodeMapPath;
      !is_known || request.method() != HttpMethod::kGet) {
    return AuditedActions::Reject(*responder, MakeRouteError(is_known ? "GET" : ""));
  }
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query())) {
    return AuditedActions::Reject(*responder, *error);
  }
  const ReferenceData no_symbols;
  ParameterReader reader(parameters, no_symbols);
  const auto from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0));
  reader.CheckAllRead();
  if (reader.failed()) {
    return AuditedActions::Reject(*responder, *reader.error());
  }
  if (const auto state = view_.state(); state != nullptr && state->map().epoch != epoch_) {
    epoch_ = state->map().epoch;
    map_json_ = ToJson(state->map());
  }
  std::string body = JsonObject([&](JsonWriter& json) {
    json.Field("cluster", view_.own());
    json.Field("epoch", epoch_);
    if (!site_.standby.empty()) {
      json.Field("standby", site_.standby);
    }
    if (!site_.members.empty()) {
      json.RawField("members", ToJson(site_.members));
    }
    if (epoch_ != 0 && epoch_ >= from) {
      json.RawField("map", map_json_);
    }
  });
  responder->Send({.status = kHttpOk, .body = std::move(body)});
}

}  // namespace lockstep
