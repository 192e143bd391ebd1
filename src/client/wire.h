// Decodes messages from an exchange, and checks each message's size before a codec reads it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "base/strong_id.h"
#include "lockstep_sbe/EventHeader.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/ReplyHeader.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/entry.h"
#include "protocol/last_values.h"
#include "protocol/shape.h"

namespace lockstep {

// Returns 0 if the message is shorter than a header.
inline std::uint16_t TemplateIdOf(std::span<const std::byte> message) {
  return message.size() < kMessageHeaderBytes ? std::uint16_t{0}
                                              : ReadMessageHeader(message).template_id;
}

// Returns a codec over `message` if its fixed block and first `kDataFields` data fields are
// complete. Returns nullopt if the message has another template or is too short.
template <class Codec, std::uint8_t kDataFields = 0>
std::optional<Codec> As(std::span<const std::byte> message) {
  if (TemplateIdOf(message) != Codec::sbeTemplateId() ||
      CheckShape(message, ShapeOf<Codec>(kDataFields)) != ShapeError::kNone) {
    return std::nullopt;
  }
  return Decode<Codec>(message);
}

// The request that an event responds to or results from, and the session that sent that request.
struct ReplySource {
  RequestId request;
  std::uint64_t session = 0;
};

// Requires a template that starts with EventHeader and ReplyHeader. Returns nullopt if the message
// is too short.
inline std::optional<ReplySource> SourceOfReply(std::span<const std::byte> message) {
  constexpr std::size_t kReplyAt = kMessageHeaderBytes + sbe::EventHeader::encodedLength();
  if (message.size() < kReplyAt + sbe::ReplyHeader::encodedLength()) {
    return std::nullopt;
  }
  const sbe::ReplyHeader reply(SbeBuffer(message.data()), kReplyAt, message.size(),
                               sbe::ReplyHeader::sbeSchemaVersion());
  return ReplySource{.request = {reply.requestIdHigh(), reply.requestIdLow()},
                     .session = reply.originSession()};
}

// Returns the name from the schema, or the number if the value comes from a newer server.
inline std::string NameOfError(std::uint16_t raw) {
  return raw <= sbe::SessionError::OUTCOME_UNKNOWN
             ? sbe::SessionError::c_str(static_cast<sbe::SessionError::Value>(raw))
             : "SessionError " + std::to_string(raw);
}
inline std::string NameOfReason(std::uint16_t raw) {
  return raw <= kLastRejectReason
             ? sbe::RejectReason::c_str(static_cast<sbe::RejectReason::Value>(raw))
             : "RejectReason " + std::to_string(raw);
}

}  // namespace lockstep
