#include "gateway/api/api_error.h"

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "auth/key_hold.h"
#include "gateway/error_table.h"
#include "protocol/last_values.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::array<ErrorRow<ErrorKind>, kErrorKinds> kErrors = {{
    {ErrorKind::kUnknown, 500, -1000, "An unknown error occurred while processing the request."},
    {ErrorKind::kDisconnected, 503, -1001,
     "Internal error; unable to process your request. Please try again."},
    {ErrorKind::kUnauthorized, 401, -1002, "You are not authorized to execute this request."},
    {ErrorKind::kRejectedToken, 401, -1002,
     "The access token is wrong or expired, or its session has ended."},
    {ErrorKind::kTooMuchWeight, 429, -1003,
     "Too much request weight used; current limit is {} request weight per 1 MINUTE. Please use "
     "WebSocket Streams for live updates to avoid polling the API."},
    {ErrorKind::kBanned, 418, -1003,
     "Way too much request weight used; IP banned until {}. Please use WebSocket Streams for live "
     "updates to avoid bans."},
    {ErrorKind::kUnexpectedResponse, 503, -1006,
     "An unexpected response was received from the message bus. Execution status unknown."},
    {ErrorKind::kTimeout, 503, -1007,
     "Timeout waiting for response from backend server. Send status unknown; execution status "
     "unknown."},
    {ErrorKind::kBusy, 503, -1008,
     "Server is currently overloaded with other requests. Please try again in a few minutes."},
    // Shares kBusy's code: the request had no effect, and the client may resend it elsewhere.
    {ErrorKind::kNotLeader, 307, -1008,
     "Nothing was done: this node is not the leader. Send the request to {}."},
    // Clients retry on this code.
    {ErrorKind::kNoLeader, 503, -1001,
     "Nothing was done: the cluster has no leader right now. Retry the same request."},
    {ErrorKind::kOtherCluster, 307, -1008,
     "Nothing was done: {} trades on another cluster. Send the request to {}."},
    {ErrorKind::kSeveralClusters, 400, -1128,
     "{} and {} are traded on different clusters: request each one separately, or use an "
     "edge for both."},
    {ErrorKind::kKeyOnHold, 503, -1001, kOnHoldText},
    {ErrorKind::kOwnerUnknown, 503, -1001,
     "Nothing was done: the cluster that trades this symbol is not known yet. Retry the same "
     "request."},
    {ErrorKind::kClusterUnreachable, 503, -1001,
     "Cluster {} is not responding: nothing was done. Retry the same request."},
    {ErrorKind::kFilterFailure, 400, -1013, "Filter failure: {}"},
    {ErrorKind::kInvalidPrice, 400, -1013, "Invalid price."},
    {ErrorKind::kInvalidQuantity, 400, -1013, "Invalid quantity."},
    {ErrorKind::kUnsupportedOrder, 400, -1014, "Unsupported order combination."},
    {ErrorKind::kTooManyOrders, 429, -1015,
     "Too many new orders; current limit is {} orders per {}."},
    {ErrorKind::kShuttingDown, 503, -1016, "This service is no longer available."},
    {ErrorKind::kUnsupportedOperation, 400, -1020, "This operation is not supported."},
    {ErrorKind::kOutsideRecvWindow, 400, -1021,
     "Timestamp for this request is outside of the recvWindow."},
    {ErrorKind::kTimestampAhead, 400, -1021,
     "Timestamp for this request was {}ms ahead of the server's time."},
    {ErrorKind::kInvalidSignature, 400, -1022, "Signature for this request is not valid."},
    {ErrorKind::kIllegalEncoding, 400, -1100, "Illegal characters found in a parameter."},
    {ErrorKind::kIllegalCharacters, 400, -1100,
     "Illegal characters found in parameter '{}'; legal range is '{}'."},
    {ErrorKind::kDuplicateParameter, 400, -1101, "Duplicate values for a parameter detected."},
    {ErrorKind::kTooManyParameters, 400, -1101, "Too many parameters sent for this endpoint."},
    {ErrorKind::kMandatoryParameter, 400, -1102,
     "Mandatory parameter '{}' was not sent, was empty/null, or malformed."},
    {ErrorKind::kOneOfParameters, 400, -1102,
     "Param '{}' or '{}' must be sent, but both were empty/null!"},
    {ErrorKind::kUnreadParameters, 400, -1104,
     "Not all sent parameters were read; read '{}' parameter(s) but was sent '{}'."},
    {ErrorKind::kEmptyParameter, 400, -1105, "Parameter '{}' was empty."},
    {ErrorKind::kNotRequired, 400, -1106, "Parameter '{}' sent when not required."},
    {ErrorKind::kTooPrecise, 400, -1111, "Parameter '{}' has too much precision."},
    {ErrorKind::kTimeInForceNotRequired, 400, -1114,
     "TimeInForce parameter sent when not required."},
    {ErrorKind::kInvalidTimeInForce, 400, -1115, "Invalid timeInForce."},
    {ErrorKind::kInvalidOrderType, 400, -1116, "Invalid orderType."},
    {ErrorKind::kInvalidSide, 400, -1117, "Invalid side."},
    {ErrorKind::kInvalidInterval, 400, -1120, "Invalid interval."},
    {ErrorKind::kInvalidSymbol, 400, -1121, "Invalid symbol."},
    {ErrorKind::kInvalidSymbolStatus, 400, -1122, "Invalid symbolStatus."},
    {ErrorKind::kLookupTooBig, 400, -1127, "More than {} hours between startTime and endTime."},
    {ErrorKind::kBadCombination, 400, -1128, "Combination of optional parameters invalid."},
    {ErrorKind::kInvalidParameter, 400, -1130, "Data sent for parameter '{}' is not valid."},
    {ErrorKind::kRecvWindowTooLarge, 400, -1131, "recvWindow must be less than 60000."},
    {ErrorKind::kInvalidJson, 400, -1135, "Invalid JSON Request"},
    {ErrorKind::kInvalidJsonParameter, 400, -1135, "JSON sent for parameter '{}' is not valid"},
    {ErrorKind::kInvalidTickerType, 400, -1139, "Invalid ticker type."},
    {ErrorKind::kInvalidCancelRestrictions, 400, -1145, "Invalid cancelRestrictions"},
    {ErrorKind::kDuplicateSymbols, 400, -1151, "Symbol is present multiple times in the list."},
    {ErrorKind::kNotInOco, 400, -1158, "Order type not supported in OCO."},
    {ErrorKind::kLimitMustBeBelow, 400, -1165, "A limit order in a buy OCO must be below."},
    {ErrorKind::kLimitMustBeAbove, 400, -1166, "A limit order in a sell OCO must be above."},
    {ErrorKind::kOcoWithoutStop, 400, -1168, "At least one OCO order must be contingent."},
    {ErrorKind::kInvalidTimeUnit, 400, -1194,
     "Invalid value for time unit; expected either MICROSECOND or MILLISECOND."},
    {ErrorKind::kStopMustBeAbove, 400, -1196, "A stop loss order in a buy OCO must be above."},
    {ErrorKind::kStopMustBeBelow, 400, -1197, "A stop loss order in a sell OCO must be below."},
    {ErrorKind::kProfitMustBeBelow, 400, -1198, "A take profit order in a buy OCO must be below."},
    {ErrorKind::kProfitMustBeAbove, 400, -1199, "A take profit order in a sell OCO must be above."},
    {ErrorKind::kInvalidPegPriceType, 400, -1210, "Invalid pegPriceType."},
    {ErrorKind::kInvalidPegOffsetType, 400, -1211, "Invalid pegOffsetType."},
    {ErrorKind::kSymbolStatusMismatch, 400, -1220,
     "The symbol's status does not match the requested symbolStatus."},
    {ErrorKind::kNewOrderRejected, 400, -2010, "{}"},
    {ErrorKind::kCancelRejected, 400, -2011, "{}"},
    {ErrorKind::kNoSuchOrder, 400, -2013, "Order does not exist."},
    {ErrorKind::kBadApiKeyFormat, 401, -2014, "API-key format invalid."},
    {ErrorKind::kRejectedApiKey, 401, -2015, "Invalid API-key, IP, or permissions for action."},
    {ErrorKind::kCancelReplacePartly, 409, -2021, "Order cancel-replace partially failed."},
    {ErrorKind::kCancelReplaceFailed, 400, -2022, "Order cancel-replace failed."},
    {ErrorKind::kSubscriptionActive, 400, -2035, "User Data Stream subscription already active."},
    {ErrorKind::kSubscriptionInactive, 400, -2036, "User Data Stream subscription not active."},
    {ErrorKind::kAmendRejected, 400, -2038, "{}"},
    {ErrorKind::kClientOrderIdMismatch, 400, -2039,
     "Client order ID is not correct for this order ID"},
    {ErrorKind::kHmacLogon, 400, -4056, "HMAC_SHA256 API key is not supported."},
    {ErrorKind::kTransferRejected, 400, -5010, "Asset transfer fail: {}."},
    {ErrorKind::kTransferTooLarge, 400, -5013, "Asset transfer failed: insufficient balance"},
    {ErrorKind::kNotFound, 404, -1000, "No such endpoint."},
    {ErrorKind::kMethodNotAllowed, 405, -1000, "This endpoint does not support this method."},
}};

