// The options of `lockstep cluster store`.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "base/time_units.h"
#include "net/web/internal_addresses.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

struct StoreArguments {
  std::string location;  // a directory, or s3://BUCKET/PREFIX
  std::string s3_settings;
  std::string key;
  std::string config;
  std::string work;
  // backup
  std::string listen;
  InternalAddresses internal_addresses;
  std::int64_t log_interval_ns = 5 * kNsPerSecond;
  std::int64_t base_interval_ns = kNsPerDay;
  std::int64_t check_interval_ns = 10 * kNsPerMinute;
  std::int64_t keep_ns = 7 * kNsPerDay;  // 0: forever
  // status
  std::int64_t max_age_ns = INT64_MAX;
  // restore
  std::string at;
  std::string seed;
  // verify
  bool only_newest = false;
};

// The key is the one of --key, or else of the node's settings. Errors: kInvalidArgument.
[[nodiscard]] Result<StoreAccess> StoreAccessOf(const StoreArguments& arguments);
// Prints an error, and returns the exit code for the status.
[[nodiscard]] int ReportStoreOutcome(const Status& status);

}  // namespace lockstep
