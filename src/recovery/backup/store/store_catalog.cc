#include "recovery/backup/store/store_catalog.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <expected>
#include <optional>
#include <string_view>
#include <utility>

#include "base/strings.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "recovery/backup/store/store_identity.h"

namespace lockstep {
namespace {

constexpr const char* kProgressKey = "progress.json";
constexpr std::string_view kSegmentFolder = "log/";
constexpr std::string_view kBaseFolder = "bases/";
constexpr std::size_t kKeyDigits = 20;

using KeyNumbers = std::array<std::int64_t, 3>;

std::string NumberedKey(std::string_view folder, const KeyNumbers& numbers) {
  std::string key(folder);
  for (const std::int64_t number : numbers) {
    const std::string digits = std::to_string(number);
    key.append(kKeyDigits - digits.size(), '0').append(digits).append("-");
  }
  key.pop_back();
  return key;
}

// Ignores whatever follows the numbers.
template <class Record>
std::optional<Record> ParseNumberedKey(std::string_view key, std::string_view folder) {
  KeyNumbers numbers{};
  std::size_t offset = folder.size();
  for (std::int64_t& number : numbers) {
    number = LeadingNumber<std::int64_t>(key.substr(std::min(offset, key.size())));
    offset += kKeyDigits + 1;
  }
  if (!key.starts_with(NumberedKey(folder, numbers))) {
    return std::nullopt;
  }
  return Record{numbers[0], numbers[1], numbers[2]};
}

StoreProgress ParseStoreProgress(std::string_view text) {
  const auto read = [](JsonReader& reader, StoreProgress& progress) {
    progress = {.position = reader.Number("position"), .time_ns = reader.Number("timeNs")};
    return Status::Ok();
  };
  return ReadJson<StoreProgress>(text, kProgressKey, read).value_or(StoreProgress());
}

}  // namespace

std::string StoredSegment::Key() const {
  return NumberedKey(kSegmentFolder, {from, to, time_ns}) + ".log";
}

std::string StoredBase::Name() const {
  return NumberedKey(kBaseFolder, {position, snapshot, created_ns});
}

std::string StoreGap::Text() const {
  return "gap: the log from position " + std::to_string(from) + " to " + std::to_string(to) +
         " is missing";
}

std::int64_t StoreCatalog::Reach(std::int64_t position) const {
  for (const StoredSegment& segment : segments) {
    if (segment.from <= position) {
      position = std::max(position, segment.to);
    }
  }
  return position;
}

// A base does not count: a listing may see a new base, and miss the segment that preceded it.
std::int64_t StoreCatalog::End() const {
  std::int64_t end = progress.position;
  for (const StoredSegment& segment : segments) {
    end = std::max(end, segment.to);
  }
  return end;
}

std::vector<StoreGap> StoreCatalog::Gaps() const {
  std::vector<StoreGap> gaps;
  const std::int64_t end = End();
  for (std::int64_t from = bases.empty() ? end : Reach(bases.front().snapshot); from < end;
       from = Reach(gaps.back().to)) {
    const auto next = std::ranges::upper_bound(segments, from, {}, &StoredSegment::from);
    gaps.push_back({.from = from, .to = next == segments.end() ? end : next->from});
  }
  return gaps;
}

std::vector<std::string> StoreCatalog::ExpiredKeys(std::int64_t cutoff_ns) const {
  StoredBase oldest_kept;
  for (const StoredBase& base : bases) {
    if (base.created_ns <= cutoff_ns && Reach(base.snapshot) >= base.position) {
      oldest_kept = base;
    }
  }
  // Manifests go first, so that an interruption leaves no base without its parts or its log.
  std::vector<std::string> keys;
  std::int64_t log_start = oldest_kept.snapshot;
  for (const StoredBase& base : bases) {
    if (base.IsEmptyState()) {
      continue;
    }
    if (base.Name() < oldest_kept.Name()) {
      keys.push_back(base.ManifestKey());
    } else {
      log_start = std::min(log_start, base.snapshot);
    }
  }
  for (const StoredSegment& segment : segments) {
    if (segment.to < log_start) {
      keys.push_back(segment.Key());
    }
  }
  for (const std::string& key : other_keys) {
    const auto base = ParseNumberedKey<StoredBase>(key, kBaseFolder);
    const auto segment = ParseNumberedKey<StoredSegment>(key, kSegmentFolder);
    if ((base && base->Name() < oldest_kept.Name()) || (segment && segment->to < log_start)) {
      keys.push_back(key);
    }
  }
  return keys;
}

Result<StoreCatalog> ReadStoreCatalog(ObjectStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto cluster_id, ReadStoreCluster(store));
  // Read before the listing, which then has every segment that the progress counts.
  const auto progress = store.Get(kProgressKey);
  if (!progress && progress.error().code() != StatusCode::kNotFound) {
    return std::unexpected(progress.error());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, store.List());
  std::ranges::sort(keys);
  StoreCatalog catalog;
  catalog.cluster_id = cluster_id;
  catalog.progress = ParseStoreProgress(progress.value_or(""));
  for (std::string& key : keys) {
    if (const auto segment = ParseNumberedKey<StoredSegment>(key, kSegmentFolder);
        segment && segment->Key() == key) {
      catalog.segments.push_back(*segment);
    } else if (const auto base = ParseNumberedKey<StoredBase>(key, kBaseFolder);
               base && base->ManifestKey() == key) {
      catalog.bases.push_back(*base);
    } else {
      catalog.other_keys.push_back(std::move(key));
    }
  }
  if (!catalog.segments.empty() && catalog.segments.front().from == 0) {
    catalog.bases.insert(catalog.bases.begin(), StoredBase());
  }
  return catalog;
}

Status WriteStoreProgress(ObjectStore& store, const StoreProgress& progress) {
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("position", progress.position);
    json.Field("timeNs", progress.time_ns);
  });
  return store.Put(kProgressKey, text);
}

}  // namespace lockstep
