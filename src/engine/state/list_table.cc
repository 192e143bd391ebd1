#include "engine/state/list_table.h"

namespace lockstep {

ListTable::ListTable(Arena& arena, std::uint32_t max_orders, std::uint64_t seed, PairTable& pairs)
    : lists_(arena, MaxFor(max_orders)),
      index_(arena, 2 * std::size_t{MaxFor(max_orders)}),
      pairs_(pairs),
      seed_(seed) {}

void ListTable::Reset() {
  lists_.Reset();
  index_.Reset();
  last_id_ = 0;
  digest_ = 0;
}

std::uint32_t ListTable::HashOf(std::uint32_t pair, std::uint64_t id) const {
  return static_cast<std::uint32_t>(Mix(seed_ ^ pair, id));
}

std::uint32_t ListTable::HashOf(std::uint32_t pair, std::string_view client_id) const {
  return HashOfText(Mix(~seed_, pair), client_id);
}

std::uint32_t ListTable::Find(std::uint32_t pair, std::uint64_t id) const {
  return index_.Find(HashOf(pair, id), [&](std::uint32_t slot) {
    return lists_[slot].id == id && lists_[slot].account_symbol == pair;
  });
}

std::uint32_t ListTable::Find(std::uint32_t pair, std::string_view client_id) const {
  if (client_id.empty()) {
    return 0;
  }
  return index_.Find(HashOf(pair, client_id), [&](std::uint32_t slot) {
    return lists_[slot].client_id.view() == client_id && lists_[slot].account_symbol == pair;
  });
}

std::uint32_t ListTable::Add(const OrderList& list) {
  const std::uint32_t slot = lists_.Take();
  lists_[slot] = list;
  index_.Insert(HashOf(list.account_symbol, list.id), slot);
  if (list.client_id.length != 0) {
    index_.Insert(HashOf(list.account_symbol, list.client_id.view()), slot);
  }
  ++pairs_.Counts(list.account_symbol).lists;
  ++pairs_.Totals(pairs_[list.account_symbol].account).lists;
  digest_ += DigestOf(slot);
  return slot;
}

void ListTable::Remove(std::uint32_t slot) {
  const OrderList& list = lists_[slot];
  digest_ -= DigestOf(slot);
  --pairs_.Counts(list.account_symbol).lists;
  --pairs_.Totals(pairs_[list.account_symbol].account).lists;
  index_.Erase(HashOf(list.account_symbol, list.id), slot);
  if (list.client_id.length != 0) {
    index_.Erase(HashOf(list.account_symbol, list.client_id.view()), slot);
  }
  lists_.Free(slot);
}

void ListTable::SetLock(std::uint32_t slot, std::int64_t amount, bool is_shared) {
  digest_ -= DigestOf(slot);
  lists_[slot].locked = amount;
  lists_[slot].shares_lock = is_shared;
  digest_ += DigestOf(slot);
}

void ListTable::MarkEnded(std::uint32_t slot, OrderSlot order) {
  OrderList& list = lists_[slot];
  digest_ -= DigestOf(slot);
  list.orders[list.IndexOf(order)] = kNoOrder;
  digest_ += DigestOf(slot);
}

void ListTable::SetOrderClientId(std::uint32_t slot, OrderSlot order, std::string_view client_id) {
  OrderList& list = lists_[slot];
  list.order_ids[list.IndexOf(order)].Set(client_id);
}

std::uint64_t ListTable::DigestOf(std::uint32_t slot) const {
  const OrderList& list = lists_[slot];
  const std::uint64_t shape =
      list.count | std::uint64_t{list.has_working} << 8U | std::uint64_t{list.shares_lock} << 9U |
      std::uint64_t{list.OpenMask()} << 10U | std::uint64_t{list.funds_legs} << 13U |
      std::uint64_t{list.account_symbol} << 32U;
  return Mix(Mix(list.id, list.first_order), shape, static_cast<std::uint64_t>(list.locked));
}

}  // namespace lockstep
