// Encodes requests and parses responses for etcd's JSON gateway. Bytes are base64, 64-bit numbers
// are strings, and zero or empty members are omitted.
//
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "services/store/etcd/etcd_error.h"
#include "services/store/etcd/etcd_records.h"

namespace lockstep {

[[nodiscard]] std::string RangeJson(const EtcdRead& read);
// All Parse functions return kCorruption if the text is not the expected response.
[[nodiscard]] Result<EtcdRecords> ParseRange(std::string_view json);

// A marker key that a successful transaction also writes, under `lease`. A failed transaction reads
// the key instead.
struct EtcdMark {
  std::string key;
  std::string value;
  std::int64_t lease = 0;
};
[[nodiscard]] std::string TransactionJson(std::span<const EtcdCondition> conditions,
                                          std::span<const EtcdWrite> writes, const EtcdMark& mark);
struct EtcdTransaction {
  EtcdCommit commit;
  std::optional<EtcdRecord> mark;  // the value that was read
};
[[nodiscard]] Result<EtcdTransaction> ParseTransaction(std::string_view json);

[[nodiscard]] std::string LeaseJson(std::int64_t seconds);
[[nodiscard]] Result<std::int64_t> ParseLease(std::string_view json);

[[nodiscard]] std::string WatchJson(const EtcdKeys& keys, std::int64_t from_revision);
struct EtcdWatchLine {
  std::vector<EtcdEvent> events;
  std::int64_t revision = 0;
  bool created = false;
  bool is_behind = false;  // the requested revision has been compacted
  // The reason why the member ends the watch; empty: the watch continues.
  std::string end = {};
};
[[nodiscard]] Result<EtcdWatchLine> ParseWatchLine(std::string_view json);

[[nodiscard]] EtcdError ParseEtcdError(std::string_view json);

}  // namespace lockstep
