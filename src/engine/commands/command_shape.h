// Checks a command's shape, with a fast path for the usual one, and reads its CommandHeader.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <span>
#include <string_view>

#include "engine/state/current_command.h"
#include "lockstep_sbe/CommandHeader.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/shape.h"

namespace lockstep {

static_assert(sizeof(CommandHeaderView) == sbe::CommandHeader::encodedLength() &&
              offsetof(CommandHeaderView, flags) == sbe::CommandHeader::flagsEncodingOffset() &&
              offsetof(CommandHeaderView, origin_session) ==
                  sbe::CommandHeader::originSessionEncodingOffset() &&
              offsetof(CommandHeaderView, request_id_high) ==
                  sbe::CommandHeader::requestIdHighEncodingOffset() &&
              offsetof(CommandHeaderView, request_id_low) ==
                  sbe::CommandHeader::requestIdLowEncodingOffset() &&
              offsetof(CommandHeaderView, account) == sbe::CommandHeader::accountEncodingOffset() &&
              offsetof(CommandHeaderView, received_ns) ==
                  sbe::CommandHeader::gatewayReceivedNsEncodingOffset());

inline constexpr std::size_t kSmallestCommandBytes =
    kMessageHeaderBytes + sizeof(CommandHeaderView);

// Requires command.size() >= kSmallestCommandBytes.
inline void ReadCommandHeader(std::span<const std::byte> command, CommandHeaderView& header) {
  std::memcpy(&header, command.data() + kMessageHeaderBytes, sizeof(header));
}
// Reads the member of the CommandHeaderView at this offset.
template <class T>
T ReadFromHeader(std::span<const std::byte> command, std::size_t offset) {
  T member{};
  std::memcpy(&member, command.data() + kMessageHeaderBytes + offset, sizeof(member));
  return member;
}

// The offset of the first text's length in a command with this schema version's block.
template <class Codec>
inline constexpr std::size_t kFirstTextAt = kMessageHeaderBytes + Codec::sbeBlockLength();

// Whether a command has this template, this schema version's block, and a complete first text.
template <class Codec>
bool HasUsualShapeOf(std::span<const std::byte> command) {
  static constexpr MessageHeaderView kHeader{Codec::sbeBlockLength(), Codec::sbeTemplateId(),
                                             sbe::CommandHeader::sbeSchemaId(),
                                             sbe::CommandHeader::sbeSchemaVersion()};
  if (command.size() <= kFirstTextAt<Codec> ||
      std::memcmp(command.data(), &kHeader, sizeof(kHeader)) != 0) {
    return false;
  }
  const auto length = std::to_integer<std::size_t>(command[kFirstTextAt<Codec>]);
  return length != UINT8_MAX && kFirstTextAt<Codec> + length < command.size();
}

// Requires HasUsualShapeOf.
template <class Codec>
std::string_view FirstTextOf(std::span<const std::byte> command) {
  return {SbeBuffer(command.data()) + kFirstTextAt<Codec> + 1,
          std::to_integer<std::size_t>(command[kFirstTextAt<Codec>])};
}

// Whether a command has this schema version's block and only empty text fields, as most commands
// do. Any other command needs CheckUnusualShape.
inline bool HasUsualShape(std::span<const std::byte> command) {
  struct Usual {
    MessageHeaderView header;
    std::uint16_t size;
    std::uint16_t texts;  // mask for the lengths of the texts, which are the last bytes
  };
  constexpr std::size_t kIds = std::size(kCommandShapesById.shapes);
  static constexpr auto kUsual = [] {
    constexpr std::uint16_t kTexts[] = {0, 0xff00, 0xffff};
    std::array<Usual, kIds> usual{};
    for (const MessageShape& shape : kCommandShapes) {
      if (RowOf(shape.template_id).first_rules != 0) {
        continue;  // not known under all rules
      }
      usual[shape.template_id] = {
          .header = {shape.block_length, shape.template_id, sbe::CommandHeader::sbeSchemaId(),
                     sbe::CommandHeader::sbeSchemaVersion()},
          .size = static_cast<std::uint16_t>(kMessageHeaderBytes + shape.block_length +
                                             shape.data_fields),
          .texts = kTexts[shape.data_fields]};
    }
    return usual;
  }();
  if (command.size() < kSmallestCommandBytes) {
    return false;
  }
  const MessageHeaderView header = ReadMessageHeader(command);
  const Usual& usual = kUsual[header.template_id % kIds];
  std::uint16_t last = 0;
  std::memcpy(&last, command.data() + command.size() - sizeof(last), sizeof(last));
  return std::memcmp(&header, &usual.header, sizeof(header)) == 0 && command.size() == usual.size &&
         (last & usual.texts) == 0;
}

// The full shape check. A command that these rules do not know counts as an unknown template.
[[nodiscard, gnu::noinline]] inline ShapeError CheckUnusualShape(
    std::uint32_t rules, std::span<const std::byte> command) {
  const ShapeError shape = CheckShape(command, kCommandShapesById);
  const std::uint16_t id =
      command.size() < kMessageHeaderBytes ? 0 : ReadMessageHeader(command).template_id;
  return rules < RowOf(id).first_rules ? ShapeError::kUnknownTemplate : shape;
}

}  // namespace lockstep
