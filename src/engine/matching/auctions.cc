// Calls and auctions: §16 of docs/matching.md.
//
// During a call, orders rest even if they cross. At its end all that can trade do so at one price. Only
// the entries' times decide when that is, so it is the same for all replicas and after a failover.
#include <algorithm>

#include "base/time_units.h"
#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "lockstep_sbe/AuctionState.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kTrading = 1;  // TradingStatus
constexpr std::uint8_t kAuction = 6;
constexpr std::uint32_t kSecondsPerMinute = 60;
// The shortest call, and how much longer it may last.
constexpr std::int64_t kCallNs = 30 * kNsPerSecond;
constexpr std::int64_t kSpreadNs = 15 * kNsPerSecond;
// Nobody knows the last digits of a time beforehand: of the seconds after the shortest call, one in eight
// ends it.
constexpr std::int64_t kDigits = 1'000;
constexpr std::int64_t kEndingDigits = 125;

std::int64_t Distance(std::int64_t a, std::int64_t b) { return std::max(a, b) - std::min(a, b); }

}  // namespace

std::uint64_t MatchingEngine::Impl::AuctionDigest(const Symbol& symbol) {
  const AuctionTimes& auction = symbol.auction;
  return auction == AuctionTimes{} ? 0
                                   : Mix(Mix(symbol.record.id, auction.is_extended ? 6 : 5),
                                         static_cast<std::uint64_t>(auction.ends_ns),
                                         static_cast<std::uint64_t>(auction.reference_ticks));
}

void MatchingEngine::Impl::SetAuction(Symbol& symbol, const AuctionTimes& auction) {
  digest_ -= AuctionDigest(symbol);
  symbol.auction = auction;
  symbol.SetTradeRange();
  digest_ += AuctionDigest(symbol);
}

void MatchingEngine::Impl::SetReference(Symbol& symbol, std::int64_t price_ticks) {
  AuctionTimes auction = symbol.auction;
  auction.reference_ticks = symbol.record.filters.price_range_ppm == 0 ? 0 : price_ticks;
  SetAuction(symbol, auction);
}

void MatchingEngine::Impl::BeginAuction(Symbol& symbol) {
  SetAuction(symbol, {.ends_ns = now_ns_ + kCallNs,
                      .reference_ticks = symbol.auction.reference_ticks,
                      .is_extended = false});
  events_.WriteAuctionReport(symbol, sbe::AuctionState::STARTED, {});
}

// An order would trade at a price outside of the range.
void MatchingEngine::Impl::CallByTrade(Symbol& symbol) {
  const CommandContext* const answered = events_.AnswerNobody();
  SetStatus(symbol, kAuction);
  DefineSymbol(symbol);
  BeginAuction(symbol);
  events_.AnswerAgain(answered);
}

void MatchingEngine::Impl::OnSecond(std::uint32_t before) {
  const bool is_new_minute = second_ / kSecondsPerMinute != before / kSecondsPerMinute;
  has_auction_ = false;
  for (std::uint32_t i = 0; i < symbol_count_; ++i) {
    Symbol& symbol = symbols_[symbols_by_id_[i]];
    if (is_new_minute && symbol.record.status == kTrading &&
        symbol.record.filters.price_range_ppm != 0) {
      SetReference(symbol, symbol.record.last_price_ticks);
    }
    if (symbol.record.status == kAuction) {
      PassSecondOfCall(symbol);
    }
    has_auction_ = has_auction_ || symbol.record.status == kAuction;
  }
}

void MatchingEngine::Impl::PassSecondOfCall(Symbol& symbol) {
  const Clearing found = FindClearing(symbol);
  const AuctionTimes& auction = symbol.auction;
  const bool may_end = now_ns_ >= auction.ends_ns && (now_ns_ % kDigits < kEndingDigits ||
                                                      now_ns_ >= auction.ends_ns + kSpreadNs);
  if (!may_end) {
    events_.WriteAuctionReport(symbol, sbe::AuctionState::COLLECTING, found);
    return;
  }
  const Int128 distance = Distance(found.price_ticks, auction.reference_ticks);
  const Int128 farthest = Int128{2} * symbol.record.filters.price_range_ppm;
  if (found.lots != 0 && auction.reference_ticks != 0 && !auction.is_extended &&
      distance * limits::kPpm > farthest * auction.reference_ticks) {
    SetAuction(symbol, {.ends_ns = now_ns_ + kCallNs,
                        .reference_ticks = auction.reference_ticks,
                        .is_extended = true});
    events_.WriteAuctionReport(symbol, sbe::AuctionState::EXTENDED, found);
    return;
  }
  SetStatus(symbol, kTrading);
  DefineSymbol(symbol);
  EndCall(symbol, found);
}

