// The values of FIX 4.4's order fields that the standard dialect reads or writes.
#pragma once

#include <string_view>

namespace lockstep::fix::standard {

// What FIX puts into a required field that has no value.
inline constexpr std::string_view kNoId = "NONE";
inline constexpr std::string_view kNoSymbol = "[N/A]";

namespace side {
inline constexpr char kBuy = '1';
inline constexpr char kSell = '2';
inline constexpr char kUndisclosed = '7';
}  // namespace side

namespace ord_type {
inline constexpr char kMarket = '1';
inline constexpr char kLimit = '2';
inline constexpr char kStop = '3';
inline constexpr char kStopLimit = '4';
inline constexpr char kIfTouched = 'J';  // take profit, with or without a limit price
}  // namespace ord_type

namespace tif {
inline constexpr char kGoodTillCancel = '1';
inline constexpr char kImmediateOrCancel = '3';
inline constexpr char kFillOrKill = '4';
inline constexpr char kGoodTillDate = '6';
}  // namespace tif

// ExecType (150) and OrdStatus (39) share their values.
namespace state {
inline constexpr char kNew = '0';
inline constexpr char kPartiallyFilled = '1';
inline constexpr char kFilled = '2';
inline constexpr char kCanceled = '4';
inline constexpr char kReplaced = '5';
inline constexpr char kRejected = '8';
inline constexpr char kPendingNew = 'A';
inline constexpr char kExpired = 'C';
inline constexpr char kRestated = 'D';
inline constexpr char kTrade = 'F';
inline constexpr char kOrderStatus = 'I';
}  // namespace state

// MassCancelRequestType (530), MassCancelResponse (531) and MassStatusReqType (585).
namespace scope {
inline constexpr char kRejected = '0';
inline constexpr char kOneSymbol = '1';
inline constexpr char kAllSymbols = '7';
}  // namespace scope

inline constexpr char kPostOnly = '6';       // ExecInst (18)
inline constexpr char kOpenPosition = 'O';   // PositionEffect (77)
inline constexpr char kClosePosition = 'C';  // reduce-only
// Values of ExecInst (18) that hold for every order: not held, held, do not increase, do not reduce.
inline constexpr std::string_view kNeutralInstructions = "1 5 E F";

}  // namespace lockstep::fix::standard
