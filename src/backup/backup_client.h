// Asks a running node to make a copy of itself, and downloads the copy over the node's HTTP port.
//
// The node continues to serve. A failed request is repeated for half a minute. After that the
// download fails, and `directory` contains no manifest, so it is not a backup.
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "backup/backup_manifest.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

class BackupClient {
 public:
  using Progress = std::function<void(std::int64_t done_bytes, std::int64_t total_bytes)>;

  // `address`: host:port of the node. The API key needs the permission ADMIN.
  BackupClient(const std::string& address, Credentials credentials);

  // Fills `directory`, which must exist and be empty, and checks each file. Returns the manifest,
  // but does not write it.
  // Errors: those of RestClient; kUnavailable with the node's reason if it refuses; kCorruption if
  // bytes changed on the way; kIoError before the download starts if the disk is too full.
  [[nodiscard]] Result<BackupManifest> Fetch(const std::string& directory,
                                             const Progress& progress);

 private:
  [[nodiscard]] Result<std::string> Ask(RestMethod method, const std::string& path,
                                        const RestParameters& parameters);
  [[nodiscard]] Result<BackupManifest> AwaitManifest();
  [[nodiscard]] Status FetchFile(const std::string& directory, const BackupFile& file,
                                 const std::function<void(std::int64_t)>& on_bytes);

  const std::string address_;
  const Credentials credentials_;
  RestClient client_;
};

}  // namespace lockstep
