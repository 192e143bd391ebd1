// Reads one account's paths from a proof file.
#include <fcntl.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/hex.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "history/liabilities/proof_file.h"
#include "history/liabilities/proof_layout.h"
#include "history/liabilities/sum_tree.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Keeps its first error, and reads default records from then on.
class ProofReader {
 public:
  ProofReader(int fd, const std::string& path) : fd_(fd), path_(path) {}

  Result<std::string> Json(std::uint64_t account, std::uint64_t file_bytes) {
    const auto header = Read<ProofHeader>(0, 0).front();
    Require(header.magic == ProofHeader::kMagic && header.file_bytes == file_bytes &&
            header.trees <= file_bytes / sizeof(ProofTree));
    LOCKSTEP_RETURN_IF_ERROR(status_);
    const auto trees = Read<ProofTree>(sizeof(header), 0, header.trees);
    Require(header.crc32c == header.Checksum(trees));
    LOCKSTEP_RETURN_IF_ERROR(status_);
    std::string text = JsonObject([&](JsonWriter& json) {
      json.Field("accountId", account);
      json.Field("time", header.time_ms);
      json.BeginArray("assets");
      for (const ProofTree& tree : trees) {
        if (const auto place = FindLeaf(tree, account)) {
          json.BeginObject();
          tree.WritePublicFields(json, header.time_ms);
          WritePath(tree, *place, json);
          json.EndObject();
        }
      }
      json.EndArray();
    });
    LOCKSTEP_RETURN_IF_ERROR(status_);
    return text;
  }

 private:
  void Require(bool condition) {
    if (!condition && status_.ok()) {
      status_ = {StatusCode::kCorruption, path_ + ": the proof is damaged; publish a new one"};
    }
  }

  // Reads from the array of records that starts at `offset`.
  template <class Record>
  std::vector<Record> Read(std::uint64_t offset, std::uint64_t first, std::uint64_t count = 1) {
    std::vector<Record> records(count);
    if (status_.ok()) {
      const auto bytes = std::as_writable_bytes(std::span(records));
      const auto got =
          ReadAt(fd_, path_, bytes, static_cast<std::int64_t>(offset + first * sizeof(Record)));
      status_ = got ? Status::Ok() : got.error();
      Require(got.value_or(0) == bytes.size());
    }
    return records;
  }

  std::optional<std::uint32_t> FindLeaf(const ProofTree& tree, std::uint64_t account) {
    const std::uint64_t index = tree.offset + tree.leaves * sizeof(SumLeaf);
    for (std::uint64_t low = 0, high = tree.leaves; low < high;) {
      const std::uint64_t middle = (low + high) / 2;
      const std::uint32_t place = Read<std::uint32_t>(index, middle).front();
      Require(place < tree.leaves);
      const std::uint64_t found = Read<SumLeaf>(tree.offset, place).front().account;
      if (!status_.ok()) {
        break;
      }
      if (found == account) {
        return place;
      }
      if (found < account) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return std::nullopt;
  }

  void WritePath(const ProofTree& tree, std::uint64_t place, JsonWriter& json) {
    constexpr std::uint64_t kBlockLeaves = 1U << kFirstStoredLevel;
    const std::uint64_t first = place - place % kBlockLeaves;
    const auto leaves =
        Read<SumLeaf>(tree.offset, first, std::min(kBlockLeaves, tree.leaves - first));
    json.DecimalField("amount", leaves[place - first].amount, tree.scale);
    json.Field("salt", HexEncode(leaves[place - first].salt));

    std::vector<SumNode> block = HashLeaves(leaves);
    SumNode node = block[place - first];
    std::uint64_t stored = tree.offset + tree.leaves * (sizeof(SumLeaf) + sizeof(std::uint32_t));
    json.BeginArray("path");
    for (std::uint64_t level = 0, width = tree.leaves; width > 1;
         ++level, width = (width + 1) / 2) {
      const std::uint64_t other = (place >> level) ^ 1U;
      SumNode sibling;
      if (level < kFirstStoredLevel) {
        sibling = other < width ? block[other - (first >> level)] : SumNode{};
        block = ParentsOf(block);
      } else {
        sibling = other < width ? Read<SumNode>(stored, other).front() : SumNode{};
        stored += width * sizeof(SumNode);
      }
      const bool is_left = other % 2 == 0;
      node = is_left ? ParentOf(sibling, node) : ParentOf(node, sibling);
      json.BeginObject();
      json.Field("side", is_left ? "LEFT" : "RIGHT");
      json.Field("hash", HexEncode(sibling.hash));
      json.DecimalField("sum", sibling.sum, tree.scale);
      json.EndObject();
    }
    json.EndArray();
    Require(node == tree.top);
  }

  const int fd_;
  const std::string& path_;
  Status status_;
};

}  // namespace

Result<std::string> ReadProofJson(const std::string& path, AccountId account) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, FileBytes(file.get(), path));
  return ProofReader(file.get(), path).Json(account.value(), static_cast<std::uint64_t>(bytes));
}

}  // namespace lockstep
