#include "gateway/fix/durable/session_note.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>

#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace {

// The id follows, and the text fills the rest of the note.
struct [[gnu::packed]] NoteHead {
  NoteType type;
  std::uint8_t code;
  std::uint64_t number;
  std::uint64_t value;
  std::uint8_t id_length;
};
static_assert(sizeof(NoteHead) == 19);

void WriteRejectNote(const SessionNote& note, MessageWriter& writer) {
  writer.Begin(MsgType::kReject).Int(tag::kRefSeqNum, note.number);
  if (note.value != 0 || note.code == static_cast<int>(SessionRejectReason::kInvalidTagNumber)) {
    writer.Int(tag::kRefTagId, static_cast<std::int32_t>(note.value));
  }
  writer.Text(tag::kRefMsgType, note.id).Int(tag::kSessionRejectReason, note.code);
  writer.Text(tag::kText, TextOf(static_cast<SessionRejectReason>(note.code)));
}

}  // namespace

std::span<const std::byte> EncodeSessionNote(const SessionNote& note,
                                             std::span<std::byte, kMaxNoteBytes> out) {
  if (note.type == NoteType::kNone) {
    return out.first(0);
  }
  const std::string_view id = note.id.substr(0, kMaxNoteIdBytes);
  const std::string_view text = note.text.substr(0, out.size() - sizeof(NoteHead) - id.size());
  const NoteHead head = {note.type, note.code, note.number, note.value,
                         static_cast<std::uint8_t>(id.size())};
  std::memcpy(out.data(), &head, sizeof(head));
  std::byte* end = out.data() + sizeof(head);
  end = std::ranges::copy(std::as_bytes(std::span(id)), end).out;
  end = std::ranges::copy(std::as_bytes(std::span(text)), end).out;
  return {out.data(), end};
}

SessionNote DecodeSessionNote(std::span<const std::byte> bytes) {
  NoteHead head{};
  if (bytes.size() < sizeof(head)) {
    return {};
  }
  std::memcpy(&head, bytes.data(), sizeof(head));
  const std::string_view strings(reinterpret_cast<const char*>(bytes.data()) + sizeof(head),
                                 bytes.size() - sizeof(head));
  if (head.type > NoteType::kStartResend || head.id_length > strings.size()) {
    return {};
  }
  return {.type = head.type,
          .code = head.code,
          .number = head.number,
          .value = head.value,
          .id = strings.substr(0, head.id_length),
          .text = strings.substr(head.id_length)};
}

bool WriteSessionNote(const SessionNote& note, MessageWriter& writer) {
  switch (note.type) {
    case NoteType::kLogon:
      writer.Begin(MsgType::kLogon).Int(tag::kEncryptMethod, 0).Int(tag::kHeartBtInt, note.value);
      if (note.code != 0) {
        writer.Flag(tag::kResetSeqNumFlag, true);
      }
      return true;
    case NoteType::kLogout:
      writer.Begin(MsgType::kLogout).Text(tag::kText, note.text);
      return true;
    case NoteType::kHeartbeat:
      writer.Begin(MsgType::kHeartbeat).Text(tag::kTestReqId, note.id);
      return true;
    case NoteType::kTestRequest:
      writer.Begin(MsgType::kTestRequest).Text(tag::kTestReqId, note.id);
      return true;
    case NoteType::kResendRequest:
      writer.Begin(MsgType::kResendRequest);
      writer.Int(tag::kBeginSeqNo, note.number).Int(tag::kEndSeqNo, 0);
      return true;
    case NoteType::kReject:
      WriteRejectNote(note, writer);
      return true;
    case NoteType::kBusinessReject:
      writer.Begin(MsgType::kBusinessMessageReject).Int(tag::kRefSeqNum, note.number);
      writer.Text(tag::kRefMsgType, note.id).Int(tag::kBusinessRejectReason, note.code);
      writer.Text(tag::kText, note.text);
      return true;
    case NoteType::kNone:
    case NoteType::kStartResend:
      break;
  }
  return false;
}

}  // namespace lockstep::fix
