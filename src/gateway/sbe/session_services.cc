#include "gateway/sbe/session_services.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/counter.h"
#include "base/strong_id.h"
#include "gateway/cluster_membership.h"
#include "gateway/outcome_meter.h"
#include "gateway/sbe/session.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/RulesActivated.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"

namespace lockstep {

SessionServices::SessionServices(const Parts& parts)
    : limits(parts.limits),
      clock(parts.clock),
      counters(parts.counters),
      cluster_counters(parts.cluster_counters),
      in_flight(parts.cluster, parts.clock, cluster_counters),
      held_queries(parts.cluster == nullptr ? nullptr : &parts.cluster->leadership()),
      held_responses(parts.cluster == nullptr ? nullptr : &parts.cluster->offsite(), parts.clock,
                     parts.after),
      authenticator(parts.keys, parts.limits.timestamp_window_ns),
      ingress(parts.commands, parts.queries, parts.node, nullptr, &parts.keys),
      events(parts.limits.private_event_bytes),
      egress(parts.reader, &events, parts.clock, parts.node, this),
      cancels(ingress),
      market_data(parts.market_data),
      market_data_sink(parts.market_data_sink),
      audited(parts.audited),
      partition(parts.partition),
      feed_packets(parts.feed_packets),
      shares(parts.shares),
      meters_disk(parts.meters_disk && shares != nullptr) {
  ingress.SetShares(shares);
  egress.SetShares(shares);
}

void SessionServices::OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) {
  if (audited != nullptr) {
    audited->OnRingEvent(template_id, message);
  }
  if (meters_disk && shares->disk().is_low()) {
    ChargeEventToDisk(*shares, template_id, message);
  }
  if (meters_disk && shares->limits().free_commands_per_day != 0) {
    free_commands.OnEvent(*shares, template_id, message);
  }
  if (template_id == sbe::BatchEnd::sbeTemplateId()) {
    held_queries.Release();
  } else if (template_id == sbe::LeadershipTerm::sbeTemplateId()) {
    auto term = Decode<sbe::LeadershipTerm>(message);
    in_flight.OnLeadershipTerm(term.term(), term.endedTenure());
  } else if (template_id == sbe::RulesActivated::sbeTemplateId()) {
    rules = Decode<sbe::RulesActivated>(message).rules();
  } else if (template_id == sbe::MoveReport::sbeTemplateId() && partition != nullptr) {
    partition->OnMoveReport(message);
  } else if (template_id == sbe::ContractDefinition::sbeTemplateId() && shares != nullptr) {
    const auto contract = Decode<sbe::ContractDefinition>(message);
    contracts.insert(contract.symbol());
    // A price feed needs no money, and must not compete with the customers that have none.
    for (const FeedRow& feed : RowsFrom<FeedRows>(contract.feeds())) {
      if (feed.account != 0) {
        shares->Of(AccountId(feed.account)).NoteFunds();
      }
    }
  }
}

std::optional<LeaderHint> SessionServices::OnLeadership() {
  in_flight.OnLeadership();
  held_queries.Release();
  if (!in_flight.AcceptsCommands()) {
    // If these cancels were sent once this node leads again, they would hit orders placed in the
    // meantime.
    cancels.Clear();
  }
  const std::int32_t leader = in_flight.cluster()->leadership().leader();
  if (leader == Leadership::kNoLeader) {
    announced_leader = leader;
  }
  return leader == announced_leader ? std::nullopt : std::optional(Announce(leader));
}

LeaderHint SessionServices::Announce(std::int32_t member) {
  announced_leader = member;
  return in_flight.cluster()->HintFor(member);
}

void SessionServices::OnSessionEnded(Session& session) {
  // Only the leader can log the end. The engine itself ends the sessions of a former leader.
  if (session.TakeCancelOnDisconnect() && stop.error != sbe::SessionError::STORAGE_FAILED &&
      in_flight.AcceptsCommands()) {
    Count(counters.cancels_on_disconnect);
    cancels.Add(session.origin());
    cancels.Retry(clock.WallNs());
  }
}

}  // namespace lockstep
