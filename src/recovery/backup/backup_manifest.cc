#include "recovery/backup/backup_manifest.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <expected>
#include <filesystem>
#include <numeric>
#include <span>
#include <system_error>
#include <utility>

#include "base/crc32c.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::int64_t kVersion = 1;
constexpr std::size_t kReadBytes = std::size_t{1} << 20U;

// A manifest comes from another machine, so its paths must not escape the directory.
bool StaysInside(const std::string& name) {
  const std::filesystem::path path(name);
  return !name.empty() && path.is_relative() &&
         std::ranges::none_of(path, [](const auto& part) { return part == ".." || part == "."; });
}

Result<BackupFile> Describe(const std::string& directory, std::string name) {
  const std::string path = directory + "/" + name;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  BackupFile described{.name = std::move(name)};
  std::vector<std::byte> buffer(kReadBytes);
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto got, ReadAt(file.get(), path, buffer, described.bytes));
    described.crc32c = Crc32c(std::span(buffer).first(got), described.crc32c);
    described.bytes += static_cast<std::int64_t>(got);
    if (got < buffer.size()) {
      return described;
    }
  }
}

}  // namespace

Status SyncFileSystem(const std::string& directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto opened, OpenFile(directory, O_RDONLY | O_DIRECTORY));
  return syncfs(opened.get()) == 0 ? Status::Ok() : IoError(directory, "syncfs", errno);
}

std::int64_t BackupManifest::TotalBytes() const {
  return std::accumulate(files.begin(), files.end(), std::int64_t{0},
                         [](std::int64_t sum, const BackupFile& file) { return sum + file.bytes; });
}

std::string ToJson(const BackupManifest& manifest) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("version", kVersion);
    json.Field("position", manifest.position);
    json.Field("madeNs", manifest.created_ns);
    json.Field("origin", manifest.origin);
    if (manifest.keeps_old) {
      json.Field("keepsOld", true);
    }
    json.ObjectsField("files", manifest.files, [&](const BackupFile& file) {
      json.Field("name", file.name);
      json.Field("bytes", file.bytes);
      json.Field("crc32c", file.crc32c);
    });
  });
}

Result<BackupManifest> ParseBackupManifest(std::string_view json) {
  static constexpr std::string_view kWhat = "a backup's manifest";
  return ReadJson<BackupManifest>(json, kWhat, [](JsonReader& reader, BackupManifest& manifest) {
    if (const std::int64_t version = reader.Number("version"); version != kVersion) {
      return Status(StatusCode::kUnimplemented, "version " + std::to_string(version) +
                                                    " of backups is unknown to this program");
    }
    manifest.position = reader.Number("position");
    manifest.created_ns = reader.Number("madeNs");
    manifest.origin = reader.Text("origin");
    reader.Take("keepsOld", manifest.keeps_old);
    reader.ForEach("files", [&](JsonReader& file) {
      manifest.files.push_back({.name = file.Text("name"),
                                .bytes = file.Number("bytes"),
                                .crc32c = static_cast<std::uint32_t>(file.Number("crc32c"))});
    });
    for (const BackupFile& file : manifest.files) {
      if (!StaysInside(file.name) || file.bytes < 0) {
        return Status(StatusCode::kCorruption, std::string(kWhat) + " names '" + file.name + "'");
      }
    }
    return Status::Ok();
  });
}

Result<std::vector<BackupFile>> ListBackupFiles(const std::string& directory) {
  std::vector<std::string> names;
  std::error_code error;
  std::filesystem::recursive_directory_iterator entry(directory, error);
  for (; !error && entry != std::filesystem::recursive_directory_iterator();
       entry.increment(error)) {
    if (entry->is_regular_file(error) && !error) {
      names.push_back(entry->path().lexically_relative(directory).generic_string());
    }
  }
  if (error) {
    return Error(StatusCode::kIoError, directory + ": " + error.message());
  }
  std::ranges::sort(names);
  std::erase(names, kBackupManifestName);
  std::vector<BackupFile> files;
  for (std::string& name : names) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto file, Describe(directory, std::move(name)));
    files.push_back(std::move(file));
  }
  return files;
}

Status CheckBackupFiles(const std::string& directory, const BackupManifest& manifest) {
  for (const BackupFile& file : manifest.files) {
    const auto found = Describe(directory, file.name);
    if (!found) {
      return {StatusCode::kCorruption, found.error().message()};
    }
    if (*found != file) {
      return {StatusCode::kCorruption,
              directory + "/" + file.name + ": differs from the original (length or checksum)"};
    }
  }
  return Status::Ok();
}

Result<BackupManifest> ReadBackupManifest(const std::string& directory) {
  const std::string path = directory + "/" + kBackupManifestName;
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    return text.error().code() == StatusCode::kNotFound
               ? Error(StatusCode::kNotFound, directory +
                                                  " is not a backup, or an unfinished one: it has "
                                                  "no " +
                                                  kBackupManifestName)
               : std::unexpected(text.error());
  }
  auto manifest = ParseBackupManifest(*text);
  if (!manifest) {
    return Error(manifest.error().code(), path + ": " + manifest.error().message());
  }
  return manifest;
}

Status WriteBackupManifest(const std::string& directory, const BackupManifest& manifest) {
  LOCKSTEP_RETURN_IF_ERROR(SyncFileSystem(directory));
  return ReplaceTextFile(directory + "/" + kBackupManifestName, ToJson(manifest));
}

}  // namespace lockstep
