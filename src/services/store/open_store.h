// Opens the store that the operator has configured: the home cluster's log, etcd or a local file.
//
// A lost store is never silently replaced by an empty one, which would look like a service without
// users or a partition map without clusters. DIR/contents (directory_contents.h) reveals the loss,
// as does any file that the service creates after its store.
#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "services/store/active_store.h"
#include "services/store/etcd_store.h"
#include "services/store/log_store.h"
#include "services/store/record_store.h"

namespace lockstep {

// The flag with which an operator accepts the loss.
inline constexpr char kBeginAnewOption[] = "--begin-anew";
inline constexpr char kBeginAnewHelp[] =
    "If the store is lost, start with an empty one; has no effect if the store exists";

// A SQLite store in the service's directory. A log that has never had records imports it.
inline constexpr char kFirstRecordsFile[] = "first-records.db";

struct StoreLocation {
  std::string directory;  // the service's directory, which must exist
  std::string file;       // the store's file name, unless etcd or the log is used
  EtcdLocation etcd = {};
  LogLocation log = {};
  std::string later_file = {};   // a file in `directory` that is created after `file`; empty: none
  bool begin_anew = false;       // whether an empty store may replace one that was lost
  std::string sign_of_use = {};  // see MoveRecords

  [[nodiscard]] bool IsFile() const { return etcd.members.empty() && !log.IsUsed(); }
};

// kNotFound: the store is lost and no new one was created; the message names it. Also returns
// errors from SqliteStore::Open, and read errors from an etcd that this directory has used before.
// A log may have no leader yet, so its checks and `prepare_log` wait for the first request.
[[nodiscard]] Result<std::unique_ptr<RecordStore>> OpenRecordStore(
    const StoreLocation& location, const Clock& clock,
    ActiveStore::Preparation prepare_log = nullptr);

// Whether a store in the log may be new. False if the directory or a leader knows of any records.
[[nodiscard]] bool MayBeNewStore(const StoreLocation& location, const Clock& clock);

// Runs MoveRecords (store_move.h), and adds `.moved` to the name of a retired file, so that earlier
// releases refuse it too. Returns 0 if the store has already moved.
[[nodiscard]] Result<std::size_t> MoveStore(const StoreLocation& source,
                                            const StoreLocation& target, const Clock& clock);

// Adds the store to the directory's inventory. Call it on every start, because an etcd store is
// listed only once it has records. Returns errors from RecordStore::Last and AddToContents.
[[nodiscard]] Status RegisterRecordStore(const StoreLocation& location, RecordStore& store);

}  // namespace lockstep
