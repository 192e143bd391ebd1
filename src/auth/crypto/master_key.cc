#include "auth/crypto/master_key.h"

#include <fcntl.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/hmac.h"
#include "auth/crypto/private_file.h"
#include "base/hex.h"
#include "base/os/posix_file.h"
#include "base/os/shell_command.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep {

MasterKey::MasterKey() {
  // sodium_malloc gives guarded pages, locked in memory and excluded from core files
  // (MADV_DONTDUMP).
  if (sodium_init() >= 0) {
    key_ = static_cast<std::byte*>(sodium_malloc(kBytes));
  }
  if (key_ == nullptr) {
    throw std::bad_alloc();
  }
}

MasterKey::MasterKey(MasterKey&& other) noexcept
    : key_(std::exchange(other.key_, nullptr)), second_(std::move(other.second_)) {}

MasterKey& MasterKey::operator=(MasterKey&& other) noexcept {
  std::swap(key_, other.key_);
  std::swap(second_, other.second_);
  return *this;
}

MasterKey::~MasterKey() { sodium_free(key_); }

std::span<const std::byte> MasterKey::bytes() const { return {key_, kBytes}; }

MasterKey MasterKey::Copy() const {
  MasterKey copy;
  std::ranges::copy(bytes(), copy.key_);
  if (second_ != nullptr) {
    copy.second_ = std::make_unique<MasterKey>(second_->Copy());
  }
  return copy;
}

MasterKey MasterKey::Derive(std::string_view purpose) const {
  MasterKey derived;
  std::ranges::copy(HmacSha256Key(bytes()).Sign({AsBytes(purpose)}), derived.key_);
  if (second_ != nullptr) {
    derived.second_ = std::make_unique<MasterKey>(second_->Derive(purpose));
  }
  return derived;
}

std::uint64_t MasterKey::id() const {
  constexpr std::string_view kPurpose = "lockstep key id";
  std::uint64_t id = 0;
  // Derive the id from a keyed hash, so that it reveals nothing about the key.
  std::array<unsigned char, crypto_generichash_BYTES> hash{};
  crypto_generichash(hash.data(), hash.size(),
                     reinterpret_cast<const unsigned char*>(kPurpose.data()), kPurpose.size(),
                     reinterpret_cast<const unsigned char*>(key_), kBytes);
  std::copy_n(reinterpret_cast<const std::byte*>(hash.data()), sizeof(id),
              reinterpret_cast<std::byte*>(&id));
  return id;
}

Status MasterKey::Save(const std::string& path) const { return WritePrivateFile(path, bytes()); }

Result<MasterKey> MasterKey::Random() {
  MasterKey key;
  randombytes_buf(key.key_, kBytes);
  return key;
}

Result<MasterKey> MasterKey::FromHex(std::string_view digits) {
  MasterKey key;
  if (!HexDecode(digits, key.Writable())) {
    return Error(StatusCode::kInvalidArgument, "a key is 64 hexadecimal digits");
  }
  return key;
}

Result<MasterKey> MasterKey::LoadOrCreate(const std::string& path) {
  auto key = Load(path);
  if (!key && key.error().code() == StatusCode::kNotFound) {
    key = Random();
    LOCKSTEP_RETURN_IF_ERROR(key->Save(path));
  }
  return key;
}

Result<MasterKey> MasterKey::Load(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, Read(path, 1));
  return std::move(keys.front());
}

Result<MasterKey> MasterKey::LoadShared(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, Read(path, 2));
  if (keys.size() == 2) {
    keys.front().second_ = std::make_unique<MasterKey>(std::move(keys.back()));
  }
  return std::move(keys.front());
}

Result<std::vector<MasterKey>> MasterKey::LoadAll(const std::string& path) {
  return Read(path, kMaxKeysInFile);
}

Result<std::vector<MasterKey>> MasterKey::Read(const std::string& path, std::size_t max_keys) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  struct stat about{};
  if (fstat(file.get(), &about) != 0) {
    return std::unexpected(IoError(path, "fstat", errno));
  }
  // Kubernetes grants access to a secret through the file's group; root then owns the file.
  const bool is_given_by_root = about.st_uid == 0 && geteuid() != 0;
  if ((about.st_mode & (is_given_by_root ? S_IWGRP | S_IRWXO : S_IRWXG | S_IRWXO)) != 0) {
    return Error(StatusCode::kInvalidArgument,
                 path + " must be readable by its owner only: run `chmod " +
                     (is_given_by_root ? "640 " : "600 ") + ShellWord(path) + "`");
  }
  const auto size = static_cast<std::size_t>(about.st_size);
  std::vector<MasterKey> keys;
  std::size_t read = 0;
  while (keys.size() < std::min(size / kBytes, max_keys)) {
    // Read directly into the locked page, so that no other copy of the key exists in memory.
    keys.push_back(MasterKey());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto got, ReadAt(file.get(), path, keys.back().Writable(),
                                                     static_cast<std::int64_t>(read)));
    read += got;
  }
  if (keys.empty() || read != size) {
    return Error(StatusCode::kInvalidArgument, path + " is not a key file of 32 bytes");
  }
  return keys;
}

}  // namespace lockstep
