// docs/reference/matching.md §20: network rules, and deposits that are credited, held or reversed.
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/commands.h"
#include "testing/model/contracts.h"
#include "testing/model/custody.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;
using sbe::PaymentKind;
using sbe::PaymentState;

NetworkRules Custody::RulesOf(std::uint32_t asset, const NetworkName& network) const {
  NetworkRules found;
  for (const NetworkRules& rules : state_.rules) {
    if (rules.funds.network == network) {
      found = {rules.funds.asset == asset ? rules.funds : found.funds, rules.addresses};
    }
  }
  return found;
}

Reason Custody::SetRules(Command command) {
  auto codec = Decode<sbe::SetNetworkRules>(command);
  const NetworkRules rules = TakeNetworkRules(codec);
  const NetworkRules::OfAsset& funds = rules.funds;
  const auto is_pattern = [](const std::string& text, std::size_t max_bytes) {
    return text.size() <= max_bytes &&
           std::ranges::all_of(text, [](unsigned char c) { return c >= 33 && c <= 126; });
  };
  if (!engine_.assets_.contains(funds.asset)) {
    return UNKNOWN_ASSET;
  }
  const std::string network(funds.network.view());
  if (!is_pattern(codec.getAddressPatternAsString(), 200) ||
      !is_pattern(codec.getMemoPatternAsString(), 96) || network.empty() || !IsText(network, 16) ||
      funds.min_deposit < 0 || funds.min_deposit > limits::kMaxAmount ||
      funds.withdrawal_step < 1 || funds.withdrawal_step > limits::kMaxAmount ||
      funds.deposit_enabled > 1 || rules.addresses.memo_required > 1) {
    return INVALID_DEFINITION;
  }
  if (RulesOf(funds.asset, funds.network).funds.asset == 0) {
    if (state_.rules.size() >= PoolOfAccounts()) {
      return EXCHANGE_FULL;
    }
    state_.rules.push_back(rules);
  }
  for (NetworkRules& known : state_.rules) {
    if (known.funds.network == funds.network) {
      known = {known.funds.asset == funds.asset ? funds : known.funds, rules.addresses};
    }
  }
  std::int64_t due = 0;
  engine_.events_.SetUnsolicited(true);
  for (std::size_t at = 0, credited = 0; at < state_.held.size(); ++at) {
    Payment& deposit = state_.payments[state_.held[at] - 1];
    if (funds.deposit_enabled == 0 || deposit.asset != funds.asset ||
        deposit.address.network != funds.network || deposit.amount < funds.min_deposit) {
      continue;
    }
    if (credited == 500 || !FitsLedger(deposit)) {
      ++due;
      continue;
    }
    Settle(deposit, PaymentState::CONFIRMED);
    engine_.events_.PaymentReport(deposit);
    ++credited;
    --at;  // the last one has taken its place
  }
  engine_.events_.SetUnsolicited(false);
  engine_.outcome_.cumulative_quantity = due;
  engine_.events_.NetworkRules(rules, static_cast<std::uint64_t>(due), false);
  return NONE;
}

template <class Codec>
Reason Custody::ReadDeposit(Codec codec, Payment& deposit) const {
  const RawAddress raw = AddressIn(codec);
  const std::string external_id = codec.getExternalIdAsString();
  const std::uint64_t account =
      codec.targetAccount() != 0 ? codec.targetAccount() : OwnerOf(raw.Stored());
  deposit = {.account = account,
             .owner = account,
             .amount = codec.amount(),
             .asset = codec.asset(),
             .kind = PaymentKind::DEPOSIT,
             .address = raw.Stored(),
             .external_id = {external_id}};
  if (!raw.IsValid()) {
    return INVALID_ADDRESS;
  }
  if (external_id.empty() || !IsText(external_id, 100)) {
    return INVALID_DEFINITION;
  }
  return FindTerms(deposit.asset, deposit.address.network) == nullptr ? UNKNOWN_NETWORK : NONE;
}

Payment* Custody::FindDeposit(std::string_view external_id) const {
  const auto found = std::ranges::find_if(state_.payments, [&](const Payment& known) {
    return known.kind == PaymentKind::DEPOSIT && known.external_id.view() == external_id &&
           state_.KnowsIdOf(known);
  });
  return found == state_.payments.end() ? nullptr : &*found;
}

