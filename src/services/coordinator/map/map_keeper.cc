#include "services/coordinator/map/map_keeper.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <expected>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "base/logging.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "protocol/timeline/continuity_guards.h"
#include "services/coordinator/map/map_changes.h"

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

template <class Row>
void NoteRemovals(const std::vector<Row>& before, const std::vector<Row>& after,
                  std::string Row::* name, std::set<std::string>& removed) {
  for (const Row& row : before) {
    removed.insert(row.*name);
  }
  for (const Row& row : after) {
    removed.erase(row.*name);
  }
}

}  // namespace

MapKeeper::MapKeeper(RecordStore& store, IoThread& loop, const Clock& clock,
                     std::function<void()> on_change)
    : store_(store), loop_(loop), clock_(clock), on_change_(std::move(on_change)) {}

Status MapKeeper::Start() {
  LOCKSTEP_RETURN_IF_ERROR(Read());
  map_ = stored_.map;
  published_ = map_;
  first_epoch_ = map_.epoch;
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
  wake_.NotifyAll();
}

void MapKeeper::Offer(const PartitionMap& map) {
  const std::lock_guard lock(mutex_);
  if (!offered_ || offered_->map.epoch < map.epoch) {
    offered_ = Offered{.map = map, .may_be_fork = may_have_forked_};
  }
}

void MapKeeper::OnAllClustersAsked() {
  may_have_forked_ = false;
  if (is_jump_due_) {
    Apply(
        [this](PartitionMap& map) {
          map.epoch += is_jump_due_ && map.epoch != 0 ? 1U : 0U;
          return Status::Ok();
        },
        [](const Result<std::uint64_t>&) {});
  }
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
    wake_.WaitFor(lock, kPollInterval, [this] { return stop_ || !pending_.empty(); });
    std::deque<PendingChange> pending = std::exchange(pending_, {});
    lock.unlock();
    for (PendingChange& one : pending) {
      Complete(std::move(one.done), Commit(one.change));
    }
    const Status read = Refresh();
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

Status MapKeeper::Refresh() {
  LOCKSTEP_RETURN_IF_ERROR(Read());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto timeline, store_.Timeline());
  if (timeline_.value_or(0) != timeline) {
    is_jump_due_ = true;
    LOCKSTEP_RETURN_IF_ERROR(Read());  // the first one may have reached the old site
    if (timeline_) {
      LOCKSTEP_RETURN_IF_ERROR(NoteFork());
    }
  }
  timeline_ = timeline;
  LOCKSTEP_RETURN_IF_ERROR(Restore(published_, false));
  LOCKSTEP_RETURN_IF_ERROR(JoinFork());
  if (point_epoch_ != stored_.map.epoch) {
    LOCKSTEP_ASSIGN_OR_RETURN(point_, store_.Last());
    point_epoch_ = stored_.map.epoch;
  }
  std::unique_lock lock(mutex_);
  const std::optional<Offered> offered = std::exchange(offered_, std::nullopt);
  lock.unlock();
  Status restored = offered ? Restore(offered->map, offered->may_be_fork) : Status::Ok();
  if (!restored.ok()) {
    lock.lock();
    offered_ = offered;
  }
  return restored;
}

Status MapKeeper::Restore(const PartitionMap& known, bool may_be_fork) {
  while (known.epoch >= stored_.map.epoch && known != stored_.map &&
         HasGuard(ContinuityGuard::kAdoptNewerMap)) {
    PartitionMap restored = known;
    // A Coordinator at the old site may jump at any time, beyond a listing that it never saw.
    const bool lacks_own_listing =
        std::ranges::any_of(stored_.map.symbols, [&](const PlacedSymbol& one) {
          return own_listings_.contains(one.symbol) && known.FindSymbol(one.symbol) == nullptr;
        });
    if (may_be_fork || lacks_own_listing || known.epoch == stored_.map.epoch) {
      // The stored map has the operators' latest changes.
      restored = stored_.map;
      MergeFork(restored, known);
      restored.epoch = EpochAfter(known.epoch, true);
    }
    Status written = Write(restored);
    if (written.ok()) {
      is_jump_due_ = restored.epoch == known.epoch;
      WriteLog(LogLevel::kWarning, "coordinator",
               "the store had gone back to epoch " + std::to_string(stored_.map.epoch) +
                   "; restored the map of epoch " + std::to_string(known.epoch));
      Publish(restored);
      may_have_forked_ = may_be_fork;
    } else if (written.code() != StatusCode::kAlreadyExists) {
      return written;
    }
    LOCKSTEP_RETURN_IF_ERROR(Read());
  }
  return Status::Ok();
}

