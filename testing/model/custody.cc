// docs/reference/matching.md §20: terms, addresses and queries.
#include "testing/model/custody.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "protocol/commands.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

void Custody::Dispatch(std::span<const std::byte> command) {
  if (const Reason reason = Execute(command); reason != NONE) {
    engine_.Reject(reason);
  }
}

Reason Custody::Execute(Command command) {
  switch (engine_.context_.template_id) {
    case sbe::SetCustodyTerms::SBE_TEMPLATE_ID:
      return SetTerms(command);
    case sbe::AddDepositAddress::SBE_TEMPLATE_ID:
      return AddAddress(command);
    case sbe::AssignDepositAddress::SBE_TEMPLATE_ID:
      return AssignAddress(command);
    case sbe::ListWithdrawalAddress::SBE_TEMPLATE_ID:
      return ListAddress(command);
    case sbe::CreditDeposit::SBE_TEMPLATE_ID:
    case sbe::CreditExactDeposit::SBE_TEMPLATE_ID:
      return Credit(command);
    case sbe::ApproveDeposit::SBE_TEMPLATE_ID:
      return ApproveDeposit(command);
    case sbe::ReverseDeposit::SBE_TEMPLATE_ID:
      return Reverse(command);
    case sbe::SetNetworkRules::SBE_TEMPLATE_ID:
      return SetRules(command);
    case sbe::ChangeDepositAddress::SBE_TEMPLATE_ID:
      return ChangeAddress(command);
    case sbe::RequestWithdrawal::SBE_TEMPLATE_ID:
      return Request(command);
    case sbe::AdvanceWithdrawal::SBE_TEMPLATE_ID:
      return Advance(command);
    case sbe::InternalTransfer::SBE_TEMPLATE_ID:
      return TransferInternally(command);
    case sbe::CollectFunds::SBE_TEMPLATE_ID:
      return Collect(command);
    case sbe::ApproveAction::SBE_TEMPLATE_ID:
      return ApproveAction(command);
    case sbe::ApproveOpening::SBE_TEMPLATE_ID:
      return ApproveOpening(command);
    case sbe::CreditOpening::SBE_TEMPLATE_ID:
      return CreditOpening(command);
    case sbe::SetDepositCutoff::SBE_TEMPLATE_ID:
      return SetCutoff(command);
    default:
      return ClosePositions();
  }
}

// ---- shared checks ----

bool Custody::IsText(const std::string& text, std::size_t max_bytes) {
  return text.size() <= max_bytes && text.find_first_of("\"'`\\,;<>") == std::string::npos &&
         std::ranges::all_of(text, [](unsigned char c) { return c >= 33 && c <= 126; });
}

bool Custody::IsDisabled(std::uint64_t account) const {
  return engine_.accounts_.contains(account) &&
         engine_.accounts_.at(account).status == sbe::AccountStatus::DISABLED;
}

Reason Custody::CheckSender(bool needs_row) const {
  const std::uint64_t account = engine_.context_.account;
  if (engine_.LacksRow(account, engine_.context_.is_sender_registered)) {
    return needs_row && engine_.accounts_.size() >= PoolOfAccounts() ? EXCHANGE_FULL : NONE;
  }
  if (!engine_.accounts_.contains(account)) {
    return UNKNOWN_ACCOUNT;
  }
  return IsDisabled(account) ? ACCOUNT_DISABLED : NONE;
}

Reason Custody::CheckTarget(std::uint64_t account) const {
  if (engine_.LacksRow(account, engine_.context_.is_target_registered)) {
    return engine_.accounts_.size() >= PoolOfAccounts() ? EXCHANGE_FULL : NONE;
  }
  return engine_.accounts_.contains(account) ? NONE : UNKNOWN_ACCOUNT;
}

void Custody::EnsureRow(std::uint64_t account) {
  if (!engine_.accounts_.contains(account)) {
    engine_.AddAccount(account);
  }
}

