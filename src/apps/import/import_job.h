// One run of an import: its options, its clients for the exchange, and its output.
// Threads: one.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "admin/api/admin_client.h"
#include "base/status.h"
#include "client/routing/partition_map.h"

namespace lockstep {

struct ImportOptions {
  // Paths; empty: the import has no such file.
  std::string assets = {};
  std::string markets = {};
  std::string users = {};
  std::string balances = {};
  std::string addresses = {};
  std::string totals = {};
  std::string codes = {};  // receives the one-time codes

  std::string name = "import";  // the same in every run of one import
  std::optional<char> decimal_sign = {};
  std::uint32_t code_days = 30;
  std::uint32_t cutoff_s = 0;  // the balances include the deposits up to this time; 0: not given
  bool trusts_digits = false;
  bool renews_codes = false;
  bool is_dry_run = false;

  [[nodiscard]] bool HasCustomers() const {
    return !users.empty() || !balances.empty() || !addresses.empty();
  }
};

struct ImportVenue {
  AdminClient& exchange;
  AdminClient& auth;
  std::optional<PartitionMap> map = {};  // with a Coordinator
};

struct ImportOutput {
  std::function<void(std::string_view line)> report;   // what the files hold
  std::function<void(std::string_view line)> problem;  // an error in a file, or a warning
  std::function<void(std::string_view what, std::uint64_t done, std::uint64_t all)> progress;
};

// kInvalidArgument: the files have errors, and nothing has changed. After any other error, a part may
// have been imported, and the same call continues the import.
[[nodiscard]] Status RunImport(const ImportOptions& options, const ImportVenue& venue,
                               const ImportOutput& output);

}  // namespace lockstep
