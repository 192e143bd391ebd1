// The format of entries in a cluster's log: packed to a third of their size, with a checksum.
//
// Shape: see docs/reference/formats/cluster-log.md. A packed entry starts with the uint16 0xFFFF,
// which no SBE message of this schema does. In format 0, an entry that packing would not shrink is
// logged unchanged.
// Threads: one per object.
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

// The newest entry format: 0 has no checksum, 1 has one, and in 2 the timestamp is also a
// CheckedTime. A program reads all formats up to its newest, so one log may mix formats.
inline constexpr std::uint32_t kNewestEntryForm = 2;

// The time with a check byte in place of its lowest one. Aeron stamps an entry after the checksum
// is computed, so the time must protect itself.
[[nodiscard]] std::int64_t CheckedTime(std::int64_t time_ns);

inline constexpr std::size_t kPackedPrefixBytes = 12;

[[nodiscard]] bool HasChecksum(std::span<const std::byte> logged);

// Whether the entry contains an ActivateRules command. Log such an entry in the newest format:
// programs that know only format 0 know only rules 0, and must exit there, not skip the command.
[[nodiscard]] bool ActivatesRules(std::span<const std::byte> entry);

class EntryPacker {
 public:
  // Requires an entry of at most limits::kMaxBatchBytes, and a format up to kNewestEntryForm. The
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
  // kCorruption: the bytes have changed since they were written; the message says which check
  // failed. kUnimplemented: a newer program wrote the entry.
  [[nodiscard]] Result<std::span<const std::byte>> Unpack(std::span<const std::byte> logged);
  // Also checks the time in Aeron's header.
  [[nodiscard]] Result<std::span<const std::byte>> Unpack(std::span<const std::byte> logged,
                                                          std::int64_t time_ns);

 private:
  // `packed` is an EntryHeader and packed commands. Empty: they do not unpack to `entry_bytes`.
  [[nodiscard]] std::span<const std::byte> UnpackRest(std::span<const std::byte> packed,
                                                      std::size_t entry_bytes);
  [[nodiscard]] std::span<const std::byte> RestoreHeader(std::span<const std::byte> logged,
                                                         std::uint8_t schema_version);

  std::array<std::byte, limits::kMaxBatchBytes> buffer_;
};

}  // namespace lockstep
