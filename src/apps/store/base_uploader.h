// Takes base backups when they are due, and removes what has left the retention period.
//
// A base backup is valid once its manifest is stored, which happens after its parts and its log.
// The parts of an interrupted base backup expire with the retention period too.
// Threads: not thread-safe. Step waits for the thread of the LogUploader.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "apps/store/backup_state.h"
#include "base/status.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct BaseSchedule {
  std::int64_t interval_ns = 0;
  std::int64_t keep_ns = 0;  // 0: forever
  std::string directory;     // holds a base during its upload, and is removed afterwards
};

class BaseUploader {
 public:
  BaseUploader(ObjectStore& store, BackedUpCluster cluster, BaseSchedule schedule,
               const StoreCatalog& catalog, BackupState& state);

  // Does whatever is due, which may take hours. Retry after an error.
  Status Step();

 private:
  [[nodiscard]] Result<MemberAddresses> ChooseSource() const;
  Status TakeBase();
  Status PutPatiently(const std::string& key, std::string_view bytes);
  Status RemoveExpired();

  ObjectStore& store_;
  const BackedUpCluster cluster_;
  const BaseSchedule schedule_;
  BackupState& state_;
  bool is_removal_due_ = true;
};

}  // namespace lockstep
