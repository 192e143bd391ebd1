#include "recovery/reconcile/timeline_client.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "protocol/rules.h"
#include "protocol/text/json_reader.h"

namespace lockstep {

Result<ClusterFacts> TimelineClient::Read(const std::string& cluster) const {
  ClusterFacts facts{.name = cluster};
  do {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, Call(cluster, AdminEndpointId::kTimeline,
                                                    RestParameters().Add("after", facts.next)));
    LOCKSTEP_RETURN_IF_ERROR(AddTimelinePage(page, facts));
  } while (facts.next != 0);
  return facts;
}

Result<std::vector<TimelineFact>> TimelineClient::Receipts(const std::string& cluster,
                                                           std::string_view list,
                                                           std::span<const std::string> ids) const {
  ClusterFacts facts;
  for (std::size_t first = 0; first < ids.size(); first += kMaxReceiptsPerRequest) {
    std::string batch;
    for (const std::string& id :
         ids.subspan(first, std::min(kMaxReceiptsPerRequest, ids.size() - first))) {
      batch.append(batch.empty() ? "" : ",").append(id);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, Call(cluster, AdminEndpointId::kTimeline,
                                                    RestParameters().Add(list, batch)));
    LOCKSTEP_RETURN_IF_ERROR(AddTimelinePage(page, facts));
  }
  if (facts.rows.size() != ids.size()) {
    return Error(StatusCode::kInvalidArgument, "the custody's record has an invalid id");
  }
  return std::move(facts.rows);
}

AdminStatus TimelineClient::Send(const ClusterFacts& cluster, const TimelineRequest& step,
                                 std::int64_t* result) const {
  if (cluster.rules < kRulesOfTimelines) {
    return {StatusCode::kInvalidArgument,
            "cluster " + cluster.name +
                " needs newer rules for a repair: run `lockstep cluster upgrade`"};
  }
  RestParameters parameters;
  const auto unless_zero = [&](std::string_view name, auto value) {
    if (value != 0) {
      parameters.Add(name, static_cast<std::uint64_t>(value));
    }
  };
  parameters.Add("step", sbe::TimelineStepKind::c_str(step.kind));
  unless_zero("timeline", step.kind == sbe::TimelineStepKind::HOLD ? 0 : cluster.state.id);
  unless_zero("position", step.position);
  unless_zero("number", step.number);
  unless_zero("accountId", step.account);
  unless_zero("assetId", step.asset);
  unless_zero("units", step.amount);
  unless_zero("symbolId", step.symbol);
  if (step.peer.size() != 0) {
    parameters.Add("peer", step.peer.view());
  }
  for (const auto& [name, bit] : kTimelineOptionNames) {
    if ((step.options & bit) != 0) {
      parameters.Add(name, "true");
    }
  }
  const auto body = Call(cluster.name, AdminEndpointId::kTimelineStep, parameters);
  if (body && result != nullptr) {
    *result = JsonReader(ParseJson(*body)).Number("result");
  }
  return body ? AdminStatus() : body.error();
}

AdminResult<std::string> TimelineClient::Call(const std::string& cluster, AdminEndpointId row,
                                              const RestParameters& parameters) const {
  return call_(cluster, EndpointOf(row).method, EndpointOf(row).path, parameters);
}

AdminStatus TimelineClient::Execute(const std::string& cluster, AdminEndpointId row,
                                    const RestParameters& parameters) const {
  const auto body = Call(cluster, row, parameters);
  return body ? AdminStatus() : body.error();
}

}  // namespace lockstep
