#include "history/folds/contract_fold.h"

#include <optional>
#include <utility>
#include <vector>

#include "history/api/closings.h"
#include "history/folds/report_fields.h"
#include "history/records/history_records.h"
#include "history/store/candle_rows.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/open_interest_rows.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

void PutMarginChange(sbe::HoldingUpdate& update, std::string& value, RowBatch& rows) {
  auto& header = update.header();
  EncodeMarginChange(
      {.holding_side = update.side(), .amount = update.amount(), .time_ns = header.timestampNs()},
      value);
  const MarginDirection direction =
      update.amount() > 0 ? MarginDirection::kAdded : MarginDirection::kRemoved;
  rows.Put(
      HistoryKey::OfMarginChanges(AccountId(header.account()), SymbolId(header.symbol()), direction)
          .Put64(static_cast<std::uint64_t>(header.position()))
          .Put32(header.commandIndex()),
      value);
}

}  // namespace

void ContractFold::OnReport(std::span<const std::byte> event, bool is_new, RowBatch& rows) {
  auto report = Decode<sbe::ExecutionReport>(event);
  if (report.execType() != sbe::ExecType::NEW) {
    return;
  }
  const OrderAttributes attributes = AttributesOf(event, 2);
  if (attributes.in_contract == 0) {
    return;
  }
  EncodeNumber(static_cast<std::uint64_t>(report.createdNs()), value_);
  const auto add_to = [&](ContractOrders list) {
    const HistoryKey key = HistoryKey::OfContractOrders(AccountId(report.header().account()),
                                                        SymbolId(report.header().symbol()), list)
                               .Put64(report.orderId());
    is_new ? rows.Append(key, value_) : rows.Put(key, value_);
  };
  add_to(attributes.HasTrigger() ? ContractOrders::kWithTrigger : ContractOrders::kPlain);
  if (attributes.is_forced != 0) {
    add_to(ContractOrders::kForced);
  }
}

void ContractFold::OnPositionUpdate(std::span<const std::byte> event, RowBatch& rows) {
  using Change = sbe::HoldingChange;
  auto update = Decode<sbe::HoldingUpdate>(event);
  auto& header = update.header();
  if (std::exchange(log_position_, header.position()) != header.position()) {
    incomes_ = 0;
    closings_ = 0;
  }
  TradeId trade_id(update.tradeId());
  if ((header.flags() & kEventForced) != 0 || update.change() == Change::DELISTING) {
    const StoredClosing closing = ClosingOf(update);
    EncodeClosing(closing, value_);
    rows.Put(HistoryKey::OfClosings(AccountId(header.account()), closing.symbol, closing.kind)
                 .Put64(static_cast<std::uint64_t>(log_position_))
                 .Put32(closings_++),
             value_);
    const StoredFill fill = FillOfClosing(AccountId(header.account()), closing);
    trade_id = fill.trade_id;
    if (closing.trade_id != 0) {
      EncodeFill(fill, value_);
      rows.Append(HistoryKey::OfFill(fill.account, fill.symbol, trade_id, fill.order_id), value_);
    }
  }
  const auto add = [&](IncomeKind kind, std::int64_t amount) {
    if (amount == 0) {
      return;
    }
    const SymbolId symbol(kind == IncomeKind::kTransfer ? 0 : header.symbol());
    EncodeIncome({.symbol = symbol,
                  .kind = kind,
                  .amount = amount,
                  .trade_id = kind == IncomeKind::kFunding ? TradeId() : trade_id,
                  .time_ns = header.timestampNs()},
                 value_);
    rows.Append(HistoryKey::OfIncomes(AccountId(header.account()), symbol, kind)
                    .Put64(static_cast<std::uint64_t>(log_position_))
                    .Put32(incomes_++),
                value_);
  };
  add(IncomeKind::kFunding, update.funding());
  add(IncomeKind::kProfit, update.profit());
  switch (update.change()) {
    case Change::TRADE:
      return add(IncomeKind::kFee, update.amount());
    case Change::LIQUIDATION_FEE:
      return add(IncomeKind::kInsurance, update.amount());
    case Change::WALLET:
      return add(IncomeKind::kTransfer, update.amount());
    case Change::FUND:
      return add(IncomeKind::kTransfer, -update.amount());
    case Change::MARGIN:
      return PutMarginChange(update, value_, rows);
    default:
      return;  // the account's total balance is unchanged
  }
}

Result<ContractFold::Candles*> ContractFold::CandlesOf(SymbolId symbol) {
  if (const auto known = candles_.find(symbol.value()); known != candles_.end()) {
    return &known->second;
  }
  Candles candles{};
  for (std::size_t series = 0; series < kSeries.size(); ++series) {
    for (std::size_t base = 0; base < kIntervals.size(); ++base) {
      CandleRows stored(store_, symbol, kIntervals[base], kSeries[series]);
      if (stored.SeekToLast()) {
        candles[series][base] = stored.candle();
      }
      LOCKSTEP_RETURN_IF_ERROR(stored.status());
    }
  }
  return &candles_.emplace(symbol.value(), candles).first->second;
}

Status ContractFold::Load() {
  std::vector<ContractFunding> rows;
  HistoryCursor cursor(store_, HistoryKey(HistoryTable::kFundings));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    ContractFunding& row = rows.emplace_back();
    row.symbol = SymbolId(KeyNumber32(cursor.key(), 1));
    row.funding.time_ns = static_cast<std::int64_t>(KeyNumber64(cursor.key(), 1 + 4));
    LOCKSTEP_RETURN_IF_ERROR(DecodeFunding(cursor.value(), row.funding));
  }
  fundings_ = FundingIndex(std::move(rows));
  return cursor.status();
}

Status ContractFold::OnMarkPrice(std::span<const std::byte> event, RowBatch& rows) {
  auto mark = Decode<sbe::MarkPrice>(event);
  const SymbolId symbol(mark.header().symbol());
  const std::int64_t time_ns = mark.header().timestampNs();
  LOCKSTEP_ASSIGN_OR_RETURN(const auto candles, CandlesOf(symbol));
  if (mark.isFunded() != 0) {
    const StoredFunding funding{
        .time_ns = time_ns, .rate = mark.fundingRate(), .mark = mark.mark()};
    fundings_.Add({.symbol = symbol, .funding = funding});
    EncodeFunding(funding, value_);
    rows.Put(HistoryKey::Prefix(HistoryTable::kFundings, symbol)
                 .Put64(static_cast<std::uint64_t>(time_ns)),
             value_);
  }
  EncodeOpenInterest({.quantity = mark.openInterest(), .mark = mark.mark()}, value_);
  rows.Put(OpenInterestKeyAt(symbol, time_ns), value_);
  const std::array<std::optional<std::int64_t>, kSeries.size()> prices = {
      mark.mark(), mark.index() != 0 ? std::optional(mark.index()) : std::nullopt,
      mark.hasPremium() != 0 ? std::optional(mark.premium()) : std::nullopt};
  for (std::size_t series = 0; series < kSeries.size(); ++series) {
    const std::optional<std::int64_t> price = prices[series];
    for (std::size_t base = 0; price && base < kIntervals.size(); ++base) {
      Candle& candle = (*candles)[series][base];
      const std::int64_t open_ns = CandleOpenNs(kIntervals[base], time_ns);
      if (candle.open_ns != open_ns) {
        candle = {.open_ns = open_ns};
      }
      candle.Add(*price, 0, false, 0);
      EncodeCandle(candle, value_);
      rows.Put(HistoryKey::OfCandle(symbol, kIntervals[base], open_ns, kSeries[series]), value_);
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
