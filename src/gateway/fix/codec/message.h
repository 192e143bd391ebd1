// A view of one message as a list of fields.
//
// Lifetime: a Message, and all that it returns, points into the parsed bytes. To keep a message,
// copy bytes() and parse the copy later.
// Cost: no allocation. A Message has 8 KiB, so use one for many messages. A lookup in a Message
// takes constant time; a lookup in a group entry scans the entry.
// Threads: one at a time.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string_view>

#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/decimal.h"

namespace lockstep::fix {

struct Field {
  Tag tag;
  std::uint16_t offset;  // of the value in the message
  std::uint16_t size;
};

// The tag of the field that precedes a data field and has its length.
[[nodiscard]] constexpr Tag LengthTagOf(Tag data_tag) {
  return data_tag == tag::kSignature ? tag::kSignatureLength : data_tag - 1;
}

class GroupEntries;

// The fields of a message or of one group entry. A lookup finds the first field with the tag.
class Fields {
 public:
  [[nodiscard]] bool Has(Tag wanted) const { return Find(wanted) != nullptr; }
  // Empty if the field is missing.
  [[nodiscard, gnu::always_inline]] std::string_view Text(Tag wanted) const {
    const Field* field = Find(wanted);
    return field != nullptr ? ValueOf(*field) : std::string_view();
  }
  // 0 if the field is missing or is not one character.
  [[nodiscard, gnu::always_inline]] char Char(Tag wanted) const {
    const std::string_view text = Text(wanted);
    return text.size() == 1 ? text[0] : '\0';
  }
  [[nodiscard]] bool Flag(Tag wanted) const { return Char(wanted) == 'Y'; }
  // Int and TimeNs return nothing if the field is missing or malformed.
  [[nodiscard]] std::optional<std::int64_t> Int(Tag wanted) const { return ParseInt(Text(wanted)); }
  [[nodiscard]] std::optional<std::int64_t> TimeNs(Tag wanted) const {
    return ParseTimestamp(Text(wanted));
  }
  // Never rounds. A missing field is kMalformed.
  [[nodiscard]] DecimalError Decimal(Tag wanted, int scale, std::int64_t& units) const {
    return ParseDecimal(Text(wanted), scale, units);
  }
  // for (const Fields entry : message.Group(tag::kNoOrders)). An entry may hold further groups.
  // The last entry extends to the end of these fields; after Validate, no tag of the group follows.
  [[nodiscard]] GroupEntries Group(Tag count_tag) const;

  [[nodiscard]] std::span<const Field> fields() const { return fields_; }
  [[nodiscard]] std::string_view ValueOf(const Field& field) const {
    return {text_ + field.offset, field.size};
  }

 private:
  friend class GroupEntries;
  friend class Message;
  static constexpr std::size_t kBuckets = 256;

  [[nodiscard, gnu::always_inline]] const Field* Find(Tag wanted) const {
    const std::size_t start = starts_ != nullptr ? starts_[wanted % kBuckets] : 0;
    for (std::size_t i = start; i < fields_.size(); ++i) {
      if (fields_[i].tag == wanted) {
        return &fields_[i];
      }
    }
    return nullptr;
  }

  const char* text_ = nullptr;
  std::span<const Field> fields_;
  const std::uint8_t* starts_ = nullptr;  // for each bucket of tags, where a search may start
};

// The entries of a repeating group: a range that is its own iterator.
class GroupEntries {
 public:
  [[nodiscard]] std::size_t size() const { return left_; }
  [[nodiscard]] bool empty() const { return left_ == 0; }
  [[nodiscard]] GroupEntries begin() const { return *this; }
  [[nodiscard]] std::default_sentinel_t end() const { return {}; }
  bool operator==(std::default_sentinel_t /*end*/) const { return empty(); }
  Fields operator*() const;
  GroupEntries& operator++();

 private:
  friend class Fields;

  Fields rest_;
  std::size_t left_ = 0;
};

class Message : public Fields {
 public:
  static constexpr std::size_t kMaxFields = 1024;

  Message() = default;
  Message(const Message&) = delete;
  Message& operator=(const Message&) = delete;

  // Splits a message that FrameMessage has found. Returns false, and holds no fields, if it is
  // garbled: a tag is no number, the fields do not start with 8, 9 and 35, or they are too many.
  [[nodiscard]] bool Parse(std::string_view bytes);

  [[nodiscard]] MsgType type() const { return type_; }  // as text: Text(tag::kMsgType)
  [[nodiscard]] std::string_view bytes() const { return bytes_; }

 private:
  std::string_view bytes_;
  MsgType type_ = MsgType::kNone;
  std::array<std::uint8_t, kBuckets> bucket_starts_;
  std::array<Field, kMaxFields> storage_;
};

}  // namespace lockstep::fix
