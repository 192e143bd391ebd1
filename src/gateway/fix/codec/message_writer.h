// Writes a message: first the body, then the header and the trailer around it.
//
//   writer.Begin(MsgType::kHeartbeat).Text(tag::kTestReqId, id);
//   Send(writer.Finish({.sender = us, .target = them, .number = 7, .sending_time_ns = now_ns}));
//
// The dialect chooses the formats. Standard has milliseconds, and decimals without trailing zeros.
// Binance's has microseconds and at least eight decimals. Tags are below 100,000.
// Cost: the buffer grows to the largest message and stays, so use one writer for many messages.
// Threads: one at a time.
#pragma once

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <type_traits>
#include <vector>

#include "base/int128.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {

struct Header {
  std::string_view sender;  // both ids are cut at 64 bytes
  std::string_view target;
  std::uint64_t number = 0;
  std::int64_t sending_time_ns = 0;
  // If not 0, the message is resent: it gets 43=Y, and this time in 122, but not later than 52.
  std::int64_t original_time_ns = 0;
};

// The text "tag=" in one word. A Tag converts to it, at no cost if the tag is a constant.
class TagText {
 public:
  [[gnu::always_inline]] constexpr TagText(Tag number) {
    const std::uint64_t n = number;
    const std::uint64_t zeros = n < 10 ? 4 : n < 100 ? 3 : n < 1000 ? 2 : n < 10000 ? 1 : 0;
    const std::uint64_t digits = n / 10000 % 10 | (n / 1000 % 10) << 8 | (n / 100 % 10) << 16 |
                                 (n / 10 % 10) << 24 | (n % 10) << 32;
    word_ = (digits | kZerosAndEquals) >> (8 * zeros) | (6 - zeros) << 56;
  }
  // Stores eight bytes, and returns the position after the "=".
  char* WriteTo(char* out) const {
    __builtin_memcpy(out, &word_, sizeof word_);
    return out + (word_ >> 56);
  }

 private:
  static constexpr std::uint64_t kZerosAndEquals = 0x3d'30'30'30'30'30;  // "00000="

  std::uint64_t word_;  // the highest byte is the length
};

class MessageWriter {
 public:
  explicit MessageWriter(Dialect dialect);

  // Drops the previous message.
  MessageWriter& Begin(MsgType type) {
    type_ = type;
    end_ = kHeaderRoom;
    return *this;
  }

  // An empty value writes no field. A SOH becomes "?", so that no value can inject a field.
  MessageWriter& Text(TagText field, std::string_view value);
  // As Text, for a value in several parts.
  MessageWriter& Joined(TagText field, std::initializer_list<std::string_view> parts);
  // The character 0 writes no field.
  MessageWriter& Char(TagText field, char value);
  MessageWriter& Flag(TagText field, bool value) { return Char(field, value ? 'Y' : 'N'); }
  template <std::integral Integer>
  MessageWriter& Int(TagText field, Integer value) {
    if constexpr (std::is_signed_v<Integer>) {
      return Signed(field, value);
    } else {
      return Unsigned(field, value);
    }
  }
  // Writes "<prefix><first>-<second>".
  MessageWriter& IdPair(TagText field, std::uint64_t first, std::uint64_t second,
                        std::string_view prefix = {});
  // Writes `units` of 10^-scale exactly. The scale is from 0 to 18.
  MessageWriter& Decimal(TagText field, Int128 units, int scale);
  MessageWriter& Time(TagText field, std::int64_t time_ns);
  MessageWriter& DateOnly(TagText field, std::int64_t time_ns);
  MessageWriter& TimeOnly(TagText field, std::int64_t time_ns);
  // Appends whole fields unchecked: the body() of another writer, or a stored copy of a body.
  MessageWriter& Raw(std::string_view fields);

  // Returns the whole message, valid until the writer's next change. The body stays, so that
  // another call can address it to another session.
  [[nodiscard]] std::string_view Finish(const Header& header);

  [[nodiscard]] Dialect dialect() const { return dialect_; }
  [[nodiscard]] MsgType type() const { return type_; }
  [[nodiscard]] std::string_view body() const {
    return {buffer_.data() + kHeaderRoom, end_ - kHeaderRoom};
  }

 private:
  static constexpr std::size_t kHeaderRoom = 320;

  MessageWriter& Signed(TagText field, std::int64_t value);
  MessageWriter& Unsigned(TagText field, std::uint64_t value);
  // Returns the end of the body, with room for a tag, any number and `text_bytes` more.
  char* Room(std::size_t text_bytes = 0);
  [[gnu::cold, gnu::noinline]] void Grow(std::size_t bytes);
  MessageWriter& EndField(char* out);
  char* PutTime(char* out, std::int64_t time_ns);

  Dialect dialect_;
  MsgType type_ = MsgType::kNone;
  std::vector<char> buffer_;
  std::size_t end_ = kHeaderRoom;
  std::uint64_t minute_ = 0;  // since 1970, of the last timestamp
  std::array<char, kSecondChars> minute_text_{};
};

}  // namespace lockstep::fix
