// A cluster's leader: the production engine, gateways, key feed and record store, on a log in memory
// that commits at once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "engine/balance_sheet.h"
#include "protocol/timeline/loss_note.h"
#include "testing/continuity/host.h"

namespace lockstep::continuity {

struct LogEntry {
  std::int64_t time_ns = 0;
  std::vector<std::byte> bytes{};
  bool is_seed = false;  // `bytes` is a snapshot, which replaces all earlier entries
  // For the checker: a fault has destroyed the entry, or even the services' records in it.
  bool is_lost = false;
  bool are_records_lost = false;
};
// An entry's position is its index plus one.
using EntryLog = std::vector<std::shared_ptr<LogEntry>>;

// What outlives a node's process.
struct SiteState {
  std::string cluster{};
  std::string second_site{};  // a host's name
  bool waits_for_copy = true;
  bool closes_markets = true;
  bool is_waived = false;
  bool is_impatient = false;  // after a start, it gives up on silent witnesses
  bool is_failover = false;   // the next leader has been running as a follower
  EntryLog log{};
  EntryLog copy{};  // at the second site: both the standby and the backup store
  LossNote loss{};
};

Status RunNode(Host& host, SiteState& site);

// Returns the guarded state at the end of `log`, with the records from the end of `backup`.
[[nodiscard]] std::shared_ptr<LogEntry> MakeSeed(const EntryLog& log, const EntryLog& backup);
// Replays the log. Errors: those of the engine's audit.
[[nodiscard]] Result<BalanceSheet> AuditedBooks(const EntryLog& log);

}  // namespace lockstep::continuity
