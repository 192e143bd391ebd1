// Stores a service's records: names, bytes and versions, with atomic commits. SqliteStore is for
// one machine, EtcdStore for several.
//
// Versions: each commit has a higher version than the one before. A record's version is at most
// that of the commit that wrote it, and above that of the commit before. So a client that knows a
// version can request all later changes. Several processes may have the store open.
// Threads: any; requests run one after the other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct StoredRecord {
  std::string name = {};
  std::vector<std::byte> value = {};
  std::uint64_t version = 0;
};

struct RecordWrite {
  std::string name = {};
  std::optional<std::vector<std::byte>> value = {};  // nothing: deletes the record
  std::uint64_t expected_version = 0;  // the version that was read; 0: the record must not exist
};

// A point in the store's history. After a backup is restored, the store reaches the same version
// again by other commits. The random name of a commit distinguishes them.
struct StorePoint {
  std::uint64_t version = 0;
  std::uint64_t commit = 0;

  friend bool operator==(const StorePoint&, const StorePoint&) = default;
};

struct ChangedRecords {
  std::vector<StoredRecord> records = {};  // sorted by version
  bool more = false;                       // ask again, with the last record's version
};

class RecordStore {
 public:
  // Maximum number of writes in a commit: enough for a user with all keys, and the log. It is below
  // the 128 that an etcd accepts.
  static constexpr std::size_t kMaxWrites = 110;

  virtual ~RecordStore() = default;

  // Errors of all methods: kUnavailable, kIoError, kCorruption.
  [[nodiscard]] virtual Result<std::optional<StoredRecord>> Read(const std::string& name) = 0;
  // Returns records whose names begin with `prefix` and come after `after`, sorted by name.
  [[nodiscard]] virtual Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                               const std::string& after,
                                                               std::size_t limit) = 0;
  // Returns records whose names begin with `prefix` and whose version is above `version`. About
  // `limit` of them, which must be above kMaxWrites.
  [[nodiscard]] virtual Result<ChangedRecords> ListChanged(const std::string& prefix,
                                                           std::uint64_t version,
                                                           std::size_t limit) = 0;
  // The point after the last commit.
  [[nodiscard]] virtual Result<StorePoint> Last() = 0;
  // Whether the store has been at this point. Also returns false if that was too long ago.
  [[nodiscard]] virtual Result<bool> WasAt(const StorePoint& point) = 0;

  // The writes are durable when this returns. kAlreadyExists: a record does not have the expected
  // version, and nothing was written. After any other error, the writes may or may not have
  // happened.
  [[nodiscard]] virtual Status Commit(std::span<const RecordWrite> writes) = 0;
};

}  // namespace lockstep
