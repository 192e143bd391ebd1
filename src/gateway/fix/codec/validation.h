// Checks a message against its dialect's dictionary in schema/fix: known and required tags,
// repeats, the order of header, body and trailer, formats, values and group counts. The session
// checks BeginString, the CompIDs, MsgSeqNum, SendingTime and whether it serves the type.
//
// Threads: any. Nothing allocates.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {

// The values of tag 373.
enum class SessionRejectReason : std::uint8_t {
  kInvalidTagNumber = 0,
  kRequiredTagMissing = 1,
  kTagNotDefinedForMessage = 2,
  kUndefinedTag = 3,
  kTagWithoutValue = 4,
  kValueIncorrect = 5,
  kIncorrectDataFormat = 6,
  kSignatureProblem = 8,
  kCompIdProblem = 9,
  kSendingTimeAccuracy = 10,
  kInvalidMsgType = 11,
  kTagRepeated = 13,
  kTagOutOfOrder = 14,
  kGroupFieldsOutOfOrder = 15,
  kIncorrectGroupCount = 16,
  kOther = 99,
};

struct Violation {
  SessionRejectReason reason = SessionRejectReason::kOther;
  Tag tag = 0;  // for 371; 0 if no tag is at fault

  bool operator==(const Violation&) const = default;
};

// Returns the first violation in a parsed message. In the standard dialect, a type of FIX 4.4 that
// our dictionary lacks passes if its header is valid: the session answers with a business reject.
[[nodiscard]] std::optional<Violation> Validate(const Message& message, Dialect dialect);

// The standard's words, for tag 58.
[[nodiscard]] std::string_view TextOf(SessionRejectReason reason);

// The value to send in 373. Binance's dictionary lacks 4, 9 and 11, which become 5.
[[nodiscard]] int CodeOf(SessionRejectReason reason, Dialect dialect);

}  // namespace lockstep::fix
