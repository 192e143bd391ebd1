// docs/reference/matching.md §20: the operator collects funds, and closes an account's positions.
#include <algorithm>
#include <cstdlib>

#include "protocol/commands.h"
#include "protocol/operator_stamp.h"
#include "protocol/trailing_record.h"
#include "testing/model/contracts.h"
#include "testing/model/custody.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;
using sbe::LedgerBook;

Wide& Custody::BalanceOf(const Fund& fund) const {
  if (fund.book == LedgerBook::INSURANCE) {
    return engine_.futures_.wallets[FundOf(fund.contract)].balance;
  }
  return fund.book == LedgerBook::SPOT_FEES ? engine_.assets_.at(fund.asset).fee_account
                                            : engine_.futures_.fees;
}

Wide Custody::Collectable(const Fund& fund) const {
  const Wide balance = BalanceOf(fund);
  if (fund.book != LedgerBook::INSURANCE) {
    return std::max<Wide>(0, balance);
  }
  const std::uint32_t id = fund.contract;
  const FuturesLedger ledger(engine_.futures_, engine_.symbols_);
  Wide open_interest = 0;
  ledger.ForEachPosition(id, [&](const PositionKey&, const Position& position) {
    open_interest += std::max<std::int64_t>(0, position.lots);
  });
  if (engine_.futures_.has_work ||
      (open_interest != 0 && engine_.futures_.contracts.at(id).prices.is_stale)) {
    return 0;
  }
  const Wide held = ledger.Value(id, std::abs(ledger.PositionOf({FundOf(id), id}).lots));
  return std::max<Wide>(0, std::min(balance, ledger.HealthOf({FundOf(id)}).equity) -
                               RoundUp(held, 5) - ledger.Maintenance(id, open_interest) -
                               Contracts(engine_).HeldByFund(id));
}

void Custody::ReportFund(const Fund& fund) {
  engine_.events_.HouseFunds(fund.book, fund.asset, fund.contract, BalanceOf(fund),
                             Collectable(fund));
}

std::uint32_t Custody::QueryFunds() {
  std::vector<Fund> funds;
  funds.reserve(engine_.assets_.size() + 1 + engine_.futures_.contracts.size());
  for (const auto& [id, asset] : engine_.assets_) {
    funds.push_back({LedgerBook::SPOT_FEES, id});
  }
  if (!engine_.futures_.contracts.empty()) {
    funds.push_back({LedgerBook::FUTURES_FEES, engine_.futures_.asset});
  }
  for (const auto& [id, contract] : engine_.futures_.contracts) {
    funds.push_back({LedgerBook::INSURANCE, engine_.futures_.asset, id});
  }
  for (const Fund& fund : funds) {
    ReportFund(fund);
  }
  return static_cast<std::uint32_t>(funds.size());
}

