#include "engine/matching/auctions.h"

#include <algorithm>
#include <utility>

#include "engine/matching/matcher.h"
#include "engine/matching/taker.h"
#include "lockstep_sbe/AuctionState.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSecondsPerMinute = 60;
// The shortest call phase, and how much longer it may last.
constexpr std::int64_t kCallNs = 30 * kNsPerSecond;
constexpr std::int64_t kRandomEndNs = 15 * kNsPerSecond;
// The last digits of a timestamp are unpredictable. After the shortest call phase, they end the
// auction in one second out of eight.
constexpr std::int64_t kDigits = 1'000;
constexpr std::int64_t kEndingDigits = 125;

// Whether more than `limit` orders and iceberg slices would accept the price, or an order that is
// about to be cancelled.
bool NeedsMoreEntries(const EngineState& state, const Symbol& symbol, std::int64_t price_ticks,
                      std::int64_t limit) {
  const OrderTable& orders = state.orders;
  const OrderBook& book = orders.book();
  for (const BookHalf& half : symbol.halves) {
    for (LevelAt at = half.best; at.slot != 0 && !half.IsBetter(price_ticks, at.price_ticks);
         at = book.NextWorse(half, at)) {
      for (OrderSlot slot = book.Level(at.slot).first; slot != 0; slot = orders[slot].next) {
        const std::int64_t hidden = orders.attributes.HiddenLots(slot);
        limit -=
            hidden == 0 ? 1 : 2 + (hidden - 1) / orders.attributes.triggers()[slot].display_lots;
        if (limit < 0 || state.IsMarked(slot)) {
          return true;
        }
      }
    }
  }
  return false;
}

}  // namespace

Auctions::Auctions(Matcher& matcher, EngineState& state, const Reporter& reporter)
    : matcher_(matcher), state_(state), reporter_(reporter) {}

void Auctions::BeginAuction(Symbol& symbol) {
  state_.symbols.SetAuction(symbol, {.ends_ns = state_.clock.now_ns + kCallNs,
                                     .reference_ticks = symbol.auction.reference_ticks,
                                     .is_extended = false});
  reporter_.events().WriteAuctionReport(symbol, sbe::AuctionState::STARTED, {});
}

void Auctions::Interrupt(Symbol& symbol) {
  reporter_.Unsolicited([&] {
    state_.symbols.SetStatus(symbol, sbe::TradingStatus::AUCTION);
    reporter_.PublishDefinition(symbol);
    BeginAuction(symbol);
  });
}

void Auctions::OnSecond(std::uint32_t previous_second) {
  const bool is_new_minute =
      state_.clock.second / kSecondsPerMinute != previous_second / kSecondsPerMinute;
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    Symbol& symbol = state_.symbols[slot];
    if (is_new_minute && symbol.record.status == sbe::TradingStatus::TRADING &&
        symbol.record.filters.price_range_ppm != 0) {
      state_.symbols.SetReferencePrice(symbol, symbol.record.last_price_ticks);
    }
    if (symbol.IsInAuction()) {
      Advance(symbol);
    }
  }
  state_.symbols.RefreshHasAuction();
}

void Auctions::Advance(Symbol& symbol) {
  const Clearing clearing = FindClearing(symbol);
  const AuctionTimes& auction = symbol.auction;
  const std::int64_t now_ns = state_.clock.now_ns;
  const bool may_end = now_ns >= auction.ends_ns && (now_ns % kDigits < kEndingDigits ||
                                                     now_ns >= auction.ends_ns + kRandomEndNs);
  if (!may_end) {
    reporter_.events().WriteAuctionReport(symbol, sbe::AuctionState::COLLECTING, clearing);
    return;
  }
  const Int128 distance = std::max(clearing.price_ticks, auction.reference_ticks) -
                          std::min(clearing.price_ticks, auction.reference_ticks);
  const Int128 max_ppm = Int128{2} * symbol.record.filters.price_range_ppm;
  if (clearing.lots != 0 && auction.reference_ticks != 0 && !auction.is_extended &&
      distance * limits::kPpm > max_ppm * auction.reference_ticks) {
    state_.symbols.SetAuction(symbol, {.ends_ns = now_ns + kCallNs,
                                       .reference_ticks = auction.reference_ticks,
                                       .is_extended = true});
    reporter_.events().WriteAuctionReport(symbol, sbe::AuctionState::EXTENDED, clearing);
    return;
  }
  state_.symbols.SetStatus(symbol, sbe::TradingStatus::TRADING);
  const bool is_postponed = Postpone(symbol, clearing);
  reporter_.PublishDefinition(symbol);
  if (!is_postponed) {
    Uncross(symbol, clearing);
  }
}

void Auctions::EndAuction(Symbol& symbol) {
  const Clearing clearing = FindClearing(symbol);
  if (!Postpone(symbol, clearing)) {
    Uncross(symbol, clearing);
  }
}

