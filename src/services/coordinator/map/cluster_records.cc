#include "services/coordinator/map/cluster_records.h"

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "base/strings.h"
#include "base/threads/thread_kind.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::string_view kClusterRecords = "cluster/";
constexpr std::chrono::milliseconds kSaveInterval{500};

ClusterRecord ParseClusterRecord(const StoredRecord& stored) {
  const rapidjson::Document document =
      ParseJson({reinterpret_cast<const char*>(stored.value.data()), stored.value.size()});
  const JsonReader reader(document);
  ClusterRecord record;
  reader.Take("point", record.point);
  reader.Take("standby", record.standby);
  return record;
}

Status WriteClusterRecord(RecordStore& store, const std::string& cluster,
                          const std::optional<ClusterRecord>& record) {
  RecordWrite write{.name = std::string(kClusterRecords) + cluster};
  LOCKSTEP_ASSIGN_OR_RETURN(const auto stored, store.Read(write.name));
  write.expected_version = stored ? stored->version : 0;
  if (record) {
    const std::string text = JsonObject([&](JsonWriter& json) {
      json.Field("point", record->point);
      json.Field("standby", record->standby);
    });
    const auto bytes = AsBytes(text);
    write.value.emplace(bytes.begin(), bytes.end());
  }
  const bool is_same = stored ? write.value == stored->value : !record;
  return is_same ? Status::Ok() : store.Commit(std::span(&write, 1));
}

}  // namespace

ClusterRecords::ClusterRecords(IoThread& loop, RecordStore& store, std::function<void()> on_loaded)
    : loop_(loop),
      store_(store),
      on_loaded_(std::move(on_loaded)),
      worker_("cluster-records", ThreadKind::kBackground, 1) {
  const auto work = [this] {
    if (!is_busy_) {
      is_loaded_ ? Write() : Load();
    }
  };
  loop_.Post(work);
  loop_.Every(kSaveInterval, work);
}

void ClusterRecords::Follow(const PartitionMap& map) {
  for (const std::string& cluster : std::exchange(in_map_, {})) {
    if (map.FindCluster(cluster) == nullptr) {
      records_.erase(cluster);
      Save(cluster);
    }
  }
  for (const PartitionCluster& cluster : map.clusters) {
    in_map_.insert(cluster.name);
  }
}

void ClusterRecords::Add(const std::string& cluster) {
  if (is_loaded_ && in_map_.contains(cluster) && records_.try_emplace(cluster).second) {
    Save(cluster);
  }
}

ClusterRecord* ClusterRecords::Find(const std::string& cluster) {
  const auto found = records_.find(cluster);
  return found == records_.end() ? nullptr : &found->second;
}

void ClusterRecords::Load() {
  is_busy_ = worker_.TryPost([this] {
    auto list = store_.List(std::string(kClusterRecords), "", PartitionMap::kMaxClusters);
    loop_.Post([this, list = std::move(list)] {
      is_busy_ = false;
      if (!list) {
        return;
      }
      for (const StoredRecord& stored : *list) {
        records_[stored.name.substr(kClusterRecords.size())] = ParseClusterRecord(stored);
      }
      is_loaded_ = true;
      on_loaded_();
    });
  });
}

void ClusterRecords::Write() {
  if (unsaved_.empty()) {
    return;
  }
  std::map<std::string, std::optional<ClusterRecord>> left;
  for (const std::string& cluster : std::exchange(unsaved_, {})) {
    const ClusterRecord* const record = Find(cluster);
    left[cluster] = record == nullptr ? std::nullopt : std::optional(*record);
  }
  is_busy_ = worker_.TryPost([this, left]() mutable {
    while (!left.empty() &&
           WriteClusterRecord(store_, left.begin()->first, left.begin()->second).ok()) {
      left.erase(left.begin());
    }
    loop_.Post([this, left] {
      is_busy_ = false;
      for (const auto& [cluster, record] : left) {
        Save(cluster);
      }
    });
  });
}

}  // namespace lockstep
