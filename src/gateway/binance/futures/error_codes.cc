#include "gateway/binance/futures/error_codes.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

using Reason = sbe::RejectReason;

struct Row {
  Reason::Value reason;
  int code;
  std::string_view text;
};

constexpr std::array kRows = std::to_array<Row>({
    {Reason::MARGIN_INSUFFICIENT, -2019, "Margin is insufficient."},
    {Reason::INSUFFICIENT_BALANCE, -2018, "Balance is insufficient."},
    {Reason::NOTHING_TO_REDUCE, -2022, "ReduceOnly Order is rejected."},
    {Reason::IN_LIQUIDATION, -2023, "User in liquidation mode now."},
    {Reason::HOLDING_TOO_LARGE, -2027,
     "Exceeded the maximum allowable position at current leverage."},
    {Reason::MARGIN_FOR_LEVERAGE, -2028,
     "Leverage is smaller than permitted: insufficient margin balance."},
    {Reason::TOO_MANY_OPEN_ORDERS, -2025, "Reach max open order limit."},
    {Reason::PRICE_TOO_LOW, -4013, "Price less than min price."},
    {Reason::PRICE_TOO_HIGH, -4002, "Price greater than max price."},
    {Reason::PRICE_NOT_ON_TICK, -4014, "Price not increased by tick size."},
    {Reason::QUANTITY_TOO_SMALL, -4004, "Quantity less than min quantity."},
    {Reason::TRIGGER_REACHED, -2021, "Order would immediately trigger."},
    {Reason::NOTHING_TO_CHANGE, -5027, "No need to modify the order."},
    {Reason::QUANTITY_TOO_LARGE, -4005, "Quantity greater than max quantity."},
    {Reason::QUANTITY_NOT_ON_LOT, -4023, "Qty not increased by step size."},
    {Reason::PRICE_OUTSIDE_BAND, -4131,
     "The order's price does not meet the PERCENT_PRICE filter limit."},
    {Reason::INVALID_LEVERAGE, -4028, "Leverage is not valid"},
    {Reason::HAS_OPEN_ORDERS, -4047, "Margin type cannot be changed if there exists open orders."},
    {Reason::HAS_HOLDING, -4048, "Margin type cannot be changed if there exists position."},
    {Reason::NO_HOLDING, -4054, "Cannot add position margin: position is 0."},
    {Reason::WRONG_HOLDING_SIDE, -4061, "Order's position side does not match user's setting."},
    {Reason::ONLY_REDUCING, -4105, "Only reduce-only orders are currently accepted."},
    {Reason::DUPLICATE_CLIENT_ORDER_ID, -4116, "ClientOrderId is duplicated."},
    {Reason::LOWER_ISOLATED_LEVERAGE, -4161,
     "Leverage reduction is not supported in Isolated Margin Mode with open positions."},
    {Reason::NOTIONAL_TOO_SMALL, -4164,
     "Order's notional must be no smaller than the smallest notional (unless you choose reduce "
     "only)."},
    {Reason::TOO_MANY_HOLDINGS, -2027, "The account has too many positions."},
    {Reason::UNKNOWN_FEED, -1002, "This account is not a price feed of the contract."},
    {Reason::OLD_PRICE, -1130, "The sequence number must exceed the feed's last one."},
    {Reason::WOULD_TAKE_LIQUIDITY, -5022,
     "Due to the order could not be executed as maker, the Post Only order will be rejected."},
    {Reason::NOTHING_TO_PEG_TO, -5041, "No depth matches this BBO order."},
    {Reason::INVALID_PRICE, -4001, "Price less than 0."},
    {Reason::INVALID_QUANTITY, -4003, "Quantity less than or equal to zero."},
    {Reason::NOTIONAL_TOO_LARGE, -4005, "Order's notional is greater than the max notional."},
    {Reason::INVALID_TRIGGER, -1130, "Data sent for parameter 'triggerPrice' is not valid."},
    {Reason::INVALID_CLIENT_ORDER_ID, -4015, "Client order id is not valid."},
    {Reason::TOO_MANY_TRIGGER_ORDERS, -4045, "Reach max stop order limit."},
    {Reason::INVALID_SELF_TRADE_PREVENTION, -5039, "Invalid self trade prevention mode."},
});

