// The fields that the text form shows for each message, with their keys and their order.
//
// Shape: constant tables, generated from schema/lockstep.xml and schema/text_form.txt.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "protocol/shape.h"

namespace lockstep::text {

enum class FieldKind : std::uint8_t {
  kUint8,
  kUint16,
  kUint32,
  kUint64,
  kInt32,
  kInt64,
  kRequestId,  // two uint64, high then low
  kName16,     // 16 characters, padded with NUL
};

// Returns the lower-case name of an enum's value, or an empty string for an unknown value.
using EnumName = std::string (*)(std::uint64_t value);

struct Field {
  std::string_view key;
  std::size_t offset;  // from the start of the block
  FieldKind kind;
  EnumName enum_name = nullptr;  // null: a plain number
  bool bare = false;             // its values may be written without `key=`
};

struct MessageText {
  std::string_view word;
  MessageShape shape;
  std::uint16_t block_offset_of_filters;  // 0: none
  std::span<const Field> prologue;        // fields of the header composites, written last
  std::span<const Field> fields;
  std::span<const std::string_view> data_keys;  // in the order of the schema
  bool is_extended;  // the data may end with OrderAttributes (protocol/order_attributes.h)
};

// Both return null if the message has no text form.
[[nodiscard]] const MessageText* FindByTemplate(std::uint16_t template_id);
[[nodiscard]] const MessageText* FindByWord(std::string_view word);

// The fields of the composite SymbolFilters, with offsets from the start of the composite.
[[nodiscard]] std::span<const Field> FilterFields();

}  // namespace lockstep::text
