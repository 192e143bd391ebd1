#include "apps/store/store_checker.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "recovery/backup/store/store_transfer.h"

namespace lockstep {

Status StoreChecker::Check() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto catalog, ReadStoreCatalog(store_));
  LOCKSTEP_RETURN_IF_ERROR(CheckLog(catalog));
  LOCKSTEP_RETURN_IF_ERROR(CheckBase(catalog));
  suspect_.clear();
  return Status::Ok();
}

Status StoreChecker::CheckLog(const StoreCatalog& catalog) {
  const std::vector<StoredSegment>& segments = catalog.segments;
  const std::size_t chosen = segments.empty() ? 0 : random_() % segments.size();
  for (std::size_t i = 0; i < segments.size(); ++i) {
    const bool is_due =
        suspect_.empty() ? i == chosen || i + 1 == segments.size() : segments[i].Key() == suspect_;
    if (!is_due) {
      continue;
    }
    if (const auto read = ReadStoredSegment(store_, segments[i], catalog.cluster_id); !read) {
      suspect_ = segments[i].Key();
      return read.error();
    }
  }
  return Status::Ok();
}

Status StoreChecker::CheckBase(const StoreCatalog& catalog) {
  if (catalog.bases.empty() || catalog.bases.back().IsEmptyState()) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto manifest, ReadBaseManifest(store_, catalog.bases.back()));
  const std::vector<std::string> parts = BasePartKeys(catalog.bases.back(), manifest);
  for (const std::string& part : parts) {
    if (!std::ranges::binary_search(catalog.other_keys, part)) {
      return {StatusCode::kCorruption, "damage: " + part + ": the object is missing"};
    }
  }
  if (parts.empty()) {
    return Status::Ok();
  }
  if (std::ranges::count(parts, suspect_) == 0) {
    suspect_ = parts[random_() % parts.size()];
  }
  const auto read = store_.Get(suspect_);
  return read ? Status::Ok() : read.error();
}

}  // namespace lockstep
