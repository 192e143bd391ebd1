// The pools whose sizes operators choose. Every list of all pools uses the order of `Pool`.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace lockstep {

enum class Pool : std::uint8_t {
  kAccounts,
  kAssets,
  kSymbols,
  kOrders,          // open orders of all symbols together
  kAccountSymbols,  // (account, symbol) pairs that have ever had an order
  kRequests,        // remembered request ids
  kSources,         // sources of deposits and withdrawals
};
inline constexpr std::size_t kPools = 7;

using PoolSizes = std::array<std::uint32_t, kPools>;

// The names in messages and metrics. A pool's setting is "engine.max_" followed by its name.
inline constexpr std::array<const char*, kPools> kPoolNames = {
    "accounts", "assets", "symbols", "orders", "account_symbols", "requests", "sources"};

// The largest possible sizes: the slots of each pool fit into 29 bits, and all pools together fit
// into a process's address space.
inline constexpr PoolSizes kLargestPools = {1U << 24U, 4'096,     4'096,    1U << 26U,
                                            1U << 26U, 1U << 28U, 1U << 20U};

// Only the gateways need the lower limit on assets and symbols, so the library allows more.
inline constexpr PoolSizes kLargestLibraryPools = {1U << 24U, 16'384,    16'384,   1U << 26U,
                                                   1U << 26U, 1U << 28U, 1U << 20U};

constexpr std::uint32_t SizeOf(const PoolSizes& sizes, Pool pool) {
  return sizes[static_cast<std::size_t>(pool)];
}

constexpr PoolSizes LargerOf(const PoolSizes& a, const PoolSizes& b) {
  PoolSizes larger{};
  for (std::size_t i = 0; i < kPools; ++i) {
    larger[i] = std::max(a[i], b[i]);
  }
  return larger;
}

}  // namespace lockstep
