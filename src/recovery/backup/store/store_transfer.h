// Moves log segments and base backups between a store and this machine.
//
// Reads return kCorruption, with the object's key, if the object is damaged or missing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/log_chunk.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"

namespace lockstep {

// The format stores files in parts of this size, so that an interrupted upload repeats little.
inline constexpr std::size_t kStorePartBytes = std::size_t{16} << 20U;

[[nodiscard]] bool IsChunkOfCluster(const LogChunk& chunk, std::string_view cluster_id);

[[nodiscard]] Result<std::vector<LogChunk>> ReadStoredSegment(ObjectStore& store,
                                                              const StoredSegment& segment,
                                                              std::string_view cluster_id);
// Visits, in order, chunks that cover (from, to]. They may overlap each other and those bounds.
// Reads around a damaged segment if others cover it. Stops at the first error of `visit`.
Status VisitStoredLog(ObjectStore& store, const StoreCatalog& catalog, std::int64_t from,
                      std::int64_t to, const std::function<Status(const LogChunk&)>& visit);

// Passes each part of the manifest's files to `put`. The base exists only once the caller has also
// stored the manifest.
Status UploadBaseParts(const StoredBase& base, const BackupManifest& manifest,
                       const std::string& directory,
                       const std::function<Status(const std::string&, std::string_view)>& put);
[[nodiscard]] Result<BackupManifest> ReadBaseManifest(ObjectStore& store, const StoredBase& base);
[[nodiscard]] std::vector<std::string> BasePartKeys(const StoredBase& base,
                                                    const BackupManifest& manifest);
// Downloads and verifies the files. `directory` must be empty.
Status DownloadBase(ObjectStore& store, const StoredBase& base, const std::string& directory);

}  // namespace lockstep