Reason Custody::AdmitOperator(std::span<const std::byte> command, int data_fields,
                              std::uint32_t asset, std::int64_t amount) {
  const auto stamp = TrailingRecord<OperatorStamp>(command, data_fields);
  if (engine_.rules_ < 9 || stamp.main_account == 0) {
    return NONE;
  }
  const std::int64_t today = engine_.now_ns_ / 86'400'000'000'000;
  const auto known = state_.moved_alone.find({stamp.main_account, asset});
  const bool is_first = known == state_.moved_alone.end();
  const Wide total =
      Wide{amount} + (!is_first && known->second.day == today ? known->second.amount : 0);
  if (total <= stamp.threshold) {
    if (is_first && CountRows().totals >= 8 * PoolOfAccounts()) {
      return EXCHANGE_FULL;
    }
    state_.moved_alone[{stamp.main_account, asset}] = {today, Narrow(total)};
    return NONE;
  }
  const std::uint64_t high = engine_.rules_ < 10 ? 0 : stamp.action_high;
  const auto place = state_.proposals.find(stamp.action % 4'096);
  const bool is_taken = place != state_.proposals.end();
  const CustodyState::Proposal first = is_taken ? place->second : CustodyState::Proposal{};
  const unsigned new_rows = (is_taken ? 0U : 1U) + (first.high == 0 && high != 0 ? 1U : 0U);
  if (new_rows != 0 && CountRows().receipts + new_rows > 64 * PoolOfAccounts()) {
    return EXCHANGE_FULL;
  }
  if (is_taken && first.action == stamp.action && (first.high == 0 || first.high == high) &&
      first.by != stamp.main_account && first.day + 1 >= today) {
    state_.proposals.erase(place);
    return NONE;
  }
  state_.proposals[stamp.action % 4'096] = {stamp.action, stamp.main_account, today, high};
  return NEEDS_OTHER_APPROVER;
}

Reason Custody::ApproveAction(Command command) {
  const Reason reason = engine_.rules_ < 10 ? UNKNOWN_COMMAND : AdmitOperator(command, 0, 0, 1);
  if (reason == NONE) {
    engine_.events_.OpeningReport(sbe::OpeningFact::APPROVED, 0, 0, 0);
  }
  return reason;
}

Reason Custody::Collect(Command command) {
  const auto codec = Decode<sbe::CollectFunds>(command);
  const std::uint64_t account = codec.targetAccount();
  const bool is_spot = codec.bookRaw() == LedgerBook::SPOT_FEES;
  const bool is_insurance = codec.bookRaw() == LedgerBook::INSURANCE;
  if (const Reason reason = CheckTarget(account); reason != NONE) {
    return reason;
  }
  if (IsDisabled(account)) {
    return ACCOUNT_DISABLED;
  }
  if (!is_spot && !is_insurance && codec.bookRaw() != LedgerBook::FUTURES_FEES) {
    return INVALID_DEFINITION;
  }
  const Fund fund{codec.book(), codec.asset(), is_insurance ? codec.symbol() : 0};
  if (is_insurance && !engine_.futures_.contracts.contains(fund.contract)) {
    return UNKNOWN_SYMBOL;
  }
  if (!engine_.assets_.contains(fund.asset) || (!is_spot && fund.asset != engine_.futures_.asset)) {
    return UNKNOWN_ASSET;
  }
  if (codec.amount() <= 0) {
    return INVALID_AMOUNT;
  }
  if (codec.amount() > Collectable(fund)) {
    return INSUFFICIENT_BALANCE;
  }
  if (const Reason reason = AdmitOperator(command, 0, fund.asset, codec.amount()); reason != NONE) {
    return reason;
  }
  BalanceOf(fund) -= codec.amount();
  engine_.futures_.paid_in -= is_spot ? 0 : codec.amount();
  EnsureRow(account);
  engine_.ApplyTransfer(account, fund.asset, codec.amount(), 0);
  ReportFund(fund);
  return NONE;
}

Reason Custody::ClosePositions() {
  if (CheckSender(false) == UNKNOWN_ACCOUNT) {
    return UNKNOWN_ACCOUNT;
  }
  const FuturesLedger ledger(engine_.futures_, engine_.symbols_);
  std::uint32_t remaining = 0;
  for (const auto& [id, contract] : engine_.futures_.contracts) {
    Symbol& symbol = engine_.symbols_.at(id);
    for (const bool is_short : {false, true}) {
      const PositionKey key{engine_.context_.account, id, is_short};
      const std::int64_t lots = ledger.PositionOf(key).lots;
      if (lots != 0 && symbol.status == sbe::TradingStatus::TRADING) {
        OrderRequest order;
        order.symbol = engine_.context_.symbol = id;
        order.side = lots > 0 ? sbe::Side::SELL : sbe::Side::BUY;
        order.type = sbe::OrderType::MARKET;
        order.time_in_force = sbe::TimeInForce::IOC;
        order.stp = sbe::SelfTradePrevention::EXPIRE_MAKER;
        order.quantity = std::abs(lots);
        if (symbol.filters.max_quantity != 0) {
          order.quantity = std::min(order.quantity, symbol.filters.max_quantity);
        }
        order.quantity -= order.quantity % std::max<std::int64_t>(1, symbol.filters.lot_multiple);
        order.quantity = engine_.rules_ >= 9 ? std::abs(lots) : order.quantity;
        order.position_side = ledger.SideOf(key);
        order.reduce_only = order.position_side == sbe::HoldingSide::BOTH;
        engine_.events_.SetUnsolicited(true);
        Contracts(engine_).NewOrder(symbol, order);
        engine_.events_.SetUnsolicited(false);
      }
      remaining += ledger.PositionOf(key).lots != 0 ? 1U : 0U;
    }
  }
  engine_.outcome_ = {.cumulative_quantity = remaining};
  engine_.events_.PositionsClosed(remaining);
  return NONE;
}

}  // namespace lockstep::model