Reason Custody::Credit(Command command) {
  ExpireReceipts();
  Payment deposit;
  std::int64_t dust = 0;
  std::int64_t arrived_s = 0;
  Reason reason = NONE;
  if (engine_.context_.template_id == sbe::CreditDeposit::SBE_TEMPLATE_ID) {
    arrived_s = engine_.rules_ >= 9 ? Decode<sbe::CreditDeposit>(command).reserved() : 0;
    reason = ReadDeposit(Decode<sbe::CreditDeposit>(command), deposit);
  } else {
    const auto codec = Decode<sbe::CreditExactDeposit>(command);
    dust = codec.dust();
    arrived_s = codec.arrivalSeconds();
    reason = ReadDeposit(codec, deposit);
  }
  if (reason != INVALID_ADDRESS && arrived_s > engine_.now_ns_ / kNsPerSecond + 86'400) {
    return INVALID_DEFINITION;
  }
  if (reason != NONE) {
    return reason;
  }
  if (const Payment* known = FindDeposit(deposit.external_id.view())) {
    return HaveSameContent(*known, deposit) && state_.dust_of[known->id] == dust
               ? RespondToRepeat(*known)
               : PAYMENT_ID_REUSED;
  }
  return Receive(command, deposit, dust, arrived_s);
}

Reason Custody::Receive(Command command, Payment deposit, std::int64_t dust,
                        std::int64_t arrived_s) {
  if (state_.horizon_s != 0 && arrived_s <= state_.horizon_s) {
    return NUMBER_FORGOTTEN;
  }
  if (deposit.account == 0) {
    return UNKNOWN_ADDRESS;
  }
  if (state_.cutoffs.contains(deposit.account) && arrived_s <= state_.cutoffs.at(deposit.account)) {
    return NUMBER_FORGOTTEN;
  }
  if (const Reason reason = CheckTarget(deposit.account); reason != NONE) {
    return reason;
  }
  const Wide rounded_up = Wide{deposit.amount} + (dust == 0 ? 0 : 1);
  if (deposit.amount < 0 || dust < 0 || dust >= kDustPerUnit || rounded_up == 0 ||
      engine_.assets_.at(deposit.asset).deposits_less_withdrawals + TotalsOf(deposit.asset).held +
              rounded_up >
          limits::kMaxAmount) {
    return INVALID_AMOUNT;
  }
  const NetworkRules::OfAsset rules = RulesOf(deposit.asset, deposit.address.network).funds;
  const bool is_small =
      deposit.amount < rules.min_deposit && state_.held.size() < PoolOfAccounts() / 2;
  const bool is_held = deposit.amount > 0 && (rules.deposit_enabled == 0 || is_small);
  const auto reserved = engine_.rules_ >= 9 && arrived_s == 0 ? PoolOfAccounts() / 8 : 0;
  if (CountRows().receipts >= 64 * (PoolOfAccounts() - reserved) ||
      (is_held && state_.held.size() >= PoolOfAccounts())) {
    return EXCHANGE_FULL;
  }
  if (const Reason reason = AdmitOperator(command, 3, deposit.asset, Narrow(rounded_up));
      reason != NONE) {
    return reason;
  }
  Payment& stored = state_.payments[Record(deposit).id - 1];
  if (engine_.rules_ >= 9) {
    (arrived_s == 0 ? state_.last_undated_ns : state_.last_dated_ns) = engine_.now_ns_;
  }
  EnsureRow(stored.account);
  state_.dust_of[stored.id] = dust;
  if (dust != 0 || is_held) {
    AddDust(stored.asset, dust);
  }
  if (is_held) {
    stored.state = PaymentState::HELD;
    state_.held.push_back(stored.id);
  } else {
    Settle(stored, PaymentState::CONFIRMED);
  }
  return Respond(stored);
}

Reason Custody::ApproveDeposit(Command command) {
  const std::string external_id = Decode<sbe::ApproveDeposit>(command).getExternalIdAsString();
  if (external_id.empty() || !IsText(external_id, 100)) {
    return INVALID_DEFINITION;
  }
  Payment* deposit = FindDeposit(external_id);
  if (deposit == nullptr || deposit->state == PaymentState::REVERSED) {
    return UNKNOWN_DEPOSIT;
  }
  if (deposit->state == PaymentState::CONFIRMED) {
    return RespondToRepeat({.id = deposit->id, .kind = deposit->kind, .state = deposit->state});
  }
  if (!FitsLedger(*deposit)) {
    return INVALID_AMOUNT;
  }
  Settle(*deposit, PaymentState::CONFIRMED);
  return Respond(*deposit);
}

