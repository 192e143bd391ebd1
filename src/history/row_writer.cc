#include "history/row_writer.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "history/api/history.h"
#include "history/folds/payment_rows.h"
#include "history/folds/report_fields.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "history/store/unwritten_rows.h"
#include "history/trailing_stop_repair.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SessionEvent.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

// If events arrive fast enough for a file, the batch waits this long. An order that ends meanwhile
// is written once. Queries wait during a write, so a batch that they read stays smaller.
constexpr std::int64_t kMaxBatchingNs = 20 * kNsPerSecond;
constexpr std::int64_t kMaxReadBatchingNs = 3 * kNsPerSecond;
// A batch is ingested as a file if packing leaves at least this fraction of rows_per_file. A smaller
// file would cause more compaction than the memtable costs.
constexpr std::size_t kFileFraction = 8;
// Older builds do not read blocks, and a node can be downgraded until these rules are active.
constexpr std::uint32_t kRulesOfBlocks = 8;

// Each report describes the whole transfer, so the latest report replaces the row.
void PutTransfer(std::span<const std::byte> event, RowBatch& rows) {
  auto report = Decode<sbe::TransferReport>(event);
  std::string value;
  EncodeTransfer({.number = report.number(),
                  .asset = AssetId(report.asset()),
                  .amount = report.amount(),
                  .time_ns = report.sentTimeNs(),
                  .state = report.state(),
                  .timeline_tag = static_cast<std::uint16_t>(report.nextNumber())},
                 value);
  rows.Put(HistoryKey::OfTransfersTo(AccountId(report.header().account()),
                                     report.getClusterAsStringView())
               .Put64(report.number()),
           value);
}

// The order list's final report replaces the row.
void PutOrderList(std::span<const std::byte> event, RowBatch& rows) {
  auto report = Decode<sbe::OrderListReport>(event);
  const StoredOrderList list = OrderListOf(report);
  std::string value;
  EncodeOrderList(list, value);
  rows.Put(
      HistoryKey::Prefix(HistoryTable::kOrderLists, list.account, list.symbol).Put64(list.list_id),
      value);
  if (!list.client_id.empty()) {
    EncodeClientId({.order_id = OrderId(list.list_id), .time_ns = list.updated_ns}, value);
    rows.Put(HistoryKey::OfListClientId(list.account, list.symbol, list.client_id), value);
  }
}

HistoryKey LogPositionKey() { return HistoryKey::OfMeta("position"); }

}  // namespace

RowWriter::RowWriter(HistoryStore& store, std::size_t rows_per_file, std::int64_t keep_seconds,
                     RulesSource rules, const WarningHandler& warn)
    : store_(store),
      rows_per_file_(rows_per_file),
      rules_(std::move(rules)),
      warn_(warn),
      orders_(open_),
      trades_(store),
      contracts_(store),
      modifications_(store),
      retention_(store, keep_seconds),
      imports_(store, open_, trades_),
      exports_(store, open_) {}

Status RowWriter::Load() {
  LOCKSTEP_RETURN_IF_ERROR(contracts_.Load());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log_position, ReadLogPosition());
  folded_position_ = log_position;
  stored_position_ = log_position;
  Status loaded = completeness_.Load(store_);
  loaded = loaded.ok() ? RepairTrailingStops(store_, stored_position_) : loaded;
  loaded = loaded.ok() ? open_.Load(store_) : loaded;
  loaded = loaded.ok() ? orders_.Load(store_) : loaded;
  loaded = loaded.ok() ? ledger_.Load(store_) : loaded;
  loaded = loaded.ok() ? imports_.Load() : loaded;
  return loaded.ok() ? exports_.Load() : loaded;
}

Result<std::int64_t> RowWriter::ReadLogPosition() const {
  std::string value;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, store_.Get(LogPositionKey(), value));
  std::uint64_t log_position = 0;
  if (found) {
    LOCKSTEP_RETURN_IF_ERROR(DecodeNumber(value, log_position));
  }
  return static_cast<std::int64_t>(log_position);
}

Status RowWriter::RollBackTo(std::int64_t log_position) {
  OpenOrderIndex open;
  LOCKSTEP_RETURN_IF_ERROR(open.Load(store_));
  open_ = std::move(open);
  in_entry_ = false;
  rows_.Clear();
  unwritten_.Clear();
  batch_finished_ = false;
  is_open_ahead_ = false;
  folded_position_ = log_position;
  stored_position_ = log_position;
  return Status::Ok();
}

