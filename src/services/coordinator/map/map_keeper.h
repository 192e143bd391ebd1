// Keeps the partition map in its store and in memory.
//
// The map is one record, so each change is atomic. If two Coordinators change it concurrently, the
// second change is applied to the result of the first. One thread does all reads and writes, and
// polls for other Coordinators' changes. While the store is failing, the in-memory map stays
// unchanged and changes are rejected.
//
// If the store has lost changes, the keeper writes back the newest map that it knows. A reader may
// have a still newer map, so the next epoch jumps to the wall time in milliseconds. On a new
// timeline the store may also hold a fork, written by a Coordinator at the other site. The map with
// the higher epoch then gains the entries that only the other map lists.
// Threads: Problem and Offer on any thread; Start and Stop by the owner; the rest on the loop.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/store/record_store.h"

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
  MapKeeper(RecordStore& store, IoThread& loop, const Clock& clock,
            std::function<void()> on_change);
  ~MapKeeper() { Stop(); }
  MapKeeper(const MapKeeper&) = delete;
  MapKeeper& operator=(const MapKeeper&) = delete;

  // Reads the map. Call this before the loop starts.
  [[nodiscard]] Status Start();
  void Stop();

  [[nodiscard]] const PartitionMap& map() const { return map_; }
  void Apply(Change change, Done done);
  // Adopts a node's map before the next change, unless the store has it or a newer one.
  void Offer(const PartitionMap& map);
  // Call once all clusters' maps have been offered. If the epoch must jump, it then jumps at once.
  void OnAllClustersAsked();

  // Why the store cannot be used now; Ok if it can.
  [[nodiscard]] Status Problem() const;

 private:
  struct PendingChange {
    Change change;
    Done done;
  };
  struct Offered {
    PartitionMap map;
    bool may_be_fork;
  };
  struct Stored {
    PartitionMap map;
    std::vector<std::byte> text;
    std::uint64_t version = 0;  // version of the record; 0: there is none
  };

  void Run();
  // Updates stored_, and parses the record only if it has changed.
  [[nodiscard]] Status Read();
  // Reads the store, and restores there what it has lost.
  [[nodiscard]] Status Refresh();
  [[nodiscard]] Status Restore(const PartitionMap& known, bool may_be_fork);
  // Sets fork_ to the older of the published and the stored map, unless the store has had both.
  [[nodiscard]] Status NoteFork();
  [[nodiscard]] Status JoinFork();
  [[nodiscard]] Status Write(const PartitionMap& map);
  [[nodiscard]] std::uint64_t EpochAfter(std::uint64_t epoch, bool jumps) const;
  [[nodiscard]] Result<std::uint64_t> Commit(const Change& change);
  void Complete(Done done, Result<std::uint64_t> result);
  // Posts the map to the loop if it is newer than the last one posted.
  void Publish(const PartitionMap& map);

  RecordStore& store_;
  IoThread& loop_;
  const Clock& clock_;
  const std::function<void()> on_change_;
  PartitionMap map_;  // loop thread only
  std::atomic<bool> is_jump_due_ = false;
  // The map has changed since all clusters were last asked, so a node's map may be a fork of it.
  std::atomic<bool> may_have_forked_ = false;

  // Keeper thread only.
  PartitionMap published_;
  std::uint64_t first_epoch_ = 0;
  std::set<std::string> removed_symbols_;  // since that epoch
  std::set<std::string> removed_clusters_;
  std::set<std::string> own_listings_;     // the symbols of published_ that this process has listed
  std::optional<std::uint64_t> timeline_;  // of the store
  Stored stored_;
  StorePoint point_;  // of the store, when it had the map of point_epoch_
  std::uint64_t point_epoch_ = 0;
  std::optional<PartitionMap> fork_;

  mutable std::mutex mutex_;  // guards the following members
  Condition wake_;
  std::deque<PendingChange> pending_;
  std::optional<Offered> offered_;
  Status problem_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
