// The replicated state of work that is too large for one entry: docs/reference/matching.md, §23.
// The tables have their own memory, which an engine reserves at their first use.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/book/records.h"
#include "engine/book/symbol.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/snapshot_io.h"
#include "protocol/contracts.h"
#include "protocol/sessions.h"

namespace lockstep {

// Which of an account's orders a CancelAll names.
struct CancelFilter {
  // Selects the orders whose connection has ended. Has cannot test for that: use IsOrphan.
  static constexpr std::uint8_t kOrphans = UINT8_MAX;

  std::uint16_t symbol = 0;  // a slot; 0: all symbols that accept cancels
  std::uint8_t side = 0;     // 0: both
  std::uint8_t group = 0;    // an OrderGroup, or kOrphans

  [[nodiscard]] bool Has(std::uint8_t order_side, bool has_trigger) const {
    const auto wanted = static_cast<OrderGroup>(group);
    return (side == 0 || order_side == side) &&
           (wanted == OrderGroup::kAll || has_trigger == (wanted == OrderGroup::kWithTrigger));
  }
  [[nodiscard]] bool Has(const Order& order) const {
    return (symbol == 0 || order.symbol == symbol) && Has(order.side, order.HasTrigger());
  }
};

// The orders of one account and symbol that are still to be cancelled.
struct CancelMarks {
  std::array<std::uint64_t, 4> last_ids{};  // by KindOf
  std::uint64_t last_orphan_id = 0;         // marks only the orders whose connection has ended

  static std::size_t KindOf(std::uint8_t side, bool has_trigger) {
    return (side & 1U) + (has_trigger ? 2U : 0U);
  }
  [[nodiscard]] std::uint64_t LastId(std::uint8_t side) const {
    return std::max({last_ids[KindOf(side, false)], last_ids[KindOf(side, true)], last_orphan_id});
  }
  [[nodiscard]] bool Has(const Order& order) const {
    return order.id <= last_ids[KindOf(order.side, order.HasTrigger())];
  }
};

// A pass over one account's marked orders, by symbol id, buys before sells, and by order id.
struct CancelSweep {
  std::uint64_t next_order_id = 0;
  std::uint32_t symbol_id = 0;  // 0: the pass has not begun
  std::uint8_t requests = 0;    // that wait for their response
  std::uint8_t covered = 0;     // how many of the first requests this pass completes
  std::uint8_t needs_pass = 0;  // orders were marked after this pass began
  std::uint8_t reason = 0;      // the EndReason of an order that no waiting request names
};

// A CancelAll that waits for its response.
struct PendingCancel {
  CommandHeaderView header{};
  std::uint64_t count = 0;   // of the orders cancelled so far
  std::uint64_t stream = 0;  // of the durable session that sent it; 0: none
  CancelFilter filter{};
  std::uint16_t session_place = 0;
  std::uint8_t reason = 0;
  std::uint8_t note_bytes = 0;
  std::array<std::byte, kMaxCommandNoteBytes> note{};
};

// An auction whose call phase has ended, and whose trades continue in later entries.
struct PendingUncross {
  Clearing clearing;
  std::uint64_t status;  // the TradingStatus that follows
};

class PendingWork {
  Arena arena_;

 public:
  // An account's first waiting request always has room. Further ones have these limits.
  static constexpr std::uint8_t kMaxRequestsOfAccount = 64;
  static constexpr std::uint32_t kMaxSharedRequests = 4'096;

  explicit PendingWork(const EngineLimits& sizes)
      : arena_(decltype(marks)::ArenaBytes(sizes.max_account_symbols) +
                   decltype(sweeps)::ArenaBytes(sizes.max_accounts) +
                   decltype(requests)::ArenaBytes(sizes.max_accounts + kMaxSharedRequests) +
                   decltype(auctions)::ArenaBytes(sizes.max_symbols) +
                   decltype(delistings)::ArenaBytes(sizes.max_symbols),
               false),
        marks(arena_, sizes.max_account_symbols, sizes.hash_seed),
        sweeps(arena_, sizes.max_accounts, sizes.hash_seed),
        requests(arena_, sizes.max_accounts + kMaxSharedRequests, sizes.hash_seed),
        auctions(arena_, sizes.max_symbols, sizes.hash_seed),
        delistings(arena_, sizes.max_symbols, sizes.hash_seed) {}

  [[nodiscard]] bool IsEmpty() const {
    return sweeps.rows().empty() && auctions.rows().empty() && delistings.rows().empty();
  }

  [[nodiscard]] std::uint64_t Digest() const {
    return Mix(Mix(turn, marks.digest(), sweeps.digest()), requests.digest(), auctions.digest()) +
           delistings.digest();
  }
  [[nodiscard]] bool Write(SnapshotWriter& writer) const {
    return WriteRecord(writer, turn) && marks.Write(writer) && sweeps.Write(writer) &&
           requests.Write(writer) && auctions.Write(writer) && delistings.Write(writer);
  }
  [[nodiscard]] Status Read(SnapshotReader& reader, const EngineLimits& sizes) {
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, turn));
    LOCKSTEP_RETURN_IF_ERROR(marks.Read(reader, sizes.max_account_symbols));
    LOCKSTEP_RETURN_IF_ERROR(sweeps.Read(reader, sizes.max_accounts));
    LOCKSTEP_RETURN_IF_ERROR(requests.Read(reader, sizes.max_accounts + kMaxSharedRequests));
    LOCKSTEP_RETURN_IF_ERROR(auctions.Read(reader, sizes.max_symbols));
    return delistings.Read(reader, sizes.max_symbols);
  }

  std::uint64_t turn = 0;  // the row of `sweeps` that the next entry serves; 0 if there is none
  KeyedTable<CancelMarks, 1> marks;         // pair
  KeyedTable<CancelSweep, 1> sweeps;        // account id
  KeyedTable<PendingCancel, 1> requests;    // account id, place in the order of arrival
  KeyedTable<PendingUncross, 1> auctions;   // symbol id
  KeyedTable<std::uint64_t, 1> delistings;  // symbol id; the value is 0
};

}  // namespace lockstep
