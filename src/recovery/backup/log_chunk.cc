#include "recovery/backup/log_chunk.h"

#include <zstd.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "base/crc32c.h"
#include "base/limits.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kChunkVersion = 1;
constexpr std::size_t kMaxChunkBytes = std::size_t{4} << 20U;  // before compression

struct ChunkPrefix {
  std::uint32_t crc32c = 0;  // of all other bytes
  std::uint32_t version = kChunkVersion;
  std::uint32_t compressed_bytes = 0;
  std::uint32_t plain_bytes = 0;
  LogChunkHeader header{};
};
static_assert(sizeof(ChunkPrefix) == 72);

struct EntryPrefix {
  std::int64_t position;
  std::int64_t time_ns;
  std::uint64_t bytes;
};

constexpr std::size_t PaddedEntryBytes(std::size_t bytes) {
  return sizeof(EntryPrefix) + ((bytes + 7) & ~std::size_t{7});
}

ChunkPrefix PrefixOfChunk(std::string_view chunk) {
  ChunkPrefix prefix;
  std::memcpy(&prefix, chunk.data(), sizeof(prefix));
  return prefix;
}

std::uint32_t ChecksumOfChunk(std::string_view chunk) {
  return Crc32c(std::as_bytes(std::span(chunk)).subspan(sizeof(ChunkPrefix::crc32c)));
}

// Returns false unless `plain` consists of whole entries, in order, within the header's positions.
bool SplitEntries(std::span<const std::byte> plain, const LogChunkHeader& header,
                  std::vector<LogEntry>& entries) {
  std::int64_t last = header.from;
  while (plain.size() >= sizeof(EntryPrefix)) {
    EntryPrefix entry{};
    std::memcpy(&entry, plain.data(), sizeof(entry));
    if (entry.bytes > limits::kMaxBatchBytes || PaddedEntryBytes(entry.bytes) > plain.size() ||
        entry.position <= last || entry.position > header.to) {
      return false;
    }
    entries.push_back({.position = entry.position,
                       .time_ns = entry.time_ns,
                       .bytes = plain.subspan(sizeof(entry), entry.bytes)});
    last = entry.position;
    plain = plain.subspan(PaddedEntryBytes(entry.bytes));
  }
  return plain.empty();
}

}  // namespace

Result<LogChunk> LogChunk::Parse(std::string_view bytes) {
  if (bytes.size() < sizeof(ChunkPrefix) ||
      bytes.size() - sizeof(ChunkPrefix) < PrefixOfChunk(bytes).compressed_bytes) {
    return Error(StatusCode::kCorruption, "a chunk of the log is cut short");
  }
  const ChunkPrefix prefix = PrefixOfChunk(bytes);
  bytes = bytes.substr(0, sizeof(prefix) + prefix.compressed_bytes);
  if (prefix.crc32c != ChecksumOfChunk(bytes)) {
    return Error(StatusCode::kCorruption, "a chunk of the log has a wrong checksum");
  }
  if (prefix.version != kChunkVersion || prefix.plain_bytes > kMaxChunkBytes ||
      prefix.header.to < prefix.header.from) {
    return Error(StatusCode::kCorruption, "a chunk of the log has an unknown format");
  }
  LogChunk chunk;
  chunk.header_ = prefix.header;
  chunk.bytes_ = bytes;
  return chunk;
}

Status LogChunk::Visit(const LogEntryVisitor& visit) const {
  const ChunkPrefix prefix = PrefixOfChunk(bytes_);
  std::vector<std::byte> plain(prefix.plain_bytes);
  std::vector<LogEntry> entries;
  if (ZSTD_decompress(plain.data(), plain.size(), bytes_.data() + sizeof(prefix),
                      prefix.compressed_bytes) != plain.size() ||
      !SplitEntries(plain, header_, entries)) {
    return {StatusCode::kCorruption,
            "the entries after position " + std::to_string(header_.from) + " are damaged"};
  }
  for (const LogEntry& entry : entries) {
    visit(entry);
  }
  return Status::Ok();
}

void LogChunkWriter::Add(const LogEntry& entry) {
  LOCKSTEP_ASSERT(!IsFull() && entry.bytes.size() <= limits::kMaxBatchBytes);
  const EntryPrefix prefix{
      .position = entry.position, .time_ns = entry.time_ns, .bytes = entry.bytes.size()};
  const std::size_t end = entries_.size() + PaddedEntryBytes(entry.bytes.size());
  entries_.append(reinterpret_cast<const char*>(&prefix), sizeof(prefix));
  entries_.append(reinterpret_cast<const char*>(entry.bytes.data()), entry.bytes.size());
  entries_.resize(end);
  last_time_ns_ = entry.time_ns;
}

bool LogChunkWriter::IsFull() const {
  return entries_.size() + PaddedEntryBytes(limits::kMaxBatchBytes) > kMaxChunkBytes;
}

LogChunk LogChunkWriter::Finish(LogChunkHeader header) const {
  constexpr int kFastest = 1;
  header.last_time_ns = last_time_ns_;
  LogChunk chunk;
  chunk.header_ = header;
  std::string& bytes = chunk.bytes_;
  const std::size_t bound = ZSTD_compressBound(entries_.size());
  bytes.resize(sizeof(ChunkPrefix) + bound);
  const std::size_t compressed = ZSTD_compress(bytes.data() + sizeof(ChunkPrefix), bound,
                                               entries_.data(), entries_.size(), kFastest);
  LOCKSTEP_ASSERT(ZSTD_isError(compressed) == 0);
  bytes.resize(sizeof(ChunkPrefix) + compressed);
  const ChunkPrefix prefix{.compressed_bytes = static_cast<std::uint32_t>(compressed),
                           .plain_bytes = static_cast<std::uint32_t>(entries_.size()),
                           .header = header};
  std::memcpy(bytes.data(), &prefix, sizeof(prefix));
  const std::uint32_t checksum = ChecksumOfChunk(bytes);
  std::memcpy(bytes.data(), &checksum, sizeof(checksum));
  return chunk;
}

}  // namespace lockstep
