// docs/reference/matching.md §16.
#include <algorithm>
#include <cstdlib>
#include <set>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {
namespace {

constexpr std::int64_t kCallPhaseNs = 30 * kNsPerSecond;
constexpr std::int64_t kSpreadNs = 15 * kNsPerSecond;

// When the order entered the book.
std::int64_t Since(const Order& order) {
  return order.working_ns != 0 ? order.working_ns : order.created_ns;
}

}  // namespace

bool ModelEngine::IsInRange(const Symbol& symbol, std::int64_t price) const {
  const Wide reference = symbol.reference;
  const Wide ppm = symbol.filters.price_range_ppm;
  const Wide scaled = Wide{price} * limits::kPpm;
  return ppm == 0 || reference == 0 ||
         (scaled >= reference * (limits::kPpm - ppm) && scaled <= reference * (limits::kPpm + ppm));
}

void ModelEngine::ReportAuction(const Symbol& symbol, sbe::AuctionState::Value state,
                                const Clearing& clearing) {
  events_.AuctionReport(AddressOf(0, symbol.id), symbol.ends_ns, state, clearing);
}

void ModelEngine::BeginAuction(Symbol& symbol) {
  symbol.ends_ns = now_ns_ + kCallPhaseNs;
  symbol.is_extended = false;
  ReportAuction(symbol, sbe::AuctionState::STARTED, {});
}

void ModelEngine::BeginVolatilityAuction(Symbol& symbol) {
  const bool before = events_.SetUnsolicited(true);
  symbol.status = sbe::TradingStatus::AUCTION;
  ++symbol.sequence;
  events_.SymbolDefinition(AddressOf(0, symbol.id), symbol, false);
  BeginAuction(symbol);
  events_.SetUnsolicited(before);
}