Status RowWriter::OnEvent(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::BatchEnd::sbeTemplateId():
      OnBatchEnd(event);
      return Status::Ok();
    case sbe::ExecutionReport::sbeTemplateId():
      in_entry_ = true;
      LOCKSTEP_RETURN_IF_ERROR(OnReport(event));
      sessions_.OnAccountEvent(event, rows_);
      return Status::Ok();
    case sbe::BalanceUpdate::sbeTemplateId():
      in_entry_ = true;
      sessions_.OnAccountEvent(event, rows_);
      return Status::Ok();
    case sbe::SessionEvent::sbeTemplateId():
      in_entry_ = sessions_.OnSessionEvent(event, folded_position_, rows_) || in_entry_;
      return Status::Ok();
    case sbe::HoldingUpdate::sbeTemplateId():
      in_entry_ = true;
      contracts_.OnPositionUpdate(event, rows_);
      ledger_.OnPositionUpdate(event, rows_);
      return Status::Ok();
    case sbe::MarkPrice::sbeTemplateId():
      in_entry_ = true;
      return contracts_.OnMarkPrice(event, rows_);
    case sbe::Trade::sbeTemplateId():
      in_entry_ = true;
      return trades_.Apply(event, rows_);
    case sbe::TransferReport::sbeTemplateId():
      in_entry_ = true;
      PutTransfer(event, rows_);
      return Status::Ok();
    case sbe::OrderListReport::sbeTemplateId():
      in_entry_ = true;
      PutOrderList(event, rows_);
      return Status::Ok();
    case sbe::SymbolPart::sbeTemplateId(): {
      auto part = Decode<sbe::SymbolPart>(event);
      in_entry_ = true;
      Status taken = imports_.Take(
          SymbolId(part.header().symbol()),
          PartAs<MigratedHistory>(std::as_bytes(std::span(part.part(), kSymbolPartBytes))), rows_);
      if (taken.code() != StatusCode::kCorruption) {
        return taken;
      }
      warn_(taken.message());  // a retry would fail the same way
      return Status::Ok();
    }
    case sbe::MoveReport::sbeTemplateId():
      return OnMigrationReport(event);
    case sbe::Posting::sbeTemplateId():
      in_entry_ = true;
      ledger_.OnPosting(event, rows_);
      PutWalletTransfer(event, rows_);
      return Status::Ok();
    case sbe::PaymentReport::sbeTemplateId():
      in_entry_ = true;
      PutPaymentReport(event, rows_);
      return Status::Ok();
    case sbe::RulesActivated::sbeTemplateId():
      ledger_.OnRulesActivated(event, folded_position_, rows_);
      return Status::Ok();
    default:
      OnDefinition(event);
      return Status::Ok();
  }
}

// If a damaged snapshot was replaced by an older one, a second image follows and supersedes the first.
void RowWriter::OnDefinition(std::span<const std::byte> event) {
  ledger_.OnDefinition(event);
  if (auto any = Decode<sbe::Trade>(event); (any.header().flags() & kEventImage) != 0) {
    image_position_ = any.header().position();
  }
}

