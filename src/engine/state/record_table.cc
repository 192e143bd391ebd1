#include "engine/state/record_table.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/time_units.h"
#include "engine/memory/hash.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

struct SavedTableHead {
  std::uint64_t rows;
  std::uint64_t points;
  std::uint64_t outcomes;
  std::uint64_t staged_commit;
  std::uint64_t staged_bytes;
};

// Hashing whole words in several calls gives the same result as in one.
std::uint64_t MixText(std::uint64_t hash, std::string_view text) {
  for (; text.size() >= 8; text.remove_prefix(8)) {
    hash = MixWords<8>(hash, text.data());
  }
  for (const char letter : text) {
    hash = Mix(hash, static_cast<unsigned char>(letter));
  }
  return hash;
}

std::uint64_t CostOfRecord(std::string_view name, std::string_view value) {
  return RecordTable::kRowBytes + name.size() + value.size();
}

bool SaveText(SnapshotWriter& snapshot, std::string_view text) {
  return snapshot.Write(std::as_bytes(std::span(text)));
}

Status DamagedTable() { return {StatusCode::kCorruption, "engine snapshot: damaged records"}; }

Status LoadText(SnapshotReader& snapshot, std::uint64_t size, std::string& text) {
  if (size > kMaxRecordBatchBytes) {
    return DamagedTable();
  }
  text.resize(size);
  return snapshot.Read(std::as_writable_bytes(std::span(text)));
}

}  // namespace

// ---- commits ----

void RecordTable::BeginStaging(std::uint64_t commit) {
  staged_commit_ = commit;
  staged_.clear();
  staged_hash_ = 0;
}

void RecordTable::AddPiece(std::span<const std::byte> command, std::int64_t now_ns) {
  const auto codec = Decode<sbe::CommitRecords>(command);
  if (codec.start() == 0) {
    BeginStaging(codec.commit());
  }
  if (codec.commit() != staged_commit_ || codec.start() != staged_.size()) {
    return;
  }
  static_assert(kRecordPieceBytes % 8 == 0);
  const std::string_view piece(codec.piece(), kRecordPieceBytes);
  staged_.append(piece);
  staged_hash_ = MixText(staged_hash_, piece);
  if (staged_.size() >= codec.total()) {
    Commit({staged_.data(), codec.total()}, staged_commit_, codec.capacityMib(), now_ns);
    BeginStaging(0);
  }
}

BatchOutcome RecordTable::Check(std::string_view batch, std::uint32_t capacity_mib) const {
  if (batch.size() < 2 || static_cast<RecordPriority>(batch[0]) > RecordPriority::kSurplus) {
    return BatchOutcome::kMalformed;
  }
  const auto priority = static_cast<RecordPriority>(batch[0]);
  batch.remove_prefix(1);
  std::array<std::string_view, kMaxBatchWrites> names;
  std::uint64_t bytes = used_bytes_;
  for (std::size_t count = 0; !batch.empty(); ++count) {
    const auto write = TakeWrite(batch);
    if (!write || count == names.size() ||
        std::ranges::count(std::span(names).first(count), write->name) != 0) {
      return BatchOutcome::kMalformed;
    }
    names[count] = write->name;
    const auto known = by_name_.find(write->name);
    const bool exists = known != by_name_.end();
    if ((exists ? known->second.version : 0) != write->expected_version) {
      return BatchOutcome::kConflict;
    }
    bytes += write->value ? CostOfRecord(write->name, *write->value) : 0;
    bytes -= exists ? CostOfRecord(write->name, known->second.value) : 0;
  }
  const std::uint64_t capacity = std::uint64_t{capacity_mib} << 20U;
  const std::uint64_t limit = priority == RecordPriority::kSurplus    ? capacity / 2
                              : priority == RecordPriority::kAddition ? capacity / 4 * 3
                                                                      : capacity;
  const bool has_room =
      bytes <= used_bytes_ || priority == RecordPriority::kRevocation || bytes <= limit;
  return has_room ? BatchOutcome::kCommitted : BatchOutcome::kFull;
}

BatchOutcome RecordTable::Commit(std::string_view batch, std::uint64_t commit,
                                 std::uint32_t capacity_mib, std::int64_t now_ns) {
  if (const BatchOutcome first = OutcomeOf(commit); first != BatchOutcome::kUnknown) {
    return first;
  }
  const BatchOutcome outcome = Check(batch, capacity_mib);
  outcomes_.Add({.commit = commit, .number = std::to_underlying(outcome)});
  if (outcome == BatchOutcome::kCommitted) {
    std::uint64_t version = std::max(Last().version, static_cast<std::uint64_t>(now_ns / kNsPerUs));
    batch.remove_prefix(1);
    while (const auto write = TakeWrite(batch)) {
      Put(*write, ++version);
    }
    points_.Add({.commit = commit, .number = version});
  }
  return outcome;
}

void RecordTable::Put(const BatchWrite& write, std::uint64_t version) {
  if (const auto old = by_name_.find(write.name); old != by_name_.end()) {
    used_bytes_ -= CostOfRecord(write.name, old->second.value);
    rows_digest_ -= old->second.hash;
    by_version_.erase(old->second.version);
    by_name_.erase(old);
  }
  if (!write.value) {
    return;
  }
  const std::uint64_t sizes = Mix(version, write.name.size(), write.value->size());
  Row row{.value = std::string(*write.value),
          .version = version,
          .hash = MixText(MixText(sizes, write.name), *write.value)};
  used_bytes_ += CostOfRecord(write.name, row.value);
  rows_digest_ += row.hash;
  by_version_.emplace(version, by_name_.emplace(write.name, std::move(row)).first);
}

// ---- history ----

