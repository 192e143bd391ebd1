// The session of standard order entry and drop copy. Its sequence numbers live in the engine, so it
// outlasts connections and leaders; this object serves one connection.
//
// Each incoming message that is in sequence is counted by exactly one SessionStep. Each outgoing
// message comes from a committed event. The session therefore tracks no commands in flight: after a
// failure, the next Logon shows both sides what the other has missed.
//
// Threads: the loop thread.
#pragma once

#include <memory>

#include "gateway/fix/session/fix_session.h"

namespace lockstep::fix {

// Requires Services::session_history. Without Services::history, ended orders are unknown.
[[nodiscard]] std::unique_ptr<Session> MakeDurableSession(const SessionContext& context);

}  // namespace lockstep::fix
