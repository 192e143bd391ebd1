// What each position's trades have gained against the settled mark. The gains of a contract's rows
// sum to 0. held_gains.h has the rules that use them.
//
// Shape: one row for each position that has traded since the settlement, in order of first trade. A
// row outlives its position, and even its contract account.
// Cost: a look-up walks the account's rows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/int128.h"
#include "engine/memory/arena.h"
#include "engine/memory/prefetch.h"

namespace lockstep {

// Names a position without its slot.
struct PositionId {
  std::uint32_t account;  // may be an insurance fund
  std::uint32_t contract;
  bool is_short;  // the short position in hedge mode

  friend bool operator==(const PositionId&, const PositionId&) = default;
};

class UnsettledTrades {
 public:
  struct Row {
    std::int64_t gain;
    // The unsettled gain of older trades, at a price that the mark has yet to reach.
    std::int64_t carried;
    std::int64_t early;  // what such trades since the settlement have gained against their mark
    std::uint32_t account;
    std::uint32_t contract;
    std::uint32_t next;        // the account's previous row; 0: none
    std::uint8_t settlements;  // how many more of them carry the gain over
    bool is_short;
    bool is_isolated;  // at the last trade

    [[nodiscard]] PositionId id() const { return {account, contract, is_short}; }
  };
  static_assert(sizeof(Row) == 40);

  struct Sizes {
    std::size_t accounts;
    std::size_t contracts;
    std::size_t rows;
  };
  static std::size_t ArenaBytes(const Sizes& sizes);
  UnsettledTrades(Arena& arena, const Sizes& sizes);
  // Requires that the arena has been cleared.
  void Reset();

  [[nodiscard]] std::span<const Row> rows() const { return {rows_ + 1, count_}; }
  [[nodiscard]] bool HasRoom() const { return count_ < sizes_.rows; }
  // Row 0 is all zeros.
  [[nodiscard]] const Row& operator[](std::uint32_t row) const { return rows_[row]; }
  // Returns 0 if the position has no row.
  [[nodiscard]] std::uint32_t Find(const PositionId& id) const {
    std::uint32_t row = newest_[IndexOf(id.account)];
    while (row != 0 && (rows_[row].contract != id.contract || rows_[row].is_short != id.is_short)) {
      row = rows_[row].next;
    }
    return row;
  }
  // Two steps: call the second once the first one's line has arrived.
  void PrefetchIndex(std::uint32_t account) const { PrefetchLine(&newest_[IndexOf(account)]); }
  void PrefetchRow(std::uint32_t account) const {
    const Row& row = rows_[newest_[IndexOf(account)]];
    PrefetchLine(&row.gain);
    PrefetchLine(&row.is_isolated);
  }
  // Calls visit(row) for each of the account's rows, newest first.
  template <class Visit>
  void ForEachOf(std::uint32_t account, Visit&& visit) const {
    for (std::uint32_t row = newest_[IndexOf(account)]; row != 0; row = rows_[row].next) {
      visit(rows_[row]);
    }
  }
  [[nodiscard]] std::uint64_t digest() const { return digest_; }

  // Adds to the position's gain, and returns its row.
  std::uint32_t Add(const PositionId& id, bool is_isolated, std::int64_t gain);
  void AddEarly(std::uint32_t row, std::int64_t gain, std::uint8_t settlements);
  // Appends a whole row. Requires room, and that the position has none.
  void Append(const Row& row);
  // Sets each row's carried gain to `carry_of(row)`: 0 removes the row, and nullopt leaves it
  // alone. Where a contract would carry more gains than losses, its gains are scaled down to match.
  template <class CarryOf>
  void Settle(const CarryOf& carry_of) {
    BeginSettlement();
    for (Row& row : std::span(rows_ + 1, count_)) {
      if (const std::optional<std::int64_t> carried = carry_of(row)) {
        Carry(row, *carried);
      }
    }
    EndSettlement();
  }

 private:
  struct Carried {
    Int128 gains;
    Int128 losses;
    bool is_settled;
  };

  void BeginSettlement();
  void Carry(Row& row, std::int64_t carried);
  void EndSettlement();

  // The insurance funds, whose numbers have the top bit set, follow the accounts.
  [[nodiscard]] std::size_t IndexOf(std::uint32_t account) const {
    return account <= INT32_MAX ? account : sizes_.accounts + (account & INT32_MAX);
  }

  Sizes sizes_;
  Row* rows_;
  std::uint32_t* newest_;  // by IndexOf
  Carried* carried_;       // by contract; only for Settle
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
