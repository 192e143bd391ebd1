#include "engine/custody/custody_tables.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>

#include "base/time_units.h"
#include "engine/memory/hash.h"

namespace lockstep {
namespace {

// Set in the last payment id of a snapshot that has the queues of expiring payments.
constexpr std::uint64_t kHasExpiryQueue = std::uint64_t{1} << 63U;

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

std::uint64_t ContentOf(const Payment& payment) {
  const auto gross = static_cast<std::uint64_t>(payment.amount + payment.fee);
  return MixWords<sizeof(PaymentAddress)>(Mix(payment.account, payment.asset, gross),
                                          &payment.address);
}

CustodyTables::CustodyTables(const EngineLimits& engine_limits)
    : arena_(BytesOfTables<decltype(terms), decltype(pools), decltype(deposit_addresses),
                           decltype(address_numbers), decltype(allowlists), decltype(usage),
                           decltype(withdrawals), decltype(receipts), decltype(expiring_)>(
                 engine_limits.max_accounts),
             false),
      terms(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      pools(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      deposit_addresses(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      address_numbers(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      allowlists(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      usage(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      withdrawals(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      receipts(arena_, engine_limits.max_accounts, engine_limits.hash_seed),
      expiring_(arena_, engine_limits.max_accounts, engine_limits.hash_seed) {}

std::uint32_t CustodyTables::PlaceOf(std::uint64_t account, const PaymentAddress& address) const {
  for (std::uint32_t place = 0; place < kMaxListedAddresses; ++place) {
    const ListedAddress* const listed = allowlists.Find({account, place});
    if (listed != nullptr && listed->address == address) {
      return place;
    }
  }
  return kMaxListedAddresses;
}

std::int64_t CustodyTables::HeldIn(std::uint32_t asset_id) const {
  std::int64_t held = 0;
  for (const auto& [key, withdrawal] : withdrawals.rows()) {
    held += withdrawal.asset == asset_id ? withdrawal.amount + withdrawal.fee : 0;
  }
  return held;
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

std::uint32_t CustodyTables::NeededAccounts() const {
  std::uint32_t needed = 0;
  ForEachTable(*this,
               [&](const auto& table) { needed = std::max(needed, table.NeededAccounts()); });
  return needed;
}

std::uint64_t CustodyTables::Digest() const {
  std::uint64_t digest = last_payment_id;
  ForEachTable(*this, [&](const auto& table) { digest = Mix(digest, table.digest()); });
  return HasQueues() ? MixWords<sizeof(expiry_)>(Mix(digest, expiring_.digest()), &expiry_)
                     : digest;
}

bool CustodyTables::Write(SnapshotWriter& writer) const {
  const std::uint64_t first_word = last_payment_id | (HasQueues() ? kHasExpiryQueue : 0);
  bool is_written = writer.Write(std::as_bytes(std::span(&first_word, 1)));
  ForEachTable(*this, [&](const auto& table) { is_written = is_written && table.Write(writer); });
  return is_written && (!HasQueues() || (writer.Write(std::as_bytes(std::span(&expiry_, 1))) &&
                                         expiring_.Write(writer)));
}

Status CustodyTables::Read(SnapshotReader& reader, std::uint32_t max_accounts) {
  Status status = reader.Read(std::as_writable_bytes(std::span(&last_payment_id, 1)));
  ForEachTable(*this, [&](auto& table) {
    if (status.ok()) {
      status = table.Read(reader, max_accounts);
    }
  });
  if (!status.ok() || (last_payment_id & kHasExpiryQueue) == 0) {
    return status;
  }
  last_payment_id &= ~kHasExpiryQueue;
  LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&expiry_, 1))));
  return expiring_.Read(reader, max_accounts);
}

}  // namespace lockstep