static_assert(IsIndexedByKind(kErrors), "the table is indexed by kind");

struct FuturesErrorRow {
  ErrorKind kind;
  std::string_view argument;  // the parameter or filter that the row applies to; empty: any
  int code;
  std::string_view text;
};

constexpr auto kFuturesErrors = std::to_array<FuturesErrorRow>({
    {ErrorKind::kTooPrecise, "", -1111, "Precision is over the maximum defined for this asset."},
    {ErrorKind::kInvalidJsonParameter, "", -1130, "Data sent for parameter '{}' is not valid."},
    {ErrorKind::kInvalidPrice, "", -4001, "Price less than 0."},
    {ErrorKind::kInvalidQuantity, "", -4003, "Quantity less than or equal to zero."},
    {ErrorKind::kFilterFailure, "PRICE_FILTER", -4002, "Price greater than max price."},
    {ErrorKind::kFilterFailure, "LOT_SIZE", -4005, "Quantity greater than max quantity."},
    {ErrorKind::kInvalidSymbol, "pair", -4144, "Invalid pair."},
    {ErrorKind::kInvalidParameter, "startTime", -1023, "Start time is greater than end time."},
    {ErrorKind::kInvalidParameter, "newOrderRespType", -1136, "Invalid newOrderRespType."},
    {ErrorKind::kInvalidParameter, "workingType", -4031, "Invalid parameter working type."},
    {ErrorKind::kInvalidParameter, "orderIdList", -4032, "Exceed maximum cancel order size."},
    {ErrorKind::kInvalidParameter, "origClientOrderIdList", -4032,
     "Exceed maximum cancel order size."},
    {ErrorKind::kInvalidParameter, "positionSide", -4060, "Invalid position side."},
    {ErrorKind::kInvalidParameter, "batchOrders", -4082, "Invalid number of batch place orders."},
    {ErrorKind::kInvalidParameter, "contractType", -4104, "Invalid contract type."},
    {ErrorKind::kInvalidParameter, "priceMatch", -5037, "Invalid price match."},
    {ErrorKind::kInvalidParameter, "selfTradePreventionMode", -5039,
     "Invalid self trade prevention mode."},
});