void Auctions::Uncross(Symbol& symbol, const Clearing& clearing) {
  const bool recentres = symbol.record.filters.price_range_ppm != 0 && clearing.lots != 0;
  state_.symbols.SetAuction(
      symbol, {.ends_ns = 0,
               .reference_ticks = recentres ? clearing.price_ticks : symbol.auction.reference_ticks,
               .is_extended = false});
  reporter_.Unsolicited([&] {
    reporter_.events().WriteAuctionReport(symbol, sbe::AuctionState::DONE, clearing);
    while (symbol.deferred.first != kNoOrder) {
      const OrderSlot slot = symbol.deferred.first;
      // A deferred order without a trigger is a released leg of a list.
      state_.orders.attributes.SetStage(
          symbol, slot, state_.orders[slot].HasTrigger() ? Stage::kTriggered : Stage::kReleased);
    }
    if (clearing.lots != 0) {
      TradeAtPrice(symbol, clearing.price_ticks, UINT64_MAX);
      matcher_.stops().TriggerAt(symbol, clearing.price_ticks);
    }
    matcher_.stops().RunTriggered(symbol);
  });
}

// ---- trades in several entries ----

bool Auctions::Postpone(Symbol& symbol, const Clearing& clearing) {
  if (!state_.Has(FairLimit::kAuctionFills) || clearing.lots == 0 ||
      !NeedsMoreEntries(state_, symbol, clearing.price_ticks,
                        state_.engine_limits().fills_per_order)) {
    return false;
  }
  state_.OpenPendingWork().auctions.Put({symbol.record.id}, {clearing, symbol.record.status});
  state_.symbols.SetStatus(symbol, sbe::TradingStatus::CANCEL_ONLY);
  return true;
}

void Auctions::ContinueUncrossing() {
  const auto rows = state_.pending->auctions.rows();
  if (!rows.empty()) {
    const auto& first =
        *std::ranges::min_element(rows, {}, [](const auto& row) { return row.key[0]; });
    UncrossPart(state_.symbols[state_.symbols.Find(static_cast<std::uint32_t>(first.key[0]))],
                first.value);
  }
}

void Auctions::AbandonUncrossing(const Symbol& symbol) {
  if (state_.HasPendingWork() && state_.pending->auctions.Find({symbol.record.id}) != nullptr) {
    state_.pending->auctions.Erase({symbol.record.id});
  }
}

void Auctions::UncrossPart(Symbol& symbol, PendingUncross pending) {
  if (!TradeAtPrice(symbol, pending.clearing.price_ticks,
                    state_.engine_limits().cancels_in_entry)) {
    return;
  }
  // After cancels, the orders that remain may cross at another price.
  if (const Clearing rest = FindClearing(symbol); rest.lots != 0) {
    state_.pending->auctions.Put({symbol.record.id}, {rest, pending.status});
    return;
  }
  state_.pending->auctions.Erase({symbol.record.id});
  state_.symbols.SetStatus(symbol, static_cast<std::uint8_t>(pending.status));
  reporter_.PublishDefinition(symbol);
  // If cancels have prevented every trade at the price, it must trigger no stop.
  const bool has_traded = symbol.record.last_price_ticks == pending.clearing.price_ticks;
  Uncross(symbol, has_traded ? pending.clearing : Clearing{});
}

// ---- the clearing price ----