Status RowWriter::OnReport(std::span<const std::byte> event) {
  const OrderAttributes attributes = AttributesOf(event, 2);
  if (attributes.in_contract == 0) {
    orders_.Apply(event, attributes, rows_);
    ledger_.OnSpotReport(event, rows_);
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(modifications_.OnReport(event, rows_));
  contracts_.OnReport(event, orders_.Apply(event, attributes, rows_), rows_);
  return Status::Ok();
}

// Query responses repeat the current state, which changes nothing.
Status RowWriter::OnMigrationReport(std::span<const std::byte> event) {
  auto report = Decode<sbe::MoveReport>(event);
  const SymbolId symbol(report.symbol());
  FinishOrders();  // a symbol that leaves takes all its open orders along
  if (report.role() != sbe::SymbolRole::OPEN) {
    orders_.Ungroup(symbol, rows_);  // a migration follows single rows
  }
  switch (report.role()) {
    case sbe::SymbolRole::OPEN: {
      const std::size_t rows_before = rows_.size();
      LOCKSTEP_ASSIGN_OR_RETURN(const bool has_arrived,
                                imports_.Open(symbol, report.header().timestampNs(), rows_));
      // A query must wait for these rows.
      is_open_ahead_ = is_open_ahead_ || has_arrived || rows_.size() != rows_before;
      if (has_arrived && on_arrival_) {
        on_arrival_(symbol);
      }
      return exports_.End(symbol, rows_);
    }
    case sbe::SymbolRole::LEAVING:
    case sbe::SymbolRole::FROZEN:
      exports_.Begin(symbol, report.header().position(), rows_);
      return Status::Ok();
    case sbe::SymbolRole::AWAY:
      is_open_ahead_ = imports_.Leave(symbol, rows_) || is_open_ahead_;
      return exports_.End(symbol, rows_);
    default:
      return Status::Ok();
  }
}

void RowWriter::OnBatchEnd(std::span<const std::byte> event) {
  if (std::exchange(in_entry_, false)) {
    grown_ns_ = clock_.MonotonicNs();
  }
  // A symbol that migrates here is defined within an entry, not by a snapshot.
  auto batch = Decode<sbe::BatchEnd>(event);
  const bool is_snapshot = image_position_ != batch.position() || batch.commandCount() == 0;
  if (image_position_ > folded_position_ && is_snapshot) {
    RecordGap();
  }
  image_position_ = 0;
  if (!HasPending()) {
    pending_since_ns_ = clock_.MonotonicNs();
  }
  folded_position_ = batch.position();
  folded_ns_ = batch.timestampNs();
  commands_ += batch.commandCount();
}

void RowWriter::RecordGap() {
  warn_("everything after position " + std::to_string(folded_position_) + " up to " +
        std::to_string(image_position_) + " is missing: the log begins later than history ends");
  completeness_.AddGap({.after = folded_position_, .up_to = image_position_}, rows_);
}

bool RowWriter::HasWaitedEnough() const {
  const std::int64_t waited_ns = WaitedNs();
  const std::int64_t max_ns = unwritten_.was_read() ? kMaxReadBatchingNs : kMaxBatchingNs;
  if (waited_ns < kMaxPendingNs || waited_ns >= max_ns) {
    return waited_ns >= max_ns;
  }
  const bool is_filling_fast =
      static_cast<std::int64_t>(ExpectedRows()) * max_ns >=
      static_cast<std::int64_t>(rows_per_file_ / kFileFraction) * waited_ns;
  return !is_filling_fast || clock_.MonotonicNs() - grown_ns_ >= kMaxPendingNs;
}

UnwrittenRows* RowWriter::ReadUnwritten() {
  const bool is_readable = !in_entry_ && !batch_finished_ && !is_open_ahead_ && !HasMigration();
  return is_readable ? &unwritten_ : nullptr;
}

void RowWriter::FinishOrders() {
  is_open_ahead_ = is_open_ahead_ || !orders_.states().empty();
  const bool has_groups = rules_ && rules_() >= kRulesOfOrderGroups;
  grouped_orders_ += orders_.Finish(
      [&](SymbolId symbol) { return has_groups && !exports_.Contains(symbol); }, rows_);
  unwritten_.Clear();
}

void RowWriter::FinishBatch() {
  FinishOrders();
  trades_.Finish(rows_);
  ledger_.Finish(rows_);
  std::string value;
  EncodeNumber(static_cast<std::uint64_t>(folded_position_), value);
  rows_.Put(LogPositionKey(), value);
  rows_.Put(RepairedPositionKey(), value);
  completeness_.Mark(rows_);
  rows_.Sort();
  if (exports_.ListChanges(folded_position_, rows_)) {
    rows_.Sort();
  }
  finished_rows_ = rows_.size() + grouped_orders_;
  if (rules_ && rules_() >= kRulesOfBlocks) {
    rows_.Pack();
  }
  batch_finished_ = true;
}

Status RowWriter::WritePending() {
  if (!batch_finished_) {
    FinishBatch();
  }
  const bool as_file = rows_.size() + grouped_orders_ >= rows_per_file_ / kFileFraction;
  LOCKSTEP_RETURN_IF_ERROR(as_file ? store_.WriteFile(rows_, folded_ns_) : store_.Write(rows_));
  rows_stored_ += finished_rows_;
  grouped_orders_ = 0;
  rows_.Clear();
  unwritten_.Clear();
  batch_finished_ = false;
  is_open_ahead_ = false;
  stored_position_ = folded_position_;
  return retention_.Advance(folded_ns_, open_, sessions_.has_sessions());
}

}  // namespace lockstep
