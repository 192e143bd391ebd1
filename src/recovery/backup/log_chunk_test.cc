#include "recovery/backup/log_chunk.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <random>
#include <string>
#include <vector>

#include "base/crc32c.h"
#include "base/limits.h"
#include "base/strings.h"

namespace lockstep {
namespace {

// Entry n ends at position 100 n, and has the time n.
LogChunk ChunkWith(const std::vector<std::string>& entries) {
  LogChunkWriter writer;
  std::int64_t count = 0;
  for (const std::string& entry : entries) {
    ++count;
    writer.Add({.position = 100 * count, .time_ns = count, .bytes = AsBytes(entry)});
  }
  return writer.Finish({.cluster_id = 7, .to = 100 * count});
}

std::vector<std::string> EntriesOfChunk(const LogChunk& chunk) {
  std::vector<std::string> entries;
  const Status visited = chunk.Visit([&entries](const LogEntry& entry) {
    entries.emplace_back(reinterpret_cast<const char*>(entry.bytes.data()), entry.bytes.size());
    EXPECT_EQ(entry.position, 100 * entry.time_ns);
    EXPECT_EQ(reinterpret_cast<std::uintptr_t>(entry.bytes.data()) % 8, 0U);
  });
  EXPECT_TRUE(visited.ok()) << visited.message();
  return entries;
}

TEST(LogChunkTest, ChunksInARowKeepTheirEntries) {
  const std::vector<std::string> entries = {"a", "eight by", "thirteen byte"};
  const std::string file = ChunkWith(entries).bytes() + ChunkWith({}).bytes();
  const auto first = LogChunk::Parse(file);
  ASSERT_TRUE(first);
  EXPECT_EQ(first->header().cluster_id, 7U);
  EXPECT_EQ(first->header().last_time_ns, 3);
  EXPECT_EQ(EntriesOfChunk(*first), entries);
  const auto second = LogChunk::Parse(file.substr(first->bytes().size()));
  ASSERT_TRUE(second);
  EXPECT_TRUE(EntriesOfChunk(*second).empty());
}

TEST(LogChunkTest, AFullChunkCanBeRead) {
  const std::string entry(limits::kMaxBatchBytes, 'x');
  LogChunkWriter writer;
  std::int64_t count = 0;
  while (!writer.IsFull()) {
    ++count;
    writer.Add({.position = 100 * count, .time_ns = count, .bytes = AsBytes(entry)});
  }
  const auto chunk = LogChunk::Parse(writer.Finish({.to = 100 * count}).bytes());
  ASSERT_TRUE(chunk);
  EXPECT_EQ(EntriesOfChunk(*chunk).size(), static_cast<std::size_t>(count));
}

TEST(LogChunkTest, EveryCutAndEveryChangedByteIsRejected) {
  const std::string bytes = ChunkWith({"one", "two"}).bytes();
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    EXPECT_FALSE(LogChunk::Parse(bytes.substr(0, at))) << at;
    std::string changed = bytes;
    changed[at] = static_cast<char>(changed[at] + 1);
    EXPECT_FALSE(LogChunk::Parse(changed)) << at;
  }
}

TEST(LogChunkTest, NonsenseWithAValidChecksumYieldsOrderedEntriesOrNone) {
  const std::string bytes = ChunkWith({"one", "two", "three"}).bytes();
  std::mt19937 random(1);
  int rejected = 0;
  for (int round = 0; round < 3'000; ++round) {
    std::string changed = bytes;
    changed[random() % changed.size()] = static_cast<char>(random());
    const std::uint32_t checksum = Crc32c(AsBytes(changed).subspan(sizeof(checksum)));
    std::memcpy(changed.data(), &checksum, sizeof(checksum));
    const auto chunk = LogChunk::Parse(changed);
    if (!chunk) {
      continue;
    }
    std::int64_t last = chunk->header().from;
    const Status visited = chunk->Visit([&last](const LogEntry& entry) {
      EXPECT_GT(entry.position, last);
      last = entry.position;
    });
    EXPECT_LE(last, visited.ok() ? chunk->header().to : chunk->header().from);
    rejected += visited.ok() ? 0 : 1;
  }
  EXPECT_GT(rejected, 0);
}

}  // namespace
}  // namespace lockstep
