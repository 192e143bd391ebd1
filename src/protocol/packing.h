// Compresses a series of records: the events in the history spool and the commands in a cluster's
// log.
//
// Most words of a record match the previous record of the same size: the same account, market,
// price and ids, and many zeros. Packing writes only the words that differ, and costs about as much
// as a copy.
//
// An unpacked record: uint32 length, zeros up to the alignment (4 or 8), that many bytes, zeros up
// to the alignment.
// A packed record, in words of 4 bytes:
// - the length
// - one bit for each word of the record's bytes (32 bits to a word, the lowest first); it is set if
//   the word differs
// - the words that differ
//
// The first record of each size is compared with zeros.
// Threads: any; there is no shared state.
#pragma once

#include <cstddef>
#include <span>

#include "base/limits.h"

namespace lockstep {

inline constexpr std::size_t kMaxPackedRecordBytes = limits::kMaxEventBytes;

// The worst-case packed size of `bytes` of records.
constexpr std::size_t MaxPackedBytes(std::size_t bytes) { return 2 * bytes + 4; }

// Requires that no record is larger than kMaxPackedRecordBytes, and that `packed` has room for
// MaxPackedBytes. Returns the number of bytes written.
[[nodiscard]] std::size_t PackRecords(std::span<const std::byte> records, std::size_t alignment,
                                      std::span<std::byte> packed);

// Fills `records`, which must have the original size. Returns false if `packed` does not unpack to
// exactly that size; the contents of `records` are then undefined.
[[nodiscard]] bool UnpackRecords(std::span<const std::byte> packed, std::size_t alignment,
                                 std::span<std::byte> records);

}  // namespace lockstep
