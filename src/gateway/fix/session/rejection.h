// A session-level Reject (3) in either dialect.
#pragma once

#include <string_view>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"

namespace lockstep::fix {

// Binance's error codes (25016) for session and market data messages.
namespace binance_code {
inline constexpr int kNotServedHere = -1008;
inline constexpr int kUnsupportedOperation = -1020;
inline constexpr int kInvalidTimestamp = -1021;
inline constexpr int kCompIdInUse = -1033;
inline constexpr int kIllegalCharacters = -1100;
inline constexpr int kMissingField = -1102;
inline constexpr int kUnknownField = -1103;
inline constexpr int kEmptyField = -1105;
inline constexpr int kBadSymbol = -1121;
inline constexpr int kBadCombination = -1128;
inline constexpr int kInvalidValue = -1130;
inline constexpr int kInvalidTagNumber = -1169;
inline constexpr int kTagNotInMessage = -1170;
inline constexpr int kTagRepeated = -1171;
inline constexpr int kTagOutOfOrder = -1172;
inline constexpr int kGroupOutOfOrder = -1173;
inline constexpr int kAlreadyLoggedOn = -1176;
inline constexpr int kGarbled = -1177;
inline constexpr int kBadCompId = -1178;
inline constexpr int kNotInDropCopy = -1183;
inline constexpr int kNotInOrderEntry = -1186;
inline constexpr int kNotInMarketData = -1187;
inline constexpr int kBadGroupCount = -1188;
inline constexpr int kDuplicateEntries = -1189;
inline constexpr int kInvalidRequestId = -1190;
inline constexpr int kTooManySubscriptions = -1191;
}  // namespace binance_code

struct Rejection {
  SessionRejectReason reason = SessionRejectReason::kOther;
  Tag tag = 0;                 // 0: no tag is at fault
  int code = 0;                // Binance's dialect only; 0: the usual code for the reason
  std::string_view text = {};  // empty: the standard's words for the reason
};

// Begins a Reject of the `rejected` message, and writes its body.
void WriteRejection(MessageWriter& writer, const Fields& rejected, const Rejection& rejection);

}  // namespace lockstep::fix
