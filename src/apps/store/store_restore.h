// lockstep cluster store status | restore | verify. All three only read the store, and print their
// findings on stdout.
#pragma once

#include "apps/store/store_arguments.h"
#include "apps/store/store_replay.h"
#include "base/status.h"

namespace lockstep {

// Fails if the store has a gap, is too old, or cannot restore anything.
Status ShowStoreStatus(const StoreReplaySource& source, const StoreArguments& arguments);
// The seed appears complete or not at all. Falls back to an older base if one is damaged.
Status RestoreFromStore(const StoreReplaySource& source, const StoreArguments& arguments);
// Restores each base, with the log up to the next one.
Status VerifyStore(const StoreReplaySource& source, const StoreArguments& arguments);

}  // namespace lockstep
