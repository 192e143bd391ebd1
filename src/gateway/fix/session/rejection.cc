#include "gateway/fix/session/rejection.h"

#include <cstdint>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"

namespace lockstep::fix {
namespace {

int UsualBinanceCode(SessionRejectReason reason) {
  using enum SessionRejectReason;
  switch (reason) {
    case kInvalidTagNumber:
      return binance_code::kInvalidTagNumber;
    case kRequiredTagMissing:
      return binance_code::kMissingField;
    case kTagNotDefinedForMessage:
      return binance_code::kTagNotInMessage;
    case kUndefinedTag:
      return binance_code::kUnknownField;
    case kTagWithoutValue:
      return binance_code::kEmptyField;
    case kIncorrectDataFormat:
      return binance_code::kIllegalCharacters;
    case kCompIdProblem:
      return binance_code::kBadCompId;
    case kSendingTimeAccuracy:
      return binance_code::kInvalidTimestamp;
    case kInvalidMsgType:
      return binance_code::kUnsupportedOperation;
    case kTagRepeated:
      return binance_code::kTagRepeated;
    case kTagOutOfOrder:
      return binance_code::kTagOutOfOrder;
    case kGroupFieldsOutOfOrder:
      return binance_code::kGroupOutOfOrder;
    case kIncorrectGroupCount:
      return binance_code::kBadGroupCount;
    default:
      return binance_code::kInvalidValue;
  }
}

}  // namespace

void WriteRejection(MessageWriter& writer, const Fields& rejected, const Rejection& rejection) {
  writer.Begin(MsgType::kReject);
  if (const auto number = rejected.Int(tag::kMsgSeqNum)) {
    writer.Int(tag::kRefSeqNum, *number);
  }
  if (rejection.tag != 0 || rejection.reason == SessionRejectReason::kInvalidTagNumber) {
    writer.Int(tag::kRefTagId, static_cast<std::int32_t>(rejection.tag));
  }
  writer.Text(tag::kRefMsgType, rejected.Text(tag::kMsgType))
      .Int(tag::kSessionRejectReason, CodeOf(rejection.reason, writer.dialect()));
  if (writer.dialect() == Dialect::kBinance) {
    writer.Int(tag::kErrorCode,
               rejection.code != 0 ? rejection.code : UsualBinanceCode(rejection.reason));
  }
  writer.Text(tag::kText, rejection.text.empty() ? TextOf(rejection.reason) : rejection.text);
}

}  // namespace lockstep::fix
