// A chunk: consecutive ledger entries of one account, stored as a single database row. A fill has
// three ledger rows, and a database row for each would double history's work.
//
// Shape: docs/reference/formats/history.md.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"

namespace lockstep {

// What one event changes in one book of one account. Each leg is a LedgerRow.
struct LedgerEntry {
  static constexpr std::size_t kMaxLegs = 3;
  struct Leg {
    sbe::LedgerReason::Value reason;
    sbe::LedgerBook::Value counter_book;
    std::uint32_t asset;
    std::int64_t amount;
    std::int64_t balance;
  };

  std::uint64_t account = 0;
  std::int64_t time_ns = 0;
  std::int64_t log_position = 0;
  std::uint64_t reference = 0;
  std::uint64_t counter_account = 0;
  std::string_view note;
  std::uint32_t symbol = 0;
  sbe::LedgerBook::Value book = sbe::LedgerBook::NONE;
  std::size_t leg_count = 0;
  std::array<Leg, kMaxLegs> slots{};

  // Drops a leg that moves nothing.
  void Add(const Leg& leg) {
    if (leg.amount != 0) {
      slots[leg_count++] = leg;
    }
  }
  [[nodiscard]] std::span<Leg> legs() { return {slots.data(), leg_count}; }
  [[nodiscard]] std::span<const Leg> legs() const { return {slots.data(), leg_count}; }
};

class LedgerChunkBuilder {
 public:
  static constexpr std::uint32_t kMaxEntries = 64;

  // Requires at least one leg, and the entries of one account in log order.
  void Add(const LedgerEntry& entry);
  // Begins the same account's next chunk, which may continue the same log entry.
  void BeginNext() {
    bytes_.clear();
    entries_ = 0;
  }
  // Begins a chunk for any account, and keeps the memory.
  void Reset() {
    BeginNext();
    last_ = {};
  }

  [[nodiscard]] std::uint32_t entries() const { return entries_; }
  [[nodiscard]] const LedgerRowId& last_row() const { return last_; }
  [[nodiscard]] std::string_view bytes() const { return bytes_; }

 private:
  std::string bytes_;
  LedgerRowId last_;
  std::uint32_t entries_ = 0;
};

// Replaces `rows` with the chunk's rows. Errors: kCorruption, kUnimplemented (a newer version).
[[nodiscard]] Status DecodeLedgerChunk(std::uint64_t account, std::string_view bytes,
                                       std::vector<LedgerRow>& rows);

}  // namespace lockstep
