#include "history/history_writer.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "history/folds/report_fields.h"
#include "history/store/history_records.h"
#include "history/store/keys.h"
#include "history/store/store_view.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/entry.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

// How many rows are processed before the thread checks its other tasks.
constexpr std::size_t kRowsPerTurn = 1'000;
// How long rows wait for further ones: 50 ms. While so many events arrive that a file of rows can
// be filled, the rows wait for that, but at most a few seconds.
constexpr std::int64_t kLongestPendingNs = 50 * kNsPerMs;
constexpr std::int64_t kLongestGatheringNs = 3'000 * kNsPerMs;
// More than history stores in two seconds.
constexpr std::uint64_t kManyCommands = 500'000;
constexpr std::int64_t kNapNs = 10 * kNsPerMs;
constexpr std::int64_t kRetryNs = 1'000 * kNsPerMs;
// Opening the store again reads its WAL. At most a tenth of the time is spent on this.
constexpr std::int64_t kPauseShare = 9;
constexpr std::int64_t kLongestSleepNs = 1'000 * kNsPerMs;
// How long questions are answered before events are processed again.
constexpr std::int64_t kAnsweringNs = 5 * kNsPerMs;

// Each report has all of the transfer, so the last one replaces the row.
void PutTransfer(std::span<const std::byte> event, RowBatch& rows) {
  auto report = Decode<sbe::TransferReport>(event);
  std::string value;
  EncodeTransfer({.number = report.number(),
                  .asset = AssetId(report.asset()),
                  .amount = report.amount(),
                  .time_ns = report.sentTimeNs(),
                  .state = report.state()},
                 value);
  rows.Put(HistoryKey::OfTransfersTo(AccountId(report.header().account()),
                                     report.getClusterAsStringView())
               .Put64(report.number()),
           value);
}

// The report that the list has ended replaces the row.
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

HistoryKey PositionKey() { return HistoryKey::OfMeta("position"); }

}  // namespace

HistoryWriter::HistoryWriter(HistoryStore& store, Backlog& backlog, std::size_t rows_per_file,
                             std::int64_t keep_seconds, WarningHandler warn)
    : store_(store),
      backlog_(backlog),
      rows_per_file_(rows_per_file),
      warn_(std::move(warn)),
      orders_(open_),
      trades_(store),
      contracts_(store),
      retention_(store, keep_seconds),
      arriving_(store, open_, trades_),
      leaving_(store, open_) {}

Status HistoryWriter::Load() {
  const auto position = ReadPosition();
  if (!position) {
    return position.error();
  }
  folded_position_ = *position;
  stored_position_ = *position;
  Status loaded = completeness_.Load(store_);
  loaded = loaded.ok() ? open_.Load(store_) : loaded;
  loaded = loaded.ok() ? arriving_.Load() : loaded;
  return loaded.ok() ? leaving_.Load() : loaded;
}

Result<std::int64_t> HistoryWriter::ReadPosition() const {
  std::string value;
  const auto found = store_.Get(PositionKey(), value);
  if (!found) {
    return std::unexpected(found.error());
  }
  std::uint64_t position = 0;
  if (*found) {
    if (Status status = DecodeNumber(value, position); !status.ok()) {
      return std::unexpected(status);
    }
  }
  return static_cast<std::int64_t>(position);
}

void HistoryWriter::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable() && !stopping_);
  thread_ = std::thread([this] {
    DescribeThread("history", ThreadKind::kPatient);
    Run();
  });
}

void HistoryWriter::Stop(std::int64_t limit_ns) {
  if (thread_.joinable()) {
    stop_deadline_ns_ = clock_.MonotonicNs() + limit_ns;
    stopping_ = true;
    waker_.Notify();
    thread_.join();
  }
}

void HistoryWriter::Ask(std::int64_t position, PendingQueries::Question question) {
  if (questions_.Add(position, question)) {
    waker_.Notify();
  } else {
    Answer({position, std::move(question)});
  }
}

void HistoryWriter::AskRows(std::int64_t position, SymbolId symbol, RowsPlace after,
                            std::function<void(Result<HistoryPage>)> done) {
  Ask(position,
      [this, symbol, after = std::move(after), done = std::move(done)](const HistoryView& view) {
        done(view.status().ok() ? leaving_.Next(symbol, after, stored_position_.load())
                                : std::unexpected(view.status()));
      });
}

void HistoryWriter::NotifyPushed() {
  if (wake_on_push_.load()) {
    waker_.Notify();
  }
}

void HistoryWriter::NoteLoss(const Status& status) {
  {
    const std::lock_guard lock(problem_mutex_);
    loss_ = status;
  }
  lost_ = true;
  warn_("recording stops; the next start takes the rest from the log: " + status.message());
  waker_.Notify();
}

