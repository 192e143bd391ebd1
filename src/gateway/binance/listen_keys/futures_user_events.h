// The events of the futures user data stream, as Binance USD-M clients read them.
#pragma once

#include <memory>
#include <string_view>

#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/streams/stream_path.h"

namespace lockstep {

// Whether Binance's user data stream has an event of this name. Some of them never occur here.
[[nodiscard]] bool IsFuturesEventName(std::string_view name);

// Writes the events that `request` names, and always listenKeyExpired. A request without names gets
// every event except TRADE_LITE, which repeats a part of ORDER_TRADE_UPDATE. With `is_wrapped`,
// each event is wrapped as {"stream":listenKey,"data":…}.
[[nodiscard]] std::unique_ptr<UserEventWriter> NewFuturesEventWriter(const GatewayState& state,
                                                                     ListenKeyRequest request,
                                                                     bool is_wrapped);

}  // namespace lockstep
