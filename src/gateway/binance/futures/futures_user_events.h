// The events of the futures user data stream, as Binance USD-M clients read them.
#pragma once

#include <memory>
#include <string_view>

#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/user_streams.h"

namespace lockstep {

// Unless `stream_name` is empty, each event is wrapped as {"stream":stream_name,"data":…}.
[[nodiscard]] std::unique_ptr<UserEventWriter> NewFuturesEventWriter(const GatewayState& state,
                                                                     std::string_view stream_name);

}  // namespace lockstep