Reason Custody::Reverse(Command command) {
  const auto codec = Decode<sbe::ReverseDeposit>(command);
  Payment reversal;
  if (const Reason reason = ReadDeposit(codec, reversal); reason != NONE) {
    return reason;
  }
  Payment* deposit = FindDeposit(reversal.external_id.view());
  if (deposit == nullptr) {
    return UNKNOWN_DEPOSIT;
  }
  if (!HaveSameContent(*deposit, reversal) || state_.dust_of[deposit->id] != codec.dust()) {
    return PAYMENT_ID_REUSED;
  }
  if (deposit->state == PaymentState::REVERSED) {
    Seize(*deposit, 0);
    return RespondToRepeat(*deposit);
  }
  const bool is_held = deposit->state == PaymentState::HELD;
  if (!is_held && Wide{TotalsOf(deposit->asset).shortfall} + deposit->amount > limits::kMaxAmount) {
    return INVALID_AMOUNT;
  }
  if (!is_held && ShortfallOf(*deposit) == 0 && state_.shortfalls.size() >= PoolOfAccounts()) {
    return EXCHANGE_FULL;
  }
  if (const Reason reason = AdmitOperator(command, 3, deposit->asset, deposit->amount);
      reason != NONE) {
    return reason;
  }
  if (codec.dust() != 0) {
    AddDust(deposit->asset, -codec.dust());
  }
  if (is_held) {
    Settle(*deposit, PaymentState::REVERSED);
    reversal = *deposit;
  } else {
    reversal.id = deposit->id;
    reversal.state = deposit->state = PaymentState::REVERSED;
    Seize(*deposit, deposit->amount);
    if (ShortfallOf(*deposit) != 0) {
      FreezeCustomer(deposit->account);
    }
  }
  reversal.counterparty = static_cast<std::uint64_t>(ShortfallOf(*deposit));
  return Respond(reversal);
}

bool Custody::FitsLedger(const Payment& deposit) const {
  return engine_.assets_.at(deposit.asset).deposits_less_withdrawals + deposit.amount <=
         limits::kMaxAmount;
}

CustodyBalance Custody::TotalsOf(std::uint32_t asset) const {
  CustodyBalance totals;
  for (const std::uint64_t id : state_.held) {
    totals.held += state_.payments[id - 1].asset == asset ? state_.payments[id - 1].amount : 0;
  }
  for (const CustodyState::Shortfall& owed : state_.shortfalls) {
    totals.shortfall += owed.asset == asset ? owed.amount : 0;
  }
  for (const CustodyState::Dust& dust : state_.dust) {
    if (dust.asset == asset) {
      totals.dust = Narrow((dust.amount % kDustPerUnit + kDustPerUnit) % kDustPerUnit);
      totals.dust_units = Narrow((dust.amount - totals.dust) / kDustPerUnit);
    }
  }
  return totals;
}

std::int64_t Custody::ShortfallOf(const Payment& deposit) const {
  const auto found = std::ranges::find_if(state_.shortfalls, [&](const auto& owed) {
    return owed.account == deposit.account && owed.asset == deposit.asset;
  });
  return found == state_.shortfalls.end() ? 0 : found->amount;
}

// Also gives the asset its row in the query.
void Custody::AddDust(std::uint32_t asset, std::int64_t dust) {
  auto row = std::ranges::find(state_.dust, asset, &CustodyState::Dust::asset);
  row = row != state_.dust.end() ? row : state_.dust.insert(row, CustodyState::Dust{asset});
  row->amount += dust;
  if (row->amount >= kDustPerUnit) {
    row->amount -= kDustPerUnit;
    ++engine_.assets_.at(asset).deposits_less_withdrawals;
    ++engine_.assets_.at(asset).fee_account;
  }
}

