#include "history/store/segment_files.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <span>
#include <system_error>
#include <vector>

#include "base/crc32c.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::string_view kSegmentSuffix = ".orders";
// A file takes no further segment once it has this size.
constexpr std::int64_t kFullSegmentFileBytes = std::int64_t{64} << 20;
constexpr std::size_t kMaxSegmentReaders = 128;

Status LinkOrCopy(const std::string& from, const std::string& to) {
  std::error_code error;
  std::filesystem::create_hard_link(from, to, error);
  if (!error) {
    return Status::Ok();
  }
  if (!std::filesystem::copy_file(from, to, error)) {
    return IoError(to, "copy", error.value());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto copy, OpenFile(to, O_RDONLY));
  return SyncData(copy.get(), to);
}

}  // namespace

std::optional<BlockReference> BlockReference::In(std::string_view value) {
  BlockReference reference;
  if (value.size() != sizeof(reference)) {
    return std::nullopt;
  }
  std::memcpy(&reference, value.data(), sizeof(reference));
  return reference.version == kVersion ? std::optional(reference) : std::nullopt;
}

std::string SegmentFiles::PathOf(std::uint32_t file) const {
  return fmt::format("{}/{:06}{}", directory_, file, kSegmentSuffix);
}

void SegmentFiles::Open(Catalog catalog) {
  catalog_ = std::move(catalog);
  newest_ = std::max(newest_, catalog_.empty() ? 0 : catalog_.rbegin()->first);
  readers_.clear();
  const std::lock_guard lock(mutex_);
  writer_.Close();
}

Status SegmentFiles::Recover() const {
  for (const auto& [file, listing] : catalog_) {
    std::error_code error;
    const auto bytes = static_cast<std::int64_t>(std::filesystem::file_size(PathOf(file), error));
    if (error && error != std::errc::no_such_file_or_directory) {
      return IoError(PathOf(file), "stat", error.value());
    }
    if ((error ? 0 : bytes) < listing.bytes) {
      return {StatusCode::kCorruption, PathOf(file) + " is missing or too short"};
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory_));
  for (const std::string& name : names) {
    if (!name.ends_with(kSegmentSuffix)) {
      continue;
    }
    const auto listed = catalog_.find(LeadingNumber<std::uint32_t>(name));
    if (listed == catalog_.end() || listed->second.bytes == 0) {
      LOCKSTEP_RETURN_IF_ERROR(RemoveFile(directory_ + "/" + name));
    }
  }
  return Status::Ok();
}

Result<SegmentFiles::Segment> SegmentFiles::Append(std::string_view bytes, std::int64_t time_ns) {
  const std::lock_guard lock(mutex_);
  std::int64_t end = catalog_.contains(newest_) ? catalog_[newest_].bytes : 0;
  if (!writer_.IsOpen() || end >= kFullSegmentFileBytes || time_ns - began_ns_ > max_age_ns_) {
    LOCKSTEP_ASSIGN_OR_RETURN(writer_, OpenFile(PathOf(newest_ + 1), O_WRONLY | O_CREAT | O_TRUNC));
    ++newest_;
    began_ns_ = time_ns;
    end = 0;
  }
  const std::string path = PathOf(newest_);
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(writer_.get(), path, std::as_bytes(std::span(bytes)), end));
  LOCKSTEP_RETURN_IF_ERROR(SyncData(writer_.get(), path));
  LOCKSTEP_RETURN_IF_ERROR(end == 0 ? SyncDirectory(directory_) : Status::Ok());
  return Segment{.file = newest_,
                 .offset = static_cast<std::uint32_t>(end),
                 .listing = {.bytes = end + std::ssize(bytes), .newest_ns = time_ns}};
}

Status SegmentFiles::Remove(std::uint32_t file) {
  const bool exists = std::exchange(catalog_[file].bytes, 0) != 0;
  if (file != catalog_.rbegin()->first) {
    catalog_.erase(file);
  }
  readers_.erase(file);
  if (const std::lock_guard lock(mutex_); file == newest_) {
    writer_.Close();
  }
  return exists ? RemoveFile(PathOf(file)) : Status::Ok();
}

Result<bool> SegmentFiles::Read(const BlockReference& reference, std::string& block) const {
  const auto listed = catalog_.find(reference.file);
  if (listed == catalog_.end() || listed->second.bytes == 0) {
    return false;
  }
  const std::string path = PathOf(reference.file);
  if (readers_.size() >= kMaxSegmentReaders) {
    readers_.clear();
  }
  FileDescriptor& reader = readers_[reference.file];
  if (!reader.IsOpen()) {
    auto opened = OpenFile(path, O_RDONLY);
    if (!opened && opened.error().code() == StatusCode::kNotFound) {
      return Error(StatusCode::kCorruption, path + " is missing");
    }
    LOCKSTEP_ASSIGN_OR_RETURN(reader, std::move(opened));
  }
  block.resize(reference.bytes);
  const auto bytes = std::as_writable_bytes(std::span(block));
  const auto got = ReadAt(reader.get(), path, bytes, reference.offset);
  if (!got) {
    return Error(StatusCode::kCorruption, got.error().message());
  }
  if (*got != bytes.size() || Crc32c(bytes) != reference.checksum) {
    return Error(StatusCode::kCorruption,
                 fmt::format("{}: the block at offset {} is damaged", path, reference.offset));
  }
  return true;
}

Status SegmentFiles::CopyTo(const std::string& directory) const {
  std::unique_lock lock(mutex_);
  writer_.Close();
  LOCKSTEP_ASSIGN_OR_RETURN(const auto names, ListFiles(directory_));
  lock.unlock();
  for (const std::string& name : names) {
    if (name.ends_with(kSegmentSuffix)) {
      LOCKSTEP_RETURN_IF_ERROR(LinkOrCopy(directory_ + "/" + name, directory + "/" + name));
    }
  }
  return SyncDirectory(directory);
}

}  // namespace lockstep
