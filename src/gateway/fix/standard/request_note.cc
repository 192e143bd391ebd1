#include "gateway/fix/standard/request_note.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string_view>

namespace lockstep::fix {
namespace {

constexpr std::size_t kNoteHeadBytes = 4;
constexpr std::array kNoteStrings = {
    &RequestNote::id,    &RequestNote::other_id,    &RequestNote::symbol, &RequestNote::quantity,
    &RequestNote::price, &RequestNote::ended_order, &RequestNote::text};

// The order id or the first client id follows.
struct [[gnu::packed]] TargetHead {
  std::uint32_t symbol;
  std::uint8_t flags;
};
constexpr std::uint8_t kTargetMayBeElsewhere = 1;
constexpr std::uint8_t kTargetHasOrderId = 2;

std::byte* AppendToNote(std::string_view text, std::byte* end) {
  return std::copy_n(reinterpret_cast<const std::byte*>(text.data()), text.size(), end);
}

RequestTarget DecodeTarget(std::span<const std::byte> bytes) {
  TargetHead head{};
  if (bytes.size() < sizeof(head)) {
    return {};
  }
  std::memcpy(&head, bytes.data(), sizeof(head));
  bytes = bytes.subspan(sizeof(head));
  RequestTarget target{.symbol = head.symbol,
                       .may_be_elsewhere = (head.flags & kTargetMayBeElsewhere) != 0};
  if ((head.flags & kTargetHasOrderId) == 0) {
    target.first_id = {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
  } else if (bytes.size() == sizeof(target.order_id)) {
    std::memcpy(&target.order_id, bytes.data(), bytes.size());
  }
  return target;
}

}  // namespace

std::size_t EncodeRequestNote(const RequestNote& note, std::span<std::byte> out) {
  out[0] = static_cast<std::byte>(note.type);
  out[1] = static_cast<std::byte>(note.side);
  out[2] = static_cast<std::byte>(note.scope);
  out[3] = static_cast<std::byte>(note.code);
  std::byte* end = out.data() + kNoteHeadBytes;
  std::size_t room = out.size() - kNoteHeadBytes - kNoteStrings.size();
  const RequestTarget& target = note.target;
  const bool has_target = target.symbol != 0 || target.may_be_elsewhere;
  std::string_view target_id;
  if (has_target) {
    target_id = target.order_id == 0
                    ? target.first_id
                    : std::string_view(reinterpret_cast<const char*>(&target.order_id),
                                       sizeof(target.order_id));
    room -= sizeof(TargetHead);
    if (note.id.size() + note.other_id.size() + note.symbol.size() + target_id.size() > room) {
      target_id = {};
    }
    room -= target_id.size();
  }
  for (const auto member : kNoteStrings) {
    std::string_view text = note.*member;
    if (text.empty()) {
      *end++ = std::byte{0};
      continue;
    }
    if (text.size() > room) [[unlikely]] {
      text = text.substr(0, member == &RequestNote::text ? room : 0);
    }
    room -= text.size();
    *end++ = static_cast<std::byte>(text.size());
    end = AppendToNote(text, end);
  }
  if (has_target) {
    const int flags = (target.may_be_elsewhere ? kTargetMayBeElsewhere : 0) |
                      (target.order_id != 0 ? kTargetHasOrderId : 0);
    const TargetHead head{target.symbol, static_cast<std::uint8_t>(flags)};
    std::memcpy(end, &head, sizeof(head));
    AppendToNote(target_id, end + sizeof(head));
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
  note.target = DecodeTarget(bytes);
  return note;
}

}  // namespace lockstep::fix
