#include "services/feeder/zip_archive.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string_view>
#include <system_error>

#include "base/strings.h"

namespace lockstep {
namespace {

// The records of PKWARE's APPNOTE, section 4.3, without their names and comments.
constexpr std::string_view kZipLocalHeader = "PK\3\4";
constexpr std::size_t kZipLocalHeaderBytes = 30;
constexpr std::string_view kZipEntry = "PK\1\2";
constexpr std::size_t kZipEntryBytes = 46;
constexpr std::string_view kZipEnd = "PK\5\6";
constexpr std::size_t kZipEndBytes = 22;
constexpr std::size_t kZipMaxCommentBytes = 65'535;
constexpr std::size_t kZipStored = 0;
constexpr std::size_t kZipDeflated = 8;
constexpr std::size_t kZip64Marker = 0xFFFF'FFFF;
// RFC 1952: deflate, without a name or a time.
constexpr std::string_view kGzipHeader("\x1F\x8B\x08\0\0\0\0\0\0\xFF", 10);

std::size_t LittleEndianAt(std::string_view bytes, std::size_t at, std::size_t size) {
  std::size_t value = 0;
  for (std::size_t i = size; i > 0; --i) {
    value = value << 8U | static_cast<unsigned char>(bytes[at + i - 1]);
  }
  return value;
}

// Returns fewer bytes at the end of the file, and none after an error.
std::string BytesAt(const FileDescriptor& file, std::size_t at, std::size_t size) {
  std::string bytes(size, '\0');
  const auto read = ReadAt(file.get(), {}, std::as_writable_bytes(std::span(bytes)),
                           static_cast<std::int64_t>(at));
  bytes.resize(read.value_or(0));
  return bytes;
}

}  // namespace

Result<FileDescriptor> OpenZippedFile(const std::string& path) {
  // Only a regular file has a size. Opening a pipe twice would lose its data.
  std::error_code error;
  const std::size_t size = std::filesystem::file_size(path, error);
  const auto file = error ? Result<FileDescriptor>() : OpenFile(path, O_RDONLY);
  if (error || !file || BytesAt(*file, 0, kZipLocalHeader.size()) != kZipLocalHeader) {
    return FileDescriptor();
  }
  const auto refuse = [&path](const std::string& why) {
    return Error(StatusCode::kCorruption, path + " is a ZIP archive that " + why);
  };
  const std::size_t tail_bytes = std::min(size, kZipEndBytes + kZipMaxCommentBytes);
  const std::string tail = BytesAt(*file, size - tail_bytes, tail_bytes);
  const std::size_t end = tail.rfind(kZipEnd);
  if (end == std::string::npos || tail.size() - end < kZipEndBytes) {
    return refuse("is truncated");
  }
  if (LittleEndianAt(tail, end + 10, 2) != 1) {
    return refuse("holds several files: unpack the one you need, or save a spreadsheet as CSV");
  }
  const std::string entry = BytesAt(*file, LittleEndianAt(tail, end + 16, 4), kZipEntryBytes);
  const std::string local = BytesAt(*file, 0, kZipLocalHeaderBytes);
  if (entry.size() < kZipEntryBytes || !entry.starts_with(kZipEntry) ||
      local.size() < kZipLocalHeaderBytes || LittleEndianAt(entry, 20, 4) > size ||
      LittleEndianAt(entry, 24, 4) == kZip64Marker) {
    return refuse("is damaged or larger than 4 GB: unpack it first");
  }
  const std::size_t method = LittleEndianAt(entry, 10, 2);
  if ((LittleEndianAt(entry, 8, 2) & 1U) != 0 || (method != kZipStored && method != kZipDeflated)) {
    return refuse("is encrypted or not compressed with deflate: unpack it first");
  }
  std::string bytes =
      BytesAt(*file, local.size() + LittleEndianAt(local, 26, 2) + LittleEndianAt(local, 28, 2),
              LittleEndianAt(entry, 20, 4));
  if (method == kZipDeflated) {
    // gzip ends with the same checksum and length, which LineReader then verifies.
    bytes.insert(0, kGzipHeader).append(entry, 16, 4).append(entry, 24, 4);
  }
  FileDescriptor copy(memfd_create("prices", MFD_CLOEXEC));
  if (!copy.IsOpen()) {
    return std::unexpected(IoError(path, "memfd_create", errno));
  }
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(copy.get(), path, AsBytes(bytes), 0));
  return copy;
}

}  // namespace lockstep
