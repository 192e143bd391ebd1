// How much one account may have open on a symbol: the limits in §4 of docs/matching.md.
#include <span>
#include <string>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "engine/state/snapshot_io.h"
#include "protocol/symbol_limits.h"

namespace lockstep {

std::uint64_t MatchingEngine::Impl::LimitsDigest(const Symbol& symbol) {
  const SymbolLimits& limits = symbol.limits;
  if (!symbol.has_limits) {
    return 0;
  }
  return Mix(Mix(symbol.record.id, static_cast<std::uint64_t>(limits.max_position)),
             limits.max_trigger_orders | std::uint64_t{limits.max_icebergs} << 32U,
             limits.max_order_lists);
}

void MatchingEngine::Impl::SetLimits(Symbol& symbol, const SymbolLimits& limits) {
  const auto count_purchases = [&](int sign) {
    ForEachOpen(symbol, [&](std::uint32_t slot) {
      CountPurchase(slot, sign * OpenLots(slot));
      return true;
    });
  };
  digest_ -= LimitsDigest(symbol);
  const bool is_counted = symbol.limits.max_position != 0;
  const bool counts = limits.max_position != 0;
  if (is_counted && !counts) {
    count_purchases(-1);
  }
  symbol.limits = limits;
  symbol.has_limits = limits != SymbolLimits{};
  if (counts && !is_counted) {
    counts_purchases_ = true;
    count_purchases(1);
  }
  digest_ += LimitsDigest(symbol);
}

void MatchingEngine::Impl::CountPurchase(std::uint32_t slot, std::int64_t lots) {
  const Order& order = book_.orders[slot];
  if (order.side == kBuy && symbols_[order.symbol].limits.max_position != 0) {
    open_counts_[order.account_symbol].bought_lots += lots;
  }
}

void MatchingEngine::Impl::CountTerms(std::uint32_t slot, int sign) {
  const Order& order = book_.orders[slot];
  OpenCounts& counts = open_counts_[order.account_symbol];
  const auto change = static_cast<std::uint32_t>(sign);
  counts.trigger_orders += order.HasTrigger() ? change : 0;
  counts.icebergs += triggers_[slot].display_lots != 0 ? change : 0;
}

RejectReason MatchingEngine::Impl::CheckPosition(std::uint32_t account, const Symbol& symbol,
                                                 Int128 purchases) const {
  const std::int64_t most = symbol.limits.max_position;
  const Balance& held = ledger_.Of(account, symbol.record.base_asset);
  return most != 0 && static_cast<Int128>(held.free) + held.locked +
                              purchases * symbol.base_units_per_lot >
                          static_cast<Int128>(most) * symbol.base_units_per_lot
             ? RejectReason::POSITION_TOO_LARGE
             : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckLimits(std::uint32_t account, const Symbol& symbol,
                                               const OpenCounts& open,
                                               std::span<const OrderRequest> orders) const {
  OpenCounts after = open;
  for (const OrderRequest& order : orders) {
    after.trigger_orders += order.HasTrigger() ? 1U : 0U;
    after.icebergs += order.display_lots != 0 ? 1U : 0U;
    if (order.side == kBuy && symbol.limits.max_position != 0) {
      after.bought_lots +=
          order.IsBudget() ? Probe(account, symbol, order).lots : order.quantity_lots;
    }
  }
  after.lists += orders.size() > 1 ? 1U : 0U;
  const SymbolLimits& limits = symbol.limits;
  const auto exceeds = [](std::uint32_t now, std::uint32_t before, std::uint32_t most) {
    return most != 0 && now > before && now > most;
  };
  if (exceeds(after.trigger_orders, open.trigger_orders, limits.max_trigger_orders)) {
    return RejectReason::TOO_MANY_TRIGGER_ORDERS;
  }
  if (exceeds(after.icebergs, open.icebergs, limits.max_icebergs)) {
    return RejectReason::TOO_MANY_ICEBERGS;
  }
  if (exceeds(after.lists, open.lists, limits.max_order_lists)) {
    return RejectReason::TOO_MANY_ORDER_LISTS;
  }
  return after.bought_lots == open.bought_lots ? RejectReason::NONE
                                               : CheckPosition(account, symbol, after.bought_lots);
}

// The order itself is gone, but not what else is in its list.
OpenCounts MatchingEngine::Impl::CountsWithout(std::uint32_t slot) const {
  const Order& order = book_.orders[slot];
  OpenCounts counts = open_counts_[order.account_symbol];
  counts.trigger_orders -= order.HasTrigger() ? 1U : 0U;
  counts.icebergs -= IsIceberg(slot) ? 1U : 0U;
  if (order.side == kBuy && symbols_[order.symbol].limits.max_position != 0) {
    counts.bought_lots -= OpenLots(slot);
  }
  return counts;
}

Status MatchingEngine::Impl::AuditCounts(std::uint32_t slot) const {
  const AccountSymbol& pair = account_symbols_[slot];
  OpenCounts counts{};
  for (std::uint32_t at = pair.oldest; at != 0; at = book_.orders[at].newer) {
    const std::uint32_t list = ListOf(at);
    counts.trigger_orders += book_.orders[at].HasTrigger() ? 1U : 0U;
    counts.icebergs += IsIceberg(at) ? 1U : 0U;
    counts.lists += list != 0 && lists_[list].FirstOpen() == at ? 1U : 0U;
    if (book_.orders[at].side == kBuy && symbols_[pair.symbol].limits.max_position != 0) {
      counts.bought_lots += OpenLots(at);
    }
  }
  return counts == open_counts_[slot]
             ? Status::Ok()
             : Status{StatusCode::kCorruption,
                      "audit: account " + std::to_string(accounts_[pair.account].id) +
                          ": its limits count other orders than it has open"};
}

// ---- snapshots ----

std::uint32_t MatchingEngine::Impl::LimitsCount() const {
  std::uint32_t count = 0;
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    count += symbols_[slot].has_limits ? 1U : 0U;
  }
  return count;
}

bool MatchingEngine::Impl::WriteLimits(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    const SymbolLimits& limits = symbols_[slot].limits;
    if (symbols_[slot].has_limits &&
        !writer.Write(BytesOf(SavedLimits{.max_position = limits.max_position,
                                          .symbol = slot,
                                          .max_trigger_orders = limits.max_trigger_orders,
                                          .max_icebergs = limits.max_icebergs,
                                          .max_order_lists = limits.max_order_lists}))) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadLimits(const SnapshotHeader& header, SnapshotReader& reader) {
  for (std::uint32_t i = 0; i < header.symbol_limits; ++i) {
    SavedLimits saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    const SymbolLimits limits{.max_position = saved.max_position,
                              .max_trigger_orders = saved.max_trigger_orders,
                              .max_icebergs = saved.max_icebergs,
                              .max_order_lists = saved.max_order_lists,
                              .reserved = 0};
    if (saved.symbol == 0 || saved.symbol > symbol_count_ || !AreValid(limits)) {
      return Corrupt("invalid limits of a symbol");
    }
    SetLimits(symbols_[saved.symbol], limits);
  }
  return Status::Ok();
}

}  // namespace lockstep
