// Checks that untrusted bytes form a well-formed SBE message: a known template, a complete fixed
// block and complete data fields. A codec may read the bytes only after this check. The engine or
// the gateway validates the values later.
//
// Header-only and allocation-free, because the engine and the gateway's parser both use it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/entry.h"

namespace lockstep {

// For one template of this schema version: the length of the fixed block, and the number of
// varString fields after it.
struct MessageShape {
  std::uint16_t template_id;
  std::uint16_t block_length;
  std::uint8_t data_fields;
};

enum class ShapeError : std::uint8_t { kNone, kUnknownTemplate, kMalformed };

// Checks `message` (with its message header) against `shape`. Accepts a longer block (from a newer
// sender) and trailing bytes after the last data field, but not a shorter block.
inline ShapeError CheckShape(std::span<const std::byte> message, const MessageShape& shape) {
  const MessageHeaderView header = ReadMessageHeader(message);
  if (header.block_length < shape.block_length) {
    return ShapeError::kMalformed;
  }
  std::size_t at = kMessageHeaderBytes + std::size_t{header.block_length};
  if (at > message.size()) {
    return ShapeError::kMalformed;
  }
  for (int i = 0; i < shape.data_fields; ++i) {
    if (at >= message.size()) {
      return ShapeError::kMalformed;
    }
    const auto length = std::to_integer<std::size_t>(message[at]);
    at += 1 + length;
    if (length == 255 || at > message.size()) {
      return ShapeError::kMalformed;
    }
  }
  return ShapeError::kNone;
}

template <class Codec>
constexpr MessageShape ShapeOf(std::uint8_t data_fields) {
  return {Codec::sbeTemplateId(), Codec::sbeBlockLength(), data_fields};
}

// Shapes indexed by template id, to avoid a search. Unused entries have template id 0.
template <std::size_t kIds>
struct ShapeTable {
  MessageShape shapes[kIds];
};

// Requires that all ids are below kIds.
template <std::size_t kIds>
constexpr ShapeTable<kIds> ShapesById(std::span<const MessageShape> shapes) {
  ShapeTable<kIds> table{};
  for (const MessageShape& shape : shapes) {
    table.shapes[shape.template_id] = shape;
  }
  return table;
}

template <std::size_t kIds>
ShapeError CheckShape(std::span<const std::byte> message, const ShapeTable<kIds>& table) {
  if (message.size() < kMessageHeaderBytes) {
    return ShapeError::kMalformed;
  }
  const MessageHeaderView header = ReadMessageHeader(message);
  if (header.schema_id != sbe::EntryHeader::sbeSchemaId() || header.template_id >= kIds ||
      table.shapes[header.template_id].template_id == 0) {
    return ShapeError::kUnknownTemplate;
  }
  return CheckShape(message, table.shapes[header.template_id]);
}

inline ShapeError CheckShape(std::span<const std::byte> message,
                             std::span<const MessageShape> shapes) {
  if (message.size() < kMessageHeaderBytes) {
    return ShapeError::kMalformed;
  }
  const MessageHeaderView header = ReadMessageHeader(message);
  if (header.schema_id != sbe::EntryHeader::sbeSchemaId()) {
    return ShapeError::kUnknownTemplate;
  }
  for (const MessageShape& shape : shapes) {
    if (shape.template_id == header.template_id) {
      return CheckShape(message, shape);
    }
  }
  return ShapeError::kUnknownTemplate;
}

}  // namespace lockstep
