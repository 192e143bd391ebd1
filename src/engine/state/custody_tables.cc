#include "engine/state/custody_tables.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"
#include "protocol/custody.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// Set in the last payment id of a snapshot that has the queues of expiring payments.
constexpr std::uint64_t kHasExpiryQueue = std::uint64_t{1} << 63U;
// Likewise, if the snapshot ends with the tables of ForEachNetworkTable.
constexpr std::uint64_t kHasNetworkTables = std::uint64_t{1} << 62U;
// Likewise, if an AddressLease follows all tables.
constexpr std::uint64_t kHasAddressLease = std::uint64_t{1} << 61U;
// Set in the number of a contested address, under its AddressKey.
constexpr std::uint64_t kContested = std::uint64_t{1} << 63U;

// Visits the tables in the order of a snapshot.
void ForEachTable(auto& tables, const auto& visit) {
  visit(tables.terms);
  visit(tables.pools);
  visit(tables.deposit_addresses);
  visit(tables.address_numbers);
  visit(tables.allowlists);
  visit(tables.usage);
  visit(tables.withdrawals);
  visit(tables.receipts);
}

void ForEachNetworkTable(auto& tables, const auto& visit) {
  visit(tables.asset_rules);
  visit(tables.address_rules);
  visit(tables.held_deposits);
  visit(tables.uncredited);
  visit(tables.shortfalls);
}

using TableOfSums = KeyedTable<std::int64_t, 1>;

std::int64_t SumAt(const TableOfSums& table, const TableKey& key) {
  const std::int64_t* const sum = table.Find(key);
  return sum == nullptr ? 0 : *sum;
}

// A sum of 0 has no row.
void AddToSum(TableOfSums& table, const TableKey& key, std::int64_t change) {
  if (const std::int64_t sum = SumAt(table, key) + change; sum != 0) {
    table.Put(key, sum);
  } else if (change != 0) {
    table.Erase(key);
  }
}

template <class... Tables>
std::size_t BytesOfTables(std::uint32_t max_accounts) {
  return (Tables::ArenaBytes(max_accounts) + ...);
}

// The second word is odd, which sets the key apart from every OutcomeKey.
template <class Text>
TableKey HashedKey(std::uint64_t scope, const Text& text) {
  return {scope, MixWords<sizeof(text)>(1, &text) | 1U, MixWords<sizeof(text)>(2, &text)};
}

}  // namespace

TableKey NetworkKey(std::uint64_t scope, const NetworkName& network) {
  TableKey key{scope};
  std::memcpy(&key[1], network.bytes.data(), network.bytes.size());
  return key;
}

TableKey AddressKey(const PaymentAddress& address) { return HashedKey(0, address); }

TableKey PaymentIdKey(std::uint64_t scope, std::string_view id) {
  return HashedKey(scope, FixedText<(kMaxExternalIdBytes + 7) / 8 * 8>(id));
}

PaymentAddress ComparedAddress(const PaymentAddress& address, std::uint32_t rules) {
  return rules >= kRulesOfNetworks ? CanonicalAddress(address) : address;
}

std::uint64_t ContentOf(const Payment& payment, const PaymentAddress& spelling) {
  const auto gross = static_cast<std::uint64_t>(payment.amount + payment.fee);
  return MixWords<sizeof(PaymentAddress)>(Mix(payment.account, payment.asset, gross), &spelling);
}