// Walks down from the best bid to the best ask. Supply and demand change only at prices that have
// orders, so each step covers all prices from `low` to `high`.
Clearing Auctions::FindClearing(const Symbol& symbol) const {
  const OrderTable& orders = state_.orders;
  const OrderBook& book = orders.book();
  const BookHalf& asks = symbol.Side(kSell);
  const LevelAt best_bid = symbol.Side(kBuy).best;
  if (best_bid.slot == 0 || asks.best.slot == 0 || best_bid.price_ticks < asks.best.price_ticks) {
    return {};
  }
  // The walk needs the crossed asks from the highest down, so stack the first order of each level.
  OrderSlot* const stack = orders.scratch();
  std::uint32_t depth = 0;
  std::int64_t supply = 0;  // at the current price and below
  for (LevelAt ask = asks.best; ask.slot != 0 && ask.price_ticks <= best_bid.price_ticks;
       ask = book.NextWorse(asks, ask)) {
    stack[depth++] = book.Level(ask.slot).first;
    supply += book.Level(ask.slot).total_lots;
  }

  // The prices with the highest volume and, among those, the smallest imbalance.
  struct Candidates {
    std::int64_t lots = 0;
    Int128 imbalance = 0;
    std::int64_t highest = 0;
    Int128 surplus_at_highest = 0;  // demand minus supply
    std::int64_t lowest = 0;
    Int128 surplus_at_lowest = 0;
    std::int64_t turn = 0;  // the lowest price with the same surplus as the highest
  } best;
  LevelAt bid = best_bid;
  Int128 demand = 0;  // at the current price and above; a lot may lock far less than one unit
  for (std::int64_t high = best_bid.price_ticks; high >= asks.best.price_ticks;) {
    if (bid.slot != 0 && bid.price_ticks == high) {
      demand += book.Level(bid.slot).total_lots;
      bid = book.NextWorse(symbol.Side(kBuy), bid);
    }
    const std::int64_t ask_price = orders[stack[depth - 1]].price_ticks;
    const std::int64_t low = bid.slot != 0 ? std::max(ask_price, bid.price_ticks + 1) : ask_price;
    const auto lots = static_cast<std::int64_t>(std::min<Int128>(demand, supply));
    const Int128 surplus = demand - supply;
    const Int128 imbalance = std::max<Int128>(demand, supply) - lots;
    if (lots > best.lots || (lots == best.lots && imbalance < best.imbalance)) {
      best = {.lots = lots,
              .imbalance = imbalance,
              .highest = high,
              .surplus_at_highest = surplus,
              .lowest = low,
              .surplus_at_lowest = surplus,
              .turn = low};
    } else if (lots == best.lots && imbalance == best.imbalance) {
      best.lowest = low;
      best.surplus_at_lowest = surplus;
      best.turn = surplus == best.surplus_at_highest ? low : best.turn;
    }
    if (low == ask_price) {
      supply -= book.Level(book.FindLevel(asks, ask_price)).total_lots;
      --depth;
    }
    high = low - 1;
  }

  const std::int64_t middle = best.lowest + (best.highest - best.lowest) / 2;
  const std::int64_t last = symbol.auction.reference_ticks != 0 ? symbol.auction.reference_ticks
                                                                : symbol.record.last_price_ticks;
  const std::int64_t price = best.surplus_at_highest > 0 ? best.highest
                             : best.surplus_at_lowest < 0
                                 ? best.lowest
                                 : std::clamp(last != 0 ? last : middle, best.lowest, best.highest);
  const Int128 surplus = price >= best.turn ? best.surplus_at_highest : best.surplus_at_lowest;
  return {.price_ticks = price,
          .lots = best.lots,
          .surplus = static_cast<std::int64_t>(std::min<Int128>(surplus, INT64_MAX))};
}

// ---- the trades ----

// In each pair, the order that entered the book later is the taker.
bool Auctions::TradeAtPrice(Symbol& symbol, std::int64_t price_ticks, std::uint64_t max_trades) {
  const OrderTable& orders = state_.orders;
  const auto arrival = [&](OrderSlot slot) {
    const Order& order = orders[slot];
    return std::pair(order.is_extended ? orders.attributes.Of(slot).working_ns : order.created_ns,
                     order.id);
  };
  for (; max_trades != 0; --max_trades) {
    const LevelAt bid = symbol.Side(kBuy).best;
    const LevelAt ask = symbol.Side(kSell).best;
    if (bid.slot == 0 || ask.slot == 0 || bid.price_ticks < price_ticks ||
        ask.price_ticks > price_ticks) {
      return true;
    }
    const OrderSlot buyer = orders.book().Level(bid.slot).first;
    const OrderSlot seller = orders.book().Level(ask.slot).first;
    if (state_.IsMarked(buyer) || state_.IsMarked(seller)) {
      matcher_.mass_cancels().CancelEarly(state_.IsMarked(buyer) ? buyer : seller);
      continue;
    }
    const bool buyer_takes = arrival(buyer) > arrival(seller);
    TradePair(symbol, buyer_takes ? buyer : seller, buyer_takes ? seller : buyer, price_ticks);
  }
  return false;
}

// Both orders are first in their queues. The taker leaves the book for the trade, and then returns
// to the front, unless it is an iceberg whose slice was filled.
void Auctions::TradePair(Symbol& symbol, OrderSlot taker_slot, OrderSlot maker,
                         std::int64_t price_ticks) {
  OrderTable& orders = state_.orders;
  matcher_.lists().ResolveOco(taker_slot);
  const Order& order = orders[taker_slot];
  const std::int64_t shown = orders.Withdraw(symbol, taker_slot);
  const std::int64_t lots = std::min(shown, orders[maker].leaves_lots);
  Taker taker = Taker::Attached(orders, symbol, taker_slot);
  matcher_.Fill(taker, maker, lots, price_ticks);

  if (lots < shown) {
    orders.RestAtFront(symbol, taker_slot, shown - lots);
    reporter_.ReportBook(symbol, sbe::BookAction::REDUCE, order, order.price_ticks, shown);
    return;
  }
  reporter_.ReportRemoval(symbol, order, order.price_ticks, shown);
  if (order.leaves_lots == 0) {
    matcher_.EndTaker(taker, DoneStatus(order));
  } else {
    orders.Rest(symbol, taker_slot);
    reporter_.ReportBook(symbol, sbe::BookAction::ADD, order, 0, 0);
  }
}

}  // namespace lockstep
