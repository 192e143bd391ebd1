#include "gateway/binance/common/order_filters.h"

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

using Reason = sbe::RejectReason;

// A bound of 0 is disabled.
bool IsBelow(std::int64_t value, std::int64_t bound) { return bound != 0 && value < bound; }
bool IsAbove(std::int64_t value, std::int64_t bound) { return bound != 0 && value > bound; }
bool IsOffStep(std::int64_t value, std::int64_t step) { return step > 1 && value % step != 0; }

// Returns units of the quote asset, rounded down.
Int128 NotionalOf(const PlaceRequest& request) {
  if (request.quote_quantity != 0) {
    return request.quote_quantity;
  }
  const SymbolInfo& symbol = *request.symbol;
  const int exponent = symbol.quote.scale - symbol.price_scale - symbol.quantity_scale;
  const Int128 product = Int128{request.price} * request.quantity;
  return exponent >= 0 ? product * PowerOfTen(exponent) : product / PowerOfTen(-exponent);
}

}  // namespace

bool IsReducing(const PlaceRequest& request) {
  const auto closed =
      request.side == sbe::Side::BUY ? sbe::HoldingSide::SHORT : sbe::HoldingSide::LONG;
  return request.attributes.reduce_only != 0 || request.attributes.holding_side == closed;
}

Reason::Value FindFilterFailure(const PlaceRequest& request) {
  const FilterInfo& filters = request.symbol->filters;
  const sbe::TradingStatus::Value status = request.symbol->status;
  if (status != sbe::TradingStatus::TRADING && status != sbe::TradingStatus::POST_ONLY &&
      status != sbe::TradingStatus::AUCTION) {
    return Reason::MARKET_CLOSED;
  }
  if (request.price != 0) {
    if (IsBelow(request.price, filters.min_price)) {
      return Reason::PRICE_TOO_LOW;
    }
    if (IsAbove(request.price, filters.max_price)) {
      return Reason::PRICE_TOO_HIGH;
    }
    if (IsOffStep(request.price, filters.tick_multiple)) {
      return Reason::PRICE_NOT_ON_TICK;
    }
  }
  if (request.quantity != 0) {
    if (IsBelow(request.quantity, filters.min_quantity)) {
      return Reason::QUANTITY_TOO_SMALL;
    }
    if (IsAbove(request.quantity, filters.max_quantity)) {
      return Reason::QUANTITY_TOO_LARGE;
    }
    if (IsOffStep(request.quantity, filters.lot_multiple)) {
      return Reason::QUANTITY_NOT_ON_LOT;
    }
  }
  // The engine checks the notional of a quantity-based MARKET order against the book.
  if (request.price != 0 || request.quote_quantity != 0) {
    const Int128 notional = NotionalOf(request);
    if (filters.min_notional != 0 && notional < filters.min_notional && !IsReducing(request)) {
      return Reason::NOTIONAL_TOO_SMALL;
    }
    if (filters.max_notional != 0 && notional > filters.max_notional) {
      return Reason::NOTIONAL_TOO_LARGE;
    }
  }
  const std::int64_t display_quantity = request.attributes.display_quantity;
  if (display_quantity > request.quantity) {
    return Reason::INVALID_DISPLAY_QUANTITY;
  }
  if (display_quantity != 0 && (request.quantity - 1) / display_quantity >= kMaxParts) {
    return Reason::TOO_MANY_PARTS;
  }
  return Reason::NONE;
}

std::optional<ApiError> CheckFilters(const PlaceRequest& request) {
  const Reason::Value reason = FindFilterFailure(request);
  if (reason == Reason::NONE) {
    return std::nullopt;
  }
  return MakeError(reason, RejectedAction::kPlace);
}

}  // namespace lockstep
