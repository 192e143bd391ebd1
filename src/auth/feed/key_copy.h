// The node's on-disk copy of the feed's responses, so that the node can start and trade while the
// Auth service is down.
//
// Shape: one sealed frame per response, in order. A frame, and its separately sealed length, can
// only be decrypted after the previous frame. docs/reference/formats/keys.md describes the bytes.
// Open truncates an incomplete last frame left by a crash. Any other damage invalidates the whole
// file: a partial copy could restore revoked keys.
// Threads: one caller at a time.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

class KeyCopy {
 public:
  using OnFrame = std::function<void(std::span<const std::byte>)>;

  // kNotFound; kCorruption: the file is invalid or was sealed with another master key; kIoError.
  [[nodiscard]] static Result<KeyCopy> Open(const std::string& path, const MasterKey& key,
                                            const OnFrame& on_frame);
  // Creates an empty copy in a second file; Publish renames it to `path`.
  [[nodiscard]] static Result<KeyCopy> Create(const std::string& path, const MasterKey& key);

  // After an error the content of the file is undefined: call Remove.
  [[nodiscard]] Status Append(std::span<const std::byte> plain, bool durable);
  [[nodiscard]] Status Publish();
  void Remove();

  [[nodiscard]] std::int64_t bytes() const { return bytes_; }

 private:
  // The tag of the previous box. The next box can only be decrypted with it.
  using Link = std::array<std::byte, 16>;

  KeyCopy(std::string path, FileDescriptor file, const MasterKey& key);
  [[nodiscard]] Status ReadFrames(const OnFrame& on_frame);
  // Decrypts a box that lies completely within the file. kCorruption: it cannot be decrypted.
  [[nodiscard]] Result<std::vector<std::byte>> ReadBox(std::int64_t offset, std::size_t length);
  // Seals `plain`, appends it to `frame` and links the next box to it.
  void AppendBox(std::vector<std::byte>& frame, std::span<const std::byte> plain);
  [[nodiscard]] std::vector<std::byte> Context() const;
  void MoveLink(std::span<const std::byte> sealed);

  std::string path_;
  std::string written_path_;  // the file being written; Publish renames it to path_
  FileDescriptor file_;
  MasterKey key_;
  Link link_{};
  std::int64_t bytes_ = 0;
};

}  // namespace lockstep