void MatchingEngine::Impl::EndCall(Symbol& symbol, const Clearing& found) {
  const CommandContext* const answered = events_.AnswerNobody();
  const MatchOutcome outcome = outcome_;
  const bool has_range = symbol.record.filters.price_range_ppm != 0;
  SetAuction(symbol,
             {.ends_ns = 0,
              .reference_ticks =
                  has_range && found.lots != 0 ? found.price_ticks : symbol.auction.reference_ticks,
              .is_extended = false});
  events_.WriteAuctionReport(symbol, sbe::AuctionState::DONE, found);
  while (const std::uint32_t slot = symbol.deferred.first) {
    digest_ -= TriggerDigest(slot);
    triggers_.Remove(symbol.deferred, slot);
    // Without a trigger, it comes from a list.
    Enqueue(symbol, slot, book_.orders[slot].HasTrigger() ? Stage::kReached : Stage::kReleased);
    digest_ += TriggerDigest(slot);
  }
  if (found.lots != 0) {
    TradeAtOnePrice(symbol, found.price_ticks);
    Reach(symbol, found.price_ticks);
  }
  RunTriggered(symbol);
  outcome_ = outcome;
  events_.AnswerAgain(answered);
}

// ---- the price ----

// Walks down from the best bid to the best ask. Between two prices with orders nothing changes, so each
// step covers all prices from `low` to `high`.
Clearing MatchingEngine::Impl::FindClearing(const Symbol& symbol) const {
  const LevelAt best_bid = symbol.Side(kBuy).best;
  const LevelAt best_ask = symbol.Side(kSell).best;
  if (best_bid.slot == 0 || best_ask.slot == 0 || best_bid.price_ticks < best_ask.price_ticks) {
    return {};
  }
  // The asks are needed from the highest one on. A level's first order has its price.
  const auto price_of = [this](std::uint32_t level) {
    return book_.orders[book_.Level(level).first].price_ticks;
  };
  std::uint32_t asks = 0;
  std::int64_t sold = 0;  // at the present price and below
  for (LevelAt ask = best_ask; ask.slot != 0 && ask.price_ticks <= best_bid.price_ticks;
       ask = book_.NextWorse(symbol.Side(kSell), ask)) {
    scratch_[asks++] = ask.slot;
    sold += book_.Level(ask.slot).total_lots;
  }
  struct Curve {
    std::int64_t lots = 0;
    std::int64_t min_surplus = 0;
    std::int64_t highest = 0;  // price, and what buyers less sellers have left there
    std::int64_t surplus_at_highest = 0;
    std::int64_t lowest = 0;
    std::int64_t surplus_at_lowest = 0;
    std::int64_t turn = 0;  // the lowest price with the same surplus as the highest one
  } found;
  LevelAt bid = best_bid;
  std::int64_t bought = 0;  // at the present price and above
  for (std::int64_t high = best_bid.price_ticks; high >= best_ask.price_ticks;) {
    if (bid.slot != 0 && bid.price_ticks == high) {
      bought += book_.Level(bid.slot).total_lots;
      bid = book_.NextWorse(symbol.Side(kBuy), bid);
    }
    std::int64_t low = price_of(scratch_[asks - 1]);
    if (bid.slot != 0) {
      low = std::max(low, bid.price_ticks + 1);
    }
    const std::int64_t lots = std::min(bought, sold);
    const std::int64_t surplus = bought - sold;
    const std::int64_t left = std::max(bought, sold) - lots;
    if (lots > found.lots || (lots == found.lots && left < found.min_surplus)) {
      found = {.lots = lots,
               .min_surplus = left,
               .highest = high,
               .surplus_at_highest = surplus,
               .lowest = low,
               .surplus_at_lowest = surplus,
               .turn = low};
    } else if (lots == found.lots && left == found.min_surplus) {
      found.lowest = low;
      found.surplus_at_lowest = surplus;
      found.turn = surplus == found.surplus_at_highest ? low : found.turn;
    }
    if (low == price_of(scratch_[asks - 1])) {
      sold -= book_.Level(scratch_[--asks]).total_lots;
    }
    high = low - 1;
  }
  const std::int64_t middle = found.lowest + (found.highest - found.lowest) / 2;
  const std::int64_t last = symbol.auction.reference_ticks != 0 ? symbol.auction.reference_ticks
                                                                : symbol.record.last_price_ticks;
  const std::int64_t price =
      found.surplus_at_highest > 0 ? found.highest
      : found.surplus_at_lowest < 0
          ? found.lowest
          : std::clamp(last != 0 ? last : middle, found.lowest, found.highest);
  return {.price_ticks = price,
          .lots = found.lots,
          .surplus = price >= found.turn ? found.surplus_at_highest : found.surplus_at_lowest};
}

