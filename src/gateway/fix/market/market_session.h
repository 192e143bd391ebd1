// A session of the market port, in either dialect. It handles requests in order: a subscription is
// active, and its snapshots are queued, before the session reads the next message.
//
// Threads: the loop thread.
#pragma once

#include <memory>

#include "gateway/fix/session/fix_session.h"

namespace lockstep::fix {

class MarketHub;

// `hub` must outlive the session.
[[nodiscard]] std::unique_ptr<Session> MakeMarketSession(const SessionContext& context,
                                                         MarketHub& hub);

}  // namespace lockstep::fix
