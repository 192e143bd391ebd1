#include "admin/actions/timeline_routes.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/api/cluster_facts.h"
#include "base/strings.h"
#include "protocol/rules.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

sbe::TimelineStepKind::Value ReadTimelineStepKind(ParameterReader& reader) {
  using Kind = sbe::TimelineStepKind;
  const std::string_view name = reader.Mandatory("step");
  for (std::uint8_t kind = Kind::BEGIN; kind <= Kind::DISOWN; ++kind) {
    if (kind != Kind::RUN && name == Kind::c_str(Kind::get(kind))) {
      return Kind::get(kind);
    }
  }
  reader.Fail(ErrorKind::kInvalidParameter, "step");
  return Kind::NONE;
}

struct TimelineLookup {
  struct PaymentId {
    std::uint64_t withdrawal = 0;
    std::string deposit;
  };

  ApiCall call;
  std::vector<PaymentId> payments;
  ClusterFacts page;
};

void ReadPaymentIds(ParameterReader& reader, std::string_view name, TimelineLookup& lookup) {
  for (std::string_view list = reader.Optional(name).value_or(""); !list.empty();) {
    const std::string_view text = list.substr(0, list.find(','));
    list.remove_prefix(std::min(text.size() + 1, list.size()));
    auto& id = lookup.payments.emplace_back();
    id.deposit = text;
    if (lookup.payments.size() > kMaxReceiptsPerRequest ||
        !IsPaymentText(text, kMaxExternalIdBytes) ||
        (name == "withdrawals" && (!ParseExact(text, id.withdrawal) || id.withdrawal == 0))) {
      return reader.Fail(ErrorKind::kInvalidParameter, name);
    }
  }
}

void AddReceiptsAndRespond(const std::shared_ptr<TimelineLookup>& lookup, EngineQueries& queries) {
  if (lookup->page.rows.size() >= lookup->payments.size()) {
    return lookup->call.reply->Send({.status = 200, .body = ToJson(lookup->page)});
  }
  const auto& id = lookup->payments[lookup->page.rows.size()];
  const auto add = [lookup, &queries](const QueryResponse& response) {
    if (response.timeline.facts.empty()) {
      return lookup->call.Reject(MakeError(ErrorKind::kUnexpectedResponse));
    }
    lookup->page.rows.push_back(response.timeline.facts.front());
    AddReceiptsAndRespond(lookup, queries);
  };
  if (!queries.QueryReceipt(id.withdrawal, id.deposit, lookup->call.received_ns, add)) {
    lookup->call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace

void ShowTimeline(const ApiCall& call, ParameterReader& reader, EngineQueries& queries,
                  std::int64_t key_age_ns) {
  const auto lookup = std::make_shared<TimelineLookup>(
      TimelineLookup{call, {}, {.rules = reader.rules(), .key_age_ns = key_age_ns}});
  const auto after = static_cast<std::uint64_t>(reader.Integer("after").value_or(0));
  ReadPaymentIds(reader, "withdrawals", *lookup);
  ReadPaymentIds(reader, "deposits", *lookup);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [lookup, &queries](const QueryResponse& response) {
    lookup->page.position = response.timeline.position;
    lookup->page.state = response.timeline.state;
    lookup->page.rows = response.timeline.facts;
    lookup->page.next = response.more ? response.timeline.place : 0;
    AddReceiptsAndRespond(lookup, queries);
  };
  if (!queries.QueryTimeline(lookup->payments.empty() ? after : UINT64_MAX, call.received_ns,
                             respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

AdminAction MakeTimelineStep(const ActionRequest& request, ParameterReader& reader) {
  TimelineRequest step{.kind = ReadTimelineStepKind(reader)};
  const auto read = [&](std::string_view name, auto& value) {
    if (!ParseExact(reader.Optional(name).value_or("0"), value)) {
      reader.Fail(ErrorKind::kInvalidParameter, name);
    }
  };
  read("timeline", step.timeline);
  read("number", step.number);
  read("accountId", step.account);
  read("assetId", step.asset);
  read("symbolId", step.symbol);
  step.position = reader.Integer("position").value_or(0);
  step.amount = reader.Integer("units").value_or(0);
  const auto peer = reader.Optional("peer");
  if (peer && !IsClusterName(*peer)) {
    reader.Fail(ErrorKind::kInvalidParameter, "peer");
  }
  step.peer = peer.value_or("");
  for (const auto& [name, bit] : kTimelineOptionNames) {
    if (reader.Boolean(name).value_or(false)) {
      step.options |= bit;
    }
  }
  if (step.kind == sbe::TimelineStepKind::BEGIN) {
    constexpr std::uint64_t kIds = std::uint64_t{1} << 52U;
    step.timeline = (request.id.high ^ request.id.low) % kIds + 1;
    step.cause = TimelineCause::kWitness;
  }
  if (reader.rules() < kRulesOfTimelines) {
    reader.Fail(MakeAdminError(AdminErrorKind::kUnderOlderRules));
  }
  const auto fill = [&](sbe::TimelineStep& codec) { PutTimelineRequest(codec, step); };
  AdminAction action = OneStep(request, AdminCommand::Of<sbe::TimelineStep>(request.id, fill),
                               step.asset != 0 ? "asset " + std::to_string(step.asset) : "step");
  action.write_response = [](JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
    json.Field("result", outcomes.front().count);
  };
  return action;
}

}  // namespace lockstep
