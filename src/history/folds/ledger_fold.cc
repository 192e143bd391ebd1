#include "history/folds/ledger_fold.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include "base/power_of_ten.h"
#include "base/strong_id.h"
#include "history/api/books.h"
#include "history/blocks/ledger_chunk.h"
#include "history/folds/manual_payments.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/EventHeader.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/Side.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

using sbe::LedgerBook;
using sbe::LedgerReason;

// This many buffers, of some 8 KiB at most, keep their memory for the next batch.
constexpr std::size_t kKeptChunks = 4'096;

void BeginLedgerEntry(const sbe::EventHeader& header, LedgerBook::Value book,
                      std::uint64_t reference, LedgerEntry& entry) {
  entry.account = IsAccountBook(book) ? header.account() : 0;
  entry.time_ns = header.timestampNs();
  entry.log_position = header.position();
  entry.reference = reference;
  entry.symbol = header.symbol();
  entry.book = book;
  entry.leg_count = 0;
}

// Takes a later leg out of the balances of the earlier legs.
void RewindBalances(std::span<LedgerEntry::Leg> earlier, const LedgerEntry::Leg& later) {
  for (LedgerEntry::Leg& leg : earlier) {
    leg.balance -= leg.asset == later.asset ? later.amount : 0;
  }
}

}  // namespace

HistoryKey LedgerChunkKey(const LedgerRowId& id) {
  HistoryKey key(HistoryTable::kLedger);
  key.Put64(id.account).Put64(static_cast<std::uint64_t>(id.time_ns));
  key.Put64(static_cast<std::uint64_t>(id.log_position)).Put32(id.index);
  return key;
}

void LedgerFold::OnDefinition(std::span<const std::byte> event) {
  reference_.Apply(event);
  if (ReadMessageHeader(event).template_id == sbe::ContractDefinition::sbeTemplateId()) {
    fund_accounts_.insert(Decode<sbe::ContractDefinition>(event).fundAccount());
  }
}

void LedgerFold::OnRulesActivated(std::span<const std::byte> event, std::int64_t folded_position,
                                  RowBatch& rows) {
  auto activated = Decode<sbe::RulesActivated>(event);
  const auto& header = activated.header();
  if (activated.rules() < kRulesOfCustody || header.position() > opened_position_) {
    return;
  }
  opened_position_ = header.position();
  if ((header.flags() & kEventImage) == 0 && opened_position_ > folded_position) {
    std::string value;
    EncodeNumber(static_cast<std::uint64_t>(opened_position_), value);
    rows.Put(LedgerOpeningKey(), value);
  }
}

const SymbolInfo* LedgerFold::BookedSymbol(const sbe::EventHeader& header) {
  if (header.position() <= opened_position_) {
    return nullptr;
  }
  if (last_symbol_ == nullptr || last_symbol_->id.value() != header.symbol()) {
    last_symbol_ = reference_.FindSymbol(SymbolId(header.symbol()));
  }
  return last_symbol_;
}

void LedgerFold::OnSpotReport(std::span<const std::byte> event, RowBatch& rows) {
  auto report = Decode<sbe::ExecutionReport>(event);
  if (report.execTypeRaw() != sbe::ExecType::TRADE) {
    return;
  }
  const auto& header = report.header();
  const SymbolInfo* const symbol = BookedSymbol(header);
  if (symbol == nullptr) {
    return;
  }
  const std::uint32_t base = symbol->base.id.value();
  const std::uint32_t quote = symbol->quote.id.value();
  const std::int64_t base_balance = report.baseFree() + report.baseLocked();
  const std::int64_t quote_balance = report.quoteFree() + report.quoteLocked();
  const std::int64_t sign = report.sideRaw() == sbe::Side::BUY ? 1 : -1;
  const std::int64_t bought =
      sign * report.lastQuantity() * PowerOfTen(symbol->base.scale - symbol->quantity_scale);
  const std::int64_t paid = sign * report.lastQuote();

  LedgerEntry& entry = awaits_taker_ ? taker_ : maker_;
  BeginLedgerEntry(header, LedgerBook::SPOT, report.tradeId(), entry);
  entry.Add({LedgerReason::TRADE, LedgerBook::CLEARING, base, bought, base_balance});
  entry.Add({LedgerReason::TRADE, LedgerBook::CLEARING, quote, -paid, quote_balance});
  entry.Add({LedgerReason::FEE, LedgerBook::SPOT_FEES, report.feeAsset(), -report.fee(),
             report.feeAsset() == base ? base_balance : quote_balance});
  rounding_ += paid;
  if (!std::exchange(awaits_taker_, !awaits_taker_)) {
    return;
  }
  BookTrade(rows);
  if (rounding_ != 0) {
    BeginLedgerEntry(header, LedgerBook::SPOT_FEES, report.tradeId(), entry);
    entry.Add(
        {LedgerReason::ROUNDING, LedgerBook::CLEARING, quote, std::exchange(rounding_, 0), 0});
    Book(entry, rows);
  }
}

