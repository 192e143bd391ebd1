#include "auth/feed/key_copy.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <utility>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/private_file.h"
#include "auth/crypto/seal.h"
#include "base/os/lost_pages.h"

namespace lockstep {
namespace {

constexpr std::string_view kMagic = "LSKEYCP3";
constexpr std::string_view kContext = "lockstep key copy 3";
constexpr std::size_t kLengthBoxBytes = sizeof(std::uint32_t) + kSealBytes;

}  // namespace

KeyCopy::KeyCopy(std::string path, FileDescriptor file, const MasterKey& key)
    : path_(std::move(path)), written_path_(path_), file_(std::move(file)), key_(key.Copy()) {}

std::vector<std::byte> KeyCopy::Context() const {
  std::vector<std::byte> context;
  AppendText(context, kContext);
  AppendBytes(context, link_);
  return context;
}

void KeyCopy::MoveLink(std::span<const std::byte> sealed) {
  std::ranges::copy(sealed.last(link_.size()), link_.begin());
}

Result<KeyCopy> KeyCopy::Create(const std::string& path, const MasterKey& key) {
  const std::string temporary = path + ".new";
  unlink(temporary.c_str());
  FileDescriptor file(
      open(temporary.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
  if (!file.IsOpen()) {
    return std::unexpected(IoError(temporary, "open", errno));
  }
  KeyCopy copy(path, std::move(file), key);
  copy.written_path_ = temporary;
  LOCKSTEP_RETURN_IF_ERROR(
      WriteAt(copy.file_.get(), temporary, std::as_bytes(std::span(kMagic)), 0));
  copy.bytes_ = kMagic.size();
  return copy;
}

Result<KeyCopy> KeyCopy::Open(const std::string& path, const MasterKey& key,
                              const OnFrame& on_frame) {
  LOCKSTEP_RETURN_IF_ERROR(RewriteLostPages(path));
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(path, O_RDWR));
  KeyCopy copy(path, std::move(file), key);
  LOCKSTEP_RETURN_IF_ERROR(copy.ReadFrames(on_frame));
  return copy;
}

Result<std::vector<std::byte>> KeyCopy::ReadBox(std::int64_t offset, std::size_t length) {
  std::vector<std::byte> sealed(length);
  const auto got = ReadAt(file_.get(), path_, sealed, offset);
  if (!got) {
    return std::unexpected(got.error());
  }
  auto plain = Unseal(key_, Context(), sealed);
  if (!plain) {
    return Error(StatusCode::kCorruption, path_ + " is damaged at offset " +
                                              std::to_string(offset) +
                                              ", or was sealed with another master key");
  }
  MoveLink(sealed);
  return std::move(*plain);
}

void KeyCopy::AppendBox(std::vector<std::byte>& frame, std::span<const std::byte> plain) {
  const std::vector<std::byte> sealed = Seal(key_, Context(), plain);
  AppendBytes(frame, sealed);
  MoveLink(sealed);
}

Status KeyCopy::ReadFrames(const OnFrame& on_frame) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto size, FileBytes(file_.get(), path_));
  std::array<char, kMagic.size()> magic{};
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto got, ReadAt(file_.get(), path_, std::as_writable_bytes(std::span(magic)), 0));
  if (std::string_view(magic.data(), got) != kMagic) {
    return {StatusCode::kCorruption, path_ + " is not a copy of keys, or has another version"};
  }
  bytes_ = kMagic.size();
  // The length is sealed separately, so a length that decrypts is correct. If such a frame is
  // longer than the rest of the file, a crash truncated it; any other failure is damage.
  while (size - bytes_ >= static_cast<std::int64_t>(kLengthBoxBytes)) {
    const Link link_before = link_;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto length_box, ReadBox(bytes_, kLengthBoxBytes));
    const std::int64_t begin = bytes_ + static_cast<std::int64_t>(kLengthBoxBytes);
    const auto length = PlainReader(length_box).Take<std::uint32_t>();
    if (begin + length > size) {
      link_ = link_before;
      break;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto plain, ReadBox(begin, length));
    on_frame(plain);
    Wipe(plain);
    bytes_ = begin + length;
  }
  if (bytes_ != size && ftruncate(file_.get(), bytes_) != 0) {
    return IoError(path_, "ftruncate", errno);
  }
  return Status::Ok();
}

Status KeyCopy::Append(std::span<const std::byte> plain, bool durable) {
  std::vector<std::byte> length;
  AppendNumber(length, static_cast<std::uint32_t>(plain.size() + kSealBytes));
  std::vector<std::byte> frame;
  frame.reserve(kLengthBoxBytes + plain.size() + kSealBytes);
  AppendBox(frame, length);
  AppendBox(frame, plain);
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(file_.get(), written_path_, frame, bytes_));
  bytes_ += static_cast<std::int64_t>(frame.size());
  return durable ? SyncData(file_.get(), written_path_) : Status::Ok();
}

Status KeyCopy::Publish() {
  LOCKSTEP_RETURN_IF_ERROR(SyncData(file_.get(), written_path_));
  LOCKSTEP_RETURN_IF_ERROR(RenameFile(written_path_, path_));
  written_path_ = path_;
  return SyncParentDirectory(path_);
}

void KeyCopy::Remove() {
  unlink(written_path_.c_str());
  file_.Close();
}

}  // namespace lockstep
