#include "services/store/store_move.h"

#include <sodium.h>

#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "auth/crypto/plain_bytes.h"
#include "engine/state/record_table.h"
#include "engine/state/record_terms.h"
#include "services/store/log_store.h"

namespace lockstep {
namespace {

using MoveStage = MoveMark::Stage;

constexpr std::size_t kMovePage = 1'000;
// Below etcd's limit for a request.
constexpr std::size_t kMoveCommitBytes = std::size_t{256} << 10U;

std::uint64_t RandomMoveId() {
  std::uint64_t id = 0;
  randombytes_buf(&id, sizeof(id));
  return id | 1U;
}

Status CommitInParts(RecordStore& store, std::span<const RecordWrite> writes) {
  while (!writes.empty()) {
    std::size_t count = 0;
    for (std::size_t bytes = 0;
         count < std::min(writes.size(), RecordStore::kMaxWrites) && bytes < kMoveCommitBytes;
         ++count) {
      bytes += writes[count].value ? writes[count].value->size() : 0;
    }
    LOCKSTEP_RETURN_IF_ERROR(store.Commit(writes.first(count)));
    writes = writes.subspan(count);
  }
  return Status::Ok();
}

struct MirrorCounts {
  std::size_t records = 0;
  std::size_t differences = 0;
};

// Makes the target equal to the source, except for the marks.
Result<MirrorCounts> MirrorRecords(RecordStore& source, RecordStore& target) {
  MirrorCounts counts;
  for (std::string after; after != MoveMark::kName;) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto wanted, source.List("", after, kMovePage));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto present, target.List("", after, kMovePage));
    // Both pages are complete up to this name. The mark sorts after all records.
    const auto end_of = [](const std::vector<StoredRecord>& page) {
      return page.size() < kMovePage ? std::string(MoveMark::kName) : page.back().name;
    };
    after = std::min(end_of(wanted), end_of(present));
    const auto is_due = [&](const std::string& name) {
      return name <= after && name != MoveMark::kName;
    };
    std::map<std::string, RecordWrite> changes;
    for (StoredRecord& record : wanted) {
      counts.records += is_due(record.name) ? 1U : 0U;
      changes[record.name].value = std::move(record.value);
    }
    for (const StoredRecord& record : present) {
      RecordWrite& change = changes[record.name];
      change.expected_version = record.version;
      if (change.value == record.value) {
        changes.erase(record.name);
      }
    }
    std::vector<RecordWrite> writes;
    for (auto& [name, change] : changes) {
      if (is_due(name)) {
        change.name = name;
        writes.push_back(std::move(change));
      }
    }
    counts.differences += writes.size();
    LOCKSTEP_RETURN_IF_ERROR(CommitInParts(target, writes));
  }
  return counts;
}

// Fails if another process has changed the mark since it was read.
Status SetMoveStage(RecordStore& backend, MoveMark& mark, MoveStage stage) {
  mark.stage = stage;
  LOCKSTEP_RETURN_IF_ERROR(backend.Commit(std::vector{mark.ToWrite()}));
  LOCKSTEP_ASSIGN_OR_RETURN(mark, MoveMark::Read(backend));
  return Status::Ok();
}

Result<bool> IsStoreInUse(RecordStore& backend, const std::string& sign_of_use) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto exact, backend.Read(sign_of_use));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto longer, backend.List(sign_of_use, "", 1));
  return exact.has_value() || !longer.empty();
}

Status CheckMove(RecordStore& source, const MoveMark& from, RecordStore& target, const MoveMark& to,
                 const std::string& sign_of_use) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, source.Last());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto target_last, target.Last());
  LOCKSTEP_ASSIGN_OR_RETURN(const bool is_used, IsStoreInUse(target, sign_of_use));
  const char* const problem =
      last == target_last                  ? "the source and the target are the same store"
      : from.stage == MoveStage::kIncoming ? "the source is the target of an unfinished move"
      : from.stage == MoveStage::kRetired && to.stage == MoveStage::kRetired
          ? "both stores are retired"
      : to.stage == MoveStage::kActive && is_used ? "the target already has records of its own"
                                                  : nullptr;
  return problem == nullptr ? Status::Ok() : Status(StatusCode::kInvalidArgument, problem);
}

}  // namespace

