// The errors of the Binance API: HTTP status, code and text, exactly as Binance clients expect
// them. The table is in api_error.cc, and docs/trade/api.md lists it for clients.
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

// MakeError replaces each "{}" in an error's text with its next argument.
enum class ErrorKind : std::uint8_t {
  kUnknown,                    // -1000
  kDisconnected,               // -1001
  kUnauthorized,               // -1002
  kRejectedToken,              // -1002
  kTooMuchWeight,              // -1003 {limit}
  kBanned,                     // -1003 {until, in ms}
  kUnexpectedResponse,         // -1006
  kTimeout,                    // -1007
  kBusy,                       // -1008
  kNotLeader,                  // -1008 {leader's address}
  kNoLeader,                   // -1001
  kOtherCluster,               // -1008 {symbol} {its owner's address}
  kSeveralClusters,            // -1128 {symbol} {symbol}
  kKeyOnHold,                  // -1001
  kOwnerUnknown,               // -1001
  kClusterUnreachable,         // -1001 {cluster}
  kFilterFailure,              // -1013 {filter}
  kInvalidPrice,               // -1013
  kInvalidQuantity,            // -1013
  kUnsupportedOrder,           // -1014
  kTooManyOrders,              // -1015 {limit} {interval}
  kShuttingDown,               // -1016
  kUnsupportedOperation,       // -1020
  kOutsideRecvWindow,          // -1021
  kTimestampAhead,             // -1021 {milliseconds}
  kInvalidSignature,           // -1022
  kIllegalEncoding,            // -1100
  kIllegalCharacters,          // -1100 {name} {range}
  kDuplicateParameter,         // -1101
  kTooManyParameters,          // -1101
  kMandatoryParameter,         // -1102 {name}
  kOneOfParameters,            // -1102 {name} {name}
  kUnreadParameters,           // -1104 {read} {sent}
  kEmptyParameter,             // -1105 {name}
  kNotRequired,                // -1106 {name}
  kTooPrecise,                 // -1111 {name}
  kTimeInForceNotRequired,     // -1114
  kInvalidTimeInForce,         // -1115
  kInvalidOrderType,           // -1116
  kInvalidSide,                // -1117
  kInvalidInterval,            // -1120
  kInvalidSymbol,              // -1121
  kInvalidSymbolStatus,        // -1122
  kLookupTooBig,               // -1127 {hours}
  kBadCombination,             // -1128
  kInvalidParameter,           // -1130 {name}
  kRecvWindowTooLarge,         // -1131
  kInvalidJson,                // -1135
  kInvalidJsonParameter,       // -1135 {name}
  kInvalidTickerType,          // -1139
  kInvalidCancelRestrictions,  // -1145
  kDuplicateSymbols,           // -1151
  kNotInOco,                   // -1158
  kLimitMustBeBelow,           // -1165
  kLimitMustBeAbove,           // -1166
  kOcoWithoutStop,             // -1168
  kInvalidTimeUnit,            // -1194
  kStopMustBeAbove,            // -1196
  kStopMustBeBelow,            // -1197
  kProfitMustBeBelow,          // -1198
  kProfitMustBeAbove,          // -1199
  kInvalidPegPriceType,        // -1210
  kInvalidPegOffsetType,       // -1211
  kSymbolStatusMismatch,       // -1220
  kNewOrderRejected,           // -2010 {reason}
  kCancelRejected,             // -2011 {reason}
  kNoSuchOrder,                // -2013
  kBadApiKeyFormat,            // -2014
  kRejectedApiKey,             // -2015
  kCancelReplacePartly,        // -2021
  kCancelReplaceFailed,        // -2022
  kSubscriptionActive,         // -2035
  kSubscriptionInactive,       // -2036
  kAmendRejected,              // -2038 {reason}
  kClientOrderIdMismatch,      // -2039
  kHmacLogon,                  // -4056
  kTransferRejected,           // -5010 {reason}
  kTransferTooLarge,           // -5013
  kNotFound,                   // 404: no such endpoint
  kMethodNotAllowed,           // 405: the path exists, but not with this method
};
inline constexpr int kErrorKinds = static_cast<int>(ErrorKind::kMethodNotAllowed) + 1;

struct ApiError {
  ErrorKind kind = ErrorKind::kUnknown;
  unsigned status = 400;  // the HTTP status, which the WebSocket API also returns
  int code = 0;
  std::string message;
  std::string allow = {};  // for a 405: the methods that the path supports
};

template <class T>
using ApiResult = std::expected<T, ApiError>;

[[nodiscard]] ApiError MakeError(ErrorKind kind, std::string_view first = {},
                                 std::string_view second = {});

// Returns 405 for a path that supports the methods in `allow`, and 404 if there are none.
[[nodiscard]] ApiError MakeRouteError(std::string allow);

// Like MakeError, but with the code and text of Binance's futures where they differ from spot's.
[[nodiscard]] ApiError MakeFuturesError(ErrorKind kind, std::string_view first = {},
                                        std::string_view second = {});

// Translates an engine reject reason into Binance's error. The code depends on the action.
enum class RejectedAction : std::uint8_t { kPlace, kCancel, kAmend };
[[nodiscard]] ApiError MakeError(sbe::RejectReason::Value reason, RejectedAction action);

// {"code":…,"msg":"…"}
void AppendErrorJson(std::string& out, const ApiError& error);

}  // namespace lockstep