ErrorKind RejectionKind(RejectedAction action) {
  switch (action) {
    case RejectedAction::kPlace:
      return ErrorKind::kNewOrderRejected;
    case RejectedAction::kCancel:
      return ErrorKind::kCancelRejected;
    case RejectedAction::kAmend:
      break;
  }
  return ErrorKind::kAmendRejected;
}

}  // namespace

ApiError MakeError(ErrorKind kind, std::string_view first, std::string_view second) {
  const ErrorRow<ErrorKind>& row = kErrors[static_cast<std::size_t>(kind)];
  return {.kind = kind,
          .status = row.status,
          .code = row.code,
          .message = FormatErrorText(row.text, {first, second})};
}

ApiError MakeRouteError(std::string allow) {
  ApiError error = MakeError(allow.empty() ? ErrorKind::kNotFound : ErrorKind::kMethodNotAllowed);
  error.allow = std::move(allow);
  return error;
}

ApiError MakeFuturesError(ErrorKind kind, std::string_view first, std::string_view second) {
  ApiError error = MakeError(kind, first, second);
  for (const FuturesErrorRow& row : kFuturesErrors) {
    if (row.kind == kind && (row.argument.empty() || row.argument == first)) {
      error.code = row.code;
      error.message = FormatErrorText(row.text, {first});
      break;
    }
  }
  return error;
}

