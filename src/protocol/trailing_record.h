// An optional record that follows a message's strings as one more data field. Older programs do not
// read that far. A message without the record omits its length byte too. Fields are only ever
// appended to a record, and fields missing from a shorter form read as zero.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <span>

#include "protocol/entry.h"

namespace lockstep {

// Returns the record that follows `data_fields` other data fields. Requires a well-formed message.
template <class Record>
Record TrailingRecord(std::span<const std::byte> message, int data_fields) {
  Record record{};
  std::size_t at = kMessageHeaderBytes + ReadMessageHeader(message).block_length;
  for (int i = 0; i < data_fields; ++i) {
    at += 1 + std::to_integer<std::size_t>(message[at]);
  }
  if (at < message.size()) {
    const std::size_t length = std::min(
        {std::to_integer<std::size_t>(message[at]), message.size() - at - 1, sizeof(record)});
    std::memcpy(&record, message.data() + at + 1, length);
  }
  return record;
}

}  // namespace lockstep
