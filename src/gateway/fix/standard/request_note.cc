#include "gateway/fix/standard/request_note.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string_view>

namespace lockstep::fix {
namespace {

constexpr std::size_t kNoteHeadBytes = 4;
constexpr std::array kNoteStrings = {
    &RequestNote::id,    &RequestNote::other_id,    &RequestNote::symbol, &RequestNote::quantity,
    &RequestNote::price, &RequestNote::ended_order, &RequestNote::text};

}  // namespace

std::size_t EncodeRequestNote(const RequestNote& note, std::span<std::byte> out) {
  out[0] = static_cast<std::byte>(note.type);
  out[1] = static_cast<std::byte>(note.side);
  out[2] = static_cast<std::byte>(note.scope);
  out[3] = static_cast<std::byte>(note.code);
  std::byte* end = out.data() + kNoteHeadBytes;
  std::size_t room = out.size() - kNoteHeadBytes - kNoteStrings.size();
  for (const auto member : kNoteStrings) {
    const std::string_view text = (note.*member).substr(0, room);
    room -= text.size();
    *end++ = static_cast<std::byte>(text.size());
    end = std::copy_n(reinterpret_cast<const std::byte*>(text.data()), text.size(), end);
  }
  return out.size() - room;
}

std::optional<RequestNote> DecodeRequestNote(std::span<const std::byte> bytes) {
  if (bytes.size() < kNoteHeadBytes) {
    return std::nullopt;
  }
  RequestNote note{.type = static_cast<RequestType>(bytes[0]),
                   .side = static_cast<char>(bytes[1]),
                   .scope = static_cast<char>(bytes[2]),
                   .code = static_cast<RefusalCode>(bytes[3])};
  if (note.type < RequestType::kNewOrder || note.type > RequestType::kMassStatus) {
    return std::nullopt;
  }
  bytes = bytes.subspan(kNoteHeadBytes);
  for (const auto member : kNoteStrings) {
    if (bytes.empty() || std::to_integer<std::size_t>(bytes[0]) >= bytes.size()) {
      return std::nullopt;
    }
    const auto size = std::to_integer<std::size_t>(bytes[0]);
    note.*member = {reinterpret_cast<const char*>(bytes.data()) + 1, size};
    bytes = bytes.subspan(1 + size);
  }
  return note;
}

}  // namespace lockstep::fix
