// The form of entries in a cluster's log: packed to a third of their size, with a checksum.
//
// Shape: docs/formats/cluster-log.md. A packed entry begins with the uint16 0xFFFF. No SBE message
// of this schema begins with it. In form 0, an entry that packing would not make smaller is logged
// unchanged.
// Threads: one for each object.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "base/status.h"
#include "protocol/entry.h"
#include "protocol/packing.h"

namespace lockstep {

// The newest form of entries: 0 has no checksum, 1 has one. A program can read all forms up to its
// newest, so one log may contain several forms.
inline constexpr std::uint32_t kNewestEntryForm = 1;

inline constexpr std::size_t kPackedPrefixBytes = 12;

// Whether a logged entry contains a checksum.
[[nodiscard]] bool HasChecksum(std::span<const std::byte> logged);

// Whether the entry has a command ActivateRules. Log it in the newest form: programs that know only
// form 0 know only rules 0, and must end there instead of passing over the command.
[[nodiscard]] bool ActivatesRules(std::span<const std::byte> entry);

class EntryPacker {
 public:
  // Requires an entry of at most limits::kMaxBatchBytes, and a form up to kNewestEntryForm. The
  // result is never longer than the entry. It is valid until the next call, and only as long as the
  // entry exists.
  [[nodiscard]] std::span<const std::byte> Pack(std::span<const std::byte> entry,
                                                std::uint32_t form);

 private:
  std::array<std::byte,
             kPackedPrefixBytes + kEntryHeaderBytes + MaxPackedBytes(limits::kMaxBatchBytes)>
      buffer_;
};

class EntryUnpacker {
 public:
  // Returns the entry. It is valid until the next call, and only as long as `logged` exists.
  // kCorruption: the bytes have changed since they were written; the message says how that was
  // found. kUnimplemented: a newer program has written the entry.
  [[nodiscard]] Result<std::span<const std::byte>> Unpack(std::span<const std::byte> logged);

 private:
  // `packed`: an EntryHeader and packed commands. Empty: they do not unpack to `entry_bytes`.
  [[nodiscard]] std::span<const std::byte> UnpackRest(std::span<const std::byte> packed,
                                                      std::size_t entry_bytes);
  [[nodiscard]] std::span<const std::byte> RestoreHeader(std::span<const std::byte> logged,
                                                         std::uint8_t schema_version);

  std::array<std::byte, limits::kMaxBatchBytes> buffer_;
};

}  // namespace lockstep
