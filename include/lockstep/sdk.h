// The whole SDK, with the standard name of every type. New programs include this header.
//
// The aliases have their own header so that they cannot clash with a program that includes only
// client.h, has `using namespace lockstep::sdk`, and defines its own `Position`.
#pragma once

#include "lockstep/client.h"       // IWYU pragma: export
#include "lockstep/contracts.h"    // IWYU pragma: export
#include "lockstep/decimal.h"      // IWYU pragma: export
#include "lockstep/market_data.h"  // IWYU pragma: export
#include "lockstep/orders.h"       // IWYU pragma: export
#include "lockstep/wallets.h"      // IWYU pragma: export

namespace lockstep::sdk {

using Position = Holding;
using PositionSide = HoldingSide;
using PositionEvent = HoldingEvent;
using PositionEventType = HoldingEventType;

using OrderResponse = OrderAnswer;
using OrdersResponse = OrdersAnswer;
using BalancesResponse = BalancesAnswer;
using PositionsResponse = HoldingsAnswer;

}  // namespace lockstep::sdk
