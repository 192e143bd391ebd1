// A master key: 32 secret bytes that seal other secrets.
//
// Shape of the file: the 32 bytes, mode 0600. In memory, the key's page is guarded, locked and
// excluded from core files. The destructor wipes it.
// Threads: immutable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

class MasterKey {
 public:
  static constexpr std::size_t kBytes = 32;
  static constexpr std::size_t kMaxKeysInFile = 1000;

  // kNotFound; kInvalidArgument: other users may read the file, or it is not a key file; kIoError.
  static Result<MasterKey> Load(const std::string& path);
  // Like Load, for a secret that several processes share. During a rotation its file has two keys:
  // a process sends with the first, and accepts both.
  static Result<MasterKey> LoadShared(const std::string& path);
  // Like Load, for a file with one key after another. The result is not empty.
  static Result<std::vector<MasterKey>> LoadAll(const std::string& path);
  // Like Load, but creates the file if it does not exist.
  static Result<MasterKey> LoadOrCreate(const std::string& path);
  // Parses 64 hexadecimal digits, for example from an environment variable. kInvalidArgument.
  static Result<MasterKey> FromHex(std::string_view digits);
  static Result<MasterKey> Random();

  MasterKey(MasterKey&& other) noexcept;
  MasterKey& operator=(MasterKey&& other) noexcept;
  MasterKey(const MasterKey&) = delete;
  MasterKey& operator=(const MasterKey&) = delete;
  ~MasterKey();

  [[nodiscard]] MasterKey Copy() const;
  [[nodiscard]] std::span<const std::byte> bytes() const;
  // The other key of a rotation; null: there is none.
  [[nodiscard]] const MasterKey* second() const { return second_.get(); }
  // An independent key for one purpose, with its own second key.
  [[nodiscard]] MasterKey Derive(std::string_view purpose) const;
  // Identifies the key without revealing anything about it.
  [[nodiscard]] std::uint64_t id() const;
  // Replaces the file as WritePrivateFile does.
  [[nodiscard]] Status Save(const std::string& path) const;

 private:
  MasterKey();
  static Result<std::vector<MasterKey>> Read(const std::string& path, std::size_t max_keys);
  [[nodiscard]] std::span<std::byte> Writable() { return {key_, kBytes}; }

  std::byte* key_ = nullptr;  // from sodium_malloc
  std::unique_ptr<MasterKey> second_;
};

}  // namespace lockstep
