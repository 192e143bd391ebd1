// Inspects this machine's routes to the other members, without sending a packet: how large a
// datagram may be, and whether WireGuard protects it. A datagram larger than the path MTU is split
// into IP fragments, which many firewalls drop.
//
// Cost: a DNS lookup for each host name.
#pragma once

#include <cstddef>

#include "node/config/exchange_config.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

// The largest `mtu` setting that avoids fragmentation on the routes to all other members, as far as
// this machine knows them. An unknown route counts as standard Ethernet.
[[nodiscard]] std::size_t MtuOfPaths(const ExchangeConfig& config);

// The MTU that this node uses: the setting, else the MTU of its existing log, else MtuOfPaths.
[[nodiscard]] std::size_t ChooseMtu(const ExchangeConfig& config);

// An unknown route counts as unprotected.
[[nodiscard]] MemberLinks InspectMemberLinks(const ExchangeConfig& config);

// Whether a route is known to split even the smallest datagram size into fragments.
[[nodiscard]] bool HasNarrowPath(const ExchangeConfig& config);

}  // namespace lockstep