Result<MoveMark> MoveMark::Read(RecordStore& backend) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto record, backend.Read(kName));
  if (!record) {
    return MoveMark();
  }
  PlainReader reader(record->value);
  const MoveMark mark{.stage = reader.Take<Stage>(),
                      .move = reader.Take<std::uint64_t>(),
                      .base_version = reader.Take<std::uint64_t>(),
                      .record_version = record->version};
  if (!reader.ok()) {
    return Error(StatusCode::kCorruption, "the record of the store's last move is damaged");
  }
  return mark;
}

RecordWrite MoveMark::ToWrite() const {
  std::vector<std::byte> value;
  AppendNumber(value, stage);
  AppendNumber(value, move);
  AppendNumber(value, base_version);
  return {.name = kName,
          .value = std::move(value),
          .expected_version = record_version,
          .priority = RecordPriority::kRevocation};
}

Result<std::size_t> MoveRecords(RecordStore& source, RecordStore& target,
                                const std::string& sign_of_use) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto from, MoveMark::Read(source));
  LOCKSTEP_ASSIGN_OR_RETURN(auto to, MoveMark::Read(target));
  if (from.stage == MoveStage::kRetired && to.stage == MoveStage::kActive && to.move == from.move) {
    return 0;
  }
  LOCKSTEP_RETURN_IF_ERROR(CheckMove(source, from, target, to, sign_of_use));
  to.move = from.move = RandomMoveId();
  LOCKSTEP_RETURN_IF_ERROR(SetMoveStage(target, to, MoveStage::kIncoming));
  // A target that is too small fails here, while the source still works.
  LOCKSTEP_ASSIGN_OR_RETURN(auto counts, MirrorRecords(source, target));
  if (from.stage == MoveStage::kRetired) {
    // Its version must not grow: nodes may have seen the next ones in a target that is now lost.
    LOCKSTEP_ASSIGN_OR_RETURN(from, MoveMark::Read(source));
    to.move = from.move;
  } else {
    LOCKSTEP_RETURN_IF_ERROR(SetMoveStage(source, from, MoveStage::kRetired));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(counts, MirrorRecords(source, target));
  if (counts.differences != 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(counts, MirrorRecords(source, target));
  }
  if (counts.differences != 0) {
    return Error(StatusCode::kUnavailable,
                 "the copy differs from the source: stop all instances, and repeat the command");
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, source.Last());
  to.base_version = from.base_version + last.version;
  LOCKSTEP_RETURN_IF_ERROR(SetMoveStage(target, to, MoveStage::kActive));
  return counts.records;
}

Result<std::size_t> CopyIntoTable(RecordStore& source, RecordTable& table) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto from, MoveMark::Read(source));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, source.Last());
  if (from.stage != MoveStage::kActive || table.Last().version != 0) {
    return Error(StatusCode::kInvalidArgument,
                 "the log has records too, or a move is unfinished: run `move-store` first");
  }
  const MoveMark to{.move = last.commit, .base_version = from.base_version + last.version};
  std::vector writes{to.ToWrite()};
  std::string after;
  // The ids derive from the source, so that equal sources give equal states.
  for (std::uint64_t commit = last.commit; !writes.empty(); ++commit) {
    if (table.Commit(EncodeBatch(writes), commit, UINT32_MAX, 0) != BatchOutcome::kCommitted) {
      return Error(StatusCode::kCorruption, "the log cannot hold the records up to " + after);
    }
    writes.clear();
    LOCKSTEP_ASSIGN_OR_RETURN(auto page, source.List("", after, RecordStore::kMaxWrites));
    for (StoredRecord& record : page) {
      if (after = record.name; after != MoveMark::kName) {
        writes.push_back({.name = after, .value = std::move(record.value)});
      }
    }
  }
  return table.by_name().size() - 1;
}

}  // namespace lockstep