Result<bool> HistoryWriter::MakeDurable(std::int64_t position) {
  if (durable_position_.load() >= position) {
    return true;
  }
  if (lost_.load() && stored_position_.load() < position && backlog_.Empty()) {
    return std::unexpected(Problem());
  }
  std::int64_t wanted = wanted_durable_.load();
  while (wanted < position && !wanted_durable_.compare_exchange_weak(wanted, position)) {
  }
  waker_.Notify();
  return false;
}

Status HistoryWriter::Problem() const {
  const std::lock_guard lock(problem_mutex_);
  return loss_.ok() ? trouble_ : loss_;
}

bool HistoryWriter::IsAtItsEnd() const {
  return lost_.load() && backlog_.Empty() && block_offset_ == block_.size() &&
         (in_entry_ || !HasPending());
}

// ---- the writer's thread ----

void HistoryWriter::Run() {
  while (!stopping_.load()) {
    if (!DoWork()) {
      Sleep();
    }
  }
  Finish();
}

// On a busy machine, a patient thread gets so little time that it would never catch up. While a symbol
// moves, its clients wait for history.
void HistoryWriter::ChoosePriority() {
  const bool must_hurry =
      backlog_.commands() > commands_.load() + kManyCommands || leaving_.Any() || arriving_.Any();
  if (must_hurry != is_hurried_) {
    DescribeThread("history", must_hurry ? ThreadKind::kPrompt : ThreadKind::kPatient);
    is_hurried_ = must_hurry;
  }
}

bool HistoryWriter::DoWork() {
  ChoosePriority();
  if (IsTroubled() && clock_.MonotonicNs() >= retry_ns_) {
    TryAgain();
  }
  bool worked = false;
  if (!IsTroubled()) {
    worked = TakeEvents();
  }
  if (!IsTroubled()) {
    Status status = store_.Problem();  // check it even if there is nothing to write
    if (status.ok() && IsWriteDue()) {
      status = WritePending();
      worked = true;
    }
    if (status.ok()) {
      status = SyncIfAsked();
    }
    if (status.ok()) {
      EndTrouble();
    } else {
      Trouble(status);
    }
  }
  return AnswerQuestions() || worked;
}

void HistoryWriter::TryAgain() {
  retry_ns_ = 0;
  if (store_.Problem().ok() && !is_unchecked_) {
    return;  // the next write shows whether the problem is over
  }
  const std::int64_t began_ns = clock_.MonotonicNs();
  if (Status reopened = Reopen(); !reopened.ok()) {
    Trouble(reopened, clock_.MonotonicNs() - began_ns);
  }
}

// It is unknown whether the rows of the failed write were stored, so they are written again.
Status HistoryWriter::Reopen() {
  if (!store_.Problem().ok()) {
    if (Status reopened = store_.Reopen(); !reopened.ok()) {
      return reopened;
    }
    is_unchecked_ = true;
  }
  const auto position = ReadPosition();
  if (!position) {
    return position.error();
  }
  Status checked = *position < stored_position_.load() ? GoBackTo(*position) : Status::Ok();
  is_unchecked_ = !checked.ok();
  return checked;
}

Status HistoryWriter::GoBackTo(std::int64_t position) {
  OpenOrderIndex open;
  if (Status loaded = open.Load(store_); !loaded.ok()) {
    return loaded;
  }
  open_ = std::move(open);
  const std::int64_t before = stored_position_.load();
  has_hole_ = true;
  in_entry_ = false;
  rows_.Clear();
  folded_rows_ = 0;
  batch_finished_ = false;
  is_open_ahead_ = false;
  folded_position_ = position;
  stored_position_ = position;
  durable_position_ = std::min(durable_position_.load(), position);
  if (!lost_.load()) {
    NoteLoss({StatusCode::kIoError, "the disk has lost rows that were stored after position " +
                                        std::to_string(position) + " up to " +
                                        std::to_string(before)});
  }
  return Status::Ok();
}

bool HistoryWriter::NextBlock() {
  block_.clear();
  block_offset_ = 0;
  const auto popped = backlog_.Pop(block_);
  if (!popped && !lost_.load()) {
    NoteLoss(popped.error());
  }
  return popped && *popped;
}

bool HistoryWriter::TakeEvents() {
  if (has_hole_) {
    while (NextBlock()) {
    }
    return false;
  }
  bool worked = false;
  while (!batch_finished_ && (block_offset_ < block_.size() || NextBlock())) {
    std::size_t next = block_offset_;
    const auto event = NextInBlock(block_, next);
    if (Status status = OnEvent(event); !status.ok()) {
      Trouble(status);
      break;
    }
    trail_.Add(event);
    block_offset_ = next;
    worked = true;
    if (!in_entry_ && UnfoldedRows() >= kRowsPerTurn) {
      Fold();
      break;
    }
  }
  return worked;
}

