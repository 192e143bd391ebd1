// Keeps the partition map in its store and in memory.
//
// The map is one record, so each change is atomic. If two Coordinators change it concurrently, the
// second change is applied to the result of the first. One thread does all reads and writes, and
// polls for other Coordinators' changes. While the store is failing, the in-memory map stays
// unchanged and changes are rejected.
// Threads: any thread may call Problem; the owner calls Start and Stop; the other methods run on
// the loop.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "base/status.h"
#include "net/io_thread.h"
#include "routing/partition_map.h"
#include "store/record_store.h"

namespace lockstep {

class MapKeeper {
 public:
  // Changes the map, or returns an error. Runs on the keeper's thread, possibly more than once.
  using Change = std::function<Status(PartitionMap&)>;
  // Receives the epoch of the map that contains the change, or an error. kUnavailable: the store
  // has failed and nothing has changed, unless the text says that the outcome is unknown. Runs on
  // the loop.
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
  struct PendingChange {
    Change change;
    Done done;
  };
  struct Stored {
    PartitionMap map;
    std::vector<std::byte> text;
    std::uint64_t version = 0;  // version of the record; 0: there is none
  };

  void Run();
  // Updates stored_, and parses the record only if it has changed.
  [[nodiscard]] Status Read();
  [[nodiscard]] Result<std::uint64_t> Commit(const Change& change);
  void Complete(Done done, Result<std::uint64_t> result);
  // Posts the map to the loop if it is newer than the last one posted.
  void Publish(const PartitionMap& map);

  RecordStore& store_;
  IoThread& loop_;
  const std::function<void()> on_change_;
  PartitionMap map_;                   // loop thread only
  std::uint64_t published_epoch_ = 0;  // keeper thread only
  Stored stored_;                      // keeper thread only

  mutable std::mutex mutex_;  // guards the following members
  std::condition_variable wake_;
  std::deque<PendingChange> pending_;
  Status problem_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
