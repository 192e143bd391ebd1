// What a Coordinator has seen of each cluster, stored in the records `cluster/<name>`.
//
// A cluster has a record once it has responded. The records are read once, and written in the
// background, so transfers never wait for the store. Of several Coordinators, the last writer wins.
// Threads: the owner calls Stop; everything else runs on the loop.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "base/threads/work_queue.h"
#include "client/routing/partition_map.h"
#include "net/io_thread.h"
#include "services/store/record_store.h"

namespace lockstep {

struct ClusterRecord {
  std::string point = {};  // the last point of its log (protocol/timeline/log_point.h); empty: none
  std::string standby = {};  // "http://host:port"; empty: none
};

class ClusterRecords {
 public:
  // Calls `on_loaded` once, when the records have been read.
  ClusterRecords(IoThread& loop, RecordStore& store, std::function<void()> on_loaded);
  void Stop() { worker_.Stop(); }

  [[nodiscard]] bool is_loaded() const { return is_loaded_; }
  // Deletes the records of the clusters that have left the map since the last call.
  void Follow(const PartitionMap& map);
  // Adds a record for a cluster of the map, unless it has one.
  void Add(const std::string& cluster);
  // Returns null if the cluster has never responded. A change stays in memory until Save.
  [[nodiscard]] ClusterRecord* Find(const std::string& cluster);
  void Save(const std::string& cluster) { unsaved_.insert(cluster); }

 private:
  void Load();
  void Write();

  IoThread& loop_;
  RecordStore& store_;
  const std::function<void()> on_loaded_;
  std::set<std::string> in_map_;
  std::map<std::string, ClusterRecord> records_;
  std::set<std::string> unsaved_;
  bool is_loaded_ = false;
  bool is_busy_ = false;
  WorkQueue worker_;
};

}  // namespace lockstep