Custody::Rows Custody::CountRows() const {
  Rows rows;
  for (const auto& [account, allowlist] : state_.allowlists) {
    for (const auto& listed : allowlist) {
      rows.listed += listed ? 1U : 0U;
    }
  }
  std::set<std::pair<std::uint64_t, std::uint32_t>> totals;
  for (const Payment& payment : state_.payments) {
    rows.receipts +=
        payment.kind == sbe::PaymentKind::INTERNAL || state_.expired.contains(payment.id) ? 0U : 1U;
    rows.receipts += payment.client_id.view().empty() || !state_.KnowsIdOf(payment) ? 0U : 1U;
    if (payment.kind == sbe::PaymentKind::WITHDRAWAL) {
      totals.insert({payment.account, payment.asset});
    }
  }
  rows.totals = totals.size() + state_.moved_alone.size();
  for (const auto& [place, proposal] : state_.proposals) {
    rows.receipts += proposal.high == 0 ? 1 : 2;
  }
  rows.receipts += state_.opening_plans.size() + state_.openings.size() + state_.cutoffs.size();
  return rows;
}

std::size_t Custody::NeededAccounts() const {
  const Rows rows = CountRows();
  return std::max({state_.terms.size(), state_.open.size(), state_.rules.size(), state_.held.size(),
                   state_.shortfalls.size(), (state_.addresses.size() + 3) / 4,
                   (rows.listed + 3) / 4, (rows.totals + 7) / 8, (rows.receipts + 63) / 64});
}

// ---- terms ----

NetworkTerms* Custody::FindTerms(std::uint32_t asset, const NetworkName& network) const {
  const auto found = std::ranges::find_if(state_.terms, [&](const NetworkTerms& terms) {
    return terms.asset == asset && terms.network == network;
  });
  return found == state_.terms.end() ? nullptr : &*found;
}

bool Custody::HasNetwork(const NetworkName& network) const {
  return std::ranges::count(state_.terms, network, &NetworkTerms::network) != 0;
}

void Custody::ReportTerms(const NetworkTerms& terms, bool image) {
  const auto unused = std::ranges::count_if(state_.addresses, [&](const auto& supplied) {
    return supplied.is_in_pool && supplied.address.network == terms.network;
  });
  engine_.events_.CustodyTerms(terms, static_cast<std::uint64_t>(unused), image);
}

Reason Custody::SetTerms(Command command) {
  const NetworkTerms terms = TakeNetworkTerms(Decode<sbe::SetCustodyTerms>(command));
  if (!engine_.assets_.contains(terms.asset)) {
    return UNKNOWN_ASSET;
  }
  for (const std::int64_t amount : {terms.min_withdrawal, terms.withdrawal_fee, terms.daily_limit,
                                    terms.approval_above, terms.second_approval_above}) {
    if (amount < 0 || amount > limits::kMaxAmount) {
      return INVALID_DEFINITION;
    }
  }
  const std::string network(terms.network.view());
  if (terms.withdraw_enabled > 1 || network.empty() || !IsText(network, 16)) {
    return INVALID_DEFINITION;
  }
  if (NetworkTerms* known = FindTerms(terms.asset, terms.network)) {
    *known = terms;
  } else if (state_.terms.size() < PoolOfAccounts()) {
    state_.terms.push_back(terms);
  } else {
    return EXCHANGE_FULL;
  }
  ReportTerms(terms, false);
  return NONE;
}

// ---- addresses ----

CustodyState::Supplied* Custody::FindSupplied(std::uint64_t account,
                                              const NetworkName& network) const {
  const auto found = std::ranges::find_if(state_.addresses, [&](const auto& supplied) {
    return (account == 0 ? supplied.is_in_pool
                         : supplied.is_shown && supplied.account == account) &&
           supplied.address.network == network;
  });
  return found == state_.addresses.end() ? nullptr : &*found;
}

bool Custody::IsSameAddress(const PaymentAddress& a, const PaymentAddress& b) const {
  return a == b || (engine_.rules_ >= 9 && CanonicalAddress(a) == CanonicalAddress(b));
}

CustodyState::Supplied* Custody::FindAddress(const PaymentAddress& address) const {
  const auto found = std::ranges::find_if(state_.addresses, [&](const auto& supplied) {
    return !supplied.is_duplicate && IsSameAddress(supplied.address, address);
  });
  return found == state_.addresses.end() ? nullptr : &*found;
}

std::uint64_t Custody::OwnerOf(const PaymentAddress& address) const {
  const CustodyState::Supplied* known = FindAddress(address);
  return known == nullptr || known->is_contested ? 0 : known->account;
}

CustodyState::Supplied& Custody::TakeFromPool(CustodyState::Supplied& supplied) {
  if (!supplied.is_in_pool) {
    return supplied;
  }
  CustodyState::Supplied& oldest = *FindSupplied(0, supplied.address.network);
  std::swap(oldest, supplied);
  oldest.is_in_pool = false;
  return oldest;
}

