#include "gateway/fix/durable/message_checks.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"

namespace lockstep::fix {
namespace {

// Returns the field of a session message whose value is out of range, or 0.
Tag FieldOutOfRange(const Message& message) {
  if (message.type() == MsgType::kTestRequest) {
    return message.Text(tag::kTestReqId).size() > kMaxNoteIdBytes ? tag::kTestReqId : 0;
  }
  if (message.type() != MsgType::kResendRequest) {
    return 0;
  }
  const std::int64_t first = message.Int(tag::kBeginSeqNo).value_or(0);
  const std::int64_t last = message.Int(tag::kEndSeqNo).value_or(-1);
  if (first < 1) {
    return tag::kBeginSeqNo;
  }
  return last != 0 && last < first ? tag::kEndSeqNo : 0;
}

}  // namespace

std::optional<Violation> FindFatalViolation(const Message& message, const Logon& logon,
                                            const Services& services) {
  const auto differs = [&](Tag field, std::string_view expected) {
    const std::string_view value = message.Text(field);
    return !value.empty() && value != expected;
  };
  if (differs(tag::kSenderCompId, logon.client_comp_id)) {
    return Violation{SessionRejectReason::kCompIdProblem, tag::kSenderCompId};
  }
  if (differs(tag::kTargetCompId, logon.server_comp_id)) {
    return Violation{SessionRejectReason::kCompIdProblem, tag::kTargetCompId};
  }
  const std::optional<std::int64_t> sent_ns = message.TimeNs(tag::kSendingTime);
  if (sent_ns && !services.IsCurrent(*sent_ns, kSendingTimeToleranceNs, kSendingTimeToleranceNs)) {
    return Violation{SessionRejectReason::kSendingTimeAccuracy, tag::kSendingTime};
  }
  if (sent_ns && message.Flag(tag::kPossDupFlag) &&
      message.TimeNs(tag::kOrigSendingTime).value_or(0) > *sent_ns) {
    return Violation{SessionRejectReason::kSendingTimeAccuracy, tag::kOrigSendingTime};
  }
  return std::nullopt;
}

std::optional<Violation> FindViolation(const Message& message) {
  if (const std::optional<Violation> violation = Validate(message, Dialect::kStandard)) {
    return violation;
  }
  if (message.Flag(tag::kPossDupFlag) && !message.Has(tag::kOrigSendingTime) &&
      message.type() != MsgType::kSequenceReset) {
    return Violation{SessionRejectReason::kRequiredTagMissing, tag::kOrigSendingTime};
  }
  if (const Tag field = FieldOutOfRange(message); field != 0) {
    return Violation{SessionRejectReason::kValueIncorrect, field};
  }
  return std::nullopt;
}

bool IsStale(const Message& message, std::int64_t waited_ns) {
  std::int64_t delay_ns = waited_ns;
  if (message.Has(tag::kOrigSendingTime)) {
    delay_ns += message.TimeNs(tag::kSendingTime).value_or(0) -
                message.TimeNs(tag::kOrigSendingTime).value_or(0);
  }
  return delay_ns > kMaxOrderDelayNs;
}

std::uint64_t SequenceField(const Message& message, Tag field) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(message.Int(field).value_or(0), 0));
}

}  // namespace lockstep::fix
