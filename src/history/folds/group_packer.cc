#include "history/folds/group_packer.h"

#include <algorithm>
#include <string_view>

#include "base/assert.h"
#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/order_group.h"

namespace lockstep {
namespace {

// A batch with fewer new orders in a series begins no group.
constexpr std::ptrdiff_t kMinGroupedOrders = 4;
// After this many writes a group takes no more orders, and after twice as many it is dissolved.
constexpr std::uint8_t kGrowingWrites = 12;

HistoryKey KeyOfGroup(HistoryTable table, const GroupPacker::Series& series, OrderId first) {
  return HistoryKey::OfOrder(table, series.second, series.first, first);
}

void DeleteOpenBlock(const GroupPacker::Series& series, OrderId first, RowBatch& rows) {
  rows.Delete(KeyOfGroup(HistoryTable::kOrderGroups, series, first));
  rows.Delete(KeyOfGroup(HistoryTable::kOpenGroups, series, first));
}

OrderId IdOfRow(const RowBlock::Row& row) { return OrderId(KeyNumber64(row.key, kOrderIdOffset)); }

void PutOpenOrder(std::string_view order_key, OpenKind kind, RowBatch& rows) {
  const auto value = static_cast<char>(kind);
  rows.Put(KeyIn(HistoryTable::kOpenOrders, order_key), {&value, 1});
}

}  // namespace

void PutUngrouped(const ChangedOrder& order, RowBatch& rows) {
  if (order.is_grouped) {
    return;
  }
  const HistoryKey key = HistoryKey::FromBytes(order.key);
  order.is_new && !order.is_open ? rows.Append(key, order.record) : rows.Put(key, order.record);
  if (order.is_open && !order.was_open) {
    PutOpenOrder(order.key, order.kind, rows);
  } else if (!order.is_open && order.was_open) {
    rows.Delete(KeyIn(HistoryTable::kOpenOrders, order.key));
  }
}

// How many orders a group has had is not stored, so a loaded one takes no more.
Status GroupPacker::Load(const HistoryStore& store) {
  return VisitOpenGroups(store, [this](const HistoryKey& key, std::string_view block) {
    const std::string_view bytes = key.view();
    groups_[{SymbolId(KeyNumber32(bytes, 9)), AccountId(KeyNumber64(bytes, 1))}].push_back(
        {.first = OrderId(KeyNumber64(bytes, kOrderIdOffset)),
         .writes = kGrowingWrites,
         .open = std::string(block)});
    return unpacked_.Unpack(block);
  });
}

std::span<const RowBlock::Row> GroupPacker::OpenOrdersOf(const Group& group) {
  if (group.open.empty()) {
    return {};
  }
  const Status unpacked = unpacked_.Unpack(group.open);
  LOCKSTEP_ASSERT(unpacked.ok());  // this object has built or checked the block
  return unpacked_.rows();
}

std::size_t GroupPacker::Pack(const Series& series, std::span<ChangedOrder> changes,
                              bool may_begin_groups, RowBatch& rows) {
  const auto found = groups_.try_emplace(series).first;
  std::vector<Group>& groups = found->second;
  std::span<ChangedOrder> rest = changes;
  while (!rest.empty()) {
    const auto later = std::ranges::upper_bound(groups, rest.front().id, {}, &Group::first);
    const auto end = later == groups.end()
                         ? rest.end()
                         : std::ranges::lower_bound(rest, later->first, {}, &ChangedOrder::id);
    const std::span own(rest.begin(), end);
    const std::size_t done = later == groups.begin() ? 0 : Rewrite(series, later[-1], own, rows);
    if (later == groups.end()) {
      rest = rest.subspan(done);
      break;
    }
    rest = rest.subspan(own.size());
  }
  // New orders have the highest ids.
  rest = {std::ranges::find_if(rest, &ChangedOrder::is_new), rest.end()};
  if (may_begin_groups &&
      std::ranges::count_if(changes, &ChangedOrder::is_new) >= kMinGroupedOrders) {
    while (!rest.empty()) {
      groups.push_back({.first = rest.front().id, .room = BlockBuilder::kMaxRows, .open = {}});
      rest = rest.subspan(Rewrite(series, groups.back(), rest, rows));
    }
  }
  std::erase_if(groups, [](const Group& group) { return group.open.empty(); });
  if (groups.empty()) {
    groups_.erase(found);
  }
  return static_cast<std::size_t>(std::ranges::count_if(
      changes, [](const ChangedOrder& order) { return order.is_grouped && !order.is_open; }));
}

std::size_t GroupPacker::Rewrite(const Series& series, Group& group,
                                 std::span<ChangedOrder> changes, RowBatch& rows) {
  const std::span<const RowBlock::Row> before = OpenOrdersOf(group);
  auto old = before.begin();
  bool has_changed = false;
  OrderId first_closed;
  std::size_t done = 0;
  for (; done < changes.size() && (!changes[done].is_new || group.room != 0); ++done) {
    ChangedOrder& order = changes[done];
    for (; old != before.end() && IdOfRow(*old) < order.id; ++old) {
      open_.Add(old->key, old->value);
    }
    if (old != before.end() && IdOfRow(*old) == order.id) {
      ++old;
    } else if (order.is_new) {
      --group.room;
    } else {
      continue;
    }
    order.is_grouped = true;
    has_changed = true;
    first_closed = closed_.rows() == 0 ? order.id : first_closed;
    (order.is_open ? open_ : closed_).Add(order.key, order.record);
  }
  if (!has_changed) {
    open_.Clear();
    return done;
  }
  for (; old != before.end(); ++old) {
    open_.Add(old->key, old->value);
  }
  WriteBlocks(series, group, first_closed, rows);
  return done;
}

void GroupPacker::WriteBlocks(const Series& series, Group& group, OrderId first_closed,
                              RowBatch& rows) {
  const HistoryKey key = KeyOfGroup(HistoryTable::kOrderGroups, series, group.first);
  if (closed_.rows() != 0) {
    rows.Put(HistoryKey(key).Put64(first_closed.value()), closed_.Finish());
  }
  const bool is_listed = !group.open.empty();
  if (open_.rows() == 0) {
    group.open.clear();
    if (is_listed) {
      DeleteOpenBlock(series, group.first, rows);
    }
    return;
  }
  group.open = open_.Finish();
  rows.Put(key, group.open);
  if (!is_listed) {
    rows.Put(KeyOfGroup(HistoryTable::kOpenGroups, series, group.first), {});
  }
  if (++group.writes >= kGrowingWrites) {
    group.room = 0;
  }
  if (group.writes >= 2 * kGrowingWrites) {
    Dissolve(series, group, rows);
  }
}

void GroupPacker::Dissolve(const Series& series, Group& group, RowBatch& rows) {
  StoredOrder order;
  for (const RowBlock::Row& row : OpenOrdersOf(group)) {
    rows.Put(HistoryKey::FromBytes(row.key), row.value);
    PutOpenOrder(row.key,
                 DecodeOrder(row.value, order).ok() ? OpenKindOf(order) : OpenKind::kUnknown, rows);
  }
  group.open.clear();
  DeleteOpenBlock(series, group.first, rows);
}

void GroupPacker::Dissolve(SymbolId symbol, RowBatch& rows) {
  for (auto own = groups_.lower_bound({symbol, AccountId()});
       own != groups_.end() && own->first.first == symbol; own = groups_.erase(own)) {
    for (Group& group : own->second) {
      Dissolve(own->first, group, rows);
    }
  }
}

}  // namespace lockstep
