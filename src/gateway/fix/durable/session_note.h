// The session layer's notes: all that is needed to write one of its messages, now or in a resend.
//
// Shape: a stored format, in the log and in history (docs/reference/formats/fix-notes.md).
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "gateway/fix/codec/message_writer.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

inline constexpr std::size_t kMaxNoteIdBytes = 128;

// The values from 64 on belong to order requests (RequestType).
enum class NoteType : std::uint8_t {
  kNone = 0,
  kLogon = 1,           // code: 1 for ResetSeqNumFlag; number: the client's 789; value: HeartBtInt
  kLogout = 2,          // text
  kHeartbeat = 3,       // id: TestReqID
  kTestRequest = 4,     // id: TestReqID
  kResendRequest = 5,   // number: BeginSeqNo
  kReject = 6,          // code: the reason; number: RefSeqNum; value: RefTagID; id: RefMsgType
  kBusinessReject = 7,  // code: the reason; number: RefSeqNum; id: RefMsgType; text
  // Not a message: a BARRIER that starts a resend. number: BeginSeqNo; value: EndSeqNo.
  kStartResend = 8,
};

// Values of BusinessRejectReason (380).
inline constexpr std::uint8_t kTypeNotServed = 3;
inline constexpr std::uint8_t kApplicationUnavailable = 4;

struct SessionNote {
  NoteType type = NoteType::kNone;
  std::uint8_t code = 0;
  std::uint64_t number = 0;
  std::uint64_t value = 0;
  std::string_view id{};
  std::string_view text{};
};

// Cuts an id or a text that is too long. kNone has no bytes.
[[nodiscard]] std::span<const std::byte> EncodeSessionNote(const SessionNote& note,
                                                           std::span<std::byte, kMaxNoteBytes> out);

// The strings point into `bytes`. A damaged note, or one of an unknown type, has the type kNone.
[[nodiscard]] SessionNote DecodeSessionNote(std::span<const std::byte> bytes);

// Calls Begin and writes the body. Returns false if the note is not a message.
[[nodiscard]] bool WriteSessionNote(const SessionNote& note, MessageWriter& writer);

// Whether a resend replaces the message with a gap fill. A Reject is resent, because it may be the
// only response to an order.
[[nodiscard]] constexpr bool IsGapFilled(NoteType type) {
  return type >= NoteType::kLogon && type <= NoteType::kResendRequest;
}

}  // namespace lockstep::fix
