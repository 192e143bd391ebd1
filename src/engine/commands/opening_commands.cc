#include "engine/commands/opening_commands.h"

#include <algorithm>

#include "base/limits.h"
#include "base/time_units.h"
#include "engine/commands/second_operator.h"
#include "engine/memory/hash.h"
#include "lockstep_sbe/ApproveOpening.h"
#include "lockstep_sbe/CreditOpening.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/SetDepositCutoff.h"

namespace lockstep {
namespace {

// A customer's own receipts begin with the account id, so these scopes lie above all ids in use.
constexpr std::uint64_t kOpeningScope = UINT64_MAX;
constexpr std::uint64_t kOpeningPlanScope = UINT64_MAX - 1;
// A page ends at either limit.
constexpr std::uint32_t kOpeningRowsPerPage = 1'000;
constexpr std::uint32_t kExaminedRowsPerPage = 16'384;

template <class Codec>
TableKey OpeningPlanKey(const Codec& codec) {
  return {kOpeningPlanScope, codec.planHigh(), codec.planLow()};
}

std::uint64_t HashOfImportName(const NetworkName& name) { return MixWords<sizeof(name)>(0, &name); }

// `write(row)` returns whether it has written an event.
QuerySummary WriteOpeningPage(const auto& table, std::uint64_t skip, const auto& write) {
  QuerySummary summary;
  const auto rows = table.rows();
  for (std::uint32_t written = 0;
       skip < rows.size() && written < kOpeningRowsPerPage && summary.rows < kExaminedRowsPerPage;
       ++skip, ++summary.rows) {
    written += write(rows[skip]) ? 1U : 0U;
  }
  summary.more = skip < rows.size();
  return summary;
}

}  // namespace

void OpeningCommands::Report(sbe::OpeningFact::Value fact, std::int64_t amount,
                             std::uint32_t asset_id, std::uint64_t account) const {
  auto event = events_.Begin<sbe::OpeningReport>(current_.context.account, 0, 0);
  events_.FillReply(event, 0, true);
  event.targetAccount(account).amount(amount).asset(asset_id).fact(fact).reserved8(0).reserved16(0);
  events_.Commit(event);
}

RejectReason OpeningCommands::Approve(std::span<const std::byte> command) {
  const TableKey plan = OpeningPlanKey(Decode<sbe::ApproveOpening>(command));
  if (state_.custody == nullptr || state_.custody->receipts.Find(plan) == nullptr) {
    if (state_.custody != nullptr && !HasRoom(state_.custody->receipts)) {
      return RejectReason::EXCHANGE_FULL;
    }
    if (const RejectReason reason = AdmitOperatorAction(state_, command, 0, 1);
        reason != RejectReason::NONE) {
      return reason;
    }
    state_.OpenCustody().receipts.Put(plan, {});
  }
  Report(sbe::OpeningFact::APPROVED);
  return RejectReason::NONE;
}

RejectReason OpeningCommands::Credit(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CreditOpening>(command);
  const NetworkName name = codec.getNameAsStringView();
  const std::uint64_t account = codec.targetAccount();
  const std::int64_t amount = codec.amount();
  if (name.view().empty() || !IsPaymentText(name.view(), sizeof(name))) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (state_.custody == nullptr ||
      state_.custody->receipts.Find(OpeningPlanKey(codec)) == nullptr) {
    return RejectReason::NEEDS_OTHER_APPROVER;
  }
  auto& receipts = state_.custody->receipts;
  const TableKey key{kOpeningScope, account, codec.asset()};
  const Receipt receipt{static_cast<std::uint64_t>(amount), HashOfImportName(name)};
  if (const Receipt* const known = receipts.Find(key)) {
    if (known->result != receipt.result || known->content != receipt.content) {
      return RejectReason::PAYMENT_ID_REUSED;
    }
    Report(sbe::OpeningFact::CREDITED_BEFORE, amount, codec.asset(), account);
    return RejectReason::NONE;
  }
  if (const RejectReason reason = CheckTarget(account); reason != RejectReason::NONE) {
    return reason;
  }
  const std::uint32_t asset = state_.assets.Find(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (amount <= 0 || amount > limits::kMaxAmount - state_.ledger.Totals(asset).net_deposits) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (!HasRoom(receipts)) {
    return RejectReason::EXCHANGE_FULL;
  }

  receipts.Put(key, receipt);
  state_.ledger.AddDeposit(asset, amount);
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::OPENING,
                           .account = EnsureRow(account),
                           .counter_book = sbe::LedgerBook::CUSTODY,
                           .asset = asset,
                           .amount = amount,
                           .note = name.view()});
  Report(sbe::OpeningFact::CREDITED, amount, codec.asset(), account);
  return RejectReason::NONE;
}

