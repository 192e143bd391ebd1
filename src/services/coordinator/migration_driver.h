// Migrates symbols between clusters (docs/operate/clusters.md).
//
// The map lists each migration in progress, and the two clusters' logs record how far it has got.
// The driver repeatedly queries both and performs the next step. So another Coordinator, or this
// one after a crash, simply continues, and two can safely run at once. Only one copies the symbol,
// so that stale data never overwrites newer data: the target accepts parts only from the copier
// that started last.
//
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "protocol/text/migration_state.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/operator_calls.h"
#include "services/coordinator/part_sender.h"
#include "services/coordinator/terms_driver.h"

namespace lockstep {

class MigrationDriver {
 public:
  MigrationDriver(IoThread& loop, OperatorCalls& calls, MapKeeper& keeper, TermsDriver& terms);

  // Call when the map has changed.
  void Follow(const PartitionMap& map);

  // Returns why the symbol's migration is stalled; empty if it is progressing or there is none.
  [[nodiscard]] std::string StallReason(const std::string& symbol) const;

 private:
  // Advances before the target has accepted the rows, so it must be discarded when a job fails.
  struct CopyProgress {
    std::int64_t position = 0;  // everything up to this source log position is copied
    std::string place;          // the history cursor
    std::size_t count = 0;      // rows in the last round; 0: no round yet
    int rounds = 0;
  };
  struct Job {
    ListedMigration migration;
    std::uint32_t symbol_id = 0;
    CopyProgress copied;
    MigrationState source;              // the state in the source's log
    MigrationState target;              // the state in the target's log
    PartSender* sender = nullptr;       // from the start of the copy until the next job
    std::vector<SymbolPartBytes> last;  // to send after all other parts
    std::size_t count = 0;              // rows copied in this round
    std::int64_t position = 0;          // the source's log position when the round started
    bool has_definition = false;        // the rows include the symbol definition
    bool is_started = false;            // the target has the symbol
    bool is_whole = false;              // all parts were copied while the symbol was frozen
    bool has_ended = false;             // its other queries may still be in flight
  };
  using JobPtr = std::shared_ptr<Job>;
  using Next = std::function<void()>;
  // The progress of another Coordinator that is copying the symbol.
  struct OtherCopier {
    std::uint32_t copier = 0;
    std::uint32_t parts = 0;  // parts that the target has accepted
    int idle_polls = 0;       // polls since `parts` last changed
  };

  void Advance();
  void Begin(const ListedMigration& migration, std::uint32_t symbol_id);
  void Decide(const JobPtr& job);

  // Gives the target the customers' fees, then lets the source begin.
  void StartExport(const JobPtr& job);
  // Runs one round: copies the changes since the last round, then freezes or opens the symbol.
  void Copy(const JobPtr& job);
  void CopyRest(const JobPtr& job, const Next& next);
  void CopyRequests(const JobPtr& job, std::uint64_t after, const Next& next);
  void CopyHistory(const JobPtr& job, const Next& next);
  void OnCopied(const JobPtr& job);
  void Open(const JobPtr& job);
  // Copies all parts again, because the copy differs from the frozen symbol.
  void CopyWhole(const JobPtr& job);
  // Whether another Coordinator is copying the symbol and making progress.
  [[nodiscard]] bool IsAnotherCopierActive(const JobPtr& job);

  // `parts` are the decoded rows of the page.
  using OnRows = std::function<void(const MigrationRows& page, std::span<SymbolPartBytes> parts)>;
  // Reads one page of rows from the source.
  void Read(const JobPtr& job, RestParameters parameters, const OnRows& on_rows);
  // Reads all rows of one kind.
  void ReadAll(const JobPtr& job, std::string_view what, std::uint64_t after, const OnRows& on_rows,
               const Next& next);
  // Sends one request of the job's PartSender to the target.
  void Import(const JobPtr& job, RestParameters parameters);

  void RunStep(const JobPtr& job, const std::string& cluster, std::string_view step,
               const Next& next);
  void Change(const JobPtr& job, MapKeeper::Change change);
  void Abort(const JobPtr& job, const std::string& reason);
  // Ends the step, successful or not. The next step starts soon after the last import has ended, so
  // that older rows cannot follow its rows.
  void End(const JobPtr& job);
  // Ends the step and backs off for half a second, after a cluster timed out or rejected it.
  void Fail(const JobPtr& job, const std::string& reason);

  OperatorCalls& calls_;
  MapKeeper& keeper_;
  TermsDriver& terms_;
  PartitionMap map_;
  std::set<std::string> in_progress_;  // symbols
  std::map<std::string, int> pauses_;  // by symbol: ticks left to wait
  std::map<std::string, OtherCopier> other_copiers_;
  std::map<std::string, PartSender> senders_;         // by symbol
  std::map<std::string, std::string> stall_reasons_;  // by symbol: why it is stalled
  const std::uint32_t copier_;                        // identifies this process
};

}  // namespace lockstep
