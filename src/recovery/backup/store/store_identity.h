// Ties a store to one cluster id. A restore, a promotion or a forced recovery gives a cluster a new
// id, so a store holds a single timeline.
#pragma once

#include <string>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

// kNotFound: there is no store. kUnimplemented: a newer program made it. kCorruption.
[[nodiscard]] Result<std::string> ReadStoreCluster(ObjectStore& store);
// kInvalidArgument: the store belongs to another cluster.
Status CheckStoreCluster(ObjectStore& store, const std::string& cluster_id);
// Like CheckStoreCluster, but creates the store if the location is empty, and records a rotated
// key. kInvalidArgument: the location holds other data, or its encryption does not match our keys.
Status ClaimStore(ObjectStore& store, const std::string& cluster_id);
// kInvalidArgument: the store is encrypted, but not with one of this process's keys.
[[nodiscard]] Result<bool> IsStoreEncrypted(ObjectStore& store);

// A promotion fences the store and then lists it. The backup uploads and then looks for the fence,
// before it confirms a payment. So the promotion finds every entry that the store has confirmed.
Status FenceStore(ObjectStore& store);
[[nodiscard]] Result<bool> IsStoreFenced(ObjectStore& store);

}  // namespace lockstep