RejectReason OpeningCommands::SetCutoff(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetDepositCutoff>(command);
  const std::uint64_t account = codec.targetAccount();
  const std::int64_t cutoff_s = codec.arrivalSeconds();
  // A block's time may be ahead of the clock.
  if (cutoff_s * kNsPerSecond - kNsPerDay > state_.clock.now_ns) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (const RejectReason reason = CheckTarget(account); reason != RejectReason::NONE) {
    return reason;
  }
  const TableKey key = DepositCutoffKey(account);
  if (state_.custody != nullptr && state_.custody->receipts.Find(key) == nullptr &&
      !HasRoom(state_.custody->receipts)) {
    return RejectReason::EXCHANGE_FULL;
  }

  state_.OpenCustody().receipts.Put(key, {static_cast<std::uint64_t>(cutoff_s), 0});
  Report(sbe::OpeningFact::CUTOFF, cutoff_s, 0, account);
  return RejectReason::NONE;
}

void OpeningCommands::ReportRoom() const {
  using Fact = sbe::OpeningFact;
  const auto report = [this](Fact::Value fact, std::size_t capacity, std::size_t used) {
    Report(fact, static_cast<std::int64_t>(capacity - std::min(used, capacity)));
  };
  const std::uint32_t accounts = state_.Capacity(Pool::kAccounts);
  const CustodyTables* const custody = state_.custody == nullptr ? nullptr : &*state_.custody;
  report(Fact::ACCOUNT_ROOM, accounts, state_.accounts.count());
  report(Fact::RECEIPT_ROOM, decltype(CustodyTables::receipts)::CapacityFor(accounts),
         custody == nullptr ? 0 : custody->receipts.rows().size());
  report(Fact::ADDRESS_ROOM, decltype(CustodyTables::deposit_addresses)::CapacityFor(accounts),
         custody == nullptr ? 0 : custody->deposit_addresses.rows().size());
  report(Fact::ASSET_ROOM, state_.Capacity(Pool::kAssets), state_.assets.count());
  report(Fact::SYMBOL_ROOM, state_.Capacity(Pool::kSymbols), state_.symbols.count());
  for (const std::uint32_t asset : state_.assets.slots()) {
    Report(Fact::DEPOSIT_ROOM, limits::kMaxAmount - state_.ledger.Totals(asset).net_deposits,
           state_.assets[asset].id);
  }
}

QuerySummary OpeningCommands::Query(QueryKind kind, std::string_view name,
                                    std::uint64_t skip) const {
  if (kind == QueryKind::kOpeningRoom) {
    ReportRoom();
    return {};
  }
  if (state_.custody == nullptr || name.size() > sizeof(NetworkName)) {
    return {};
  }
  if (kind == QueryKind::kDepositAddresses) {
    return WriteOpeningPage(state_.custody->deposit_addresses, skip, [this](const auto& row) {
      WriteAddressReport(events_, row.value.account, row.value.address);
      return true;
    });
  }
  const std::uint64_t content = HashOfImportName(name);
  return WriteOpeningPage(state_.custody->receipts, skip, [&](const auto& row) {
    if (row.key[0] != kOpeningScope || (!name.empty() && row.value.content != content)) {
      return false;
    }
    Report(sbe::OpeningFact::CREDITED_BEFORE, static_cast<std::int64_t>(row.value.result),
           static_cast<std::uint32_t>(row.key[2]), row.key[1]);
    return true;
  });
}

}  // namespace lockstep