ApiError MakeError(sbe::RejectReason::Value reason, RejectedAction action) {
  using Reason = sbe::RejectReason;
  const ErrorKind rejection = RejectionKind(action);
  switch (reason) {
    case Reason::UNKNOWN_ACCOUNT:
    case Reason::ACCOUNT_DISABLED:
      return MakeError(rejection, "This action is disabled on this account.");
    case Reason::UNKNOWN_SYMBOL:
      return MakeError(ErrorKind::kInvalidSymbol);
    case Reason::MARKET_CLOSED:
      return MakeError(rejection, "Market is closed.");
    case Reason::POST_ONLY_MARKET:
      return MakeError(rejection, "Unsupported order combination");
    case Reason::INVALID_SIDE:
      return MakeError(ErrorKind::kInvalidSide);
    case Reason::INVALID_ORDER_TYPE:
      return MakeError(ErrorKind::kInvalidOrderType);
    case Reason::INVALID_TIME_IN_FORCE:
      return MakeError(ErrorKind::kInvalidTimeInForce);
    case Reason::INVALID_SELF_TRADE_PREVENTION:
      return MakeError(ErrorKind::kInvalidParameter, "selfTradePreventionMode");
    case Reason::INVALID_CLIENT_ORDER_ID:
      return MakeError(ErrorKind::kIllegalCharacters, "newClientOrderId",
                       "^[\\.A-Z\\:/a-z0-9_-]{1,36}$");
    case Reason::INVALID_PRICE:
      return MakeError(ErrorKind::kInvalidPrice);
    case Reason::INVALID_QUANTITY:
      return MakeError(ErrorKind::kInvalidQuantity);
    case Reason::PRICE_TOO_LOW:
    case Reason::PRICE_TOO_HIGH:
    case Reason::PRICE_NOT_ON_TICK:
      return MakeError(ErrorKind::kFilterFailure, "PRICE_FILTER");
    case Reason::QUANTITY_TOO_SMALL:
    case Reason::QUANTITY_TOO_LARGE:
    case Reason::QUANTITY_NOT_ON_LOT:
      return MakeError(ErrorKind::kFilterFailure, "LOT_SIZE");
    case Reason::NOTIONAL_TOO_SMALL:
    case Reason::NOTIONAL_TOO_LARGE:
      return MakeError(ErrorKind::kFilterFailure, "NOTIONAL");
    case Reason::PRICE_OUTSIDE_BAND:
      return MakeError(ErrorKind::kFilterFailure, "PERCENT_PRICE_BY_SIDE");
    case Reason::TOO_MANY_OPEN_ORDERS:
      return MakeError(ErrorKind::kFilterFailure, "MAX_NUM_ORDERS");
    case Reason::DUPLICATE_CLIENT_ORDER_ID:
      return MakeError(rejection, "Duplicate order sent.");
    case Reason::NOT_IN_THIS_PHASE:
      return MakeError(rejection, "This order type is not possible in this trading phase.");
    case Reason::INVALID_DISPLAY_QUANTITY:
      return MakeError(rejection, "IcebergQty exceeds QTY.");
    case Reason::TOO_MANY_PARTS:
      return MakeError(ErrorKind::kFilterFailure, "ICEBERG_PARTS");
      // Binance returns these four filter failures with the code of a rejected order.
    case Reason::TOO_MANY_TRIGGER_ORDERS:
      return MakeError(rejection, "Filter failure: MAX_NUM_ALGO_ORDERS");
    case Reason::TOO_MANY_ICEBERGS:
      return MakeError(rejection, "Filter failure: MAX_NUM_ICEBERG_ORDERS");
    case Reason::TOO_MANY_ORDER_LISTS:
      return MakeError(rejection, "Filter failure: MAX_NUM_ORDER_LISTS");
    case Reason::POSITION_TOO_LARGE:
      return MakeError(rejection, "Filter failure: MAX_POSITION");
    case Reason::INVALID_PEG:
      return MakeError(rejection, "This price peg cannot be used with this order type.");
    case Reason::NOTHING_TO_PEG_TO:
      return MakeError(rejection, "Order book liquidity is too low for this pegged order.");
    case Reason::INVALID_TRIGGER:
      return MakeError(ErrorKind::kInvalidParameter, "stopPrice");
    case Reason::TRIGGER_REACHED:
      return MakeError(rejection, "Order would trigger immediately.");
    case Reason::INVALID_LIST:
      return MakeError(rejection, "Unsupported order combination");
    case Reason::INVALID_LIST_PRICES:
      return MakeError(rejection, "The relationship of the prices for the orders is not correct.");
    case Reason::WOULD_TAKE_LIQUIDITY:
      return MakeError(rejection, "Order would immediately match and take.");
    case Reason::INSUFFICIENT_BALANCE:
      return MakeError(rejection, "Account has insufficient balance for requested action.");
    case Reason::EXCHANGE_FULL:
    case Reason::REQUEST_TABLE_FULL:
      return MakeError(ErrorKind::kBusy);
    case Reason::UNKNOWN_ORDER:
    case Reason::NO_OPEN_ORDERS:
      return MakeError(
          action == RejectedAction::kAmend ? ErrorKind::kAmendRejected : ErrorKind::kCancelRejected,
          "Unknown order sent.");
    case Reason::ORDER_ID_MISMATCH:
      return MakeError(ErrorKind::kClientOrderIdMismatch);
    case Reason::CANCEL_RESTRICTED:
      return MakeError(ErrorKind::kCancelRejected,
                       "Order was not canceled due to cancel restrictions.");
    case Reason::AMEND_NOT_A_REDUCTION:
      return MakeError(ErrorKind::kAmendRejected,
                       "Order amend (quantity increase) is not supported.");
    case Reason::NOTHING_TO_CHANGE:
      return MakeError(rejection, "The requested action would change no state; rejecting");
    case Reason::INVALID_AMOUNT:
      return MakeError(ErrorKind::kInvalidParameter, "amount");
    case Reason::UNKNOWN_COMMAND:
      return MakeError(ErrorKind::kUnsupportedOperation);
    case Reason::SYMBOL_MOVES:
      return MakeError(ErrorKind::kOwnerUnknown);
    default:
      break;
  }
  return IsDefiniteReject(reason)
             ? MakeError(rejection, std::string("Refused: ") + Reason::c_str(reason) + ".")
             : MakeError(ErrorKind::kUnexpectedResponse);
}

void AppendErrorJson(std::string& out, const ApiError& error) {
  JsonWriter json(out);
  json.BeginObject();
  json.Field("code", error.code);
  json.Field("msg", error.message);
  json.EndObject();
}

}  // namespace lockstep