Status HistoryWriter::OnEvent(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::BatchEnd::sbeTemplateId():
      OnBatchEnd(event);
      return Status::Ok();
    case sbe::ExecutionReport::sbeTemplateId():
      in_entry_ = true;
      orders_.Apply(event, rows_);
      contracts_.OnReport(event, rows_);
      return Status::Ok();
    case sbe::HoldingUpdate::sbeTemplateId():
      in_entry_ = true;
      contracts_.OnPositionUpdate(event, rows_);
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
      Status taken = arriving_.Take(
          SymbolId(part.header().symbol()),
          PartAs<MovedHistory>(std::as_bytes(std::span(part.part(), kSymbolPartBytes))), rows_);
      if (taken.code() != StatusCode::kCorruption) {
        return taken;
      }
      warn_(taken.message());  // it would be the same again
      return Status::Ok();
    }
    case sbe::MoveReport::sbeTemplateId():
      return OnMoveReport(event);
    default:
      // A definition in an image. If a damaged snapshot was replaced by an older one, a second
      // image follows the first, and it counts.
      image_position_ = Decode<sbe::Trade>(event).header().position();
      return Status::Ok();
  }
}

// Answers to queries report the same again, which changes nothing.
Status HistoryWriter::OnMoveReport(std::span<const std::byte> event) {
  auto report = Decode<sbe::MoveReport>(event);
  const SymbolId symbol(report.symbol());
  switch (report.role()) {
    case sbe::SymbolRole::OPEN:
      if (arriving_.Open(symbol, rows_)) {
        is_open_ahead_ = true;
        if (on_arrival_) {
          on_arrival_(symbol);
        }
      }
      return leaving_.End(symbol, rows_);
    case sbe::SymbolRole::LEAVING:
    case sbe::SymbolRole::FROZEN:
      leaving_.Begin(symbol, report.header().position(), rows_);
      return Status::Ok();
    case sbe::SymbolRole::AWAY:
      is_open_ahead_ = arriving_.Leave(symbol, rows_) || is_open_ahead_;
      return leaving_.End(symbol, rows_);
    default:
      return Status::Ok();
  }
}

void HistoryWriter::OnBatchEnd(std::span<const std::byte> event) {
  in_entry_ = false;
  // A symbol that comes from another cluster is defined within an entry, not by a snapshot.
  auto batch = Decode<sbe::BatchEnd>(event);
  const bool is_snapshot = image_position_ != batch.position() || batch.commandCount() == 0;
  if (image_position_ > folded_position_ && is_snapshot) {
    NoteGap();
  }
  image_position_ = 0;
  if (!HasPending()) {
    pending_since_ns_ = clock_.MonotonicNs();
  }
  folded_position_ = batch.position();
  folded_ns_ = batch.timestampNs();
  commands_ += batch.commandCount();
}

void HistoryWriter::NoteGap() {
  warn_("everything after position " + std::to_string(folded_position_) + " up to " +
        std::to_string(image_position_) + " is missing: the log begins later than history ends");
  completeness_.AddGap({.after = folded_position_, .up_to = image_position_}, rows_);
}

bool HistoryWriter::IsWriteDue() const {
  if (in_entry_ || !HasPending()) {
    return false;
  }
  const std::int64_t stored = stored_position_.load();
  return batch_finished_ || rows_.size() >= rows_per_file_ || HasWaitedEnough() || lost_.load() ||
         wanted_durable_.load() > stored || questions_.HasAbove(stored) ||
         (is_open_ahead_ && questions_.size() != 0);
}

bool HistoryWriter::HasWaitedEnough() const {
  const std::int64_t waited_ns = clock_.MonotonicNs() - pending_since_ns_;
  const bool is_flood = static_cast<std::int64_t>(rows_.size()) * kLongestGatheringNs >=
                        static_cast<std::int64_t>(rows_per_file_) * waited_ns;
  return waited_ns >= kLongestGatheringNs || (waited_ns >= kLongestPendingNs && !is_flood);
}

void HistoryWriter::Fold() {
  is_open_ahead_ = is_open_ahead_ || orders_.changed() != 0;
  orders_.Finish(rows_);
  trades_.Finish(rows_);
  folded_rows_ = rows_.size();
}

void HistoryWriter::FinishBatch() {
  Fold();
  std::string value;
  EncodeNumber(static_cast<std::uint64_t>(folded_position_), value);
  rows_.Put(PositionKey(), value);
  completeness_.Mark(rows_);
  rows_.Sort();
  if (leaving_.ListChanges(folded_position_, rows_)) {
    rows_.Sort();
  }
  batch_finished_ = true;
}