// Postings cover the insurance funds, and the changes that an account requests.
void LedgerFold::OnPositionUpdate(std::span<const std::byte> event, RowBatch& rows) {
  auto update = Decode<sbe::HoldingUpdate>(event);
  const auto& header = update.header();
  const auto change = update.change();
  const SymbolInfo* const symbol = BookedSymbol(header);
  if (symbol == nullptr || change == sbe::HoldingChange::NONE ||
      change >= sbe::HoldingChange::LEVERAGE) {
    return;
  }
  const bool is_trade = change == sbe::HoldingChange::TRADE;
  LedgerEntry& entry = awaits_taker_ ? taker_ : maker_;
  BeginLedgerEntry(header, LedgerBook::FUTURES, update.tradeId(), entry);
  if (!fund_accounts_.contains(entry.account)) {
    const std::uint32_t asset = symbol->quote.id.value();
    const std::int64_t balance = update.wallet() + update.allIsolated();
    entry.Add({LedgerReason::FUNDING, LedgerBook::SETTLEMENT, asset, update.funding(), balance});
    entry.Add(
        {LedgerReason::REALIZED_PNL, LedgerBook::SETTLEMENT, asset, update.profit(), balance});
    entry.Add({is_trade ? LedgerReason::FEE : LedgerReason::LIQUIDATION_FEE,
               is_trade ? LedgerBook::FUTURES_FEES : LedgerBook::SETTLEMENT, asset, update.amount(),
               balance});
  }
  if (!is_trade) {
    Book(entry, rows);
  } else if (std::exchange(awaits_taker_, !awaits_taker_)) {
    BookTrade(rows);
  }
}

void LedgerFold::OnPosting(std::span<const std::byte> event, RowBatch& rows) {
  auto posting = Decode<sbe::Posting>(event);
  LedgerEntry entry;
  BeginLedgerEntry(posting.header(), posting.book(), posting.reference(), entry);
  entry.counter_account = posting.counterAccount();
  entry.note = posting.getNoteAsStringView();
  entry.Add({posting.reason(), posting.counterBook(), posting.asset(), posting.amount(),
             posting.balance()});
  const LedgerRowId id = Book(entry, rows);
  // Under older rules, another node may run a release that does not list manual payments.
  if (posting.reserved8() == 0) {
    return;
  }
  PutManualPayment({.id = id,
                    .book = posting.book(),
                    .reason = posting.reason(),
                    .asset = AssetId(posting.asset()),
                    .symbol = {},
                    .amount = posting.amount(),
                    .note = std::string(entry.note)},
                   rows);
}

void LedgerFold::BookTrade(RowBatch& rows) {
  // In a self-trade, the maker's report already shows the balances after both sides.
  if (maker_.account == taker_.account) {
    for (const LedgerEntry::Leg& leg : taker_.legs()) {
      RewindBalances(maker_.legs(), leg);
    }
  }
  Book(maker_, rows);
  Book(taker_, rows);
}

LedgerRowId LedgerFold::Book(LedgerEntry& entry, RowBatch& rows) {
  const auto legs = entry.legs();
  if (legs.empty()) {
    return {};
  }
  for (std::size_t later = 1; later < legs.size(); ++later) {
    RewindBalances(legs.first(later), legs[later]);
  }
  totals_.Add(entry, rows);
  const std::uint32_t at = chunk_of_account_.FindOrAdd(
      {entry.account, 0}, static_cast<std::uint32_t>(chunk_of_account_.size()));
  LedgerChunkBuilder& chunk = at == chunks_.size() ? chunks_.emplace_back() : chunks_[at];
  if (chunk.entries() == LedgerChunkBuilder::kMaxEntries) {
    rows.Put(LedgerChunkKey(chunk.last_row()), chunk.bytes());
    chunk.BeginNext();
  }
  chunk.Add(entry);
  return chunk.last_row();
}

void LedgerFold::Finish(RowBatch& rows) {
  for (LedgerChunkBuilder& chunk : std::span(chunks_).first(chunk_of_account_.size())) {
    rows.Put(LedgerChunkKey(chunk.last_row()), chunk.bytes());
    chunk.Reset();
  }
  if (chunks_.size() > kKeptChunks) {
    chunks_.resize(kKeptChunks);
    chunks_.shrink_to_fit();
  }
  chunk_of_account_.Clear();
  totals_.Finish(rows);
}

}  // namespace lockstep
