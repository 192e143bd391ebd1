// Keeps the partition map in its store and in memory.
//
// The map is one record, so each change is atomic. If two Coordinators change it at the same time,
// the second change is applied to the result of the first. One thread does all reading and writing
// and also looks for changes by other Coordinators. While the store fails, the map in memory stays
// as it is and changes are refused.
// Threads: any thread may call Problem; Start and Stop belong to the owner, the other methods to
// the loop.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "base/status.h"
#include "net/io_thread.h"
#include "routing/partition_map.h"
#include "store/record_store.h"

namespace lockstep {

class MapKeeper {
 public:
  // Changes the map, or returns the reason why not. Runs on the keeper's thread, possibly more than
  // once.
  using Change = std::function<Status(PartitionMap&)>;
  // Receives the epoch of the map that contains the change, or the reason for a refusal.
  // kUnavailable: the store has failed and nothing has changed, unless the text says that this is
  // unknown. Runs on the loop.
  using Done = std::function<void(const Result<std::uint64_t>&)>;

  // Calls `on_change` on the loop whenever the map has changed.
  MapKeeper(RecordStore& store, IoThread& loop, std::function<void()> on_change);
  ~MapKeeper() { Stop(); }
  MapKeeper(const MapKeeper&) = delete;
  MapKeeper& operator=(const MapKeeper&) = delete;

  // Reads the map. Call this before the loop starts.
  [[nodiscard]] Status Start();
  void Stop();

  [[nodiscard]] const PartitionMap& map() const { return map_; }
  void Apply(Change change, Done done);

  // Why the store cannot be used now; Ok if it can.
  [[nodiscard]] Status Problem() const;

 private:
  struct Asked {
    Change change;
    Done done;
  };
  struct Stored {
    PartitionMap map;
    std::uint64_t version = 0;  // version of the record; 0: there is none
  };

  void Run();
  [[nodiscard]] Result<Stored> Read();
  [[nodiscard]] Result<std::uint64_t> Commit(const Change& change);
  void Answer(Done done, Result<std::uint64_t> result);
  // Sends the map to the loop if it is newer than the loop's.
  void Tell(const PartitionMap& map);

  RecordStore& store_;
  IoThread& loop_;
  const std::function<void()> on_change_;
  PartitionMap map_;              // used by the loop only
  std::uint64_t told_epoch_ = 0;  // used by the thread only

  mutable std::mutex mutex_;  // guards the following members
  std::condition_variable wake_;
  std::deque<Asked> asked_;
  Status problem_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
