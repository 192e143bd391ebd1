// The two headers that start every private event: EventHeader, then ReplyHeader, which identifies
// the command that caused the event.
//
// `message` is a private event without its frame header, and must outlive the returned header.
#pragma once

#include <cstddef>
#include <span>

#include "base/strong_id.h"
#include "lockstep_sbe/EventHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/ReplyHeader.h"
#include "protocol/entry.h"

namespace lockstep {

static_assert(sbe::ExecutionReport::replyEncodingOffset() == sbe::EventHeader::encodedLength());
static_assert(sbe::QueryEnd::replyEncodingOffset() == sbe::EventHeader::encodedLength());

[[nodiscard]] inline sbe::EventHeader EventHeaderOf(std::span<const std::byte> message) {
  return {SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
          sbe::EventHeader::sbeSchemaVersion()};
}

[[nodiscard]] inline sbe::ReplyHeader ReplyHeaderOf(std::span<const std::byte> message) {
  return {SbeBuffer(message.data()), kMessageHeaderBytes + sbe::EventHeader::encodedLength(),
          message.size(), sbe::ReplyHeader::sbeSchemaVersion()};
}

[[nodiscard]] inline RequestId RequestIdOfEvent(std::span<const std::byte> message) {
  const sbe::ReplyHeader reply = ReplyHeaderOf(message);
  return {.high = reply.requestIdHigh(), .low = reply.requestIdLow()};
}

}  // namespace lockstep
