// Moves symbols from one cluster to another: docs/clusters.md, "Move a symbol".
//
// The map lists each move that is under way, and both logs say how far it is. The driver asks them
// and does the next step, again and again. So another Coordinator, or this one after a crash, simply
// goes on; two at once do no harm. But only one copies the symbol, so that nothing old replaces what
// is newer: the target takes parts of the last one that has begun.
//
// Threads: the loop's.
// Lifetime: as ClusterCalls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/map_keeper.h"
#include "coordinator/operator_calls.h"
#include "net/io_thread.h"
#include "protocol/text/migration_state.h"
#include "routing/partition_map.h"

namespace lockstep {

class MigrationDriver {
 public:
  MigrationDriver(IoThread& loop, OperatorCalls& calls, MapKeeper& keeper);

  // The map has changed.
  void Follow(const PartitionMap& map);

  // Why the move of this symbol does not go on at present; empty: it does, or there is none.
  [[nodiscard]] std::string WaitsFor(const std::string& symbol) const;

 private:
  struct Job {
    ListedMove move;
    std::uint32_t symbol_id = 0;
    MigrationState here;            // what the source's log says
    MigrationState there;           // and the target's
    std::vector<std::string> rows;  // for the target
    std::vector<std::string> last;  // also, but behind all others
    std::size_t count = 0;          // of rows since the copying began
    std::int64_t position = 0;      // of the source's log when it began
    bool has_definition = false;    // among the rows
    bool is_begun = false;          // the target has the symbol
    bool is_whole = false;          // all parts were copied while the symbol stood still
  };
  using Step = std::shared_ptr<Job>;
  using Next = std::function<void()>;
  // What has been copied of a symbol. If it is lost, the target knows nearly the same.
  struct Copied {
    std::uint64_t move = 0;     // number
    std::int64_t position = 0;  // everything that the source had there
    std::string place;          // of its history
    std::size_t count = 0;      // of rows in the last round; 0: there was none
    int rounds = 0;
  };
  // Another Coordinator copies the symbol.
  struct Other {
    std::uint32_t copier = 0;
    std::uint32_t parts = 0;  // that the target has taken
    int looks = 0;            // since then
  };

  void GoOn();
  void Begin(const ListedMove& move, std::uint32_t symbol_id);
  void Decide(const Step& job);

  // One round: copies what has changed since the last time, and then freezes or opens the symbol.
  void Copy(const Step& job);
  void CopyRest(const Step& job, const Next& next);
  void CopyRequests(const Step& job, std::uint64_t after, const Next& next);
  void CopyHistory(const Step& job, const Next& next);
  void OnCopied(const Step& job);
  void Open(const Step& job);
  // The copy differs from the frozen symbol: all parts replace it.
  void CopyWhole(const Step& job);
  Copied& CopiedOf(const Step& job);
  // Whether another Coordinator copies the symbol, and goes on.
  [[nodiscard]] bool IsLeftToOther(const Step& job);

  using TakeRows = std::function<void(MoveRows)>;
  // One page of rows from the source.
  void Read(const Step& job, RestParameters parameters, const TakeRows& take);
  // All rows of a kind.
  void ReadAll(const Step& job, std::string_view what, std::uint64_t after, const TakeRows& take,
               const Next& next);
  // Sends rows to the target, as many as one request holds, until at most `most` are left.
  void Send(const Step& job, std::size_t most, const Next& next);

  void Log(const Step& job, const std::string& cluster, std::string_view step, const Next& next);
  void Change(const Step& job, MapKeeper::Change change);
  void CallOff(const Step& job, const std::string& reason);
  // The step is over, successful or not: the next one begins soon.
  void End(const Step& job);
  // The same, but no earlier than in half a second: a cluster does not answer, or refuses.
  void Fail(const Step& job, const std::string& reason);

  OperatorCalls& calls_;
  MapKeeper& keeper_;
  PartitionMap map_;
  std::set<std::string> at_work_;         // symbols
  std::map<std::string, int> pauses_;     // by symbol: so many turns
  std::map<std::string, Copied> copied_;  // by symbol
  std::map<std::string, Other> others_;
  std::map<std::string, std::string> waits_;  // by symbol: for what
  const std::uint32_t copier_;                // this process
};

}  // namespace lockstep
