#include "recovery/backup/store/store_transfer.h"

#include <fcntl.h>

#include <expected>
#include <filesystem>
#include <span>
#include <utility>

#include "base/crc32c.h"
#include "base/os/posix_file.h"
#include "base/strings.h"
#include "recovery/backup/store/read_ahead.h"

namespace lockstep {
namespace {

constexpr auto kPartStep = static_cast<std::int64_t>(kStorePartBytes);
// Most segments are small, so their round trips count. Parts are large.
constexpr std::size_t kSegmentConnections = 32;
constexpr std::size_t kPartConnections = 8;

Status DamagedObject(const std::string& key, const std::string& why) {
  return {StatusCode::kCorruption, "damage: " + key + ": " + why};
}

Result<std::string> GetRequiredObject(auto& store, const std::string& key) {
  auto bytes = store.Get(key);
  if (!bytes && bytes.error().code() == StatusCode::kNotFound) {
    return std::unexpected(DamagedObject(key, "the object is missing"));
  }
  return bytes;
}

std::string PartPrefix(const StoredBase& base, std::size_t file) {
  return base.Name() + "." + std::to_string(file) + ".";
}

Status DownloadBaseFile(ReadAhead& store, const std::string& prefix, const BackupFile& file,
                        const std::string& path) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(std::filesystem::path(path).parent_path()));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto output, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  std::uint32_t checksum = 0;
  for (std::int64_t offset = 0; offset < file.bytes; offset += kPartStep) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto part, GetRequiredObject(store, prefix + std::to_string(offset / kPartStep)));
    checksum = Crc32c(AsBytes(part), checksum);
    LOCKSTEP_RETURN_IF_ERROR(WriteAt(output.get(), path, AsBytes(part), offset));
  }
  return checksum == file.crc32c ? Status::Ok()
                                 : DamagedObject(prefix + "*", file.name + " has a wrong checksum");
}

Result<std::vector<LogChunk>> ReadSegmentFrom(auto& store, const StoredSegment& segment,
                                              std::string_view cluster_id) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, GetRequiredObject(store, segment.Key()));
  const auto damaged = [&](const std::string& why) {
    return std::unexpected(DamagedObject(segment.Key(), why));
  };
  std::vector<LogChunk> chunks;
  std::int64_t position = segment.from;
  for (std::string_view rest = bytes; !rest.empty();) {
    auto chunk = LogChunk::Parse(rest);
    if (!chunk) {
      return damaged(chunk.error().message());
    }
    if (!IsChunkOfCluster(*chunk, cluster_id)) {
      return damaged("it belongs to another cluster");
    }
    if (chunk->header().from != position) {
      return damaged("it does not continue at position " + std::to_string(position));
    }
    position = chunk->header().to;
    rest.remove_prefix(chunk->bytes().size());
    chunks.push_back(std::move(*chunk));
  }
  if (position != segment.to) {
    return damaged("it ends at position " + std::to_string(position));
  }
  return chunks;
}

// The segments that cover (from, to] if none is damaged.
std::vector<std::string> SegmentKeys(const StoreCatalog& catalog, std::int64_t from,
                                     std::int64_t to) {
  std::vector<std::string> keys;
  for (const StoredSegment& segment : catalog.segments) {
    if (from < to && segment.from <= from && segment.to > from) {
      keys.push_back(segment.Key());
      from = segment.to;
    }
  }
  return keys;
}

}  // namespace

bool IsChunkOfCluster(const LogChunk& chunk, std::string_view cluster_id) {
  std::uint64_t id = 0;
  return ParseExact(cluster_id, id, 16) && id == chunk.header().cluster_id;
}

Result<std::vector<LogChunk>> ReadStoredSegment(ObjectStore& store, const StoredSegment& segment,
                                                std::string_view cluster_id) {
  return ReadSegmentFrom(store, segment, cluster_id);
}

Status VisitStoredLog(ObjectStore& store, const StoreCatalog& catalog, std::int64_t from,
                      std::int64_t to, const std::function<Status(const LogChunk&)>& visit) {
  ReadAhead ahead(store, SegmentKeys(catalog, from, to), kSegmentConnections);
  Status failure;
  for (const StoredSegment& segment : catalog.segments) {
    if (from >= to || segment.from > from) {
      break;
    }
    if (segment.to <= from) {
      continue;
    }
    const auto chunks = ReadSegmentFrom(ahead, segment, catalog.cluster_id);
    if (!chunks) {
      failure = chunks.error();
      if (failure.code() != StatusCode::kCorruption) {
        break;
      }
      continue;
    }
    for (const LogChunk& chunk : *chunks) {
      LOCKSTEP_RETURN_IF_ERROR(visit(chunk));
    }
    from = segment.to;
  }
  if (from >= to) {
    return Status::Ok();
  }
  return failure.ok() ? Status(StatusCode::kCorruption, StoreGap{from, to}.Text()) : failure;
}

Status UploadBaseParts(const StoredBase& base, const BackupManifest& manifest,
                       const std::string& directory,
                       const std::function<Status(const std::string&, std::string_view)>& put) {
  std::string buffer(kStorePartBytes, '\0');
  for (std::size_t index = 0; index < manifest.files.size(); ++index) {
    const BackupFile& file = manifest.files[index];
    const std::string path = directory + "/" + file.name;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto input, OpenFile(path, O_RDONLY));
    std::uint32_t checksum = 0;
    for (std::int64_t offset = 0; offset < file.bytes; offset += kPartStep) {
      LOCKSTEP_ASSIGN_OR_RETURN(
          const auto got,
          ReadAt(input.get(), path, std::as_writable_bytes(std::span(buffer)), offset));
      const std::string_view part(buffer.data(), got);
      checksum = Crc32c(AsBytes(part), checksum);
      LOCKSTEP_RETURN_IF_ERROR(
          put(PartPrefix(base, index) + std::to_string(offset / kPartStep), part));
    }
    if (checksum != file.crc32c) {
      return {StatusCode::kCorruption, path + " changed before its upload"};
    }
  }
  return Status::Ok();
}

Result<BackupManifest> ReadBaseManifest(ObjectStore& store, const StoredBase& base) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, GetRequiredObject(store, base.ManifestKey()));
  auto manifest = ParseBackupManifest(text);
  return manifest ? std::move(manifest)
                  : std::unexpected(DamagedObject(base.ManifestKey(), manifest.error().message()));
}

std::vector<std::string> BasePartKeys(const StoredBase& base, const BackupManifest& manifest) {
  std::vector<std::string> keys;
  for (std::size_t index = 0; index < manifest.files.size(); ++index) {
    for (std::int64_t part = 0; part * kPartStep < manifest.files[index].bytes; ++part) {
      keys.push_back(PartPrefix(base, index) + std::to_string(part));
    }
  }
  return keys;
}

Status DownloadBase(ObjectStore& store, const StoredBase& base, const std::string& directory) {
  if (base.IsEmptyState()) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto manifest, ReadBaseManifest(store, base));
  ReadAhead parts(store, BasePartKeys(base, manifest), kPartConnections);
  for (std::size_t index = 0; index < manifest.files.size(); ++index) {
    const BackupFile& file = manifest.files[index];
    LOCKSTEP_RETURN_IF_ERROR(
        DownloadBaseFile(parts, PartPrefix(base, index), file, directory + "/" + file.name));
  }
  return Status::Ok();
}

}  // namespace lockstep
