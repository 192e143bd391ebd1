#include "history/blocks/ledger_chunk.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"

namespace lockstep {
namespace {

LedgerEntry ExtremeEntry() {
  LedgerEntry entry{.account = 7,
                    .time_ns = INT64_MAX,
                    .log_position = INT64_MAX,
                    .reference = UINT64_MAX,
                    .counter_account = UINT64_MAX,
                    .note = "note",
                    .symbol = UINT32_MAX,
                    .book = sbe::LedgerBook::CLUSTERS};
  for (std::size_t leg = 0; leg < LedgerEntry::kMaxLegs; ++leg) {
    entry.Add({sbe::LedgerReason::COLLECTION, sbe::LedgerBook::CLUSTERS, UINT32_MAX, INT64_MIN,
               INT64_MAX});
  }
  return entry;
}

TEST(LedgerChunkTest, KeepsExtremeValuesAndContinuesALogEntry) {
  LedgerChunkBuilder chunk;
  chunk.Add(ExtremeEntry());
  chunk.BeginNext();
  chunk.Add(ExtremeEntry());
  std::vector<LedgerRow> rows;
  ASSERT_TRUE(DecodeLedgerChunk(7, chunk.bytes(), rows).ok());
  ASSERT_EQ(rows.size(), 3U);
  EXPECT_EQ(rows[0].id.index, 3U);
  EXPECT_EQ(rows[2].id, chunk.last_row());
  EXPECT_EQ(rows[2].amount, INT64_MIN);
  EXPECT_EQ(rows[2].balance, INT64_MAX);
  EXPECT_EQ(rows[2].counter_account, UINT64_MAX);
  EXPECT_EQ(rows[2].note, "note");
}

TEST(LedgerChunkTest, RejectsTruncatedChunksAndNewerVersions) {
  LedgerChunkBuilder chunk;
  chunk.Add(ExtremeEntry());
  std::string bytes(chunk.bytes());
  std::vector<LedgerRow> rows;
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_EQ(DecodeLedgerChunk(7, bytes.substr(0, size), rows).code(), StatusCode::kCorruption);
  }
  ++bytes[0];
  EXPECT_EQ(DecodeLedgerChunk(7, bytes, rows).code(), StatusCode::kUnimplemented);
}

}  // namespace
}  // namespace lockstep
