// Chooses the datagram size between members. A datagram larger than the path MTU is split into IP
// fragments, which many firewalls drop.
#pragma once

#include <cstddef>

#include "node/config/exchange_config.h"

namespace lockstep {

// The largest `mtu` setting that avoids fragmentation on the routes to all other members, as far as
// this machine knows them. An unknown route counts as standard Ethernet.
[[nodiscard]] std::size_t MtuOfPaths(const ExchangeConfig& config);

// The size that this node uses: the configured size, else the size of its log, else MtuOfPaths.
[[nodiscard]] std::size_t ChooseMtu(const ExchangeConfig& config);

}  // namespace lockstep
