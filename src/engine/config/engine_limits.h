// The settings with which an engine is constructed.
#pragma once

#include <cstdint>

#include "base/limits.h"
#include "engine/config/pool_sizes.h"
#include "engine/config/safeguards.h"
#include "protocol/rules.h"

namespace lockstep {

// The log alone decides how much each pool may hold: the latest SetPoolSizes applies, and these
// sizes apply before the first one. The engine reserves memory for these sizes at construction, and
// reserves more only when the log sets larger ones.
struct EngineLimits {
  std::uint32_t max_accounts = 262'144;
  std::uint32_t max_assets = 64;
  std::uint32_t max_symbols = 256;
  std::uint32_t max_orders = 1U << 21;
  std::uint32_t max_account_symbols = 1U << 20;
  std::uint32_t max_requests = 32'000'000;  // a sustained 266,000 requests per second
  std::uint32_t max_sources = 1'024;
  // Affects only the layout of hash tables, so replicas may use different seeds. Clients do not
  // know the seed, so they cannot choose request ids that collide.
  std::uint64_t hash_seed = 0;
  // Commits all memory (MemoryWhenFull) at construction, so that no command takes a page fault.
  bool prefault = false;
  // The next three settings are for the engine as a library. Huge pages cost 55 MiB up front.
  bool uses_huge_pages = true;
  bool shares_balances = false;  // see Ledger
  PoolSizes largest_pools = kLargestPools;
  // The highest rules number that this engine knows. Only tests set it.
  std::uint32_t newest_rules = kNewestRules;
  // The budgets and limits from here to `crossings_kept` must be equal on all replicas, so only
  // tests set them. This one is how many triggered orders one log entry may activate.
  std::uint32_t starts_in_entry = 64;
  // The liquidation steps in one entry, and the positions or orders that funding and delisting
  // visit in one entry. The engine serves other commands between the entries.
  std::uint32_t steps_in_entry = 64;
  std::uint32_t positions_in_entry = 1'000;
  // The fills of one order, and the cancels or auction trades of one entry.
  std::uint32_t fills_per_order = limits::kMaxFillsPerOrder;
  std::uint32_t cancels_in_entry = limits::kMaxCancelsPerEntry;
  // These four bound the orders that one event can reach: see the FairLimit of each.
  std::uint32_t stops_of_customer = 10'000;
  std::uint32_t contract_orders_of_account = 10'000;
  std::uint32_t reducing_orders_of_pair = 1'000;
  std::uint32_t liquidation_reports_in_entry = 10'000;
  // How many crossings a cluster remembers: see state/crossing_journal.h.
  std::uint32_t crossings_kept = 1U << 20;
  // A bit for each FairLimit that this engine leaves out. Only tests set it.
  std::uint32_t omitted_fair_limits = 0;
  // The safeguards that this engine leaves out. Only tests set it.
  Safeguards omitted_safeguards{};
  // Whether to write Posting events. They affect no state or other event. Only tests clear it.
  bool writes_postings = true;

  // Small pools, so that one test can run a thousand engines. Accepts every rules number.
  static EngineLimits ForTests();

  [[nodiscard]] PoolSizes Sizes() const;
  void SetSizes(const PoolSizes& sizes);
};

// The pool sizes that apply until the log sets any.
[[nodiscard]] PoolSizes InitialSizes(const EngineLimits& engine_limits);

}  // namespace lockstep
