// The size of the datagrams between members. A datagram that is larger than the path's MTU travels
// in IP fragments, which many firewalls drop.
#pragma once

#include <cstddef>

#include "node/config/exchange_config.h"

namespace lockstep {

// The largest setting of `mtu` that needs no fragments on the way to any other member, as far as
// this machine knows the routes. An unknown route counts as an ordinary network.
[[nodiscard]] std::size_t MtuOfPaths(const ExchangeConfig& config);

// The size that this node uses: the setting; without one, that of its log; without a log, MtuOfPaths.
[[nodiscard]] std::size_t ChooseMtu(const ExchangeConfig& config);

}  // namespace lockstep
