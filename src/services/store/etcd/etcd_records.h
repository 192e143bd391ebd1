// etcd's keys, values and revisions, as the client and the watch use them.
//
// Revisions number the write transactions, in one increasing sequence across all keys of the
// cluster. Keys and values may contain any bytes.
// Threads: any; these are plain values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {

struct EtcdRecord {
  std::string key = {};
  std::string value = {};
  std::int64_t created = 0;   // revision
  std::int64_t modified = 0;  // revision of the last write or deletion
};

// One key, or all keys from `key` up to, but not including, `end`.
struct EtcdKeys {
  std::string key;
  std::string end = {};  // empty: only `key`
};
[[nodiscard]] EtcdKeys KeysWithPrefix(std::string prefix);

struct EtcdRead {
  EtcdKeys keys;
  std::int64_t limit = 0;           // 0: all
  std::int64_t modified_since = 0;  // only records changed at this revision or later
  bool by_revision = false;         // sort by `modified` instead of by key
  std::int64_t at = 0;              // read the state at this revision; 0: now
};
struct EtcdRecords {
  std::int64_t revision = 0;  // the store's revision at the time of the read
  std::vector<EtcdRecord> records = {};
};

struct EtcdCondition {
  std::string key;
  std::int64_t modified = 0;  // the revision that was read; 0: the key must not exist
};
struct EtcdWrite {
  std::string key;
  std::optional<std::string> value = {};  // nullopt deletes the key
};
struct EtcdCommit {
  bool done = false;          // false: a condition did not hold, and nothing was written
  std::int64_t revision = 0;  // if done: the revision of these writes
};

struct EtcdEvent {
  EtcdRecord record;
  bool deleted = false;  // if true, the record has no value
};

}  // namespace lockstep
