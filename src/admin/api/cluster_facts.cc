#include "admin/api/cluster_facts.h"

#include <algorithm>

#include "base/limits.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteFactMembers(JsonWriter& json, const TimelineFact& fact) {
  const auto unless_zero = [&](std::string_view name, auto value) {
    if (value != 0) {
      json.Field(name, value);
    }
  };
  json.Field("kind", sbe::TimelineRowKind::c_str(fact.kind));
  unless_zero("state", std::uint32_t{fact.state});
  unless_zero("peer", fact.peer);
  unless_zero("number", fact.number);
  unless_zero("detail", fact.detail);
  unless_zero("accountId", fact.account);
  unless_zero("units", fact.amount);
  unless_zero("assetId", fact.asset);
  unless_zero("symbolId", fact.symbol);
  if (fact.name.size() != 0) {
    json.Field("name", fact.name.view());
  }
}

TimelineFact ReadFactMembers(JsonReader& from) {
  using Kind = sbe::TimelineRowKind;
  TimelineFact fact;
  const std::string kind = from.Text("kind");
  for (std::uint8_t value = Kind::PAIR; value <= Kind::RECEIPT; ++value) {
    fact.kind = kind == Kind::c_str(Kind::get(value)) ? Kind::get(value) : fact.kind;
  }
  std::uint32_t state = 0;
  std::string name;
  from.Take("state", state);
  from.Take("peer", fact.peer);
  from.Take("number", fact.number);
  from.Take("detail", fact.detail);
  from.Take("accountId", fact.account);
  from.Take("units", fact.amount);
  from.Take("assetId", fact.asset);
  from.Take("symbolId", fact.symbol);
  from.Take("name", name);
  fact.state = static_cast<std::uint8_t>(state);
  fact.name = std::string_view(name);
  return fact;
}

Status ReadTimelinePage(JsonReader& from, ClusterFacts& page) {
  TimelineState& state = page.state;
  from.Take("rules", page.rules);
  page.position = from.Number("position");
  std::int64_t key_age_ms = 0;
  from.Take("keyAgeMs", key_age_ms);
  page.key_age_ns = std::clamp<std::int64_t>(key_age_ms, 0, INT64_MAX / kNsPerMs) * kNsPerMs;
  from.Take("timeline", state.id);
  state.cause = static_cast<TimelineCause>(
      std::ranges::find(kTimelineCauseNames, from.Text("cause")) - kTimelineCauseNames.begin());
  state.lost_after = from.Number("lostAfter");
  state.began_ns =
      std::clamp<std::int64_t>(from.Number("time"), 0, INT64_MAX / kNsPerMs) * kNsPerMs;
  state.money_waits = from.Flag("moneyWaits") ? 1 : 0;
  state.is_held = from.Flag("held") ? 1 : 0;
  bool awaits_coordinator = false;
  bool awaits_second_site = false;
  bool awaits_revocations = false;
  from.Take("awaitsRevocations", awaits_revocations);
  from.Take("awaitsCoordinator", awaits_coordinator);
  from.Take("awaitsSecondSite", awaits_second_site);
  state.awaited_witnesses = (awaits_coordinator ? kTimelineCoordinator : 0) |
                            (awaits_second_site ? kTimelineSecondSite : 0) |
                            (awaits_revocations ? kTimelineRevocations : 0);
  from.Take("closedMarkets", state.closed_markets);
  from.Take("lastAction", state.last_action);
  from.ForEach("rows", [&](JsonReader& row) { page.rows.push_back(ReadFactMembers(row)); });
  return ParseExact(from.Text("next"), page.next)
             ? Status::Ok()
             : Status(StatusCode::kCorruption, "the timeline has no valid next");
}

}  // namespace

const TimelineFact* FindAssetFact(const ClusterFacts& cluster, std::string_view name) {
  const auto asset = std::ranges::find_if(cluster.rows, [&](const TimelineFact& fact) {
    return fact.kind == sbe::TimelineRowKind::ASSET && fact.name.view() == name &&
           std::cmp_less_equal(fact.detail, limits::kMaxScale);
  });
  return asset == cluster.rows.end() ? nullptr : &*asset;
}

std::string ToJson(const ClusterFacts& page) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("rules", page.rules);
    json.Field("position", page.position);
    json.Field("timeline", page.state.id);
    json.Field("cause", NameOf(page.state.cause));
    json.Field("lostAfter", page.state.lost_after);
    json.Field("time", page.state.began_ns / kNsPerMs);
    json.Field("moneyWaits", page.state.money_waits != 0);
    json.Field("held", page.state.is_held != 0);
    json.Field("awaitsCoordinator", (page.state.awaited_witnesses & kTimelineCoordinator) != 0);
    json.Field("awaitsRevocations", page.state.AwaitsRevocations());
    json.Field("awaitsSecondSite", (page.state.awaited_witnesses & kTimelineSecondSite) != 0);
    json.Field("closedMarkets", page.state.closed_markets);
    json.Field("lastAction", page.state.last_action);
    json.Field("keyAgeMs", (page.key_age_ns + kNsPerMs - 1) / kNsPerMs);
    json.ObjectsField("rows", page.rows,
                      [&](const TimelineFact& fact) { WriteFactMembers(json, fact); });
    json.Field("next", std::to_string(page.next));
  });
}

Status AddTimelinePage(std::string_view json, ClusterFacts& facts) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                            ReadJson<ClusterFacts>(json, "the timeline", ReadTimelinePage));
  if (facts.next == 0) {
    facts.rules = page.rules;
    facts.position = page.position;
    facts.key_age_ns = page.key_age_ns;
    facts.state = page.state;
  } else if (page.state.id != facts.state.id || page.position < facts.position) {
    return {StatusCode::kUnavailable, "the cluster has gone back while it was being read"};
  }
  facts.rows.insert(facts.rows.end(), page.rows.begin(), page.rows.end());
  facts.next = page.next;
  return Status::Ok();
}

}  // namespace lockstep