void Custody::Settle(Payment& deposit, std::uint8_t state) {
  if (deposit.state == PaymentState::HELD) {
    *std::ranges::find(state_.held, deposit.id) = state_.held.back();
    state_.held.pop_back();
  }
  deposit.state = state;
  if (const std::int64_t now_s = engine_.now_ns_ / kNsPerSecond; engine_.rules_ >= 9) {
    state_.expiring_deposits.push_back({deposit.id, now_s, now_s + 86'400});
  }
  if (state == PaymentState::CONFIRMED && deposit.amount > 0) {
    engine_.assets_.at(deposit.asset).deposits_less_withdrawals += deposit.amount;
    engine_.ApplyTransfer(deposit.account, deposit.asset, deposit.amount, deposit.id);
    TakeBack(deposit, 0);
  }
}

void Custody::TakeBack(const Payment& deposit, std::int64_t more) {
  const std::int64_t owed = ShortfallOf(deposit) + more;
  const std::int64_t taken =
      Narrow(std::min<Wide>(owed, engine_.BalanceOf(deposit.account, deposit.asset).free));
  const auto row = std::ranges::find_if(state_.shortfalls, [&](const auto& any) {
    return any.account == deposit.account && any.asset == deposit.asset;
  });
  if (row != state_.shortfalls.end() && owed == taken) {
    *row = state_.shortfalls.back();
    state_.shortfalls.pop_back();
  } else if (row != state_.shortfalls.end()) {
    row->amount = owed - taken;
  } else if (owed != taken) {
    state_.shortfalls.push_back({deposit.account, deposit.asset, owed - taken});
    AddDust(deposit.asset, 0);
  }
  if (taken > 0) {
    engine_.assets_.at(deposit.asset).deposits_less_withdrawals -= taken;
    engine_.ApplyTransfer(deposit.account, deposit.asset, -taken, deposit.id);
  }
  for (auto& [id, account] : engine_.accounts_) {
    if (taken > more && account.is_restricted && !Owes(id) &&
        engine_.CustomerOf(id) == engine_.CustomerOf(deposit.account)) {
      account.status = sbe::AccountStatus::ACTIVE;
      account.is_restricted = false;
      const bool was_unsolicited = engine_.events_.SetUnsolicited(true);
      engine_.events_.AccountDefinition({}, id, account.status);
      engine_.events_.SetUnsolicited(was_unsolicited);
    }
  }
}

void Custody::Seize(const Payment& deposit, std::int64_t more) {
  const Outcome outcome = engine_.outcome_;
  engine_.events_.SetUnsolicited(true);
  const bool is_margin =
      !engine_.futures_.contracts.empty() && engine_.futures_.asset == deposit.asset;
  const auto in_wallet = [&] {
    return is_margin ? Contracts(engine_).Withdrawable(deposit.account) : 0;
  };
  const auto missing = [&] {
    return ShortfallOf(deposit) + more - engine_.BalanceOf(deposit.account, deposit.asset).free;
  };
  for (auto& [id, symbol] : engine_.symbols_) {
    const bool is_contract = engine_.futures_.contracts.contains(id);
    for (const Side side : {sbe::Side::BUY, sbe::Side::SELL}) {
      const std::uint32_t locked = side == sbe::Side::BUY ? symbol.quote_asset : symbol.base_asset;
      if ((is_contract ? is_margin : locked == deposit.asset) && missing() > in_wallet()) {
        engine_.CancelOrdersOf(deposit.account, {&symbol}, side, sbe::EndReason::CANCEL_ALL,
                               is_contract ? OrderGroup::kInBook : OrderGroup::kAll);
      }
    }
  }
  if (const Wide amount = std::min<Wide>(missing(), in_wallet()); amount > 0) {
    Contracts(engine_).TakeFromWallet(deposit.account, Narrow(amount));
  }
  engine_.events_.SetUnsolicited(false);
  engine_.outcome_ = outcome;
  TakeBack(deposit, more);
}

void Custody::FreezeCustomer(std::uint64_t debtor) {
  std::vector<Symbol*> symbols;
  for (auto& [id, symbol] : engine_.symbols_) {
    if (engine_.AcceptsCancels(symbol)) {
      symbols.push_back(&symbol);
    }
  }
  const Outcome outcome = engine_.outcome_;
  engine_.events_.SetUnsolicited(true);
  for (auto& [id, account] : engine_.accounts_) {
    if (engine_.CustomerOf(id) == engine_.CustomerOf(debtor) &&
        account.status == sbe::AccountStatus::ACTIVE) {
      account.status = sbe::AccountStatus::DISABLED;
      engine_.events_.AccountDefinition({}, id, account.status);
      if (engine_.rules_ >= 10) {
        engine_.Restrict(id);
      } else {
        engine_.CancelOrdersOf(id, symbols, sbe::Side::NONE, sbe::EndReason::CANCEL_ALL);
      }
    }
  }
  engine_.events_.SetUnsolicited(false);
  engine_.outcome_ = outcome;
}

}  // namespace lockstep::model