Status HistoryWriter::WritePending() {
  if (!batch_finished_) {
    FinishBatch();
  }
  const bool as_file = rows_.size() >= rows_per_file_ / 2;
  if (Status written = as_file ? store_.WriteFile(rows_) : store_.Write(rows_); !written.ok()) {
    return written;
  }
  rows_stored_ += rows_.size();
  rows_.Clear();
  folded_rows_ = 0;
  batch_finished_ = false;
  is_open_ahead_ = false;
  stored_position_ = folded_position_;
  return retention_.Advance(folded_ns_, open_);
}

bool HistoryWriter::MustSync() const {
  return wanted_durable_.load() > durable_position_.load() &&
         stored_position_.load() > durable_position_.load();
}

Status HistoryWriter::SyncIfAsked() {
  if (!MustSync()) {
    return Status::Ok();
  }
  Status synced = store_.Sync();
  if (synced.ok()) {
    durable_position_ = stored_position_.load();
  }
  return synced;
}

bool HistoryWriter::AnswerQuestions() {
  const std::int64_t until_ns = clock_.MonotonicNs() + kAnsweringNs;
  const bool cannot_wait = IsTroubled() || IsAtItsEnd();
  if (is_open_ahead_ && !cannot_wait) {
    return false;  // the open orders already include rows that are not stored: write them first
  }
  bool worked = false;
  do {
    const auto waiting = questions_.Take(cannot_wait ? INT64_MAX : stored_position_.load());
    if (!waiting) {
      return worked;
    }
    Answer(*waiting);
    worked = true;
  } while (clock_.MonotonicNs() < until_ns);
  return worked;
}

void HistoryWriter::Answer(const PendingQueries::Waiting& waiting) {
  Status status;
  if (waiting.position > stored_position_.load()) {
    const Status problem = Problem();
    status = {StatusCode::kUnavailable, "history has not reached position " +
                                            std::to_string(waiting.position) + ": " +
                                            (problem.ok() ? "it is stopping" : problem.message())};
  } else if (refuses_after_gap_.load() && completeness_.first_gap()) {
    status = {StatusCode::kUnavailable, "history has a gap on this node; ask another node"};
  }
  waiting.question(StoreView(store_, open_, std::move(status)));
}

void HistoryWriter::Trouble(const Status& status, std::int64_t took_ns) {
  ++write_errors_;
  retry_ns_ = clock_.MonotonicNs() + std::max(kRetryNs, kPauseShare * took_ns);
  bool is_new = false;
  {
    const std::lock_guard lock(problem_mutex_);
    is_new = trouble_.ok();
    trouble_ = status;
    is_troubled_ = true;
  }
  if (is_new) {
    warn_("cannot store at present, and tries again: " + status.message());
  }
}

void HistoryWriter::EndTrouble() {
  {
    const std::lock_guard lock(problem_mutex_);
    if (trouble_.ok()) {
      return;
    }
    trouble_ = Status::Ok();
    is_troubled_ = false;
  }
  if (!has_hole_) {
    warn_("stores again");
  }
}

void HistoryWriter::Sleep() {
  std::int64_t limit_ns = kLongestSleepNs;
  bool wake_on_push = true;
  if (IsTroubled()) {
    limit_ns = std::max(retry_ns_ - clock_.MonotonicNs(), kNsPerMs);
    wake_on_push = false;
  } else if (HasPending() && questions_.size() == 0) {
    // No question waits, so events that arrive meanwhile can be part of the same write.
    limit_ns = kNapNs;
    wake_on_push = false;
  }
  wake_on_push_ = wake_on_push;
  waker_.Arm();
  const bool cannot_wait = IsTroubled() || IsAtItsEnd();
  const bool has_work = (wake_on_push && !backlog_.Empty()) ||
                        questions_.HasUpTo(cannot_wait ? INT64_MAX : stored_position_.load()) ||
                        (!IsTroubled() && MustSync());
  if (!has_work && !stopping_.load()) {
    waker_.Wait(limit_ns);
  }
  waker_.Disarm();
  wake_on_push_ = false;
}

void HistoryWriter::Finish() {
  Status status;
  do {
    const bool worked = TakeEvents();
    if (in_entry_ || (!worked && !HasPending())) {
      break;  // everything is stored, or the rest is not a whole entry
    }
    status = HasPending() ? WritePending() : Status::Ok();
  } while (status.ok() && !IsTroubled() && clock_.MonotonicNs() < stop_deadline_ns_.load());
  if (!backlog_.Empty() || HasPending()) {
    warn_("stops before all is stored; the next start takes the rest from the log");
  }
  if (status.ok()) {
    status = store_.Sync();
  }
  if (status.ok()) {
    durable_position_ = stored_position_.load();
  } else {
    Trouble(status);
  }
  while (!questions_.CloseIfEmpty()) {
    while (const auto waiting = questions_.Take(INT64_MAX)) {
      Answer(*waiting);
    }
  }
}

}  // namespace lockstep
