#include "gateway/fix/session/fix_services.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "base/counter.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/ingress_adapter.h"
#include "gateway/shares/demand.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "protocol/entry.h"

namespace lockstep::fix {

Services::Services(const NodeParts& parts, EventRing::Reader& reader, Counters& fix_counters,
                   ClusterCounters& cluster_counters, Post post_to_loop)
    : NodeParts(parts),
      counters(fix_counters),
      post(std::move(post_to_loop)),
      authenticator(keys, limits.timestamp_window_ns),
      in_flight(cluster, clock, cluster_counters),
      ingress(commands, queries, node, nullptr, &keys),
      egress(reader, nullptr, clock, node, this) {
  egress.DeliverSessionEvents();
  ingress.SetShares(shares);
  egress.SetShares(shares);
  ReadClock();
}

void Services::OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) {
  if (template_id == sbe::BatchEnd::sbeTemplateId()) {
    log_position = Decode<sbe::BatchEnd>(message).position();
  } else if (template_id == sbe::LeadershipTerm::sbeTemplateId()) {
    auto term = Decode<sbe::LeadershipTerm>(message);
    in_flight.OnLeadershipTerm(term.term(), term.endedTenure());
  } else {
    reference.Apply(message);
  }
}

bool Services::Submit(std::span<std::byte> command, const Origin& origin,
                      std::int64_t received_ns) {
  return in_flight.AcceptsCommands() &&
         CountWrite(ingress.SubmitCommand(command, origin, received_ns));
}

bool Services::CountWrite(bool is_written) {
  Count(is_written ? counters.commands_accepted : counters.back_pressured);
  return is_written;
}

bool Services::LacksDiskRoom(AccountId account, std::span<const std::byte> command) const {
  return shares != nullptr &&
         ((shares->disk().is_low() && LaneOfCommand(command) == Lane::kOrdinary &&
           !shares->Of(account).HasDiskRoom(Lane::kOrdinary)) ||
          (shares->limits().free_commands_per_day != 0 &&
           !shares->Of(account).HasFreeCommand(command)));
}

std::int64_t Services::PositionToRead() const {
  return engine_position == nullptr ? log_position : std::max(log_position, engine_position());
}

}  // namespace lockstep::fix
