// The events of the spot user data stream, which the WebSocket API delivers.
#pragma once

#include <cstdint>
#include <memory>

#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/user_streams.h"

namespace lockstep {

// The writer sends changed balances once per loop iteration, after the reports that changed them.
//
// `for_edge`: a transfer between clusters has no balanceUpdate, and outboundAccountPosition begins
// with the member "crossings", which services/edge/stream_balances.h reads.
[[nodiscard]] std::unique_ptr<UserEventWriter> NewSpotEventWriter(const GatewayState& state,
                                                                  std::uint32_t subscription_id,
                                                                  bool microseconds, bool for_edge);

}  // namespace lockstep
