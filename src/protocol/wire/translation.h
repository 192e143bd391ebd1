// One message in both versions, while it is being translated.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <span>

#include "protocol/entry.h"

namespace lockstep {

// Both versions of a block begin with the same fields, which the constructor copies. It sets the
// other fields to 0. Requires a well-formed message, and room for the result in `buffer`.
template <class From, class To>
struct Translation {
  Translation(std::span<const std::byte> message, std::span<std::byte> buffer,
              std::size_t common_bytes = std::min(From::sbeBlockLength(), To::sbeBlockLength()))
      : from(Decode<From>(message)), to(Encode<To>(buffer.data(), buffer.size())) {
    static_assert(From::sbeTemplateId() == To::sbeTemplateId());
    std::byte* const block = &buffer[kMessageHeaderBytes];
    std::memcpy(block, &message[kMessageHeaderBytes], common_bytes);
    std::memset(block + common_bytes, 0, To::sbeBlockLength() - common_bytes);
  }

  // Copies the next `count` data fields.
  void CopyStrings(int count) {
    for (int i = 0; i < count; ++i) {
      const char* const field = from.buffer() + from.sbePosition();
      const std::size_t bytes = std::size_t{1} + static_cast<unsigned char>(*field);
      std::memcpy(to.buffer() + to.sbePosition(), field, bytes);
      from.sbePosition(from.sbePosition() + bytes);
      to.sbePosition(to.sbePosition() + bytes);
    }
  }

  // The size of the result, with its message header.
  [[nodiscard]] std::size_t size() const { return kMessageHeaderBytes + to.encodedLength(); }

  From from;
  To to;
};

}  // namespace lockstep