void Custody::MergeSpellings() {
  state_.payments_before_rules_9 = state_.payments.size();
  for (CustodyState::Supplied& later : state_.addresses) {
    CustodyState::Supplied& first = *FindAddress(later.address);
    if (&first == &later) {
      continue;
    }
    later.is_duplicate = true;
    if (later.account != 0) {
      first.is_contested = true;
      first.is_shown = later.is_shown = false;
    }
    TakeFromPool(later);
  }
}

Reason Custody::AddAddress(Command command) {
  auto codec = Decode<sbe::AddDepositAddress>(command);
  const RawAddress raw = AddressIn(codec);
  const PaymentAddress address = raw.Stored();
  if (!raw.IsValid() || raw.address.empty()) {
    return INVALID_ADDRESS;
  }
  if (!HasNetwork(address.network)) {
    return UNKNOWN_NETWORK;
  }
  if (FindAddress(address) == nullptr) {
    if (state_.addresses.size() >= 4 * PoolOfAccounts()) {
      return EXCHANGE_FULL;
    }
    state_.addresses.push_back({address});
  }
  engine_.events_.AddressReport(OwnerOf(address), address, 0);
  return NONE;
}

Reason Custody::ChangeAddress(Command command) {
  auto codec = Decode<sbe::ChangeDepositAddress>(command);
  const RawAddress raw = AddressIn(codec);
  const PaymentAddress address = raw.Stored();
  const std::uint64_t account = codec.targetAccount();
  if (account != 0 && CheckTarget(account) != NONE) {
    return CheckTarget(account);
  }
  if (!raw.IsValid() || raw.address.empty()) {
    return INVALID_ADDRESS;
  }
  if (!HasNetwork(address.network)) {
    return UNKNOWN_NETWORK;
  }
  CustodyState::Supplied* known = FindAddress(address);
  if (known == nullptr && account == 0) {
    return UNKNOWN_ADDRESS;
  }
  if (known == nullptr && state_.addresses.size() >= 4 * PoolOfAccounts()) {
    return EXCHANGE_FULL;
  }
  known =
      known != nullptr ? known : &state_.addresses.emplace_back(CustodyState::Supplied{address});
  if (account == 0) {
    TakeFromPool(*known).is_shown = false;
  } else if (known->account == 0) {
    if (CustodyState::Supplied* replaced = FindSupplied(account, address.network)) {
      replaced->is_shown = false;
    }
    EnsureRow(account);
    known = &TakeFromPool(*known);
    known->account = account;
    known->is_shown = true;
  } else if (OwnerOf(address) != account) {
    return ADDRESS_TAKEN;
  }
  engine_.events_.AddressReport(OwnerOf(address), address, 0);
  return NONE;
}

Reason Custody::AssignAddress(Command command) {
  const NetworkName network(Decode<sbe::AssignDepositAddress>(command).getNetworkAsString());
  const std::uint64_t account = engine_.context_.account;
  if (const Reason reason = CheckSender(true); reason != NONE) {
    return reason;
  }
  if (!HasNetwork(network)) {
    return UNKNOWN_NETWORK;
  }
  CustodyState::Supplied* supplied = FindSupplied(account, network);
  supplied = supplied != nullptr ? supplied : FindSupplied(0, network);
  if (supplied == nullptr) {
    return NO_UNUSED_ADDRESS;
  }
  EnsureRow(account);
  engine_.LearnOwner(account, supplied->account == 0 ? engine_.context_.main_account : 0);
  supplied->account = account;
  supplied->is_in_pool = false;
  supplied->is_shown = true;
  engine_.events_.AddressReport(account, supplied->address, 0);
  return NONE;
}

