// Whether a customer may take more of a pool: "Shares" in docs/reference/matching.md. Before rules
// 9, only the pool's size counts. `account` is kNoAccount for an account without a row.
//
// Cost: a comparison while half of the pool is free, and then a sum over the customer's accounts.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/config/fair_limits.h"
#include "engine/state/engine_state.h"
#include "protocol/transfers.h"

namespace lockstep {

struct PoolDemand {
  FairLimit pool;
  std::uint64_t size;
  std::uint64_t used;
  std::uint64_t wanted = 1;
};

// `held(slot)`: how many slots of the pool an account has.
template <class Held>
[[nodiscard]] bool HasShare(const EngineState& state, AccountSlot account, const PoolDemand& demand,
                            const Held& held) {
  const std::uint64_t used = demand.used + demand.wanted;
  if (!state.Has(demand.pool) || used <= UnfundedPart(demand.size) / 2) {
    return used <= demand.size;
  }
  return IsWithinShare(
      state.customers.Sum(account, held) + demand.wanted, used,
      state.IsFunded(account) ? FundedPart(demand.size) : UnfundedPart(demand.size));
}

// For a table in which an account has up to `places` rows, under the keys (account id, place).
template <class Table>
[[nodiscard]] bool HasShareOfPlaces(const EngineState& state, AccountSlot account, FairLimit pool,
                                    const Table& table, std::uint32_t places) {
  const auto held = [&](AccountSlot slot) {
    std::uint32_t count = 0;
    for (std::uint32_t place = 0; place < places; ++place) {
      count += table.Find({state.accounts[slot].id, place}) != nullptr ? 1U : 0U;
    }
    return count;
  };
  return HasShare(state, account,
                  {pool, Table::CapacityFor(state.Capacity(Pool::kAccounts)), table.rows().size()},
                  held);
}

[[nodiscard, gnu::noinline]] bool HasShareOfOrders(const EngineState& state, AccountSlot account,
                                                   std::size_t wanted);
[[nodiscard]] bool HasShareOfLists(const EngineState& state, AccountSlot account);
[[nodiscard, gnu::noinline]] bool HasShareOfPairs(const EngineState& state, AccountSlot account);
// Whether the customer may have `wanted` more conditional orders on the symbol.
[[nodiscard, gnu::noinline]] bool HasShareOfStops(const EngineState& state,
                                                  const OrderParties& parties,
                                                  std::uint64_t wanted);
// Whether the account may take an unused deposit address. `owner`: a sub-account's main account.
[[nodiscard]] bool HasShareOfAddresses(const EngineState& state, AccountSlot account,
                                       std::uint32_t owner, const NetworkName& network,
                                       const AddressPool& pool);
[[nodiscard]] bool HasShareOfTransfers(const EngineState& state, AccountSlot account);
// Whether the customer may add a transfer to those that wait for one cluster. `pair` is that
// cluster's slot, or 0.
[[nodiscard]] bool HasShareOfTransferQueue(const EngineState& state, AccountSlot account,
                                           std::uint32_t pair, TransferStarter starter);
// Requires the custody tables. Also fails when the remaining receipts are reserved for deposits.
[[nodiscard]] bool HasShareOfWithdrawals(const EngineState& state, AccountSlot account);

// Whether a customer's command may add an account's row. `is_funded`: the account gets money.
[[nodiscard, gnu::noinline]] bool MayAddAccount(const EngineState& state, bool is_funded);

}  // namespace lockstep
