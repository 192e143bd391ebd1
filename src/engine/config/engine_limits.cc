#include "engine/config/engine_limits.h"

#include <cstddef>

namespace lockstep {
namespace {

// The defaults of the releases whose logs did not set pool sizes.
constexpr PoolSizes kLegacyDefaults = {65'536, 64, 256, 1U << 21U, 1U << 18U, 1U << 22U, 1'024};

}  // namespace

EngineLimits EngineLimits::ForTests() {
  return {.max_accounts = 64,
          .max_assets = 8,
          .max_symbols = 8,
          .max_orders = 4'096,
          .max_account_symbols = 512,
          .max_requests = 16'384,
          .max_sources = 16,
          .hash_seed = 0,
          .prefault = false,
          .newest_rules = UINT32_MAX,
          .crossings_kept = 16'384,
          .writes_postings = false};
}

PoolSizes EngineLimits::Sizes() const {
  return {max_accounts,        max_assets,   max_symbols, max_orders,
          max_account_symbols, max_requests, max_sources};
}

void EngineLimits::SetSizes(const PoolSizes& sizes) {
  max_accounts = SizeOf(sizes, Pool::kAccounts);
  max_assets = SizeOf(sizes, Pool::kAssets);
  max_symbols = SizeOf(sizes, Pool::kSymbols);
  max_orders = SizeOf(sizes, Pool::kOrders);
  max_account_symbols = SizeOf(sizes, Pool::kAccountSymbols);
  max_requests = SizeOf(sizes, Pool::kRequests);
  max_sources = SizeOf(sizes, Pool::kSources);
}

// A setting that equals the current default may not be a deliberate choice, because operators often
// copy a file that lists all defaults.
PoolSizes InitialSizes(const EngineLimits& engine_limits) {
  const PoolSizes defaults = EngineLimits().Sizes();
  PoolSizes sizes = engine_limits.Sizes();
  for (std::size_t i = 0; i < kPools; ++i) {
    sizes[i] = sizes[i] == defaults[i] ? kLegacyDefaults[i] : sizes[i];
  }
  return sizes;
}

}  // namespace lockstep
