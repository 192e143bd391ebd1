#include "engine/commands/house_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>

#include "engine/commands/second_operator.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/OpeningFact.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/PositionsClosed.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

std::int64_t HouseCommands::BalanceOf(const Fund& fund) const {
  if (fund.book == sbe::LedgerBook::SPOT_FEES) {
    return state_.ledger.Totals(fund.asset).fees;
  }
  const PerpetualState& perpetual = perpetuals_.state();
  return fund.book == sbe::LedgerBook::INSURANCE ? perpetual.FundBalance(fund.contract)
                                                 : ToAmount(perpetual.risk.sums().fees);
}

std::int64_t HouseCommands::CollectableOf(const Fund& fund) const {
  if (fund.book != sbe::LedgerBook::INSURANCE) {
    return std::max<std::int64_t>(0, BalanceOf(fund));
  }
  // In the middle of a risk cycle, the fund may be about to take a loss.
  return perpetuals_.HasWork() ? 0 : SurplusOfFund(perpetuals_.state().risk, fund.contract);
}

void HouseCommands::Report(const Fund& fund) const {
  auto event = events_.Begin<sbe::HouseFunds>(current_.context.account,
                                              state_.symbols[fund.contract].record.id, 0);
  events_.FillReply(event, 0, true);
  event.balance(BalanceOf(fund)).collectable(CollectableOf(fund));
  event.asset(state_.assets[fund.asset].id).book(fund.book).reserved8(0).reserved16(0);
  events_.Commit(event);
}

QuerySummary HouseCommands::QueryFunds() const {
  QuerySummary summary;
  const auto report = [&](const Fund& fund) {
    Report(fund);
    ++summary.rows;
  };
  for (std::uint32_t asset = state_.assets.NextById(0); asset != 0;
       asset = state_.assets.NextById(asset)) {
    report({sbe::LedgerBook::SPOT_FEES, asset});
  }
  if (perpetuals_.is_open()) {
    report({sbe::LedgerBook::FUTURES_FEES, perpetuals_.state().asset()});
  }
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    if (state_.symbols[slot].is_contract) {
      report({sbe::LedgerBook::INSURANCE, perpetuals_.state().asset(), slot});
    }
  }
  return summary;
}

RejectReason HouseCommands::CollectFunds(std::span<const std::byte> command) {
  using Book = sbe::LedgerBook;
  const auto codec = Decode<sbe::CollectFunds>(command);
  const std::uint8_t book = codec.bookRaw();
  const std::int64_t amount = codec.amount();
  if (const RejectReason reason = CheckTarget(codec.targetAccount());
      reason != RejectReason::NONE) {
    return reason;
  }
  const AccountSlot target = state_.accounts.Find(codec.targetAccount());
  if (target != kNoAccount && !state_.accounts[target].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  if (book != Book::SPOT_FEES && book != Book::FUTURES_FEES && book != Book::INSURANCE) {
    return RejectReason::INVALID_DEFINITION;
  }
  const Fund fund{
      .book = static_cast<Book::Value>(book),
      .asset = state_.assets.Find(codec.asset()),
      .contract = book == Book::INSURANCE ? state_.symbols.Find(codec.symbol()) : kNoSymbol};
  if (book == Book::INSURANCE && !state_.symbols[fund.contract].is_contract) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  if (fund.asset == 0 || (book != Book::SPOT_FEES &&
                          (!perpetuals_.is_open() || perpetuals_.state().asset() != fund.asset))) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (amount <= 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (amount > CollectableOf(fund)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  if (const RejectReason reason = AdmitOperatorAction(state_, command, codec.asset(), amount);
      reason != RejectReason::NONE) {
    return reason;
  }

  if (book == Book::SPOT_FEES) {
    state_.ledger.AddFee(fund.asset, -amount);
  } else if (book == Book::FUTURES_FEES) {
    perpetuals_.state().risk.AddFees(-amount);
    perpetuals_.state().risk.AddPaidIn(-amount);
  } else {
    perpetuals_.state().risk.AddWallet(FuturesState::FundOf(fund.contract), -amount);
    perpetuals_.state().risk.AddPaidIn(-amount);
    perpetuals_.reporter().PostFund(sbe::LedgerReason::COLLECTION, fund.contract, -amount);
  }
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::COLLECTION,
                           .account = EnsureRow(codec.targetAccount()),
                           .counter_book = book == Book::INSURANCE ? Book::CLEARING : fund.book,
                           .asset = fund.asset,
                           .amount = amount});
  Report(fund);
  return RejectReason::NONE;
}

bool HouseCommands::Close(AccountSlot account, SymbolSlot contract, PositionSide side) {
  const FuturesState& risk = perpetuals_.state().risk;
  const auto held = [&] {
    return risk.PositionAt(risk.FindPosition(account, contract, side)).lots;
  };
  const SymbolRecord& record = state_.symbols[contract].record;
  const std::int64_t lots = held();
  if (lots == 0 || record.status != sbe::TradingStatus::TRADING) {
    return lots != 0;
  }
  const std::int64_t max_lots = record.filters.max_quantity_lots;
  const std::int64_t capped = std::min(std::abs(lots), max_lots == 0 ? INT64_MAX : max_lots);
  OrderRequest order{.price_ticks = 0,
                     .quantity_lots = risk.Has(Safeguard::kSureClosing)
                                          ? std::abs(lots)
                                          : capped - capped % std::max<std::int64_t>(
                                                                  1, record.filters.lot_multiple),
                     .quote_quantity = 0,
                     .side = lots > 0 ? kSell : kBuy,
                     .type = kMarket,
                     .time_in_force = kImmediateOrCancel,
                     .self_trade_prevention = kExpireMaker,
                     .client_id = {}};
  order.attributes.holding_side = static_cast<std::uint8_t>(side);
  order.attributes.reduce_only = side == PositionSide::kBoth ? 1 : 0;
  current_.context.symbol_id = record.id;
  current_.parties = {account, contract, state_.orders.pairs.Find(account, contract)};
  reporter_.Unsolicited([&] { perpetuals_.orders().NewOrder(order); });
  return held() != 0;
}

RejectReason HouseCommands::ApproveAction(std::span<const std::byte> command) {
  if (const RejectReason reason = AdmitOperatorAction(state_, command, 0, 1);
      reason != RejectReason::NONE) {
    return reason;
  }
  auto event = events_.Begin<sbe::OpeningReport>(current_.context.account, 0, 0);
  events_.FillReply(event, 0, true);
  event.targetAccount(0).amount(0).asset(0);
  event.fact(sbe::OpeningFact::APPROVED).reserved8(0).reserved16(0);
  events_.Commit(event);
  return RejectReason::NONE;
}

RejectReason HouseCommands::ClosePositions() {
  const AccountSlot account = state_.accounts.Find(current_.context.account);
  if (account == kNoAccount && !IsSenderRegistered(state_, current_.context)) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  std::uint32_t remaining = 0;
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    if (!state_.symbols[slot].is_contract) {
      continue;
    }
    const bool is_hedged = perpetuals_.state().risk.Account(account).is_hedged;
    remaining +=
        Close(account, slot, is_hedged ? PositionSide::kLong : PositionSide::kBoth) ? 1U : 0U;
    remaining += Close(account, slot, PositionSide::kShort) ? 1U : 0U;
  }
  auto event = events_.Begin<sbe::PositionsClosed>(current_.context.account, 0, 0);
  events_.FillReply(event, 0, true);
  event.remainingCount(remaining);
  events_.Commit(event);
  current_.outcome.cumulative_lots = remaining;
  return RejectReason::NONE;
}

}  // namespace lockstep
