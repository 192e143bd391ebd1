#include "admin/actions/packed_parts.h"

#include <cstdint>

#include "auth/crypto/base64.h"
#include "protocol/packing.h"

namespace lockstep {
namespace {

struct PartRecord {
  std::uint32_t length = kSymbolPartBytes;
  SymbolPartBytes part{};
};
static_assert(sizeof(PartRecord) == sizeof(std::uint32_t) + kSymbolPartBytes);

}  // namespace

std::string PackParts(std::span<const SymbolPartBytes> parts) {
  std::vector<PartRecord> records;
  records.reserve(parts.size());
  for (const SymbolPartBytes& part : parts) {
    records.push_back({.part = part});
  }
  const auto bytes = std::as_bytes(std::span(records));
  std::vector<std::byte> packed(MaxPackedBytes(bytes.size()));
  packed.resize(PackRecords(bytes, alignof(PartRecord), packed));
  return Base64Encode(packed, Base64Form::kUrl);
}

std::optional<std::vector<SymbolPartBytes>> UnpackParts(std::string_view text, std::size_t count) {
  const auto packed = Base64Decode(text, Base64Form::kUrl);
  if (!packed || count == 0 || count > kMaxPackedParts) {
    return std::nullopt;
  }
  std::vector<PartRecord> records(count);
  if (!UnpackRecords(*packed, alignof(PartRecord), std::as_writable_bytes(std::span(records)))) {
    return std::nullopt;
  }
  std::vector<SymbolPartBytes> parts;
  parts.reserve(count);
  for (const PartRecord& record : records) {
    if (record.length != kSymbolPartBytes) {
      return std::nullopt;
    }
    parts.push_back(record.part);
  }
  return parts;
}

}  // namespace lockstep
