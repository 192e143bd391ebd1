#include "recovery/backup/backup_client.h"

#include <fcntl.h>

#include <chrono>
#include <expected>
#include <filesystem>
#include <span>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "base/crc32c.h"
#include "base/logging.h"
#include "base/os/posix_file.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr auto kPause = std::chrono::milliseconds(100);

Status CheckFreeSpace(const std::string& directory, std::int64_t needed_bytes) {
  constexpr std::int64_t kMebibyte = 1 << 20;
  std::error_code error;
  const auto space = std::filesystem::space(directory, error);
  // If the free space is unknown, continue: a full disk is then reported while copying.
  if (error || space.available >= static_cast<std::uint64_t>(needed_bytes)) {
    return Status::Ok();
  }
  return {StatusCode::kIoError,
          directory + ": the copy needs " + std::to_string(needed_bytes / kMebibyte + 1) +
              " MiB, and the disk has " +
              std::to_string(static_cast<std::int64_t>(space.available) / kMebibyte) + " free"};
}

}  // namespace

BackupClient::BackupClient(const std::string& address, Credentials credentials)
    : address_(address),
      client_({address}, std::move(credentials),
              {.on_retry = [](const std::string& line) { LogWarning("backup", "{}", line); }}) {}

Result<AdminResponse> BackupClient::Request(AdminRoute route, const RestParameters& parameters) {
  auto response = client_.Send(route, parameters);
  if (response && !response->ok()) {
    const std::string_view reason = FindJsonString(response->json, "msg");
    return Error(StatusCode::kUnavailable,
                 address_ + ": " + std::string(reason.empty() ? response->body : reason));
  }
  return response;
}

Result<BackupManifest> BackupClient::AwaitManifest() {
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Request(routes::kBackupState));
    const std::string state = JsonReader(response.json).Text("state");
    if (state == "READY") {
      return ParseBackupManifest(JsonReader(response.json).Text("manifest"));
    }
    if (state != "MAKING") {
      return Error(StatusCode::kUnavailable, address_ + ": the node made no copy: " +
                                                 JsonReader(response.json).Text("reason"));
    }
    std::this_thread::sleep_for(kPause);
  }
}

Status BackupClient::FetchFile(const std::string& directory, const BackupFile& file,
                               const std::function<void(std::int64_t)>& on_bytes) {
  const std::string path = directory + "/" + file.name;
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(std::filesystem::path(path).parent_path().string()));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto written, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  std::uint32_t checksum = 0;
  for (std::int64_t offset = 0; offset < file.bytes;) {
    RestParameters parameters;
    parameters.Add("file", file.name);
    parameters.Add("offset", static_cast<std::uint64_t>(offset));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto data, Request(routes::kBackupData, parameters));
    if (data.body.empty()) {
      return {StatusCode::kCorruption, address_ + ": " + file.name + " ends early"};
    }
    const auto part = std::as_bytes(std::span(data.body));
    LOCKSTEP_RETURN_IF_ERROR(WriteAt(written.get(), path, part, offset));
    checksum = Crc32c(part, checksum);
    offset += static_cast<std::int64_t>(part.size());
    on_bytes(static_cast<std::int64_t>(part.size()));
  }
  return checksum == file.crc32c
             ? Status::Ok()
             : Status(StatusCode::kCorruption,
                      file.name + ": was corrupted in transit from " + address_);
}

Result<BackupManifest> BackupClient::Fetch(const std::string& directory, const Progress& progress,
                                           std::string_view skipped_prefix) {
  if (const auto started = Request(routes::kBeginBackup); !started) {
    return std::unexpected(started.error());
  }
  auto manifest = AwaitManifest();
  if (!manifest) {
    return manifest;
  }
  if (!skipped_prefix.empty()) {
    std::erase_if(manifest->files,
                  [&](const BackupFile& file) { return file.name.starts_with(skipped_prefix); });
  }
  const std::int64_t total = manifest->TotalBytes();
  LOCKSTEP_RETURN_IF_ERROR(CheckFreeSpace(directory, total));
  std::int64_t done = 0;
  for (const BackupFile& file : manifest->files) {
    const Status fetched = FetchFile(directory, file, [&](std::int64_t bytes) {
      done += bytes;
      progress(done, total);
    });
    if (!fetched.ok()) {
      return std::unexpected(fetched);
    }
  }
  // Ignore errors: the node deletes its copy anyway after a period without requests.
  [[maybe_unused]] const auto ended = Request(routes::kEndBackup);
  return manifest;
}

}  // namespace lockstep
