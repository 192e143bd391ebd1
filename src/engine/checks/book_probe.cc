#include "engine/checks/book_probe.h"

#include <span>
#include <utility>

#include "base/limits.h"

namespace lockstep {

bool TransfersInstead(const OrderTable& orders, OrderSlot maker, AccountSlot account,
                      std::uint8_t mode) {
  // An order in a list is excluded, because it may share its lock.
  return mode == kTransfer && orders[maker].self_trade_prevention == kTransfer &&
         orders[maker].account != account && orders.attributes.ListOf(maker) == 0;
}

Executable ProbeBook(const EngineState& state, AccountSlot account, const Symbol& symbol,
                     const OrderRequest& request, ProbeDepth depth) {
  const OrderTable& orders = state.orders;
  const OrderBook& book = orders.book();
  const std::uint32_t pair = orders.pairs.Find(account, state.symbols.SlotOf(symbol));
  const bool may_self_trade =
      request.self_trade_prevention != 0 &&
      (orders.pairs[pair].open_count != 0 || state.profiles.Of(account).trade_group != 0);
  // If no individual order matters, the probe takes a whole level at a time.
  const bool by_level =
      symbol.IsExact() && !may_self_trade && !request.IsBudget() && !state.Has(FairLimit::kFills);
  const bool buys = request.side == kBuy;
  const Balance& balance = state.ledger.Of(account, symbol.LockedAsset(request.side));
  const bool ends_with_funds =
      depth == ProbeDepth::kAffordable && state.Has(FairLimit::kEarlyRefusal);
  std::uint64_t fills_left = state.MaxFills();
  std::int64_t leaves = request.quantity_lots;
  Int128 budget = request.quote_quantity;
  Executable found;
  std::int64_t carry = 0;
  // What the taker pays or receives for its next fill.
  const auto quote_of = [&](std::uint8_t side, std::int64_t price_ticks, std::int64_t lots) {
    if (!symbol.rounds_once) {
      return side == kBuy ? symbol.CeilNotional128(price_ticks, lots)
                          : symbol.FloorNotional128(price_ticks, lots);
    }
    const Rounded rounded = symbol.RoundOnce(side, price_ticks, lots, carry);
    carry = rounded.carry;
    return rounded.quote;
  };

  const BookHalf& half = symbol.Side(buys ? kSell : kBuy);
  for (LevelAt at = half.best; at.slot != 0; at = book.NextWorse(half, at)) {
    const PriceLevel& level = book.Level(at.slot);
    if ((request.price_ticks != 0 &&
         (buys ? at.price_ticks > request.price_ticks : at.price_ticks < request.price_ticks)) ||
        !symbol.trade_range.Has(at.price_ticks)) {
      break;
    }
    if (by_level) {
      const std::int64_t lots = std::min(leaves, level.total_lots);
      found.lots += lots;
      found.quote += symbol.FloorNotional128(at.price_ticks, lots);
      leaves -= lots;
      if (leaves == 0) {
        return found;
      }
      continue;
    }
    // Returns false once the taker would stop.
    const auto match = [&](OrderSlot maker, std::int64_t shown) {
      const std::int64_t wanted =
          request.IsBudget()
              ? symbol.AffordableLots(static_cast<std::int64_t>(budget), at.price_ticks)
              : leaves;
      // Bids that round once may total more lots than 64 bits hold, and than any seller has.
      if (wanted == 0 || found.lots > limits::kMaxAmount) {
        return false;
      }
      const Int128 spent = buys ? found.quote : Int128{found.lots} * symbol.base_units_per_lot;
      found.is_cut = fills_left-- == 0;
      if (found.is_cut || (ends_with_funds && spent > balance.free + balance.locked)) {
        return false;
      }
      ++state.probed_orders;
      if (state.IsMarked(maker)) {
        return true;
      }
      if (may_self_trade && IsSelfTrade(state, maker, account)) {
        const bool shrinks = request.self_trade_prevention >= kDecrement && !request.IsBudget();
        const std::int64_t lost = shrinks ? std::min(leaves, shown) : 0;
        if (lost != 0 && TransfersInstead(orders, maker, account, request.self_trade_prevention)) {
          found.quote += quote_of(request.side, at.price_ticks, lost);
        }
        leaves -= lost;
        return shrinks || request.self_trade_prevention == kExpireMaker;
      }
      const std::int64_t lots = std::min(wanted, shown);
      const Int128 quote = quote_of(request.side, at.price_ticks, lots);
      found.lots += lots;
      found.quote += quote;
      leaves -= lots;
      budget -= quote;
      return !request.IsBudget() || lots == shown;
    };
    OrderSlot* const icebergs = orders.scratch();
    std::uint32_t iceberg_count = 0;
    for (OrderSlot maker = level.first; maker != 0; maker = orders[maker].next) {
      if (!match(maker, orders[maker].leaves_lots)) {
        return found;
      }
      // An iceberg that the taker ends shows no further slice.
      if (orders.attributes.HiddenLots(maker) != 0 && !state.IsMarked(maker) &&
          !(request.self_trade_prevention == kExpireMaker && IsSelfTrade(state, maker, account)))
          [[unlikely]] {
        icebergs[iceberg_count++] = maker;
      }
    }
    // The icebergs' next slices queue behind all other orders, in the same sequence.
    for (std::int64_t slice = 0; iceberg_count != 0; ++slice) {
      for (const OrderSlot maker : std::span(icebergs, std::exchange(iceberg_count, 0))) {
        const Trigger& iceberg = orders.attributes.triggers()[maker];
        const std::int64_t hidden = iceberg.hidden_lots - slice * iceberg.display_lots;
        if (!match(maker, std::min(hidden, iceberg.display_lots))) {
          return found;
        }
        if (hidden > iceberg.display_lots) {
          icebergs[iceberg_count++] = maker;
        }
      }
    }
  }
  return found;
}

bool HasRoomForBid(const OrderBook& book, const Symbol& symbol, std::int64_t price_ticks,
                   std::int64_t lots) {
  const std::uint32_t level = book.FindLevel(symbol.Side(kBuy), price_ticks);
  return level == 0 || lots <= limits::kMaxAmount - book.Level(level).total_lots;
}

std::int64_t FindPegPrice(const OrderBook& book, const Symbol& symbol, std::uint8_t side,
                          std::uint8_t peg) {
  const Peg level = Peg::From(peg);
  const BookHalf& half = symbol.Side(level.is_opposite ? (side == kBuy ? kSell : kBuy) : side);
  LevelAt at = half.best;
  for (std::uint32_t i = 0; i < level.offset && at.slot != 0; ++i) {
    at = book.NextWorse(half, at);
  }
  return at.slot == 0 ? 0 : at.price_ticks;
}

std::int64_t ProtectionPrice(const Symbol& symbol, std::uint8_t side, std::int64_t trigger) {
  constexpr std::int64_t kProtectionPpm = 50'000;
  const Int128 multiple = std::max<std::int64_t>(symbol.record.filters.tick_multiple, 1);
  const Int128 unit = multiple * limits::kPpm;
  const Int128 scaled =
      static_cast<Int128>(trigger) *
      (side == kBuy ? limits::kPpm + kProtectionPpm : limits::kPpm - kProtectionPpm);
  // Rounds toward the trigger.
  const Int128 price = (side == kBuy ? scaled : scaled + unit - 1) / unit * multiple;
  return static_cast<std::int64_t>(std::clamp<Int128>(price, multiple, INT64_MAX));
}

}  // namespace lockstep