// These rows take precedence over kRows. kPlaceRows also apply to a modification, after its own.
constexpr std::array kPlaceRows = std::to_array<Row>({
    {Reason::MARKET_CLOSED, -4140, "Invalid symbol status for opening position."},
    {Reason::POST_ONLY_MARKET, -4140, "Invalid symbol status: only GTX orders are accepted."},
    {Reason::NO_HOLDING, -4509, "Time in Force (TIF) GTE can only be used with open positions."},
    {Reason::UNKNOWN_ACCOUNT, -4088, "User can not place order currently."},
    {Reason::ACCOUNT_DISABLED, -4088, "User can not place order currently."},
});
constexpr std::array kCancelRows = std::to_array<Row>({
    {Reason::ORDER_ID_MISMATCH, -2011, "Unknown order sent."},
});
constexpr std::array kModifyRows = std::to_array<Row>({
    {Reason::UNKNOWN_ORDER, -2013, "Order does not exist."},
    {Reason::ORDER_ID_MISMATCH, -2013, "Order does not exist."},
    {Reason::INVALID_SIDE, -1130, "The order has the other side."},
    {Reason::WRONG_HOLDING_SIDE, -5047, "The original order is not a reduce-only order."},
    {Reason::MARKET_CLOSED, -5024,
     "Symbol is not in trading status. Order amendment is not permitted."},
    {Reason::NOTIONAL_TOO_SMALL, -5029,
     "Order's notional must be no smaller than the smallest notional."},
});

std::optional<ApiError> FindError(std::span<const Row> rows, Reason::Value reason) {
  const auto row = std::ranges::find(rows, reason, &Row::reason);
  return row == rows.end() ? std::nullopt : std::optional(FuturesError(row->code, row->text));
}

}  // namespace

ApiError FuturesError(int code, std::string_view text) {
  return {.kind = ErrorKind::kNewOrderRejected,
          .status = 400,
          .code = code,
          .message = std::string(text)};
}

ApiError FuturesError(Reason::Value reason, RejectedAction action) {
  const bool cancels = action == RejectedAction::kCancel;
  auto error = action == RejectedAction::kAmend ? FindError(kModifyRows, reason) : std::nullopt;
  if (!error) {
    error = cancels ? FindError(kCancelRows, reason) : FindError(kPlaceRows, reason);
  }
  if (!error) {
    error = FindError(kRows, reason);
  }
  return error ? std::move(*error) : MakeError(reason, cancels ? action : RejectedAction::kPlace);
}

ApiError BandError(const SymbolInfo& contract, const PricedOrder& order, std::int64_t mark) {
  if (order.is_market) {
    return FuturesError(
        -4131, "The counterparty's best price does not meet the PERCENT_PRICE filter limit.");
  }
  const FilterInfo& filters = contract.filters;
  const bool is_buy = order.side == sbe::Side::BUY;
  const Int128 up = is_buy ? filters.bid_multiplier_up_ppm : filters.ask_multiplier_up_ppm;
  const Int128 down = is_buy ? filters.bid_multiplier_down_ppm : filters.ask_multiplier_down_ppm;
  bool is_above = up != 0;
  if (up != 0 && down != 0) {
    if (order.price_ticks == 0 || mark == 0) {
      return FuturesError(Reason::PRICE_OUTSIDE_BAND, RejectedAction::kPlace);
    }
    // The mark may have moved since the engine's check, so compare with the middle of the band.
    const Int128 mark_ticks = mark / PowerOfTen(kContractScale - contract.price_scale);
    is_above = Int128{order.price_ticks} * limits::kPpm * 2 > mark_ticks * (up + down);
  }
  return is_above ? FuturesError(-4016, "Limit price can't be higher than the price band.")
                  : FuturesError(-4024, "Limit price can't be lower than the price band.");
}

ApiResponse FuturesFailure(const CommandOutcome& outcome, RejectedAction action) {
  return ErrorResponse(outcome.WasRejected() ? FuturesError(outcome.rejects.back(), action)
                                             : MakeError(ErrorKind::kUnexpectedResponse));
}

}  // namespace lockstep