// An older map may simply be an ancestor, which must not bring back what an operator has removed.
Status MapKeeper::NoteFork() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto was_at, store_.WasAt(point_));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto has_forgotten, store_.HasForgotten(point_.version));
  const bool is_continued = (was_at || has_forgotten) && point_epoch_ == published_.epoch;
  PartitionMap older = stored_.map.epoch < published_.epoch ? stored_.map : published_;
  if (is_continued || older.epoch < first_epoch_ || !HasGuard(ContinuityGuard::kAdoptNewerMap)) {
    return Status::Ok();
  }
  std::erase_if(older.symbols,
                [this](const auto& one) { return removed_symbols_.contains(one.symbol); });
  std::erase_if(older.clusters,
                [this](const auto& one) { return removed_clusters_.contains(one.name); });
  fork_ = std::move(older);
  return Status::Ok();
}

Status MapKeeper::JoinFork() {
  while (fork_) {
    PartitionMap joined = stored_.map;
    MergeFork(joined, *fork_);
    if (joined == stored_.map) {
      break;
    }
    joined.epoch = EpochAfter(joined.epoch, true);
    if (Status written = Write(joined); written.ok()) {
      LogWarning("coordinator", "the map had forked; joined it with the map of epoch {}",
                 fork_->epoch);
      fork_.reset();
    } else if (written.code() != StatusCode::kAlreadyExists) {
      return written;
    }
    LOCKSTEP_RETURN_IF_ERROR(Read());
  }
  fork_.reset();
  return Status::Ok();
}

Status MapKeeper::Write(const PartitionMap& map) {
  const RecordWrite write{
      .name = kRecord, .value = ToBytes(ToJson(map)), .expected_version = stored_.version};
  return store_.Commit(std::span(&write, 1));
}

std::uint64_t MapKeeper::EpochAfter(std::uint64_t epoch, bool jumps) const {
  return std::max(epoch + 1, static_cast<std::uint64_t>(jumps ? clock_.WallNs() / kNsPerMs : 0));
}

Result<std::uint64_t> MapKeeper::Commit(const Change& change) {
  for (;;) {
    if (const Status read = Refresh(); !read.ok()) {
      return StoreUnavailable(read);
    }
    PartitionMap changed = stored_.map;
    LOCKSTEP_RETURN_IF_ERROR(change(changed));
    if (changed == stored_.map) {
      return changed.epoch;
    }
    const bool jumps = is_jump_due_;
    changed.epoch = EpochAfter(changed.epoch, jumps);
    const Status committed = Write(changed);
    if (committed.ok()) {
      if (jumps) {
        is_jump_due_ = false;
      }
      for (const PlacedSymbol& symbol : changed.symbols) {
        if (stored_.map.FindSymbol(symbol.symbol) == nullptr) {
          own_listings_.insert(symbol.symbol);
        }
      }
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
  if (map.epoch <= published_.epoch) {
    return;
  }
  may_have_forked_ = true;
  NoteRemovals(published_.symbols, map.symbols, &PlacedSymbol::symbol, removed_symbols_);
  NoteRemovals(published_.clusters, map.clusters, &PartitionCluster::name, removed_clusters_);
  std::erase_if(own_listings_, [&](const auto& name) { return map.FindSymbol(name) == nullptr; });
  published_ = map;
  loop_.Post([this, map] {
    map_ = map;
    on_change_();
  });
}

}  // namespace lockstep
