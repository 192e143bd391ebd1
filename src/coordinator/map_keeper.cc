#include "coordinator/map_keeper.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <expected>
#include <span>
#include <utility>
#include <vector>

#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"

namespace lockstep {
namespace {

constexpr char kRecord[] = "partition-map";
// How often to poll for other Coordinators' changes.
constexpr auto kPollInterval = std::chrono::milliseconds(100);

std::vector<std::byte> ToBytes(const std::string& text) {
  const auto bytes = std::as_bytes(std::span(text));
  return {bytes.begin(), bytes.end()};
}

std::unexpected<Status> StoreUnavailable(const Status& problem) {
  return Error(StatusCode::kUnavailable,
               "the map cannot be changed right now: " + problem.message());
}

}  // namespace

MapKeeper::MapKeeper(RecordStore& store, IoThread& loop, std::function<void()> on_change)
    : store_(store), loop_(loop), on_change_(std::move(on_change)) {}

Status MapKeeper::Start() {
  LOCKSTEP_RETURN_IF_ERROR(Read());
  map_ = stored_.map;
  published_epoch_ = map_.epoch;
  on_change_();
  thread_ = std::thread([this] { Run(); });
  return Status::Ok();
}

void MapKeeper::Stop() { StopThread(thread_, mutex_, stop_, wake_); }

void MapKeeper::Apply(Change change, Done done) {
  {
    const std::lock_guard lock(mutex_);
    if (!problem_.ok()) {
      return Complete(std::move(done), StoreUnavailable(problem_));
    }
    pending_.push_back({.change = std::move(change), .done = std::move(done)});
  }
  wake_.notify_all();
}

void MapKeeper::Complete(Done done, Result<std::uint64_t> result) {
  loop_.Post([done = std::move(done), result = std::move(result)] { done(result); });
}

Status MapKeeper::Problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

void MapKeeper::Run() {
  ConfigureThread("map-keeper", ThreadKind::kBackground);
  std::unique_lock lock(mutex_);
  while (!stop_) {
    wake_.wait_for(lock, kPollInterval, [this] { return stop_ || !pending_.empty(); });
    std::deque<PendingChange> pending = std::exchange(pending_, {});
    lock.unlock();
    for (PendingChange& one : pending) {
      Complete(std::move(one.done), Commit(one.change));
    }
    const Status read = Read();
    if (read.ok()) {
      Publish(stored_.map);
    }
    lock.lock();
    problem_ = read;
    // Immediately reject the changes that arrived meanwhile. Otherwise each would wait for its own
    // store failure.
    for (PendingChange& one :
         problem_.ok() ? std::deque<PendingChange>() : std::exchange(pending_, {})) {
      Complete(std::move(one.done), StoreUnavailable(problem_));
    }
  }
}

Status MapKeeper::Read() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto record, store_.Read(kRecord));
  const auto& found = record;
  if (!found) {
    stored_ = Stored();
    return Status::Ok();
  }
  if (stored_.text.empty() || found->value != stored_.text) {
    LOCKSTEP_ASSIGN_OR_RETURN(stored_.map,
                              ParsePartitionMap({reinterpret_cast<const char*>(found->value.data()),
                                                 found->value.size()}));
    stored_.text = found->value;
  }
  stored_.version = found->version;
  return Status::Ok();
}

Result<std::uint64_t> MapKeeper::Commit(const Change& change) {
  for (;;) {
    if (const Status read = Read(); !read.ok()) {
      return StoreUnavailable(read);
    }
    PartitionMap changed = stored_.map;
    LOCKSTEP_RETURN_IF_ERROR(change(changed));
    if (changed == stored_.map) {
      return changed.epoch;
    }
    // If the store was restored from a backup, skip the epochs that readers have already seen.
    changed.epoch = std::max(changed.epoch, published_epoch_) + 1;
    const RecordWrite write{
        .name = kRecord, .value = ToBytes(ToJson(changed)), .expected_version = stored_.version};
    const Status committed = store_.Commit(std::span(&write, 1));
    if (committed.ok()) {
      Publish(changed);
      return changed.epoch;
    }
    if (committed.code() != StatusCode::kAlreadyExists) {
      return Error(
          StatusCode::kUnavailable,
          "it is unknown whether the map has changed; repeat the request: " + committed.message());
    }
  }
}

void MapKeeper::Publish(const PartitionMap& map) {
  if (map.epoch <= published_epoch_) {
    return;
  }
  published_epoch_ = map.epoch;
  loop_.Post([this, map] {
    map_ = map;
    on_change_();
  });
}

}  // namespace lockstep
