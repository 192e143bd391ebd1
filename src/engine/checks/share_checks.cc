#include "engine/checks/share_checks.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "engine/book/slots.h"
#include "engine/config/fair_limits.h"
#include "engine/config/pool_sizes.h"
#include "engine/state/custody_tables.h"
#include "engine/state/engine_state.h"
#include "engine/state/list_table.h"
#include "engine/state/new_order.h"
#include "protocol/custody.h"
#include "protocol/rules.h"
#include "protocol/transfers.h"

namespace lockstep {

bool HasShareOfOrders(const EngineState& state, AccountSlot account, std::size_t wanted) {
  return HasShare(state, account,
                  {FairLimit::kOrders, state.Capacity(Pool::kOrders), state.orders.count(), wanted},
                  [&](AccountSlot slot) { return state.orders.pairs.Totals(slot).orders; });
}

bool HasShareOfLists(const EngineState& state, AccountSlot account) {
  return HasShare(state, account,
                  {FairLimit::kLists, ListTable::MaxFor(state.Capacity(Pool::kOrders)),
                   state.orders.lists.count()},
                  [&](AccountSlot slot) { return state.orders.pairs.Totals(slot).lists; });
}

bool HasShareOfPairs(const EngineState& state, AccountSlot account) {
  const PairTable& pairs = state.orders.pairs;
  return HasShare(state, account,
                  {FairLimit::kPairs, state.Capacity(Pool::kAccountSymbols), pairs.count()},
                  [&](AccountSlot slot) { return pairs.Totals(slot).pairs; });
}

bool HasShareOfStops(const EngineState& state, const OrderParties& parties, std::uint64_t wanted) {
  const PairTable& pairs = state.orders.pairs;
  const std::uint64_t max = state.engine_limits().stops_of_customer;
  const auto held = [&](AccountSlot slot) {
    return pairs.Counts(pairs.Find(slot, parties.symbol)).trigger_orders;
  };
  return wanted == 0 || !state.Has(FairLimit::kStops) ||
         state.orders.attributes.totals().extended + wanted <= max ||
         state.customers.Sum(parties.account, held) + wanted <= max;
}

// The connector keeps only a few addresses in stock, so the usual share would be too large.
bool HasShareOfAddresses(const EngineState& state, AccountSlot account, std::uint32_t owner,
                         const NetworkName& network, const AddressPool& pool) {
  constexpr std::uint64_t kReserve = 8;
  if (!state.Has(FairLimit::kDepositAddresses)) {
    return true;
  }
  // A network's first customers have no money yet, so the reserve grows with the addresses in use.
  const std::uint64_t unused = pool.supplied - pool.assigned;
  const auto size = static_cast<std::uint32_t>(UnfundedPart(state.Capacity(Pool::kAccounts)));
  if (!state.IsFunded(account) && (unused <= std::min(kReserve, pool.assigned / kMinShare) ||
                                   !state.custody->deposit_addresses.HasRoom(size, 0))) {
    return false;
  }
  const auto held = [&](AccountSlot slot) {
    return state.custody->address_numbers.Find(NetworkKey(state.accounts[slot].id, network)) !=
                   nullptr
               ? 1U
               : 0U;
  };
  return unused > kReserve || state.customers.SumOfCustomer(owner, held) < kReserve;
}

bool HasShareOfTransfers(const EngineState& state, AccountSlot account) {
  return HasShare(
      state, account,
      {FairLimit::kTransfers, state.Capacity(Pool::kAccounts), state.transfers.open_count()},
      [&](AccountSlot slot) { return state.customers.Payments(slot).transfers; });
}

// A cluster receives its transfers in order, so each one delays all later ones. A burst may use a
// short queue, and a long queue grows by only a few transfers for each customer. The transfers that
// fund a customer's commands have room beyond its own.
bool HasShareOfTransferQueue(const EngineState& state, AccountSlot account, std::uint32_t pair,
                             TransferStarter starter) {
  if (state.rules() < kRulesOfTransferQueues || !state.Has(FairLimit::kTransfers) ||
      starter == TransferStarter::kOperator) {
    return true;
  }
  const bool is_funding = starter == TransferStarter::kCoordinator;
  const std::uint64_t short_queue = is_funding ? 2'048 : 1'024;
  const std::uint64_t min_share = is_funding ? 64 : 4;
  const std::uint64_t queued = pair == 0 ? 0 : state.transfers.PairAt(pair).open.count;
  const std::uint64_t held = state.customers.Sum(
      account, [&](AccountSlot slot) { return state.customers.Payments(slot).transfers; });
  return held < min_share || held + queued < short_queue;
}

bool HasShareOfWithdrawals(const EngineState& state, AccountSlot account) {
  const CustodyTables& custody = *state.custody;
  const std::uint32_t size = state.Capacity(Pool::kAccounts);
  return (!state.Has(FairLimit::kWithdrawals) ||
          custody.receipts.HasRoom(static_cast<std::uint32_t>(FundedPart(size)), 2)) &&
         HasShare(state, account,
                  {FairLimit::kWithdrawals, size, custody.withdrawals.rows().size()},
                  [&](AccountSlot slot) { return state.customers.Payments(slot).withdrawals; });
}

// The Auth service limits the accounts of one customer.
bool MayAddAccount(const EngineState& state, bool is_funded) {
  const std::uint64_t size = state.Capacity(Pool::kAccounts);
  return state.Has(FairLimit::kAccounts)
             ? state.accounts.count() < (is_funded ? FundedPart(size) : UnfundedPart(size))
             : state.HasRoomForAccount();
}

}  // namespace lockstep
