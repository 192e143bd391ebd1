// Opens a database in the same way with every version of RocksDB. Version 11 returns the database
// in a unique_ptr, and the versions in Debian 12 and 13 return a raw pointer.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/status.h>
#include <rocksdb/version.h>

#include <memory>

namespace lockstep {

// Calls `open` with the last argument for DB::Open or DB::OpenForReadOnly, and returns its status.
// `database` must be empty, and stays empty after an error.
template <class Open>
[[nodiscard]] rocksdb::Status OpenRocksDb(std::unique_ptr<rocksdb::DB>& database,
                                          const Open& open) {
#if ROCKSDB_MAJOR >= 11
  return open(&database);
#else
  rocksdb::DB* opened = nullptr;
  rocksdb::Status status = open(&opened);
  database.reset(opened);
  return status;
#endif
}

}  // namespace lockstep
