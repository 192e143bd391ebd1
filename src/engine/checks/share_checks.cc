#include "engine/checks/share_checks.h"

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

// The connector keeps only a few addresses in stock, so the usual share would be too large.
bool HasShareOfAddresses(const EngineState& state, std::uint32_t owner, const NetworkName& network,
                         std::uint64_t unused) {
  constexpr std::uint64_t kAlwaysAllowed = 8;
  const auto held = [&](AccountSlot slot) {
    return state.custody->address_numbers.Find(NetworkKey(state.accounts[slot].id, network)) !=
                   nullptr
               ? 1U
               : 0U;
  };
  return !state.Has(FairLimit::kDepositAddresses) || unused > kAlwaysAllowed ||
         state.customers.SumOfCustomer(owner, held) < kAlwaysAllowed;
}

bool HasShareOfTransfers(const EngineState& state, AccountSlot account) {
  return HasShare(
      state, account,
      {FairLimit::kTransfers, state.Capacity(Pool::kAccounts), state.transfers.open_count()},
      [&](AccountSlot slot) { return state.customers.Payments(slot).transfers; });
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
