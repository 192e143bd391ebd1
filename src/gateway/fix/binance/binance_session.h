// An order entry or drop copy session in Binance's dialect.
//
// Each trading request becomes at most one command, which the session never sends twice. Commands
// reach the engine in the order of their requests. Each request that the session has taken gets its
// response before the Logout: the engine's, -1001 (nothing was done) or -1007 (unknown).
// Threads: the loop thread.
#pragma once

#include <memory>

#include "gateway/fix/session/fix_session.h"

namespace lockstep::fix {

[[nodiscard]] std::unique_ptr<Session> MakeBinanceSession(const SessionContext& context);

}  // namespace lockstep::fix
