#include "engine/snapshot/auditor.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "engine/perpetual/risk/margin.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_visits.h"

namespace lockstep {
namespace {

Status Broken(std::string what) { return {StatusCode::kCorruption, "audit: " + std::move(what)}; }

Status BrokenPerpetuals(const std::string& what) { return Broken("perpetual contracts: " + what); }

}  // namespace

Status Auditor::Audit() const {
  LOCKSTEP_RETURN_IF_ERROR(AuditBooks());
  for (const std::uint32_t asset : state_.assets.slots()) {
    for (const AccountSlot account : state_.accounts.slots()) {
      LOCKSTEP_RETURN_IF_ERROR(AuditLocks(account, asset));
    }
    LOCKSTEP_RETURN_IF_ERROR(AuditConservation(asset));
  }
  for (const std::uint32_t pair : state_.orders.pairs.slots()) {
    LOCKSTEP_RETURN_IF_ERROR(AuditCounts(pair));
  }
  LOCKSTEP_RETURN_IF_ERROR(AuditDigests());
  return AuditPerpetuals();
}

Status Auditor::AuditBooks() const {
  std::uint32_t orders_seen = 0;
  for (const Symbol& symbol : state_.symbols.all()) {
    for (const std::uint8_t side : {kBuy, kSell}) {
      LOCKSTEP_RETURN_IF_ERROR(AuditBook(symbol, side, orders_seen));
    }
    const LevelAt& bid = symbol.Side(kBuy).best;
    if (bid.slot != 0 && symbol.Crosses(kBuy, bid.price_ticks) && symbol.auction.ends_ns == 0 &&
        !state_.migrations.IsComing(symbol.record.id)) {
      return Broken("symbol " + std::to_string(symbol.record.id) + " is crossed");
    }
  }
  if (state_.orders.attributes.totals().extended != 0) {
    for (const Symbol& symbol : state_.symbols.all()) {
      ForEachWaiting(state_.orders, symbol, [&](OrderSlot) {
        ++orders_seen;
        return true;
      });
    }
  }
  return orders_seen == state_.orders.count()
             ? Status::Ok()
             : Broken(std::to_string(state_.orders.count()) + " orders in the pool, " +
                      std::to_string(orders_seen) + " in the books");
}

Status Auditor::AuditBook(const Symbol& symbol, std::uint8_t side,
                          std::uint32_t& orders_seen) const {
  const std::string where =
      "symbol " + std::to_string(symbol.record.id) + (side == kBuy ? " bids" : " asks");
  const OrderTable& orders = state_.orders;
  const OrderBook& book = orders.book();
  const BookHalf& half = symbol.Side(side);
  std::uint32_t near_seen = 0;
  LevelAt better = {};
  for (LevelAt at = half.best; at.slot != 0; better = at, at = book.NextWorse(half, at)) {
    const PriceLevel& level = book.Level(at.slot);
    if (better.slot != 0 && !half.IsBetter(better.price_ticks, at.price_ticks)) {
      return Broken(where + ": the levels are out of order");
    }
    if (book.FindLevel(half, at.price_ticks) != at.slot) {
      return Broken(where + ": a level cannot be found by its price");
    }
    std::int64_t total = 0;
    std::uint32_t count = 0;
    OrderSlot previous = kNoOrder;
    for (OrderSlot slot = level.first; slot != 0; previous = slot, slot = orders[slot].next) {
      const Order& order = orders[slot];
      if (order.previous != previous || order.side != side || order.price_ticks != at.price_ticks ||
          order.leaves_lots <= 0 || order.account != orders.pairs[order.account_symbol].account ||
          order.symbol != orders.pairs[order.account_symbol].symbol ||
          &state_.symbols[order.symbol] != &symbol) {
        return Broken(where + ": order " + std::to_string(order.id) + " is in the wrong place");
      }
      if (orders.Find(order.symbol, order.id) != slot ||
          (order.client_id_length != 0 &&
           orders.FindByClientId(order.account_symbol, order.ClientId()) != slot)) {
        return Broken(where + ": order " + std::to_string(order.id) +
                      " cannot be found by its ids");
      }
      total += orders.OpenLots(slot);
      ++count;
    }
    if (level.last != previous || count == 0 || total != level.total_lots) {
      return Broken(where + ": a level's totals do not match its orders");
    }
    near_seen += half.IsNear(at.price_ticks) ? 1U : 0U;
    orders_seen += count;
  }
  return near_seen == book.NearCount(half)
             ? Status::Ok()
             : Broken(where + ": the number of levels in the window is wrong");
}

// An account has locked exactly what its open orders lock.
Status Auditor::AuditLocks(AccountSlot account, std::uint32_t asset) const {
  const OrderTable& orders = state_.orders;
  Int128 locked = 0;
  for (const SymbolSlot slot : state_.symbols.slots()) {
    const Symbol& symbol = state_.symbols[slot];
    const bool is_incoming = state_.migrations.IsComing(symbol.record.id);
    const std::uint32_t pair = orders.pairs.Find(account, slot);
    std::uint32_t count = 0;
    ForEachOfPair(orders, pair, [&](OrderSlot order) {
      if (symbol.LockedAsset(orders[order].side) == asset && !is_incoming) {
        locked += AttributedLock(orders, symbol, order);
      }
      ++count;
    });
    if (pair != 0 && count != orders.pairs[pair].open_count) {
      return Broken("account " + std::to_string(state_.accounts[account].id) +
                    ": the list of open orders is broken");
    }
  }
  const Balance& balance = state_.ledger.Of(account, asset);
  if (balance.locked != locked || balance.free < 0) {
    return Broken("account " + std::to_string(state_.accounts[account].id) + ", asset " +
                  std::to_string(state_.assets[asset].id) +
                  ": the locked amount does not match its open orders");
  }
  return Status::Ok();
}

Status Auditor::AuditConservation(std::uint32_t asset) const {
  const AssetTotals& totals = state_.ledger.Totals(asset);
  Int128 held = totals.fees;
  for (const AccountSlot account : state_.accounts.slots()) {
    const Balance& balance = state_.ledger.Of(account, asset);
    held += static_cast<Int128>(balance.free) + balance.locked;
  }
  held += state_.transfers.InTransit(state_.assets[asset].id);
  if (state_.safeguards().Has(Safeguard::kRebateCap) && totals.fees < totals.fee_floor) {
    return Broken("asset " + std::to_string(state_.assets[asset].id) +
                  ": the fee account has paid more in rebates than it has collected in fees");
  }
  held += perpetuals_.PaidIn(asset);
  held += state_.custody == nullptr ? 0 : state_.custody->HeldIn(state_.assets[asset].id);
  return held == totals.net_deposits
             ? Status::Ok()
             : Broken("asset " + std::to_string(state_.assets[asset].id) +
                      ": balances, fees and open payments do not add up to net deposits");
}

// The counts that SymbolLimits applies to match the pair's open orders.
Status Auditor::AuditCounts(std::uint32_t pair) const {
  const OrderTable& orders = state_.orders;
  const AccountSymbol& owner = orders.pairs[pair];
  const bool counts_buy_lots = state_.symbols[owner.symbol].limits.max_position != 0;
  OpenCounts counts{};
  ForEachOfPair(orders, pair, [&](OrderSlot slot) {
    const std::uint32_t list = orders.attributes.ListOf(slot);
    counts.trigger_orders += orders[slot].HasTrigger() ? 1U : 0U;
    counts.icebergs += orders.attributes.IsIceberg(slot) ? 1U : 0U;
    counts.lists += list != 0 && orders.lists[list].FirstOpen() == slot ? 1U : 0U;
    if (orders[slot].side == kBuy && counts_buy_lots) {
      counts.buy_lots += orders.OpenLots(slot);
    }
  });
  return counts == orders.pairs.Counts(pair)
             ? Status::Ok()
             : Broken("account " + std::to_string(state_.accounts[owner.account].id) +
                      ": its open order counts do not match its orders");
}

Status Auditor::AuditDigests() const {
  if (const std::string_view table = state_.FindStaleDigest(); !table.empty()) {
    return Broken("the digest does not match the " + std::string(table));
  }
  return dedup_.sequenced().FullDigest() == dedup_.sequenced().digest()
             ? Status::Ok()
             : Broken("the digest does not match the sequenced requests");
}

Status Auditor::AuditPerpetuals() const {
  if (!perpetuals_.is_open()) {
    return Status::Ok();
  }
  const FuturesState& risk = perpetuals_.state().risk;
  if (risk.Imbalance() != 0) {
    return BrokenPerpetuals("the futures balances do not add up to net deposits");
  }
  if (risk.Has(Safeguard::kRebateCap) && risk.sums().fees < risk.fee_floor) {
    return BrokenPerpetuals(
        "the fee account has paid more in rebates than it has collected in fees");
  }
  for (const SymbolSlot symbol : state_.symbols.slots()) {
    if (state_.symbols[symbol].is_contract) {
      LOCKSTEP_RETURN_IF_ERROR(AuditContract(symbol));
    }
  }
  return AuditMarginCache();
}

Status Auditor::AuditMarginCache() const {
  const FuturesState& risk = perpetuals_.state().risk;
  for (const AccountSlot account : state_.accounts.slots()) {
    const CachedMargin* const cached = risk.margin_cache.Find(account);
    if (cached != nullptr &&
        (cached->allowance != OrderAllowance(risk, account) ||
         cached->available > std::max<std::int64_t>(0, Available(risk, account)))) {
      return BrokenPerpetuals("the cached margin of account " +
                              std::to_string(state_.accounts[account].id) + " is stale");
    }
  }
  return Status::Ok();
}

// Longs and shorts cancel out, and the positions reserve margin for exactly the resting orders.
Status Auditor::AuditContract(SymbolSlot symbol) const {
  const PerpetualState& perpetual = perpetuals_.state();
  const FuturesState& risk = perpetual.risk;
  const FuturesContract& contract = risk.Contract(symbol);
  if (contract.net_lots != 0 && !contract.is_closing) {
    return BrokenPerpetuals("more was bought than sold");
  }
  Int128 open_notional = 0;
  for (const AccountSlot account : state_.accounts.slots()) {
    const std::uint32_t contract_account = risk.FindContractAccount(account, symbol);
    if (contract_account == 0) {
      continue;
    }
    for (const std::uint32_t slot : {2 * contract_account, 2 * contract_account + 1}) {
      const Position& position = risk.PositionAt(slot);
      open_notional += Int128{position.open_buys} + position.open_sells;
    }
  }
  ForEachResting(state_.orders, state_.symbols[symbol], [&](OrderSlot slot) {
    const Order& order = state_.orders[slot];
    if (!perpetual.OrderAt(slot).is_reducing) {
      open_notional -= contract.spec.Notional(order.leaves_lots, order.price_ticks);
    }
    return true;
  });
  return open_notional == 0
             ? Status::Ok()
             : BrokenPerpetuals("the open orders of the positions differ from the book");
}

}  // namespace lockstep