// ---- the trades ----

void MatchingEngine::Impl::TradeAtOnePrice(Symbol& symbol, std::int64_t price_ticks) {
  for (;;) {
    const LevelAt bid = symbol.Side(kBuy).best;
    const LevelAt ask = symbol.Side(kSell).best;
    if (bid.slot == 0 || ask.slot == 0 || bid.price_ticks < price_ticks ||
        ask.price_ticks > price_ticks) {
      return;
    }
    const std::uint32_t buyer = book_.Level(bid.slot).first;
    const std::uint32_t seller = book_.Level(ask.slot).first;
    const bool buyer_takes = IsLater(buyer, seller);
    TradePair(symbol, buyer_takes ? buyer : seller, buyer_takes ? seller : buyer, price_ticks);
  }
}

bool MatchingEngine::Impl::IsLater(std::uint32_t slot, std::uint32_t than) const {
  const auto since = [this](std::uint32_t at) {
    const Order& order = book_.orders[at];
    return order.is_extended ? triggers_[at].working_ns : order.created_ns;
  };
  return since(slot) != since(than) ? since(slot) > since(than)
                                    : book_.orders[slot].id > book_.orders[than].id;
}

// Both are the first in their queues. The taker leaves the book for the trade, and then has its place
// again.
void MatchingEngine::Impl::TradePair(Symbol& symbol, std::uint32_t slot, std::uint32_t maker,
                                     std::int64_t price_ticks) {
  LeavePair(slot);
  Order& order = book_.orders[slot];
  const std::int64_t own_price = order.price_ticks;
  digest_ -= OrderDigest(order);
  const std::int64_t shown = ShowAll(slot);
  const std::int64_t lots = std::min(shown, book_.orders[maker].leaves_lots);
  book_.Remove(symbol, slot);
  Taker taker{.slot = slot,
              .order = &order,
              .symbol = &symbol,
              .account = order.account,
              .budget = 0,
              .is_budget = false,
              .quote_quantity = 0,
              .unit_lock = symbol.Lock(order.side, own_price, 1),
              .attached = true};
  Fill(taker, maker, lots, price_ticks);
  if (lots == shown) {
    ReportRemoval(symbol, order, own_price, shown);
  }
  if (order.leaves_lots == 0) {
    EndTaker(taker, DoneStatus(order));
    return;
  }
  book_.Rest(symbol, slot);
  if (lots == shown) {
    HideRest(slot, triggers_[slot].display_lots);
    digest_ += OrderDigest(order);
    ReportBook(symbol, sbe::BookAction::ADD, order, 0, 0);
    return;
  }
  book_.PlaceBehind(symbol, slot, 0);
  HideRest(slot, IsIceberg(slot) ? shown - lots : 0);
  digest_ += OrderDigest(order);
  ReportBook(symbol, sbe::BookAction::REDUCE, order, own_price, shown);
}

}  // namespace lockstep
