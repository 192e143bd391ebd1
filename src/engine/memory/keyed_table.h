// A table of fixed-size values under keys of three words, with its digest and its snapshot section.
//
// Shape: a dense array and a hash index. The last row fills the place of an erased one, so all
// replicas have the same order of rows. The capacity is kRowsPerAccount times the pool of accounts.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/hash_index.h"

namespace lockstep {

using TableKey = std::array<std::uint64_t, 3>;

template <class Value, std::uint32_t kRowsPerAccount>
class KeyedTable {
 public:
  struct Row {
    TableKey key;
    Value value;
  };
  static_assert(std::has_unique_object_representations_v<Row>, "padding would reach the digest");

  static std::size_t CapacityFor(std::uint32_t accounts) {
    return std::min(std::size_t{accounts} * kRowsPerAccount, std::size_t{1} << 28U);
  }
  static std::size_t ArenaBytes(std::uint32_t max_accounts) {
    return Arena::BytesFor<Row>(CapacityFor(max_accounts)) +
           HashIndex::ArenaBytes(CapacityFor(max_accounts));
  }
  KeyedTable(Arena& arena, std::uint32_t max_accounts, std::uint64_t hash_seed)
      : rows_(arena.ArrayInTurn<Row>(CapacityFor(max_accounts))),
        index_(arena, CapacityFor(max_accounts)),
        hash_seed_(hash_seed) {}

  [[nodiscard]] std::span<const Row> rows() const { return {rows_, count_}; }
  // Returns null if the key is absent. The value is valid until the table changes.
  [[nodiscard]] const Value* Find(const TableKey& key) const {
    const std::uint32_t slot = SlotOf(key);
    return slot == 0 ? nullptr : &rows_[slot - 1].value;
  }
  // Whether `rows` more rows fit, if the pool of accounts has this size.
  [[nodiscard]] bool HasRoom(std::uint32_t accounts, std::uint32_t rows = 1) const {
    return count_ + rows <= CapacityFor(accounts);
  }
  // The smallest pool of accounts that has room for the current rows.
  [[nodiscard]] std::uint32_t NeededAccounts() const {
    return (count_ + kRowsPerAccount - 1) / kRowsPerAccount;
  }

  // Adds or replaces a row. A new row requires room.
  void Put(const TableKey& key, const Value& value) {
    std::uint32_t slot = SlotOf(key);
    if (slot == 0) {
      slot = ++count_;
      index_.Insert(HashOf(key), slot);
    } else {
      digest_ -= DigestOf(rows_[slot - 1]);
    }
    rows_[slot - 1] = {key, value};
    digest_ += DigestOf(rows_[slot - 1]);
  }
  // Replaces a value that Find has returned, without a second search.
  void Update(const Value* found, const Value& value) {
    const auto bytes =
        reinterpret_cast<const std::byte*>(found) - reinterpret_cast<const std::byte*>(rows_);
    Row& row = rows_[static_cast<std::size_t>(bytes) / sizeof(Row)];
    digest_ -= DigestOf(row);
    row.value = value;
    digest_ += DigestOf(row);
  }
  // Requires that the key is present.
  void Erase(const TableKey& key) {
    const std::uint32_t slot = SlotOf(key);
    digest_ -= DigestOf(rows_[slot - 1]);
    index_.Erase(HashOf(key), slot);
    if (slot != count_) {
      const Row& moved = rows_[slot - 1] = rows_[count_ - 1];
      index_.Erase(HashOf(moved.key), count_);
      index_.Insert(HashOf(moved.key), slot);
    }
    --count_;
  }

  [[nodiscard]] std::uint64_t digest() const { return digest_; }

  // The section is a uint32 count and the rows.
  [[nodiscard]] bool Write(SnapshotWriter& writer) const {
    return writer.Write(std::as_bytes(std::span(&count_, 1))) &&
           std::ranges::all_of(rows(), [&](const Row& row) {
             return writer.Write(std::as_bytes(std::span(&row, 1)));
           });
  }
  // Requires an empty table.
  [[nodiscard]] Status Read(SnapshotReader& reader, std::uint32_t max_accounts) {
    std::uint32_t count = 0;
    LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&count, 1))));
    if (count > CapacityFor(max_accounts)) {
      return {StatusCode::kCorruption, "engine snapshot: a table exceeds its capacity"};
    }
    for (Row row{}; count != 0; --count) {
      LOCKSTEP_RETURN_IF_ERROR(reader.Read(std::as_writable_bytes(std::span(&row, 1))));
      Put(row.key, row.value);
    }
    return Status::Ok();
  }

 private:
  static std::uint64_t DigestOf(const Row& row) {
    return MixWords<sizeof(Row)>(kRowsPerAccount, &row);
  }
  [[nodiscard]] std::uint32_t HashOf(const TableKey& key) const {
    return static_cast<std::uint32_t>(MixWords<sizeof(key)>(hash_seed_, &key));
  }
  [[nodiscard]] std::uint32_t SlotOf(const TableKey& key) const {
    return index_.Find(HashOf(key), [&](std::uint32_t slot) {
      // NOLINTNEXTLINE(clang-analyzer-core.NullDereference): rows_ is never null
      const TableKey& other = rows_[slot - 1].key;
      return other[0] == key[0] && other[1] == key[1] && other[2] == key[2];
    });
  }

  Row* rows_;
  HashIndex index_;
  std::uint64_t hash_seed_;
  std::uint32_t count_ = 0;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
