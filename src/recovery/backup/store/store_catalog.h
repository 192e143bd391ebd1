// What a backup store holds, read from the names of its objects:
// docs/reference/formats/backup-store.md.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

// The log entries in (from, to]. Segments overlap if an upload took effect although it failed.
struct StoredSegment {
  std::int64_t from = 0;
  std::int64_t to = 0;
  std::int64_t time_ns = 0;  // the latest time of its entries; 0: it has none

  [[nodiscard]] std::string Key() const;
};

// A base backup: a snapshot, and history that ends between `snapshot` and `position`. It can
// restore only moments from `position` on. The default is the empty state, which needs no objects.
struct StoredBase {
  std::int64_t position = 0;
  std::int64_t snapshot = 0;  // 0: the cluster had none
  std::int64_t created_ns = 0;

  [[nodiscard]] bool IsEmptyState() const { return created_ns == 0; }
  // The start of the keys of all its objects.
  [[nodiscard]] std::string Name() const;
  [[nodiscard]] std::string ManifestKey() const { return Name() + ".json"; }
};

// The log up to `position` is stored, and has everything that was committed before `time_ns`.
struct StoreProgress {
  std::int64_t position = 0;
  std::int64_t time_ns = 0;
};

struct StoreGap {
  std::int64_t from = 0;
  std::int64_t to = 0;

  [[nodiscard]] std::string Text() const;
};

struct StoreCatalog {
  std::string cluster_id;
  StoreProgress progress;               // 0 if it is missing or damaged
  std::vector<StoredSegment> segments;  // sorted by `from`
  // Sorted by position. The empty state is first if the stored log starts at 0.
  std::vector<StoredBase> bases;
  std::vector<std::string> other_keys;  // sorted: parts of bases, and remains of interrupted writes

  // How far the stored log continues from `position` without a gap.
  [[nodiscard]] std::int64_t Reach(std::int64_t position) const;
  // How far the log should reach, even if its last segments are lost.
  [[nodiscard]] std::int64_t End() const;
  // The missing parts of the log between the oldest base and End.
  [[nodiscard]] std::vector<StoreGap> Gaps() const;
  // The objects that no restore to `cutoff_ns` or later needs, in a safe order for removal.
  [[nodiscard]] std::vector<std::string> ExpiredKeys(std::int64_t cutoff_ns) const;
};

// Returns the errors of ReadStoreCluster. Cost: lists the whole store.
[[nodiscard]] Result<StoreCatalog> ReadStoreCatalog(ObjectStore& store);
Status WriteStoreProgress(ObjectStore& store, const StoreProgress& progress);

}  // namespace lockstep
