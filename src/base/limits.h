// The limits that several components share, each with its rationale. Pool sizes derive from them.
#pragma once

#include <cstddef>
#include <cstdint>

namespace lockstep::limits {

// ---- numbers ----

// Decimal places of any asset. Binance's API prints 8.
inline constexpr int kMaxScale = 8;
// Decimal places of a spot price, and how many more than its quote asset a notional may have. The
// finest ticks of real markets have 10. Before rules 9, both limits were kMaxScale.
inline constexpr int kMaxPriceScale = 10;
// Ids that clients see must be exact in a JavaScript double.
inline constexpr std::uint64_t kMaxClientVisibleId = (std::uint64_t{1} << 53) - 1;
// The largest balance, notional or quantity accepted: half of int64, so that the sum of any two
// still fits.
inline constexpr std::int64_t kMaxAmount = INT64_MAX / 2;
inline constexpr std::int64_t kPpm = 1'000'000;
// Fees range from -100 % (a rebate) to 100 %.
inline constexpr std::int32_t kMaxFeePpm = 1'000'000;

// ---- messages ----

// Binance's limit for newClientOrderId.
inline constexpr std::size_t kMaxClientOrderIdBytes = 36;
// Largest single command with its message header: a PlaceOrderList with labels has 381 bytes.
inline constexpr std::size_t kMaxCommandBytes = 384;
// Largest single event: a PaymentReport is 8 + 184 + 316 = 508.
inline constexpr std::size_t kMaxEventBytes = 512;
// Bounds on the size limit of one log entry. The minimum fits unfragmented in Aeron's default MTU
// of 1,408 (1,344 bytes of payload). No command may exceed it, so any command fits in an entry.
inline constexpr std::size_t kMinBatchBytes = 1'344;
inline constexpr std::size_t kMaxBatchBytes = 8'192;
// Largest message of the binary gateway in either direction; a DepthUpdate or BookSnapshot is split
// to fit.
inline constexpr std::size_t kMaxWireMessageBytes = 16'384;

static_assert(kMaxCommandBytes < kMinBatchBytes);
static_assert(kMinBatchBytes <= kMaxBatchBytes);

// ---- work, since rules 9 ----

// How many resting orders and iceberg slices one order may meet. What is left of it then expires.
// Our recordings of Binance have at most 735 trades of one symbol in a millisecond.
inline constexpr std::uint32_t kMaxFillsPerOrder = 10'000;
// How many orders a CancelAll visits in one entry. It continues in the following entries.
inline constexpr std::uint32_t kMaxCancelsPerEntry = 1'000;

// ---- time ----

// How long request ids are remembered, in engine time: longer than any client's retry deadline.
inline constexpr std::int64_t kRequestMemoryNs = 120'000'000'000;

}  // namespace lockstep::limits
