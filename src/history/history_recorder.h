// History in RocksDB: follows the event ring, stores orders, fills, trades and candles, and answers
// questions about them.
//
//   EventRing ─► EventTail (its thread) ─► Backlog: memory, then a spool file ─► HistoryWriter (its
//   thread) ─► RocksDB
//
// - Never delays the engine: the first thread only copies, and a slow disk fills the spool.
// - Stores each entry exactly once: the position of the last entry is stored with its rows, and
//   replayed entries up to it are skipped. At the first start with an older data directory, history
//   lacks everything before the log's beginning. This gap is reported.
// - The log keeps everything that history does not yet have on disk: a snapshot is valid only when
//   MakeDurable returns true.
//
// Half-failures: see HistoryWriter. If the spool accepts no more, or history contains more than the
// log (it belongs to another log), recording stops with a reason and the exchange continues. The
// next start takes the missing part from the log.
// Lifetime: from Open to the destructor, which stops it.
// Threads: Start, Recovered, Stop: the owner's. The rest: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "history/api/history.h"
#include "history/backlog.h"
#include "history/event_tail.h"
#include "history/history_writer.h"
#include "history/store/store.h"
#include "history/store/stored_market.h"

namespace lockstep {

struct HistoryOptions {
  std::string directory;        // the database's directory; created if it does not exist
  std::string spool_directory;  // empty: `directory`
  BacklogOptions backlog;
  // When many events arrive, rows go to the database in files with this many rows, about 30 MB.
  std::size_t rows_per_file = 250'000;
  // How long ended orders, fills and trades are kept; 0: forever.
  std::int64_t keep_seconds = 0;
  // How long Stop may continue to store waiting events; the log has the rest.
  std::int64_t stop_limit_ns = 10'000'000'000;
  // Called with what is missing, or why nothing is stored. Any thread. Unset: prints one line on
  // stderr.
  HistoryWriter::WarningHandler warn;
};

class HistoryRecorder final : public History {
 public:
  // The recorder's state for metrics. Each field is correct, but they are not read at one moment.
  struct Summary {
    std::int64_t seen_position = 0;    // of the newest entry taken from the ring
    std::int64_t stored_position = 0;  // of the newest entry stored
    // Of the newest entry that is known to survive a loss of power.
    std::int64_t durable_position = 0;
    std::size_t ring_lag_bytes = 0;   // published on the ring and not yet read
    std::size_t backlog_bytes = 0;    // in memory, not yet stored
    std::int64_t spool_bytes = 0;     // on disk, not yet stored
    std::uint64_t spooled_bytes = 0;  // total that went through the spool
    std::uint64_t rows = 0;           // stored
    std::uint64_t write_errors = 0;
    std::size_t questions = 0;  // questions that wait
  };

  // kIoError, kCorruption, kUnimplemented (rows of a newer build), kAlreadyExists (another process
  // uses the directory). `reader` must outlive the recorder, and only the recorder may poll it.
  [[nodiscard]] static Result<std::unique_ptr<HistoryRecorder>> Open(const HistoryOptions& options,
                                                                     EventRing::Reader& reader);
  ~HistoryRecorder() override { Stop(); }
  HistoryRecorder(const HistoryRecorder&) = delete;
  HistoryRecorder& operator=(const HistoryRecorder&) = delete;

  // The markets at stored_position(). Call it before Start.
  [[nodiscard]] Result<std::vector<StoredMarket>> LoadMarkets() const {
    return LoadStoredMarkets(*store_);
  }

  void Start();
  // Call it after Start, when the log has been replayed up to `position` and the engine has not
  // continued yet.
  void Recovered(std::int64_t position) { tail_.Recovered(position); }
  // Stores the events that are on the ring, makes them durable and answers the waiting questions.
  // The ring's writer must have stopped. Idempotent.
  void Stop();

  // A question that still waits at Stop is answered then, with status kUnavailable if its position
  // was not reached. A later question is answered in the same way, on the caller's thread.
  void Ask(std::int64_t position, std::function<void(const HistoryView&)> question) override;

  // For a symbol that moves to another cluster: see HistoryWriter::AskRows.
  void AskRows(std::int64_t position, SymbolId symbol, RowsPlace after,
               std::function<void(Result<HistoryPage>)> done) {
    writer_.AskRows(position, symbol, std::move(after), std::move(done));
  }
  // The same as LoadMarkets for one symbol, after `position`. `done` also gets the position up to
  // which the market is complete. An error: nothing is stored of it, or it cannot be read.
  void AskMarket(std::int64_t position, SymbolId symbol,
                 std::function<void(Result<StoredMarket>, std::int64_t position)> done);
  // `handler` runs on history's thread when a symbol has come from another cluster. Call it before
  // Start.
  void OnArrival(HistoryWriter::ArrivalHandler handler) { writer_.OnArrival(std::move(handler)); }

  // True: everything up to `position` survives a loss of power. False: not yet; ask again. An
  // error: this process will not achieve it.
  [[nodiscard]] Result<bool> MakeDurable(std::int64_t position) {
    return writer_.MakeDurable(position);
  }

  // Copies everything stored so far, with its position, to `directory`, which must not exist. Waits
  // for the disk; no other thread waits for it.
  [[nodiscard]] Status CopyTo(const std::string& directory) const {
    return store_->CopyTo(directory);
  }

  // Commands of this process's entries that history has seen, and those that it has processed. All
  // are the same while history has a problem: nobody can wait for it then.
  [[nodiscard]] std::uint64_t commands_seen() const {
    return writer_.HasProblem() ? writer_.commands() : backlog_->commands();
  }
  [[nodiscard]] std::uint64_t commands_processed() const { return writer_.commands(); }
  [[nodiscard]] std::int64_t stored_position() const { return writer_.stored_position(); }
  [[nodiscard]] std::int64_t durable_position() const { return writer_.durable_position(); }
  // Ok: everything is being stored; otherwise the reason why not.
  [[nodiscard]] Status Problem() const { return writer_.Problem(); }
  // kCorruption: stored rows could not be read, or history belongs to another log.
  [[nodiscard]] Status Damage() const;
  // Nothing: history has every entry since the log's beginning.
  [[nodiscard]] std::optional<HistoryGap> first_gap() const { return writer_.first_gap(); }
  [[nodiscard]] const HistoryTrail& trail() const { return writer_.trail(); }
  // True: while history has a gap, questions get the status kUnavailable.
  void RefuseQuestionsAfterGap(bool refuses) { writer_.RefuseQuestionsAfterGap(refuses); }
  [[nodiscard]] Summary GetSummary() const;

 private:
  HistoryRecorder(const HistoryOptions& options, std::unique_ptr<HistoryStore> store,
                  std::unique_ptr<Backlog> backlog, std::unique_ptr<HistoryWriter> writer,
                  EventRing::Reader& reader);

  const std::int64_t stop_limit_ns_;
  std::unique_ptr<HistoryStore> store_;
  std::unique_ptr<Backlog> backlog_;
  std::unique_ptr<HistoryWriter> writer_owner_;
  HistoryWriter& writer_;
  EventTail tail_;
};

}  // namespace lockstep