void RecordTable::RecentCommits::Add(const Entry& entry) {
  digest_ += Mix(entry.commit, entry.number);
  if (entries_.size() < limit_) {
    entries_.push_back(entry);
    return;
  }
  const Entry dropped = std::exchange(entries_[oldest_], entry);
  digest_ -= Mix(dropped.commit, dropped.number);
  oldest_ = (oldest_ + 1) % limit_;
}

BatchOutcome RecordTable::OutcomeOf(std::uint64_t commit) const {
  const auto entries = outcomes_.in_any_order();
  const auto found = std::ranges::find(entries, commit, &RecentCommits::Entry::commit);
  return found == entries.end() ? BatchOutcome::kUnknown : static_cast<BatchOutcome>(found->number);
}

StorePoint RecordTable::Last() const {
  if (points_.size() == 0) {
    return {};
  }
  const RecentCommits::Entry& last = points_[points_.size() - 1];
  return {.version = last.number, .commit = last.commit};
}

bool RecordTable::WasAt(const StorePoint& point) const {
  const auto indexes = std::views::iota(0U, static_cast<unsigned>(points_.size()));
  const auto found = std::ranges::partition_point(
      indexes, [&](unsigned index) { return points_[index].number < point.version; });
  return found == indexes.end()
             ? point == Last()
             : points_[*found].number == point.version && points_[*found].commit == point.commit;
}

bool RecordTable::HasForgotten(std::uint64_t version) const {
  return points_.size() == kKeptPoints && version < points_[0].number;
}

// ---- snapshots ----

std::uint64_t RecordTable::Digest() const {
  return Mix(Mix(rows_digest_, points_.digest(), outcomes_.digest()), staged_commit_, staged_hash_);
}

bool RecordTable::RecentCommits::Write(SnapshotWriter& snapshot) const {
  return entries_.empty() || (snapshot.Write(std::as_bytes(in_any_order().subspan(oldest_))) &&
                              snapshot.Write(std::as_bytes(in_any_order().first(oldest_))));
}

Status RecordTable::RecentCommits::Read(SnapshotReader& snapshot, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    Entry entry{};
    LOCKSTEP_RETURN_IF_ERROR(snapshot.Read(std::as_writable_bytes(std::span(&entry, 1))));
    Add(entry);
  }
  return Status::Ok();
}

bool RecordTable::Write(SnapshotWriter& snapshot) const {
  const SavedTableHead head{.rows = by_name_.size(),
                            .points = points_.size(),
                            .outcomes = outcomes_.size(),
                            .staged_commit = staged_commit_,
                            .staged_bytes = staged_.size()};
  const auto save_row = [&](const ByName::value_type& named) {
    const auto& [name, row] = named;
    const WriteHead sizes{.version = row.version,
                          .name_bytes = static_cast<std::uint32_t>(name.size()),
                          .value_bytes = static_cast<std::uint32_t>(row.value.size())};
    return snapshot.Write(std::as_bytes(std::span(&sizes, 1))) && SaveText(snapshot, name) &&
           SaveText(snapshot, row.value);
  };
  return snapshot.Write(std::as_bytes(std::span(&head, 1))) && points_.Write(snapshot) &&
         outcomes_.Write(snapshot) && SaveText(snapshot, staged_) &&
         std::ranges::all_of(by_name_, save_row);
}

Status RecordTable::Read(SnapshotReader& snapshot) {
  SavedTableHead head{};
  LOCKSTEP_RETURN_IF_ERROR(snapshot.Read(std::as_writable_bytes(std::span(&head, 1))));
  LOCKSTEP_RETURN_IF_ERROR(points_.Read(snapshot, head.points));
  LOCKSTEP_RETURN_IF_ERROR(outcomes_.Read(snapshot, head.outcomes));
  LOCKSTEP_RETURN_IF_ERROR(LoadText(snapshot, head.staged_bytes, staged_));
  staged_commit_ = head.staged_commit;
  staged_hash_ = MixText(0, staged_);
  std::string name;
  std::string value;
  for (std::uint64_t i = 0; i < head.rows; ++i) {
    WriteHead row{};
    LOCKSTEP_RETURN_IF_ERROR(snapshot.Read(std::as_writable_bytes(std::span(&row, 1))));
    LOCKSTEP_RETURN_IF_ERROR(LoadText(snapshot, row.name_bytes, name));
    LOCKSTEP_RETURN_IF_ERROR(LoadText(snapshot, row.value_bytes, value));
    if (row.version > Last().version || by_version_.contains(row.version)) {
      return DamagedTable();
    }
    Put({.name = name, .value = value}, row.version);
  }
  return Status::Ok();
}

// ---- all services ----

ServiceRecords::ServiceRecords() = default;
ServiceRecords::~ServiceRecords() = default;

bool ServiceRecords::IsWellFormed(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CommitRecords>(command);
  return codec.header().account() == 0 && codec.service() < kRecordServices &&
         codec.start() < codec.total() && codec.total() <= kMaxRecordBatchBytes;
}

void ServiceRecords::Apply(std::span<const std::byte> command, std::int64_t now_ns) {
  tables_[Decode<sbe::CommitRecords>(command).service()].AddPiece(command, now_ns);
}

std::uint64_t ServiceRecords::Digest() const {
  return Mix(Of(RecordService::kAuth).Digest(), Of(RecordService::kCoordinator).Digest());
}

bool ServiceRecords::Write(SnapshotWriter& snapshot) const {
  return std::ranges::all_of(tables_,
                             [&](const RecordTable& table) { return table.Write(snapshot); });
}

Status ServiceRecords::Read(SnapshotReader& snapshot) {
  for (RecordTable& table : tables_) {
    LOCKSTEP_RETURN_IF_ERROR(table.Read(snapshot));
  }
  return Status::Ok();
}

}  // namespace lockstep
