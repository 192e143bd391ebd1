// Opens the store that the operator has configured: etcd or a local file.
//
// A lost store is never silently replaced by an empty one, which would look like a service without
// users or a partition map without clusters. DIR/contents (directory_contents.h) reveals the loss,
// as does any file that the service creates after its store.
#pragma once

#include <memory>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "store/etcd_store.h"
#include "store/record_store.h"

namespace lockstep {

// The flag with which an operator accepts the loss.
inline constexpr char kBeginAnewOption[] = "--begin-anew";
inline constexpr char kBeginAnewHelp[] =
    "If the store is lost, start with an empty one; has no effect if the store exists";

struct StoreLocation {
  std::string directory;  // the service's directory, which must exist
  std::string file;       // the store's file name, unless etcd is used
  EtcdLocation etcd = {};
  std::string later_file = {};  // a file in `directory` that is created after `file`; empty: none
  bool begin_anew = false;      // whether an empty store may replace one that was lost
};

// kNotFound: the store is lost and no new one was created; the message names it. Also returns
// errors from SqliteStore::Open, and read errors from an etcd that this directory has used before.
[[nodiscard]] Result<std::unique_ptr<RecordStore>> OpenRecordStore(const StoreLocation& location,
                                                                   const Clock& clock);

// Adds the store to the directory's inventory. Call it on every start, because an etcd store is
// listed only once it has records. Returns errors from RecordStore::Last and AddToContents.
[[nodiscard]] Status RegisterRecordStore(const StoreLocation& location, RecordStore& store);

}  // namespace lockstep
