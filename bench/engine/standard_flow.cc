#include "bench/engine/standard_flow.h"

#include <zstd.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <iterator>

namespace lockstep {
namespace {

struct FlowHeader {
  char magic[8];
  std::uint64_t records;
  std::uint64_t prefill;
  std::int64_t min_price;
  std::int64_t max_price;
  std::uint64_t max_id;
  std::uint64_t reserved[2];
};
static_assert(sizeof(FlowHeader) == 64);

Result<std::vector<char>> Decompress(const std::vector<char>& packed, const std::string& path) {
  const unsigned long long size = ZSTD_getFrameContentSize(packed.data(), packed.size());
  if (size == ZSTD_CONTENTSIZE_ERROR || size == ZSTD_CONTENTSIZE_UNKNOWN) {
    return Error(StatusCode::kCorruption, path + ": not a zstd file of known size");
  }
  std::vector<char> plain(size);
  const std::size_t got = ZSTD_decompress(plain.data(), plain.size(), packed.data(), packed.size());
  if (ZSTD_isError(got) != 0U || got != size) {
    return Error(StatusCode::kCorruption, path + ": " + ZSTD_getErrorName(got));
  }
  return plain;
}

}  // namespace

Result<StandardFlow> ReadStandardFlow(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) {
    return Error(StatusCode::kNotFound, path + ": cannot be opened");
  }
  std::vector<char> bytes((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  constexpr unsigned char kZstdMagic[4] = {0x28, 0xb5, 0x2f, 0xfd};
  if (bytes.size() >= 4 && std::memcmp(bytes.data(), kZstdMagic, 4) == 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(bytes, Decompress(bytes, path));
  }
  FlowHeader header{};
  if (bytes.size() < sizeof(header)) {
    return Error(StatusCode::kCorruption, path + ": shorter than its header");
  }
  std::memcpy(&header, bytes.data(), sizeof(header));
  if (std::memcmp(header.magic, "PEERFLW1", 8) != 0 || header.prefill > header.records ||
      (bytes.size() - sizeof(header)) / sizeof(FlowRecord) < header.records) {
    return Error(StatusCode::kCorruption, path + ": not a complete PEERFLW1 flow");
  }
  StandardFlow flow;
  flow.prefill = header.prefill;
  flow.records.resize(header.records);
  std::memcpy(flow.records.data(), bytes.data() + sizeof(header),
              header.records * sizeof(FlowRecord));
  const auto is_valid = [&](const FlowRecord& record) {
    return record.type >= FlowRecord::kLimit && record.type <= FlowRecord::kReprice &&
           record.symbol < FlowRecord::kSymbols && record.owner != 0 &&
           record.owner <= FlowRecord::kOwners && record.order_id <= header.records;
  };
  if (!std::ranges::all_of(flow.records, is_valid)) {
    return Error(StatusCode::kCorruption,
                 path + ": a type, symbol, owner or order id is too large");
  }
  return flow;
}

}  // namespace lockstep