CustodyTables::CustodyTables(const EngineLimits& engine_limits)
    : arena_(BytesOfTables<decltype(terms), decltype(pools), decltype(deposit_addresses),
                           decltype(address_numbers), decltype(allowlists), decltype(usage),
                           decltype(withdrawals), decltype(receipts), decltype(asset_rules),
                           decltype(address_rules), decltype(held_deposits), decltype(uncredited),
                           decltype(shortfalls), decltype(expiring_), decltype(withdrawing_),
                           decltype(debtors_)>(engine_limits.max_accounts),
             false),
      terms(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      pools(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      deposit_addresses(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      address_numbers(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      allowlists(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      usage(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      withdrawals(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      receipts(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      asset_rules(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      address_rules(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      held_deposits(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      uncredited(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      shortfalls(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      expiring_(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      withdrawing_(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      debtors_(arena_, engine_limits.max_accounts, engine_limits.hash_seed) {}

std::uint32_t CustodyTables::PlaceOf(std::uint64_t account, const PaymentAddress& address,
                                     std::uint32_t rules) const {
  const PaymentAddress wanted = ComparedAddress(address, rules);
  for (std::uint32_t place = 0; place < kMaxListedAddresses; ++place) {
    const ListedAddress* const listed = allowlists.Find({account, place});
    if (listed != nullptr && ComparedAddress(listed->address, rules) == wanted) {
      return place;
    }
  }
  return kMaxListedAddresses;
}

NetworkRules CustodyTables::RulesOf(std::uint32_t asset_id, const NetworkName& network) const {
  const auto* const funds = asset_rules.Find(NetworkKey(asset_id, network));
  const auto* const addresses = address_rules.Find(NetworkKey(0, network));
  return {funds != nullptr ? *funds : NetworkRules::OfAsset{.asset = asset_id, .network = network},
          addresses != nullptr ? *addresses : NetworkRules::OfAddresses{}};
}

// ---- deposit addresses ----

namespace {

// A held address has no account, so `address_numbers` has room for its time under this key. A
// network's name is ASCII, so the key differs from every NetworkKey.
TableKey HoldKeyOf(const TableKey& row) { return {row[0], ~row[1], ~row[2]}; }

}  // namespace

const DepositAddress* CustodyTables::FindAddress(const PaymentAddress& address,
                                                 std::uint32_t rules) const {
  const std::uint64_t* const number =
      address_numbers.Find(AddressKey(ComparedAddress(address, rules)));
  return number == nullptr
             ? nullptr
             : deposit_addresses.Find(NetworkKey(*number & ~kContested, address.network));
}

bool CustodyTables::IsContested(const PaymentAddress& address, std::uint32_t rules) const {
  const std::uint64_t* const number =
      address_numbers.Find(AddressKey(ComparedAddress(address, rules)));
  return number != nullptr && (*number & kContested) != 0;
}

std::uint64_t CustodyTables::OwnerOf(const PaymentAddress& address, std::uint32_t rules) const {
  const DepositAddress* const known = FindAddress(address, rules);
  return known == nullptr || IsContested(address, rules) ? 0 : known->account;
}

void CustodyTables::SupplyAddress(const PaymentAddress& address, std::uint32_t rules) {
  AddressPool pool = *pools.Find(NetworkKey(0, address.network));
  const std::uint64_t number = ++pool.supplied;
  pools.Put(NetworkKey(0, address.network), pool);
  deposit_addresses.Put(NetworkKey(number, address.network), {address, 0});
  address_numbers.Put(AddressKey(ComparedAddress(address, rules)), number);
}

// The address changes places with the oldest unused one, so that the pool has no gaps.
std::uint64_t CustodyTables::TakeFromPool(std::uint64_t number, const NetworkName& network) {
  AddressPool pool = *pools.Find(NetworkKey(0, network));
  if (number <= pool.assigned) {
    EndHold(NetworkKey(number, network));
    return number;
  }
  const std::uint64_t oldest = ++pool.assigned;
  pools.Put(NetworkKey(0, network), pool);
  if (oldest != number) {
    const DepositAddress taken = *deposit_addresses.Find(NetworkKey(number, network));
    const DepositAddress moved = *deposit_addresses.Find(NetworkKey(oldest, network));
    deposit_addresses.Put(NetworkKey(oldest, network), taken);
    deposit_addresses.Put(NetworkKey(number, network), moved);
    address_numbers.Put(AddressKey(CanonicalAddress(moved.address)), number);
  }
  return oldest;
}

void CustodyTables::GiveAddress(const PaymentAddress& address, std::uint64_t account) {
  const TableKey key = AddressKey(CanonicalAddress(address));
  const std::uint64_t number = TakeFromPool(*address_numbers.Find(key), address.network);
  const TableKey row = NetworkKey(number, address.network);
  deposit_addresses.Put(row, {deposit_addresses.Find(row)->address, account});
  address_numbers.Put(key, number);
  address_numbers.Put(NetworkKey(account, address.network), number);
}

void CustodyTables::RetireAddress(const PaymentAddress& address) {
  if (IsContested(address, kRulesOfNetworks)) {
    return;
  }
  const TableKey key = AddressKey(CanonicalAddress(address));
  const std::uint64_t number = TakeFromPool(*address_numbers.Find(key), address.network);
  address_numbers.Put(key, number);
  const TableKey owner = NetworkKey(OwnerOf(address, kRulesOfNetworks), address.network);
  if (const std::uint64_t* const shown = address_numbers.Find(owner);
      shown != nullptr && *shown == number) {
    address_numbers.Erase(owner);
  }
}

void CustodyTables::EndHold(const TableKey& row) {
  if (address_numbers.Find(HoldKeyOf(row)) != nullptr) {
    address_numbers.Erase(HoldKeyOf(row));
  }
}

void CustodyTables::WithdrawUnusedAddresses(std::optional<std::int64_t> held_ns) {
  for (const auto [key, pool] : pools.rows()) {
    for (std::uint64_t number = 1; !held_ns && number <= pool.assigned; ++number) {
      EndHold({number, key[1], key[2]});
    }
    for (std::uint64_t number = pool.assigned + 1; held_ns && number <= pool.supplied; ++number) {
      address_numbers.Put(HoldKeyOf({number, key[1], key[2]}),
                          static_cast<std::uint64_t>(*held_ns));
    }
    pools.Put(key, {.supplied = pool.supplied, .assigned = pool.supplied});
  }
}

void CustodyTables::ReturnHeldAddresses(std::int64_t after_ns) {
  for (const auto& [key, pool] : pools.rows()) {
    for (std::uint64_t number = pool.assigned; number > 0; --number) {
      const TableKey row{number, key[1], key[2]};
      const std::uint64_t* const held_ns = address_numbers.Find(HoldKeyOf(row));
      const bool returns = held_ns != nullptr && std::cmp_greater(*held_ns, after_ns);
      EndHold(row);
      if (!returns) {
        continue;
      }
      if (number == pool.assigned) {
        pools.Put(key, {.supplied = pool.supplied, .assigned = number - 1});
      } else {  // a later address is in use, so this one needs a new number
        const PaymentAddress address = deposit_addresses.Find(row)->address;
        deposit_addresses.Erase(row);
        SupplyAddress(address, kRulesOfHeldAddresses);
      }
    }
  }
}

void CustodyTables::MergeSpellings() {
  for (const auto& row : deposit_addresses.rows()) {
    address_numbers.Erase(AddressKey(row.value.address));
  }
  for (const auto& [key, pool] : pools.rows()) {
    NetworkName network;
    std::memcpy(network.bytes.data(), &key[1], network.bytes.size());
    for (std::uint64_t number = 1; number <= pool.supplied; ++number) {
      MergeSpelling(number, network);
    }
  }
}

// Requires that exactly the lower numbers have their AddressKey.
void CustodyTables::MergeSpelling(std::uint64_t number, const NetworkName& network) {
  const DepositAddress row = *deposit_addresses.Find(NetworkKey(number, network));
  const TableKey key = AddressKey(CanonicalAddress(row.address));
  const DepositAddress* const first = FindAddress(row.address, kRulesOfNetworks);
  if (first == nullptr || (first->account == 0 && row.account != 0)) {
    address_numbers.Put(key, number);
  } else if (row.account == 0) {
    TakeFromPool(number, network);
  } else {
    // No report can tell whose deposit it is, so both accounts get a new address.
    for (const std::uint64_t account : {first->account, row.account}) {
      if (address_numbers.Find(NetworkKey(account, network)) != nullptr) {
        address_numbers.Erase(NetworkKey(account, network));
      }
    }
    address_numbers.Put(key, *address_numbers.Find(key) | kContested);
  }
}

// ---- funds outside the balances ----

void CustodyTables::AddWithdrawing(const Payment& withdrawal, int sign) {
  AddToSum(withdrawing_, {withdrawal.account, withdrawal.asset},
           sign * (withdrawal.amount + withdrawal.fee));
}

std::int64_t CustodyTables::WithdrawingOf(std::uint64_t account, std::uint32_t asset) const {
  return SumAt(withdrawing_, {account, asset});
}

CustodyBalance CustodyTables::UncreditedOf(std::uint32_t asset) const {
  const CustodyBalance* const totals = uncredited.Find({asset});
  return totals == nullptr ? CustodyBalance{} : *totals;
}

std::int64_t CustodyTables::ShortfallOf(std::uint64_t account, std::uint32_t asset) const {
  return SumAt(shortfalls, {account, asset});
}

void CustodyTables::SetShortfall(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  const std::int64_t before = ShortfallOf(account, asset);
  if (amount == before) {
    return;
  }
  CustodyBalance totals = UncreditedOf(asset);
  totals.shortfall += amount - before;
  uncredited.Put({asset}, totals);
  AddToSum(shortfalls, {account, asset}, amount - before);
  AddToSum(debtors_, {account}, (amount != 0 ? 1 : 0) - (before != 0 ? 1 : 0));
}

std::int64_t CustodyTables::HeldIn(std::uint32_t asset_id) const {
  std::int64_t held = 0;
  for (const auto& [key, withdrawal] : withdrawals.rows()) {
    held += withdrawal.asset == asset_id ? withdrawal.amount + withdrawal.fee : 0;
  }
  return held;
}

// ---- receipts ----

sbe::PaymentState::Value CustodyTables::StateOfDeposit(const TableKey& key) const {
  const Receipt* const receipt = receipts.Find(key);
  if (receipt == nullptr) {
    return sbe::PaymentState::NONE;
  }
  if ((receipt->result & kReversedDeposit) != 0) {
    return sbe::PaymentState::REVERSED;
  }
  return held_deposits.Find(key) != nullptr ? sbe::PaymentState::HELD
                                            : sbe::PaymentState::CONFIRMED;
}

void CustodyTables::LetExpire(ExpiringPayment payment, std::int64_t now_ns) {
  payment.finished_s = now_ns / kNsPerSecond;
  const QueueKind kind = payment.withdrawal == 0 ? kDeposits : kWithdrawals;
  expiring_.Put({expiry_.queues[kind].end++, kind}, payment);
}

void CustodyTables::NoteDeposit(bool is_dated, std::int64_t now_ns) {
  if (!is_dated) {
    expiry_.undated_ns = now_ns;
  } else if (now_ns - expiry_.undated_ns > kNsPerDay) {
    expiry_.undated_ns = 0;
  }
}

void CustodyTables::ExpireReceipts(std::uint32_t accounts, std::int64_t now_ns) {
  if (expiry_.undated_ns == 0) {
    ExpireOldest(kDeposits, accounts, now_ns);
  }
  ExpireOldest(kWithdrawals, accounts, now_ns);
}

void CustodyTables::ExpireOldest(QueueKind kind, std::uint32_t accounts, std::int64_t now_ns) {
  constexpr std::int64_t kMinAgeNs = 30 * kNsPerDay;
  constexpr int kMaxPayments = 4;  // frees more receipts than a command adds
  for (int i = 0; i < kMaxPayments; ++i) {
    const TableKey place{expiry_.queues[kind].first, kind};
    const ExpiringPayment* const oldest = expiring_.Find(place);
    if (oldest == nullptr || now_ns - oldest->finished_s * kNsPerSecond < kMinAgeNs ||
        2 * receipts.rows().size() <= decltype(receipts)::CapacityFor(accounts)) {
      return;
    }
    for (const TableKey& key : {oldest->id_key, OutcomeKey(oldest->withdrawal)}) {
      if (receipts.Find(key) != nullptr) {
        receipts.Erase(key);
      }
    }
    if (kind == kDeposits) {
      // The latest arrival that the deposit could state, so a repeat need not state the same one.
      expiry_.horizon_s = static_cast<std::uint64_t>(oldest->finished_s + kNsPerDay / kNsPerSecond);
    }
    expiry_.withdrawal = std::max(expiry_.withdrawal, oldest->withdrawal);
    expiring_.Erase(place);
    ++expiry_.queues[kind].first;
  }
}

// ---- digest and snapshot ----

std::uint32_t CustodyTables::NeededAccounts() const {
  std::uint32_t needed = 0;
  const auto add = [&](const auto& table) { needed = std::max(needed, table.NeededAccounts()); };
  ForEachTable(*this, add);
  ForEachNetworkTable(*this, add);
  return needed;
}

std::uint64_t CustodyTables::Digest() const {
  std::uint64_t digest = last_payment_id;
  const auto add = [&](const auto& table) { digest = Mix(digest, table.digest()); };
  ForEachTable(*this, add);
  if (HasNetworkTables()) {
    ForEachNetworkTable(*this, add);
  }
  if (address_lease.claimant != 0) {
    digest = MixWords<sizeof(address_lease)>(digest, &address_lease);
  }
  return HasQueues() ? MixWords<sizeof(expiry_)>(Mix(digest, expiring_.digest()), &expiry_)
                     : digest;
}

bool CustodyTables::Write(SnapshotWriter& writer) const {
  const std::uint64_t first_word = last_payment_id | (HasQueues() ? kHasExpiryQueue : 0) |
                                   (HasNetworkTables() ? kHasNetworkTables : 0) |
                                   (address_lease.claimant != 0 ? kHasAddressLease : 0);
  bool is_written = writer.Write(std::as_bytes(std::span(&first_word, 1)));
  const auto write = [&](const auto& table) { is_written = is_written && table.Write(writer); };
  ForEachTable(*this, write);
  if (HasQueues()) {
    is_written = is_written && writer.Write(std::as_bytes(std::span(&expiry_, 1)));
    write(expiring_);
  }
  if (HasNetworkTables()) {
    ForEachNetworkTable(*this, write);
  }
  return is_written &&
         (address_lease.claimant == 0 || writer.Write(std::as_bytes(std::span(&address_lease, 1))));
}

Status CustodyTables::Read(SnapshotReader& reader, std::uint32_t max_accounts) {
  std::uint64_t first_word = 0;
  Status status = reader.Read(std::as_writable_bytes(std::span(&first_word, 1)));
  last_payment_id = first_word & ~(kHasExpiryQueue | kHasNetworkTables | kHasAddressLease);
  const auto read = [&](auto& table) {
    if (status.ok()) {
      status = table.Read(reader, max_accounts);
    }
  };
  ForEachTable(*this, read);
  if (status.ok() && (first_word & kHasExpiryQueue) != 0) {
    status = reader.Read(std::as_writable_bytes(std::span(&expiry_, 1)));
    read(expiring_);
  }
  if ((first_word & kHasNetworkTables) != 0) {
    ForEachNetworkTable(*this, read);
  }
  if (status.ok() && (first_word & kHasAddressLease) != 0) {
    status = reader.Read(std::as_writable_bytes(std::span(&address_lease, 1)));
  }
  LOCKSTEP_RETURN_IF_ERROR(status);
  for (const auto& row : withdrawals.rows()) {
    const Payment& withdrawal = row.value;
    if (withdrawal.amount < 0 || withdrawal.fee < 0 ||
        withdrawal.amount > limits::kMaxAmount - withdrawal.fee ||
        WithdrawingOf(withdrawal.account, withdrawal.asset) > limits::kMaxAmount) {
      return {StatusCode::kCorruption, "engine snapshot: a withdrawal's amount is out of range"};
    }
    AddWithdrawing(withdrawal, 1);
  }
  for (const auto& row : shortfalls.rows()) {
    AddToSum(debtors_, {row.key[0]}, 1);
  }
  return Status::Ok();
}

}  // namespace lockstep