void ModelEngine::OnSecond(std::int64_t before_ns) {
  const bool is_new_minute = before_ns / (60 * kNsPerSecond) != now_ns_ / (60 * kNsPerSecond);
  for (auto& [id, symbol] : symbols_) {
    if (is_new_minute && symbol.status == sbe::TradingStatus::TRADING &&
        symbol.filters.price_range_ppm != 0) {
      symbol.reference = symbol.last_trade_price;
    }
    if (symbol.status != sbe::TradingStatus::AUCTION) {
      continue;
    }
    const Clearing found = FindClearing(symbol);
    const bool is_over = now_ns_ >= symbol.ends_ns + kSpreadNs ||
                         (now_ns_ >= symbol.ends_ns && now_ns_ % 1'000 < 125);
    const Wide distance = std::abs(found.price - symbol.reference);
    if (!is_over) {
      ReportAuction(symbol, sbe::AuctionState::COLLECTING, found);
    } else if (found.quantity != 0 && symbol.reference != 0 && !symbol.is_extended &&
               distance * limits::kPpm >
                   Wide{2} * symbol.filters.price_range_ppm * symbol.reference) {
      symbol.ends_ns = now_ns_ + kCallPhaseNs;
      symbol.is_extended = true;
      ReportAuction(symbol, sbe::AuctionState::EXTENDED, found);
    } else {
      symbol.status = sbe::TradingStatus::TRADING;
      const bool is_postponed = PostponeAuction(symbol, found);
      ++symbol.sequence;
      events_.SymbolDefinition(AddressOf(0, symbol.id), symbol, false);
      if (!is_postponed) {
        EndAuction(symbol, found);
      }
    }
  }
}

void ModelEngine::EndAuction(Symbol& symbol, const Clearing& found) {
  const bool before = events_.SetUnsolicited(true);
  const Outcome command_outcome = outcome_;
  symbol.ends_ns = 0;
  symbol.is_extended = false;
  if (found.quantity != 0 && symbol.filters.price_range_ppm != 0) {
    symbol.reference = found.price;
  }
  ReportAuction(symbol, sbe::AuctionState::DONE, found);
  for (const std::uint64_t id : symbol.deferred) {
    Order& order = symbol.orders.at(id);
    order.stage = order.HasTrigger() ? Stage::kTriggered : Stage::kReleased;
    symbol.next.push_back(id);
  }
  symbol.deferred.clear();
  if (found.quantity != 0) {
    while (TradeFirstPair(symbol, found.price)) {
    }
    CheckTriggers(symbol, found.price);
  }
  events_.SetUnsolicited(before);
  RunTriggered(symbol);
  outcome_ = command_outcome;
}

bool ModelEngine::PostponeAuction(Symbol& symbol, const Clearing& found) {
  std::uint64_t slices = 0;
  for (const bool buy : {true, false}) {
    for (const Part& part : PartsInPriority(symbol, buy)) {
      slices += symbol.orders.at(part.order).Allows(found.price) ? 1U : 0U;
    }
  }
  if (found.quantity == 0 || slices <= MaxFills()) {
    return false;
  }
  uncrossing_[symbol.id] = {found, symbol.status};
  symbol.status = sbe::TradingStatus::CANCEL_ONLY;
  return true;
}

void ModelEngine::ContinueAuction() {
  if (uncrossing_.empty()) {
    return;
  }
  Symbol& symbol = symbols_.at(uncrossing_.begin()->first);
  const auto [found, status] = uncrossing_.begin()->second;
  std::uint32_t trades = 0;
  while (TradeFirstPair(symbol, found.price)) {
    if (++trades == limits_.cancels_in_entry) {
      return;
    }
  }
  if (const Clearing rest = FindClearing(symbol); rest.quantity != 0) {
    uncrossing_[symbol.id].first = rest;
    return;
  }
  uncrossing_.erase(symbol.id);
  symbol.status = status;
  ++symbol.sequence;
  events_.SymbolDefinition(AddressOf(0, symbol.id), symbol, false);
  EndAuction(symbol, symbol.last_trade_price == found.price ? found : Clearing{});
}

Clearing ModelEngine::FindClearing(const Symbol& symbol) const {
  if (symbol.bids.empty() || !symbol.Crosses(true, symbol.bids.rbegin()->first)) {
    return {};
  }
  const std::int64_t low = symbol.asks.begin()->first;
  const std::int64_t high = symbol.bids.rbegin()->first;
  // The volume and surplus change only at these prices.
  std::set<std::int64_t> prices = {low, high};
  std::vector<const Order*> orders;
  for (const auto& [id, order] : symbol.orders) {
    if (order.stage == Stage::kBook && order.price >= low && order.price <= high) {
      orders.push_back(&order);
      const std::int64_t next = order.price + (order.IsBuy() ? 1 : -1);
      prices.insert(order.price);
      prices.insert(std::clamp(next, low, high));
    }
  }
  std::vector<Clearing> best;
  for (const std::int64_t price : prices) {
    Wide buys = 0;
    Wide sells = 0;
    for (const Order* order : orders) {
      buys += order->IsBuy() && order->price >= price ? order->leaves : 0;
      sells += !order->IsBuy() && order->price <= price ? order->leaves : 0;
    }
    const Clearing one{price, Narrow(std::min(buys, sells)), buys - sells};
    const auto is_better = [](const Clearing& a, const Clearing& b) {
      return a.quantity != b.quantity ? a.quantity > b.quantity
                                      : Absolute(a.surplus) < Absolute(b.surplus);
    };
    if (!best.empty() && is_better(one, best.front())) {
      best.clear();
    }
    if (best.empty() || !is_better(best.front(), one)) {
      best.push_back(one);
    }
  }
  if (best.back().surplus > 0) {
    return best.back();
  }
  if (best.front().surplus < 0) {
    return best.front();
  }
  const std::int64_t lowest = best.front().price;
  const std::int64_t highest = best.back().price;
  const std::int64_t near = symbol.reference != 0          ? symbol.reference
                            : symbol.last_trade_price != 0 ? symbol.last_trade_price
                                                           : lowest + (highest - lowest) / 2;
  Clearing found = best.front();
  found.price = std::clamp(near, lowest, highest);
  for (const Clearing& one : best) {
    found.surplus = one.price <= found.price ? one.surplus : found.surplus;
  }
  return found;
}

bool ModelEngine::TradeFirstPair(Symbol& symbol, std::int64_t price) {
  if (symbol.bids.empty() || symbol.asks.empty() || symbol.bids.rbegin()->first < price ||
      symbol.asks.begin()->first > price) {
    return false;
  }
  const std::uint64_t bid = symbol.bids.rbegin()->second.front();
  const std::uint64_t ask = symbol.asks.begin()->second.front();
  const std::int64_t bid_since = Since(symbol.orders.at(bid));
  const std::int64_t ask_since = Since(symbol.orders.at(ask));
  const bool buyer_takes = bid_since != ask_since ? bid_since > ask_since : bid > ask;
  const std::uint64_t taker_id = buyer_takes ? bid : ask;
  Order& maker = symbol.orders.at(buyer_takes ? ask : bid);
  if (Order& pair = symbol.orders.at(taker_id); !pair.has_lock) {
    TakeListLock(symbol, pair);
    ExpireOther(symbol, pair);
  }
  Order taker = symbol.orders.at(taker_id);
  const std::int64_t shown = taker.shown;
  const std::int64_t quantity = std::min(shown, maker.shown);
  RemoveFromBook(symbol, taker);
  ++symbol.last_aggregate_trade_id;
  Fill(symbol, maker, taker, quantity, price);
  if (quantity == shown) {
    Book(symbol,
         {sbe::BookAction::REMOVE, taker.id, taker.side, taker.price, 0, taker.price, shown});
    if (taker.leaves == 0) {
      AfterOrderEnds(symbol, taker);
    } else {
      Rest(symbol, taker);
    }
    return true;
  }
  taker.shown = shown - quantity;
  symbol.orders[taker.id] = taker;
  symbol.Book(taker.IsBuy())[taker.price].push_front(taker.id);
  Book(symbol, {sbe::BookAction::REDUCE, taker.id, taker.side, taker.price, taker.shown,
                taker.price, shown});
  return true;
}

}  // namespace lockstep::model
