// The replicated state that ends a dead client's orders: "Order guards" in
// docs/reference/matching.md.
//
// The table has its own memory, which an engine reserves at its first use. Unguarded orders cost
// nothing extra: a binding contains its order's id, so it need not be erased when the order ends.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/config/engine_limits.h"
#include "engine/memory/arena.h"
#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"

namespace lockstep {

// One connection of an account. A *writer* identifies a leader's process and ingress epoch.
struct ConnectionName {
  std::uint64_t id;      // a binary session, or the connection of a durable session
  std::uint64_t writer;  // of a binary session's entries; 0: a durable session
};

// Ties an order to the connection that placed it. Snapshots store this record byte for byte.
struct OrderBinding {
  std::uint64_t order_id;
  std::uint64_t symbol;  // a slot
  ConnectionName connection;
};

// When an account's orders in a migrating symbol must end. It takes effect once the symbol opens.
struct HeldCountdown {
  std::int64_t ends_ns;   // 0: the account has stopped its countdown
  std::uint64_t is_part;  // 1: it ran at the freeze, so it migrates with the symbol
};

// What an account has done to its countdown on this cluster while a symbol migrates from or to it.
struct CountdownRenewal {
  std::int64_t renewed_ns;
  std::int64_t ends_ns;   // 0: stopped
  std::int64_t since_ns;  // the countdown has not expired since this renewal
};

// A mass cancel that orders may have missed because they were waiting for funds.
struct RecentCancel {
  std::uint64_t place;  // a CommandPlace
  std::int64_t time_ns;
};

class GuardTable {
  Arena arena_;
  OrderBinding* bindings_;  // by order slot

 public:
  // 64 times the connections that a binary port accepts by default.
  static constexpr std::uint32_t kMaxConnections = 65'536;
  static constexpr std::uint32_t kMaxRecentCancels = 65'536;

  GuardTable(const EngineLimits& sizes, std::size_t order_slots)
      : arena_(Arena::BytesFor<OrderBinding>(order_slots + 1) +
                   decltype(connections)::ArenaBytes(kMaxConnections) +
                   decltype(countdowns)::ArenaBytes(sizes.max_account_symbols) +
                   decltype(renewals)::ArenaBytes(sizes.max_account_symbols) +
                   decltype(recent_cancels)::ArenaBytes(kMaxRecentCancels),
               false),
        bindings_(arena_.Array<OrderBinding>(order_slots + 1)),
        connections(arena_, kMaxConnections, sizes.hash_seed),
        countdowns(arena_, sizes.max_account_symbols, sizes.hash_seed),
        renewals(arena_, sizes.max_account_symbols, sizes.hash_seed),
        recent_cancels(arena_, kMaxRecentCancels, sizes.hash_seed) {}

  // Returns null unless the open order is bound to a connection.
  [[nodiscard]] const OrderBinding* BindingOf(OrderSlot slot, const Order& order) const {
    const OrderBinding& binding = bindings_[slot];
    return binding.order_id == order.id && binding.symbol == order.symbol ? &binding : nullptr;
  }
  // Does nothing for kNoOrder: an order that has ended at once.
  void Bind(OrderSlot slot, const OrderBinding& binding) {
    if (slot != kNoOrder) {
      bindings_[slot] = binding;
      binding_hash = MixWords<sizeof(binding)>(binding_hash, &binding);
    }
  }

  [[nodiscard]] std::uint64_t Digest() const {
    return Mix(Mix(writer, binding_hash, static_cast<std::uint64_t>(last_shortfall_ns)),
               Mix(connections.digest(), countdowns.digest()),
               Mix(renewals.digest(), recent_cancels.digest()));
  }

  std::uint64_t writer = 0;            // of all connections; 0: they have several
  std::uint64_t binding_hash = 0;      // covers every binding so far, in order
  std::int64_t last_shortfall_ns = 0;  // of any order
  // Binary connections with cancel on disconnect, by account, session and writer. The value is
  // kCommandGuardsAccount or kCommandGuardsOwnOrders.
  KeyedTable<std::uint64_t, 1> connections;
  KeyedTable<HeldCountdown, 1> countdowns;     // pair
  KeyedTable<CountdownRenewal, 1> renewals;    // account id, symbol slot
  KeyedTable<RecentCancel, 1> recent_cancels;  // account id, symbol slot, side; 0: any
};

}  // namespace lockstep
