#include "services/coordinator/queued_action.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::array<std::string_view, 4> kDeliveryStates = {"PENDING", "DONE", "REFUSED",
                                                             "NO_ACCOUNT"};

std::string_view StateName(DeliveryState state) {
  return kDeliveryStates[static_cast<std::size_t>(state)];
}

}  // namespace

std::string_view QueuedAction::AccountStatus() const {
  return endpoint->id == AdminEndpointId::kAccountStatus ? std::string_view(parameters.at("status"))
                                                         : "";
}

bool QueuedAction::HasOutcome(DeliveryState state) const {
  return std::ranges::find(outcomes, state, &ClusterOutcome::state) != outcomes.end();
}

std::string ToJson(const QueuedAction& action) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("number", action.number);
    json.Field("time", action.time_ms);
    json.Field("act", action.endpoint->action);
    json.ObjectsField("parameters", action.parameters, [&](const auto& parameter) {
      json.Field("name", parameter.first);
      json.Field("value", parameter.second);
    });
    json.Field("request", action.request);
    json.Field("ordered", action.is_ordered);
    json.Field("storeTimeline", action.store_timeline);
    json.Field("nonce", action.nonce);
    if (!action.origin.cluster.empty()) {
      json.Field("origin", action.origin.cluster);
      json.Field("originTimeline", action.origin.timeline);
      json.Field("originTime", action.origin.changed_ns);
    }
    json.ObjectsField("outcomes", action.outcomes, [&](const ClusterOutcome& outcome) {
      json.Field("cluster", outcome.cluster);
      json.Field("state", StateName(outcome.state));
      json.Field("response", outcome.response);
    });
  });
}

Result<QueuedAction> ParseQueuedAction(std::string_view text) {
  return ReadJson<QueuedAction>(text, "a queued action", [](JsonReader& reader, QueuedAction& to) {
    const std::string name = reader.Text("act");
    const auto endpoints = AdminEndpoints();
    const auto endpoint = std::ranges::find(endpoints, name, &AdminEndpoint::action);
    if (endpoint == endpoints.end() || endpoint->scope != AdminScope::kEverywhere) {
      return Status(StatusCode::kCorruption, "this version does not know the action " + name);
    }
    to.endpoint = &*endpoint;
    to.number = static_cast<std::uint64_t>(reader.Number("number"));
    to.time_ms = reader.Number("time");
    reader.ForEach("parameters",
                   [&](JsonReader& one) { to.parameters[one.Text("name")] = one.Text("value"); });
    to.request = reader.Text("request");
    to.is_ordered = reader.Flag("ordered");
    reader.Take("storeTimeline", to.store_timeline);
    to.nonce = reader.Text("nonce");
    reader.Take("origin", to.origin.cluster);
    reader.Take("originTimeline", to.origin.timeline);
    reader.Take("originTime", to.origin.changed_ns);
    reader.ForEach("outcomes", [&](JsonReader& one) {
      const auto* const state = std::ranges::find(kDeliveryStates, one.Text("state"));
      to.outcomes.push_back(
          {.cluster = one.Text("cluster"),
           .state = state == kDeliveryStates.end()
                        ? DeliveryState::kRefused
                        : static_cast<DeliveryState>(state - kDeliveryStates.begin()),
           .response = one.Text("response")});
    });
    return Status::Ok();
  });
}

void WriteActionProgress(JsonWriter& json, const QueuedAction& action) {
  using enum DeliveryState;
  const bool is_done_somewhere = action.HasOutcome(kDone);
  const DeliveryState without_account = is_done_somewhere ? kDone : kRefused;
  json.Field("number", action.number);
  json.Field("time", action.time_ms);
  json.BeginObject("parameters");
  for (const auto& [name, value] : action.parameters) {
    json.Field(name, value);
  }
  json.EndObject();
  json.Field("complete",
             is_done_somewhere && !action.HasOutcome(kPending) && !action.HasOutcome(kRefused));
  json.ObjectsField("clusters", action.outcomes, [&](const ClusterOutcome& outcome) {
    json.Field("cluster", outcome.cluster);
    json.Field("state", StateName(outcome.state == kNoAccount ? without_account : outcome.state));
    if (!outcome.response.empty()) {
      json.RawField("response", outcome.response);
    }
  });
}

}  // namespace lockstep
