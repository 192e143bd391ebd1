#include "history/history_recorder.h"

#include <chrono>
#include <future>

#include "base/limits.h"
#include "base/logging.h"
#include "history/store/keys.h"

namespace lockstep {
namespace {

constexpr const char* kSpoolName = "/events.spool";

void WarnOnStderr(std::string_view warning) { LogWarning("history", "{}", warning); }

}  // namespace

HistoryRecorder::HistoryRecorder(const HistoryOptions& options, std::unique_ptr<HistoryStore> store,
                                 std::unique_ptr<Backlog> backlog,
                                 std::unique_ptr<HistoryWriter> writer, EventRing::Reader& reader)
    : stop_limit_ns_(options.stop_limit_ns),
      store_(std::move(store)),
      backlog_(std::move(backlog)),
      writer_owner_(std::move(writer)),
      writer_(*writer_owner_),
      tail_(reader, *backlog_, writer_.stored_position(),
            {.pushed = [this] { writer_.NotifyPushed(); },
             .lost = [this](const Status& status) { writer_.RecordLoss(status); }}) {}

Result<std::unique_ptr<HistoryRecorder>> HistoryRecorder::Open(const HistoryOptions& options,
                                                               EventRing::Reader& reader) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto store,
                            HistoryStore::Open(options.directory, options.keep_seconds));
  const std::string& spool_directory =
      options.spool_directory.empty() ? options.directory : options.spool_directory;
  auto backlog = std::make_unique<Backlog>(spool_directory + kSpoolName, options.backlog);
  LOCKSTEP_RETURN_IF_ERROR(backlog->Open());
  auto writer = std::make_unique<HistoryWriter>(
      *store, *backlog, options.rows_per_file, options.keep_seconds, options.rules,
      options.warn ? options.warn : HistoryWriter::WarningHandler(WarnOnStderr));
  if (Status loaded = writer->rows().Load(); !loaded.ok()) {
    return Error(loaded.code(), options.directory + ": " + loaded.message());
  }
  return std::unique_ptr<HistoryRecorder>(new HistoryRecorder(
      options, std::move(store), std::move(backlog), std::move(writer), reader));
}

void HistoryRecorder::Start() {
  writer_.Start();
  tail_.Start();
}

void HistoryRecorder::Stop() {
  tail_.Stop();
  writer_.Stop(stop_limit_ns_);
}

void HistoryRecorder::Ask(std::int64_t log_position,
                          std::function<void(const HistoryView&)> query) {
  tail_.Hurry(log_position);
  writer_.Ask(log_position, std::move(query));
}

void HistoryRecorder::AskStored(std::int64_t log_position,
                                std::function<void(const HistoryView&)> query) {
  tail_.Hurry(log_position);
  writer_.AskStored(log_position, std::move(query));
}

void HistoryRecorder::ReadOpen(std::int64_t log_position, const OpenQuery& query,
                               std::function<void(OpenPiece)> on_piece) {
  tail_.Hurry(log_position);
  writer_.ReadOpen(log_position, query, std::move(on_piece));
}

void HistoryRecorder::ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                                        WindowHandler done) {
  tail_.Hurry(log_position);
  writer_.ReadSessionWindow(log_position, query, std::move(done));
}

void HistoryRecorder::WasClientIdUsed(std::int64_t log_position, AccountId account, SymbolId symbol,
                                      std::string_view client_order_id,
                                      std::function<void(Result<bool>)> done) {
  // No order has an overlong id, and the empty id has no row.
  const bool fits = client_order_id.size() <= limits::kMaxClientOrderIdBytes;
  const HistoryKey key = HistoryKey::OfClientId(account, symbol, fits ? client_order_id : "");
  Ask(log_position, [this, key, done = std::move(done)](const HistoryView& view) {
    std::string value;
    done(view.status().ok() ? store_->Get(key, value) : std::unexpected(view.status()));
  });
}

void HistoryRecorder::QueryMarket(
    std::int64_t log_position, SymbolId symbol,
    std::function<void(Result<StoredMarket>, std::int64_t log_position)> done) {
  AskStored(log_position, [this, symbol, done = std::move(done)](const HistoryView& /*view*/) {
    done(LoadStoredMarket(*store_, symbol), writer_.stored_position());
  });
}

Status HistoryRecorder::CopyTo(const std::string& directory) const {
  const auto written = std::make_shared<std::promise<void>>();
  const auto done = written->get_future();
  writer_.AskStored(tail_.seen_position(),
                    [written](const HistoryView& /*view*/) { written->set_value(); });
  done.wait_for(std::chrono::seconds(2));
  return store_->CopyTo(directory);
}

Status HistoryRecorder::Damage() const {
  Status problem = writer_.Problem();
  return problem.code() == StatusCode::kCorruption ? problem : store_->DamageSeen();
}

HistoryRecorder::Summary HistoryRecorder::GetSummary() const {
  return {.seen_position = tail_.seen_position(),
          .stored_position = writer_.stored_position(),
          .durable_position = writer_.durable_position(),
          .ring_lag_bytes = tail_.LagBytes(),
          .backlog_bytes = backlog_->memory_bytes(),
          .spool_bytes = backlog_->spool_bytes(),
          .spooled_bytes = backlog_->spooled_bytes(),
          .rows = writer_.rows().rows_stored(),
          .write_errors = writer_.write_errors(),
          .pending_queries = writer_.pending_queries()};
}

}  // namespace lockstep
