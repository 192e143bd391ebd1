// The records of a proof file, which its writer and reader share: docs/operate/liabilities.md.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/crc32c.h"
#include "base/hex.h"
#include "history/liabilities/sum_tree.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// The file omits the nodes below this level, which would triple its size. A reader recomputes them
// from one block of leaves.
inline constexpr unsigned kFirstStoredLevel = 4;

struct ProofTree {
  std::array<char, 32> name{};  // padded with zeros
  SumNode top{};
  std::uint64_t offset = 0;  // of the leaves; the index and the stored levels follow them
  std::uint32_t leaves = 0;
  std::int32_t scale = 0;

  [[nodiscard]] std::string_view asset() const {
    return {name.begin(), std::ranges::find(name, '\0')};
  }
  [[nodiscard]] std::string Root(std::int64_t time_ms) const {
    return HexEncode(RootOf(top, asset(), scale, time_ms));
  }
  void WritePublicFields(JsonWriter& json, std::int64_t time_ms) const {
    json.Field("asset", asset());
    json.Field("scale", scale);
    json.DecimalField("total", top.sum, scale);
    json.Field("root", Root(time_ms));
  }
};
static_assert(sizeof(ProofTree) == 88);

struct ProofHeader {
  static constexpr std::uint64_t kMagic = 0x3146'4f4f'5250'534cULL;  // "LSPROOF1", little-endian

  std::uint64_t magic = kMagic;
  std::int64_t time_ms = 0;
  std::uint64_t file_bytes = 0;
  std::uint32_t trees = 0;
  std::uint32_t crc32c = 0;

  [[nodiscard]] std::uint32_t Checksum(std::span<const ProofTree> table) const {
    const auto fields = std::as_bytes(std::span(this, 1)).first(offsetof(ProofHeader, crc32c));
    return Crc32c(std::as_bytes(table), Crc32c(fields));
  }
};
static_assert(sizeof(ProofHeader) == 32);

}  // namespace lockstep