Reason Custody::ListAddress(Command command) {
  auto codec = Decode<sbe::ListWithdrawalAddress>(command);
  const RawAddress raw = AddressIn(codec);
  const PaymentAddress address = raw.Stored();
  const std::uint64_t account = codec.targetAccount();
  if (const Reason reason = CheckTarget(account); reason != NONE) {
    return reason;
  }
  if (!raw.IsValid() || raw.address.empty()) {
    return INVALID_ADDRESS;
  }
  if (!HasNetwork(address.network)) {
    return UNKNOWN_NETWORK;
  }
  CustodyState::Allowlist& allowlist = state_.allowlists[account];
  const auto is_named = [&](const auto& listed) {
    return listed && IsSameAddress(listed->address, address);
  };
  auto* place = std::ranges::find_if(allowlist, is_named);
  if (codec.isRemoval() != 0) {
    if (place == allowlist.end()) {
      return UNKNOWN_ADDRESS;
    }
    std::ranges::replace_if(allowlist, is_named, std::nullopt);
  } else if (place == allowlist.end()) {
    if (account == engine_.context_.account && IsDisabled(account)) {
      return ACCOUNT_DISABLED;
    }
    place = std::ranges::find_if(allowlist, [](const auto& listed) { return !listed; });
    if (place == allowlist.end()) {
      return TOO_MANY_ADDRESSES;
    }
    if (CountRows().listed >= 4 * PoolOfAccounts()) {
      return EXCHANGE_FULL;
    }
    EnsureRow(account);
    *place = CustodyState::Listed{address, engine_.now_ns_};
  }
  engine_.events_.AddressReport(account, address, *place ? (*place)->listed_ns : 0);
  return NONE;
}

// ---- queries ----

std::uint32_t Custody::QueryTerms(bool image) {
  for (const NetworkTerms& terms : state_.terms) {
    ReportTerms(terms, image);
  }
  for (const NetworkRules& rules : state_.rules) {
    engine_.events_.NetworkRules(rules, 0, image);
  }
  return static_cast<std::uint32_t>(state_.terms.size() + state_.rules.size());
}

std::uint32_t Custody::QueryAddresses(std::uint64_t account) {
  std::uint32_t rows = 0;
  std::set<std::string> networks;
  for (const NetworkTerms& terms : state_.terms) {
    const CustodyState::Supplied* supplied = FindSupplied(account, terms.network);
    if (account != 0 && supplied != nullptr && networks.emplace(terms.network.view()).second) {
      engine_.events_.AddressReport(account, supplied->address, 0);
      ++rows;
    }
  }
  for (const auto& listed : state_.allowlists[account]) {
    if (listed) {
      engine_.events_.AddressReport(account, listed->address, listed->listed_ns);
      ++rows;
    }
  }
  return rows;
}

std::uint32_t Custody::QueryWithdrawals(std::uint64_t skip, std::uint32_t max_rows, bool& more) {
  std::uint32_t rows = 0;
  for (std::uint64_t at = skip; at < state_.open.size(); ++at, ++rows) {
    if (rows == max_rows) {
      more = true;
      break;
    }
    Payment row = state_.payments[state_.open[at] - 1];
    row.is_repeat = 1;
    engine_.events_.PaymentReport(row);
  }
  return rows;
}

std::uint32_t Custody::QueryWithdrawing(std::uint64_t account) {
  std::map<std::uint32_t, std::int64_t> sums;
  for (const std::uint64_t id : state_.open) {
    if (const Payment& open = state_.payments[id - 1]; open.account == account) {
      sums[open.asset] += open.amount + open.fee;
    }
  }
  for (const auto& [asset, sum] : sums) {
    engine_.events_.CustodyBalance(account, asset, {.withdrawing = sum});
  }
  return static_cast<std::uint32_t>(sums.size());
}

std::uint32_t Custody::QueryUncredited(bool only_shortfalls, std::uint64_t skip,
                                       std::uint32_t max_rows, bool& more) {
  std::uint64_t seen = 0;
  std::uint32_t rows = 0;
  const auto is_on_page = [&] {
    const bool is_wanted = seen++ >= skip;
    more = more || (is_wanted && rows == max_rows);
    rows += is_wanted && !more ? 1 : 0;
    return is_wanted && !more;
  };
  for (const CustodyState::Dust& dust : state_.dust) {
    if (!only_shortfalls && is_on_page()) {
      engine_.events_.CustodyBalance(0, dust.asset, TotalsOf(dust.asset));
    }
  }
  for (const CustodyState::Shortfall& owed : state_.shortfalls) {
    if (is_on_page()) {
      engine_.events_.CustodyBalance(owed.account, owed.asset, {.shortfall = owed.amount},
                                     !IsDisabled(owed.account) ? DebtorStatus::kActive
                                     : engine_.rules_ >= 10    ? DebtorStatus::kRestricted
                                                               : DebtorStatus::kFrozen);
    }
  }
  for (const std::uint64_t id : state_.held) {
    if (!only_shortfalls && is_on_page()) {
      RespondToRepeat(state_.payments[id - 1]);
    }
  }
  return rows;
}

}  // namespace lockstep::model
