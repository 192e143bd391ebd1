#include "services/store/etcd_store.h"

#include <sodium.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <string_view>
#include <utility>

#include "base/assert.h"
#include "services/store/etcd/etcd_records.h"

namespace lockstep {
namespace {

// Up to this many revisions are replayed from etcd's history. Beyond that, all records are scanned.
constexpr std::uint64_t kMaxHistory = 20'000;
constexpr std::int64_t kHistoryWaitMs = 5'000;

std::string RandomName() {
  std::uint64_t name = 0;
  randombytes_buf(&name, sizeof(name));
  return std::to_string(name);
}

std::vector<std::byte> Bytes(std::string_view text) {
  const auto bytes = std::as_bytes(std::span(text));
  return {bytes.begin(), bytes.end()};
}

}  // namespace

EtcdStore::EtcdStore(const EtcdLocation& place, const Clock& clock)
    : prefix_(place.prefix),
      records_(place.prefix + "records/"),
      last_(place.prefix + "last"),
      client_({.members = place.members, .mark_prefix = place.prefix + "marks/"}, clock) {
  LOCKSTEP_ASSERT(sodium_init() >= 0);
}

StoredRecord EtcdStore::ToStoredRecord(EtcdRecord& record) const {
  return {.name = record.key.substr(records_.size()),
          .value = Bytes(record.value),
          .version = static_cast<std::uint64_t>(record.modified)};
}

Result<std::optional<StoredRecord>> EtcdStore::Read(const std::string& name) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto read, client_.Read({.keys = {.key = records_ + name}}));
  return read.records.empty() ? std::nullopt : std::optional(ToStoredRecord(read.records.front()));
}

Result<std::vector<StoredRecord>> EtcdStore::List(const std::string& prefix,
                                                  const std::string& after, std::size_t limit) {
  EtcdKeys keys = KeysWithPrefix(records_ + prefix);
  // The first name after `after`.
  keys.key = std::max(keys.key, records_ + after + '\0');
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto read, client_.Read({.keys = keys, .limit = static_cast<std::int64_t>(limit)}));
  std::vector<StoredRecord> records;
  records.reserve(read.records.size());
  for (EtcdRecord& record : read.records) {
    records.push_back(ToStoredRecord(record));
  }
  return records;
}

Result<ChangedRecords> EtcdStore::ListChanged(const std::string& prefix, std::uint64_t version,
                                              std::size_t limit) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, Last());
  if (last.version <= version) {
    return ChangedRecords();
  }
  if (version != 0 && last.version - version <= kMaxHistory) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto changed, ReadHistory(prefix, version, last.version));
    if (changed) {
      return std::move(*changed);
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto read,
                            client_.Read({.keys = KeysWithPrefix(records_ + prefix),
                                          .limit = static_cast<std::int64_t>(limit),
                                          .modified_since = static_cast<std::int64_t>(version) + 1,
                                          .by_revision = true}));
  ChangedRecords changed;
  changed.more = read.records.size() == limit;
  if (changed.more) {
    // All records of a commit share one version, so leave the whole last commit to the next page.
    const std::int64_t cut = read.records.back().modified;
    std::erase_if(read.records, [&](const EtcdRecord& record) { return record.modified == cut; });
  }
  for (EtcdRecord& record : read.records) {
    changed.records.push_back(ToStoredRecord(record));
  }
  return changed;
}

Result<std::optional<ChangedRecords>> EtcdStore::ReadHistory(const std::string& prefix,
                                                             std::uint64_t version,
                                                             std::uint64_t last) {
  auto watch = client_.Watch(KeysWithPrefix(prefix_), static_cast<std::int64_t>(version) + 1);
  if (!watch) {
    return watch.error().code() == StatusCode::kNotFound
               ? Result<std::optional<ChangedRecords>>(std::nullopt)
               : std::unexpected(watch.error());
  }
  std::map<std::string, StoredRecord> newest;
  for (;;) {
    auto events = (*watch)->Next(kHistoryWaitMs);
    if (!events) {
      return events.error().code() == StatusCode::kNotFound
                 ? Result<std::optional<ChangedRecords>>(std::nullopt)
                 : std::unexpected(events.error());
    }
    if (events->empty()) {
      return Error(StatusCode::kUnavailable, "etcd did not send the changes in time");
    }
    bool done = false;
    for (EtcdEvent& event : *events) {
      done = done || static_cast<std::uint64_t>(event.record.modified) >= last;
      if (!event.record.key.starts_with(records_ + prefix)) {
        continue;
      }
      if (event.deleted) {
        newest.erase(event.record.key);
      } else {
        newest[event.record.key] = ToStoredRecord(event.record);
      }
    }
    if (done) {
      break;
    }
  }
  ChangedRecords changed;
  for (auto& [key, record] : newest) {
    changed.records.push_back(std::move(record));
  }
  std::ranges::sort(changed.records, {}, &StoredRecord::version);
  return changed;
}

Result<StorePoint> EtcdStore::LastAt(std::int64_t revision) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto read,
                            client_.Read({.keys = {.key = last_}, .at = revision}));
  StorePoint point;
  if (!read.records.empty()) {
    const EtcdRecord& record = read.records.front();
    point.version = static_cast<std::uint64_t>(record.modified);
    std::from_chars(record.value.data(), record.value.data() + record.value.size(), point.commit);
  }
  return point;
}

Result<StorePoint> EtcdStore::Last() { return LastAt(0); }

Result<bool> EtcdStore::WasAt(const StorePoint& point) {
  auto found = Last();
  if (found && found->version > point.version) {
    found = LastAt(static_cast<std::int64_t>(point.version));
    if (!found && found.error().code() == StatusCode::kNotFound) {
      return false;
    }
  }
  return found ? Result<bool>(*found == point) : std::unexpected(found.error());
}

Result<bool> EtcdStore::HasForgotten(std::uint64_t version) {
  auto found = Last();
  if (found && found->version > version) {
    found = LastAt(static_cast<std::int64_t>(version));
    if (!found && found.error().code() == StatusCode::kNotFound) {
      return true;  // compacted
    }
  }
  return found ? Result<bool>(false) : std::unexpected(found.error());
}

Status EtcdStore::Commit(std::span<const RecordWrite> writes) {
  std::vector<EtcdCondition> conditions;
  std::vector<EtcdWrite> changes;
  for (const RecordWrite& write : writes) {
    const std::string key = records_ + write.name;
    conditions.push_back({key, static_cast<std::int64_t>(write.expected_version)});
    EtcdWrite& change = changes.emplace_back(key);
    if (write.value) {
      change.value.emplace(reinterpret_cast<const char*>(write.value->data()), write.value->size());
    }
  }
  changes.push_back({last_, RandomName()});
  LOCKSTEP_ASSIGN_OR_RETURN(const auto commit, client_.Commit(conditions, changes));
  return commit.done
             ? Status::Ok()
             : Status(StatusCode::kAlreadyExists, "another process has changed a record meanwhile");
}

}  // namespace lockstep
