#include "services/store/active_store.h"

#include <algorithm>

#include "base/time_units.h"
#include "services/store/store_move.h"

namespace lockstep {
namespace {

void ShowToService(std::vector<StoredRecord>& records, std::uint64_t base) {
  std::erase_if(records, [](const StoredRecord& record) { return record.name == MoveMark::kName; });
  for (StoredRecord& record : records) {
    record.version += base;
  }
}

}  // namespace

Result<std::uint64_t> ActiveStore::Check() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto mark, MoveMark::Read(*backend_));
  if (mark.stage != MoveMark::Stage::kActive) {
    check_due_ns_ = INT64_MIN;
    return Error(StatusCode::kNotFound,
                 mark.stage == MoveMark::Stage::kRetired
                     ? "`move-store` has retired this store: name the new one"
                     : "`move-store` has not finished filling this store: repeat the command");
  }
  // A lower base shows that the backend has gone back to before a move.
  if (!is_prepared_ || mark.base_version < base_) {
    LOCKSTEP_RETURN_IF_ERROR(prepare_(*backend_));
    is_prepared_ = true;
  }
  base_ = mark.base_version;
  check_due_ns_ = clock_.MonotonicNs() + kNsPerSecond;
  return mark.base_version;
}

Result<std::uint64_t> ActiveStore::Base() {
  return clock_.MonotonicNs() >= check_due_ns_ ? Check() : base_.load();
}

Result<std::optional<StoredRecord>> ActiveStore::Read(const std::string& name) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Base());
  auto record = backend_->Read(name);
  if (record && *record) {
    (*record)->version += base;
  }
  return record;
}

Result<std::vector<StoredRecord>> ActiveStore::List(const std::string& prefix,
                                                    const std::string& after, std::size_t limit) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Base());
  LOCKSTEP_ASSIGN_OR_RETURN(auto records, backend_->List(prefix, after, limit));
  ShowToService(records, base);
  return records;
}

Result<ChangedRecords> ActiveStore::ListChanged(const std::string& prefix, std::uint64_t version,
                                                std::size_t limit) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Base());
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto changed, backend_->ListChanged(prefix, version - std::min(version, base), limit));
  ShowToService(changed.records, base);
  return changed;
}

Result<StorePoint> ActiveStore::Last() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Base());
  LOCKSTEP_ASSIGN_OR_RETURN(auto last, backend_->Last());
  last.version += base;
  return last;
}

Result<bool> ActiveStore::WasAt(const StorePoint& point) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Base());
  if (base != 0 && point.version <= base) {
    return false;
  }
  return backend_->WasAt({.version = point.version - base, .commit = point.commit});
}

Result<bool> ActiveStore::HasForgotten(std::uint64_t version) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Check());
  if (base != 0 && version <= base) {
    return true;
  }
  return backend_->HasForgotten(version - base);
}

Status ActiveStore::Commit(std::span<const RecordWrite> writes) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto base, Check());
  std::vector<RecordWrite> own(writes.begin(), writes.end());
  for (RecordWrite& write : own) {
    write.expected_version -= std::min(write.expected_version, base);
  }
  LOCKSTEP_RETURN_IF_ERROR(backend_->Commit(own));
  const auto is_still_active = Check();
  return is_still_active ? Status::Ok() : is_still_active.error();
}

}  // namespace lockstep
