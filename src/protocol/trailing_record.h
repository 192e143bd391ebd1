// An optional record that follows a message's strings as one more data field. Older programs do not
// read that far. A message without the record omits its length byte too. Fields are only ever
// appended to a record, and fields missing from a shorter form read as zero.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <span>
#include <string_view>

#include "protocol/entry.h"

namespace lockstep {

// Returns the data field that follows `data_fields` others. Requires a well-formed message.
inline std::string_view TrailingField(std::span<const std::byte> message, int data_fields) {
  std::size_t at = kMessageHeaderBytes + ReadMessageHeader(message).block_length;
  for (int i = 0; i < data_fields; ++i) {
    at += 1 + std::to_integer<std::size_t>(message[at]);
  }
  if (at >= message.size()) {
    return {};
  }
  return {SbeBuffer(message.data()) + at + 1,
          std::min(std::to_integer<std::size_t>(message[at]), message.size() - at - 1)};
}

// Returns that field as a record.
template <class Record>
Record TrailingRecord(std::span<const std::byte> message, int data_fields) {
  Record record{};
  if (const std::string_view field = TrailingField(message, data_fields); !field.empty()) {
    std::memcpy(static_cast<void*>(&record), field.data(), std::min(field.size(), sizeof(record)));
  }
  return record;
}

}  // namespace lockstep
