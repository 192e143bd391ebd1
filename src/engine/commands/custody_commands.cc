#include "engine/commands/custody_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "engine/book/slots.h"
#include "engine/checks/share_checks.h"
#include "engine/config/fair_limits.h"
#include "engine/events/custody_events.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/custody_tables.h"
#include "engine/state/timeline_tables.h"
#include "lockstep_sbe/AddDepositAddress.h"
#include "lockstep_sbe/AssignDepositAddress.h"
#include "lockstep_sbe/ChangeDepositAddress.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/SetCustodyTerms.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/registered_accounts.h"

namespace lockstep {

const AddressPool* CustodyCommands::FindPool(const NetworkName& network) const {
  return state_.custody == nullptr ? nullptr : state_.custody->pools.Find(NetworkKey(0, network));
}

RejectReason CustodyCommands::SetTerms(std::span<const std::byte> command) {
  const NetworkTerms terms = TakeNetworkTerms(Decode<sbe::SetCustodyTerms>(command));
  if (state_.assets.Find(terms.asset) == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const auto [lowest, highest] =
      std::ranges::minmax({terms.min_withdrawal, terms.withdrawal_fee, terms.daily_limit,
                           terms.approval_above, terms.second_approval_above});
  if (lowest < 0 || highest > limits::kMaxAmount || terms.withdraw_enabled > 1 ||
      terms.network.view().empty() || !IsPaymentText(terms.network.view(), kMaxNetworkBytes)) {
    return RejectReason::INVALID_DEFINITION;
  }
  CustodyTables& custody = state_.OpenCustody();
  if (FindTerms(terms.asset, terms.network) == nullptr && !HasRoom(custody.terms)) {
    return RejectReason::EXCHANGE_FULL;
  }

  const TableKey key = NetworkKey(terms.asset, terms.network);
  custody.terms.Put(key, terms);
  if (state_.timeline != nullptr && state_.timeline->suspended_terms.Find(key) != nullptr) {
    state_.timeline->suspended_terms.Erase(key);  // the operator has decided
  }
  if (FindPool(terms.network) == nullptr) {
    custody.pools.Put(NetworkKey(0, terms.network), {});
  }
  WriteCustodyTerms(events_, custody, terms);
  return RejectReason::NONE;
}

// ---- addresses ----

RejectReason CustodyCommands::AddDepositAddress(std::span<const std::byte> command) {
  auto codec = Decode<sbe::AddDepositAddress>(command);
  const auto address = ReadAddress(codec);
  if (!address || address->address.view().empty()) {
    return RejectReason::INVALID_ADDRESS;
  }
  if (FindPool(address->network) == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  CustodyTables& custody = *state_.custody;
  if (custody.FindAddress(*address, state_.rules()) == nullptr) {
    // address_numbers has twice the capacity, and at most two rows for each address.
    if (!HasRoom(custody.deposit_addresses)) {
      return RejectReason::EXCHANGE_FULL;
    }
    custody.SupplyAddress(*address, state_.rules());
  }
  WriteAddressReport(events_, custody.OwnerOf(*address, state_.rules()), *address);
  return RejectReason::NONE;
}

RejectReason CustodyCommands::AssignDepositAddress(std::span<const std::byte> command) {
  const NetworkName network = Decode<sbe::AssignDepositAddress>(command).getNetworkAsStringView();
  const std::uint64_t account = current_.context.account;
  if (const RejectReason reason = CheckSender(true); reason != RejectReason::NONE) {
    return reason;
  }
  const AddressPool* const pool = FindPool(network);
  if (pool == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  CustodyTables& custody = *state_.custody;
  const std::uint64_t* const known = custody.address_numbers.Find(NetworkKey(account, network));
  const std::uint64_t number = known != nullptr ? *known : pool->assigned + 1;
  if (number > pool->supplied) {
    return RejectReason::NO_UNUSED_ADDRESS;
  }

  const PaymentAddress address =
      custody.deposit_addresses.Find(NetworkKey(number, network))->address;
  if (known == nullptr) {
    if (state_.accounts.Find(account) == kNoAccount && !MayAddAccount(state_, false)) {
      return RejectReason::EXCHANGE_FULL;
    }
    const std::uint32_t owner = current_.context.main_account;
    if (!HasShareOfAddresses(state_, state_.accounts.Find(account), owner, network, *pool)) {
      return RejectReason::NO_UNUSED_ADDRESS;
    }
    state_.customers.SetOwner(EnsureRow(account), state_.Has(FairLimit::kSubAccounts) ? owner : 0);
    custody.pools.Put(NetworkKey(0, network), {pool->supplied, number});
    custody.deposit_addresses.Put(NetworkKey(number, network), {address, account});
    custody.address_numbers.Put(NetworkKey(account, network), number);
    if (state_.clock.now_ns < custody.address_lease.until_ns) {
      custody.address_lease.assigned_position = state_.clock.log_position;
      PublishTimeline(state_);
    }
  }
  WriteAddressReport(events_, account, address);
  return RejectReason::NONE;
}

RejectReason CustodyCommands::ChangeDepositAddress(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ChangeDepositAddress>(command);
  const std::uint64_t account = codec.targetAccount();
  const auto address = ReadAddress(codec);
  if (const RejectReason reason = account == 0 ? RejectReason::NONE : CheckTarget(account);
      reason != RejectReason::NONE) {
    return reason;
  }
  if (!address || address->address.view().empty()) {
    return RejectReason::INVALID_ADDRESS;
  }
  if (FindPool(address->network) == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  CustodyTables& custody = *state_.custody;
  const bool is_known = custody.FindAddress(*address, state_.rules()) != nullptr;
  const std::uint64_t owner = custody.OwnerOf(*address, state_.rules());
  if (account == 0) {
    if (!is_known) {
      return RejectReason::UNKNOWN_ADDRESS;
    }
    custody.RetireAddress(*address);
  } else if (owner != account) {  // a late repeat must not bring back a replaced address
    if (owner != 0 || custody.IsContested(*address, state_.rules())) {
      return RejectReason::ADDRESS_TAKEN;
    }
    if (!is_known && !HasRoom(custody.deposit_addresses)) {
      return RejectReason::EXCHANGE_FULL;
    }
    if (!is_known) {
      custody.SupplyAddress(*address, state_.rules());
    }
    EnsureRow(account);
    custody.GiveAddress(*address, account);
  }
  WriteAddressReport(events_, account == 0 ? owner : account, *address);
  return RejectReason::NONE;
}

RejectReason CustodyCommands::ListWithdrawalAddress(std::span<const std::byte> command) {
  auto codec = Decode<sbe::ListWithdrawalAddress>(command);
  const std::uint64_t account = codec.targetAccount();
  const auto address = ReadAddress(codec);
  if (const RejectReason reason = CheckTarget(account); reason != RejectReason::NONE) {
    return reason;
  }
  if (!address || address->address.view().empty()) {
    return RejectReason::INVALID_ADDRESS;
  }
  if (FindPool(address->network) == nullptr) {
    return RejectReason::UNKNOWN_NETWORK;
  }
  auto& allowlists = state_.custody->allowlists;
  std::uint32_t place = state_.custody->PlaceOf(account, *address, state_.rules());
  if (codec.isRemoval() != 0) {
    if (place == kMaxListedAddresses) {
      return RejectReason::UNKNOWN_ADDRESS;
    }
    // Older rules have let an account list several spellings.
    while (place != kMaxListedAddresses) {
      allowlists.Erase({account, place});
      place = state_.custody->PlaceOf(account, *address, state_.rules());
    }
    WriteAddressReport(events_, account, *address);
    return RejectReason::NONE;
  }
  if (place == kMaxListedAddresses) {
    // Otherwise a thief's delay would run out during the freeze.
    if (account == current_.context.account &&
        CheckSender(false) == RejectReason::ACCOUNT_DISABLED) {
      return RejectReason::ACCOUNT_DISABLED;
    }
    place = 0;
    while (allowlists.Find({account, place}) != nullptr) {
      ++place;
    }
    if (place == kMaxListedAddresses) {
      return RejectReason::TOO_MANY_ADDRESSES;
    }
    const AccountSlot slot = state_.accounts.Find(account);
    const bool has_room = account != current_.context.account
                              ? HasRoom(allowlists)  // an operator's action
                              : (slot != kNoAccount || MayAddAccount(state_, false)) &&
                                    HasShareOfPlaces(state_, slot, FairLimit::kAllowlists,
                                                     allowlists, kMaxListedAddresses);
    if (!has_room) {
      return RejectReason::EXCHANGE_FULL;
    }
    EnsureRow(account);
    allowlists.Put({account, place}, {*address, state_.clock.now_ns});
  }
  WriteAddressReport(events_, account, *address, allowlists.Find({account, place})->listed_ns);
  return RejectReason::NONE;
}

// ---- payments ----

RejectReason CustodyCommands::InternalTransfer(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::InternalTransfer>(command);
  const std::uint64_t from = current_.context.account;
  const std::uint64_t to = codec.targetAccount();
  const std::int64_t amount = codec.amount();
  // The header names the recipient's owner. The sender's requests must count for its own too.
  if (state_.Has(FairLimit::kSubAccounts) && codec.owner() <= kLastRegisteredAccount) {
    state_.customers.SetOwner(state_.accounts.Find(from),
                              static_cast<std::uint32_t>(codec.owner()));
  }
  if (const RejectReason reason = CheckSender(false); reason != RejectReason::NONE) {
    return reason;
  }
  if (const RejectReason reason = CheckTarget(to); reason != RejectReason::NONE) {
    return reason;
  }
  for (const AccountSlot party : {state_.accounts.Find(to), state_.accounts.Find(codec.owner())}) {
    if (party != kNoAccount && !state_.accounts[party].IsActive()) {
      return RejectReason::ACCOUNT_DISABLED;
    }
  }
  if (from == to || codec.owner() == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t asset = state_.assets.Find(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (amount <= 0 || amount > limits::kMaxAmount) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (const RejectReason reason = CheckFunds(asset, amount); reason != RejectReason::NONE) {
    return reason;
  }

  if (state_.accounts.Find(to) == kNoAccount && !MayAddAccount(state_, true)) {
    return RejectReason::EXCHANGE_FULL;
  }
  const std::uint64_t id = ++state_.OpenCustody().last_payment_id;
  const auto book = [&](std::uint64_t account, std::int64_t change, std::uint64_t other) {
    reporter_.ChangeBalance({.reason = sbe::LedgerReason::SUB_ACCOUNT_TRANSFER,
                             .account = EnsureRow(account),
                             .asset = asset,
                             .amount = change,
                             .reference = id,
                             .counter_account = other});
  };
  book(from, -amount, to);
  book(to, amount, from);
  return Respond({.id = id,
                  .account = from,
                  .owner = codec.owner(),
                  .counterparty = to,
                  .amount = amount,
                  .created_ns = state_.clock.now_ns,
                  .asset = codec.asset(),
                  .kind = sbe::PaymentKind::INTERNAL,
                  .state = sbe::PaymentState::CONFIRMED});
}

}  // namespace lockstep
