#include "engine/book/order_lists.h"

#include "engine/memory/hash.h"

namespace lockstep {

std::uint32_t OrderLists::HashOf(std::uint32_t account_symbol, std::uint64_t id) const {
  return static_cast<std::uint32_t>(Mix(seed_ ^ account_symbol, id));
}

std::uint32_t OrderLists::HashOf(std::uint32_t account_symbol, std::string_view client_id) const {
  return HashOfText(~seed_ ^ account_symbol, client_id);
}

std::uint32_t OrderLists::Add(const OrderList& list) {
  const std::uint32_t slot = lists_.Take();
  lists_[slot] = list;
  index_.Insert(HashOf(list.account_symbol, list.id), slot);
  if (list.client_id.length != 0) {
    index_.Insert(HashOf(list.account_symbol, list.client_id.view()), slot);
  }
  return slot;
}

void OrderLists::Remove(std::uint32_t slot) {
  const OrderList& list = lists_[slot];
  index_.Erase(HashOf(list.account_symbol, list.id), slot);
  if (list.client_id.length != 0) {
    index_.Erase(HashOf(list.account_symbol, list.client_id.view()), slot);
  }
  lists_.Free(slot);
}

std::uint32_t OrderLists::Find(std::uint32_t account_symbol, std::uint64_t id) const {
  return index_.Find(HashOf(account_symbol, id), [&](std::uint32_t slot) {
    return lists_[slot].id == id && lists_[slot].account_symbol == account_symbol;
  });
}

std::uint32_t OrderLists::Find(std::uint32_t account_symbol, std::string_view client_id) const {
  if (client_id.empty()) {
    return 0;
  }
  return index_.Find(HashOf(account_symbol, client_id), [&](std::uint32_t slot) {
    return lists_[slot].client_id.view() == client_id &&
           lists_[slot].account_symbol == account_symbol;
  });
}

}  // namespace lockstep
