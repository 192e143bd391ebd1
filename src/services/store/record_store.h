// Stores a service's records: names, bytes and versions, with atomic commits. SqliteStore is for
// one machine, LogStore and EtcdStore for several. Names are ASCII, and sort before `~`.
//
// Versions: each commit has a higher version than the previous one. A record's version is above the
// previous commit's version and no higher than its own commit's. A client that knows a version can
// therefore request all later changes. Several processes may have the store open.
// Threads: any; requests are serialized.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "engine/state/record_terms.h"  // IWYU pragma: export

namespace lockstep {

struct StoredRecord {
  std::string name = {};
  std::vector<std::byte> value = {};
  std::uint64_t version = 0;
};

struct RecordWrite {
  std::string name = {};
  std::optional<std::vector<std::byte>> value = {};  // nullopt deletes the record
  std::uint64_t expected_version = 0;  // the version that was read; 0: the record must not exist
  RecordPriority priority = RecordPriority::kChange;  // a commit uses its first write's value
  std::uint64_t server = 0;  // in the first write: the only Server that may commit; 0: any
};

struct ChangedRecords {
  std::vector<StoredRecord> records = {};  // sorted by version
  bool more = false;                       // if true, call again with the last record's version
};

class RecordStore {
 public:
  // The max number of writes per commit: enough for a user, all their keys and the log, and below
  // etcd's limit of 128.
  static constexpr std::size_t kMaxWrites = 110;

  virtual ~RecordStore() = default;

  // Errors of all methods: kUnavailable, kIoError, kCorruption.
  [[nodiscard]] virtual Result<std::optional<StoredRecord>> Read(const std::string& name) = 0;
  // Returns records whose names begin with `prefix` and come after `after`, sorted by name.
  [[nodiscard]] virtual Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                               const std::string& after,
                                                               std::size_t limit) = 0;
  // Returns roughly `limit` records whose names begin with `prefix` and whose version is above
  // `version`. `limit` must exceed kMaxWrites.
  [[nodiscard]] virtual Result<ChangedRecords> ListChanged(const std::string& prefix,
                                                           std::uint64_t version,
                                                           std::size_t limit) = 0;
  // Returns the point after the last commit.
  [[nodiscard]] virtual Result<StorePoint> Last() = 0;
  // Whether this point is in the store's history. Also false if the point is too old to check.
  [[nodiscard]] virtual Result<bool> WasAt(const StorePoint& point) = 0;
  // Whether WasAt can no longer check a point with this version.
  [[nodiscard]] virtual Result<bool> HasForgotten(std::uint64_t version) = 0;
  // Changes whenever the log that holds the store may have lost commits. 0: it never has, or the
  // store is not in a log.
  [[nodiscard]] virtual Result<std::uint64_t> Timeline() { return 0; }
  // A random id of the node process that serves the log, or 0. It changes if the log loses entries.
  [[nodiscard]] virtual Result<std::uint64_t> Server() { return 0; }
  // How often the server has changed between two calls of this object. Until an old site is fenced,
  // two nodes serve different histories, so responses belong together only while this stays equal.
  [[nodiscard]] virtual std::uint64_t ServerChanges() const { return 0; }
  // Whether the log may have lost revocations that the other clusters have not yet restored.
  [[nodiscard]] virtual Result<bool> MayLackRevocations() { return false; }
  // The bytes that additions may still take; nullopt: only the disk limits the store.
  [[nodiscard]] virtual Result<std::optional<std::uint64_t>> Room() { return std::nullopt; }
  // Whether the cluster whose log holds the store has funds of any of these accounts. False for any
  // other store, which has no priorities either.
  [[nodiscard]] virtual Result<bool> HasFunds(std::span<const std::uint64_t> /*accounts*/) {
    return false;
  }
  // How often a service may look for the commits of other processes.
  [[nodiscard]] virtual std::chrono::milliseconds PollInterval() const {
    return std::chrono::milliseconds(20);
  }

  // The writes are durable when this returns. kAlreadyExists: a record does not have the expected
  // version, or the server has changed, and nothing was written. kInvalidArgument: the store is
  // full. After any other error, the writes may or may not have happened.
  [[nodiscard]] virtual Status Commit(std::span<const RecordWrite> writes) = 0;
};

}  // namespace lockstep
