// Reads the rows of SessionFold, and gives each event its number in a stream.
//
// Threads: the thread that writes the store.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "history/api/session_messages.h"
#include "history/store/store.h"

namespace lockstep {

// See SessionHistory::ReadSessionWindow. `now_ns` is the engine time of the newest entry; 0 if it is
// unknown. Cost: at most four seeks, then one step for each event.
[[nodiscard]] Result<SessionWindow> ReadStoredWindow(const HistoryStore& store,
                                                     const SessionWindowQuery& query,
                                                     std::int64_t now_ns);

}  // namespace lockstep
