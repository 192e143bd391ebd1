// Orders that take their price from a level of the book, once, on their way into it: §18 of
// docs/matching.md.
#include <algorithm>

#include "engine/engine_core.h"

namespace lockstep {
namespace {

bool MayPeg(const OrderRequest& request) {
  const Peg peg = Peg::From(request.peg);
  switch (request.type) {
    case kLimit:
      return peg.is_opposite || request.time_in_force == kGoodTillCancel;
    case kLimitMaker:
      return !peg.is_opposite;
    default:
      return request.type == kStopLossLimit || request.type == kTakeProfitLimit;
  }
}

std::int64_t BetterOf(std::uint8_t side, std::int64_t a, std::int64_t b) {
  return side == kBuy ? std::min(a, b) : std::max(a, b);
}

}  // namespace

std::int64_t MatchingEngine::Impl::PriceOfPeg(const Symbol& symbol, std::uint8_t side,
                                              std::uint8_t byte) const {
  const Peg peg = Peg::From(byte);
  const BookHalf& half = symbol.Side(peg.is_opposite ? (side == kBuy ? kSell : kBuy) : side);
  LevelAt at = half.best;
  for (std::uint32_t i = 0; i < peg.offset && at.slot != 0; ++i) {
    at = book_.NextWorse(half, at);
  }
  return at.slot == 0 ? 0 : at.price_ticks;
}

RejectReason MatchingEngine::Impl::CheckPegged(const Symbol& symbol, OrderRequest& request,
                                               bool pending) const {
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  if (request.side != kBuy && request.side != kSell) {
    return RejectReason::INVALID_SIDE;
  }
  if (!Peg::IsValid(request.peg) || !MayPeg(request)) {
    return RejectReason::INVALID_PEG;
  }
  request.named_ticks = request.price_ticks;
  if (request.HasTrigger()) {
    return CheckConditional(symbol, request, pending);
  }
  if (pending) {
    // Until its turn comes, it has the worst price that it may have.
    if (request.price_ticks == 0 && symbol.record.last_price_ticks == 0) {
      return RejectReason::NOT_IN_THIS_PHASE;
    }
    request.price_ticks = request.price_ticks != 0 ? request.price_ticks
                                                   : ProtectedPrice(symbol, request.side,
                                                                    symbol.record.last_price_ticks);
    return CheckForm(symbol, request);
  }
  const std::int64_t price = PriceOfPeg(symbol, request.side, request.peg);
  if (price == 0) {
    return RejectReason::NOTHING_TO_PEG_TO;
  }
  if (request.named_ticks != 0) {
    const RejectReason reason = CheckForm(symbol, request);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  request.price_ticks =
      request.named_ticks == 0 ? price : BetterOf(request.side, price, request.named_ticks);
  return CheckForm(symbol, request);
}

bool MatchingEngine::Impl::NamesLimit(std::uint32_t slot) const {
  const std::uint8_t type = book_.orders[slot].type;
  return type != kStopLoss && type != kTakeProfit && type != kMarket &&
         (trails_[slot].peg == 0 || trails_[slot].named_ticks != 0);
}

void MatchingEngine::Impl::TakePegPrice(const Symbol& symbol, std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  const std::int64_t price = PriceOfPeg(symbol, order.side, trails_[slot].peg);
  if (price == 0) {
    return;
  }
  SetPrice(symbol, slot, BetterOf(order.side, price, order.price_ticks));
  if (SharesLock(slot)) {
    const std::uint32_t at = ListOf(slot);
    SetListLock(at, static_cast<std::int64_t>(NeedOfLegs(lists_[at])), true);
  }
}

}  // namespace lockstep
