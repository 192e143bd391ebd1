// Requests a backup from a running node and downloads it over the node's HTTP port.
//
// The node keeps serving meanwhile. If AdminClient gives up on a request, the download fails and
// leaves `directory` without a manifest, so it does not count as a backup.
// Threads: not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "recovery/backup/backup_manifest.h"

namespace lockstep {

class BackupClient {
 public:
  using Progress = std::function<void(std::int64_t done_bytes, std::int64_t total_bytes)>;

  // `address` is the node's host:port. The API key needs the ADMIN permission.
  BackupClient(const std::string& address, Credentials credentials);

  // Downloads into `directory`, which must exist and be empty, and verifies each file. Returns the
  // manifest but does not write it. Leaves out the files whose names start with `skipped_prefix`.
  // Errors: any AdminClient error; kUnavailable with the node's reason if it rejects the request;
  // kCorruption on a checksum mismatch; kIoError, before downloading, if disk space is short.
  [[nodiscard]] Result<BackupManifest> Fetch(const std::string& directory, const Progress& progress,
                                             std::string_view skipped_prefix = {});

 private:
  [[nodiscard]] Result<AdminResponse> Request(AdminRoute route,
                                              const RestParameters& parameters = {});
  [[nodiscard]] Result<BackupManifest> AwaitManifest();
  [[nodiscard]] Status FetchFile(const std::string& directory, const BackupFile& file,
                                 const std::function<void(std::int64_t)>& on_bytes);

  const std::string address_;
  AdminClient client_;
};

}  // namespace lockstep
