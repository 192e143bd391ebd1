// Converts RocksDB's errors, and so decides which of them count as damage to history.
//
// Threads: any.
#pragma once

#include <rocksdb/status.h>

#include <string>
#include <utility>

#include "base/status.h"

namespace lockstep {

// A missing or unreadable file is kCorruption too, because no retry brings it back. Only RocksDB's
// message tells that from a failed write, which leaves history intact.
[[nodiscard]] inline Status FromRocksDb(const rocksdb::Status& status) {
  if (status.ok()) {
    return Status::Ok();
  }
  std::string text = status.ToString();
  const bool is_missing =
      text.contains("No such file or directory") || text.contains("CURRENT: does not exist");
  const bool is_read = text.contains("While reading") || text.contains("While pread");
  const bool is_damaged =
      status.IsCorruption() || is_missing || (is_read && text.contains("Input/output error"));
  return {is_damaged ? StatusCode::kCorruption : StatusCode::kIoError, std::move(text)};
}

}  // namespace lockstep
