// However the rows are packed, the store must read like a sorted map.
#include "history/store/store.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <iterator>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <utility>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/blocks/row_block.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class PackedStoreTest : public ::testing::Test {
 protected:
  using Model = std::map<std::string, std::string>;

  PackedStoreTest() { Reopen(); }

  void Reopen() {
    store_.reset();
    auto opened = HistoryStore::Open(directory_.Path("history"));
    ASSERT_TRUE(opened);
    store_ = std::move(*opened);
  }
  std::uint64_t Roll(std::uint64_t below) { return random_() % below; }

  // A key of one of three tables, which are neighbours, or which have series of different lengths.
  // Symbol 255 ends its series' prefix with the highest byte.
  HistoryKey RandomKey(std::uint64_t id) {
    const SymbolId symbol(Roll(2) == 0 ? 1 : 255);
    const AccountId account(1 + Roll(2));
    switch (Roll(3)) {
      case 0:
        return HistoryKey::OfTrade(symbol, TradeId(id));
      case 1:
        return HistoryKey::OfFill(account, symbol, TradeId(id), OrderId(Roll(3)));
      default:
        return HistoryKey::OfFillOfOrder(account, symbol, OrderId(id), TradeId(Roll(3)));
    }
  }

  // Appends rows with new ids, and puts rows with any id.
  void WriteRandomBatch() {
    RowBatch rows;
    const std::uint64_t first = next_id_;
    const std::uint64_t count = Roll(3) == 0 ? Roll(30) : Roll(900);
    next_id_ += 1 + count / 8;
    for (std::uint64_t i = 0; i < count; ++i) {
      const bool appends = Roll(8) != 0;
      const HistoryKey key = RandomKey(appends ? first + Roll(next_id_ - first) : Roll(next_id_));
      // A few values are too long for a block.
      const std::string value =
          std::string(Roll(100) == 0 ? 600 : 40, 'v') + std::to_string(Roll(999));
      appends ? rows.Append(key, value) : rows.Put(key, value);
      model_[std::string(key.view())] = value;
    }
    rows.Sort();
    if (Roll(5) != 0) {
      const std::size_t before = rows.size();
      rows.Pack();
      saved_rows_ += before - rows.size();
    }
    const bool as_file = !rows.empty() && Roll(6) == 0;
    ASSERT_TRUE((as_file ? store_->WriteFile(rows) : store_->Write(rows)).ok());
  }

  void ExpectSameLookup() {
    const HistoryKey key = RandomKey(Roll(next_id_ + 2));
    std::string value;
    const auto found = store_->Get(key, value);
    const auto expected = model_.find(std::string(key.view()));
    ASSERT_EQ(found, expected != model_.end());
    if (expected != model_.end()) {
      ASSERT_EQ(value, expected->second);
    }
  }

  // Moves a cursor at random. Its prefix may cover a table, a series, or a part of a series.
  void ExpectSameWalk() {
    const HistoryKey sample = RandomKey(Roll(next_id_));
    const std::string prefix(sample.view().substr(0, 1 + Roll(sample.view().size())));
    const Model rows(model_.lower_bound(prefix),
                     model_.lower_bound(prefix + std::string(32, '\xff')));
    const auto before = [&](Model::const_iterator row) {
      return row == rows.begin() ? rows.end() : std::prev(row);
    };
    HistoryCursor cursor(*store_, HistoryKey::FromBytes(prefix));
    auto at = rows.end();
    bool is_forward = true;
    for (int move = 0; move < 150; ++move) {
      bool found = false;
      if (at != rows.end() && Roll(25) != 0) {
        is_forward = is_forward != (Roll(10) == 0);
        found = is_forward ? cursor.Next() : cursor.Prev();
        at = is_forward ? std::next(at) : before(at);
      } else if (const HistoryKey key = RandomKey(Roll(next_id_ + 2));
                 key.table() != sample.table()) {
        is_forward = Roll(2) == 0;
        found = is_forward ? cursor.SeekToFirst() : cursor.SeekToLast();
        at = is_forward ? rows.begin() : before(rows.end());
      } else {
        const std::string name(key.view());
        is_forward = Roll(2) == 0;
        found = is_forward ? cursor.Seek(key) : cursor.SeekForPrev(key);
        at = is_forward ? rows.lower_bound(name) : before(rows.upper_bound(name));
      }
      ASSERT_EQ(found, at != rows.end()) << "move " << move;
      if (found) {
        ASSERT_EQ(cursor.key(), at->first);
        ASSERT_EQ(cursor.value(), at->second);
      }
    }
    ASSERT_TRUE(cursor.status().ok());
  }

  void ExpectSameReads() {
    for (int i = 0; i < 200; ++i) {
      ASSERT_NO_FATAL_FAILURE(i % 10 == 0 ? ExpectSameWalk() : ExpectSameLookup());
    }
  }

  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_;
  std::mt19937_64 random_;
  Model model_;
  std::uint64_t next_id_ = 1;
  std::size_t saved_rows_ = 0;
};

class SeededStoreTest : public PackedStoreTest,
                        public ::testing::WithParamInterface<std::uint64_t> {};

TEST_P(SeededStoreTest, ReadsLikeASortedMap) {
  random_.seed(GetParam());
  for (int batch = 0; batch < 20; ++batch) {
    WriteRandomBatch();
    if (Roll(10) == 0) {
      Reopen();
    }
    ASSERT_NO_FATAL_FAILURE(ExpectSameReads()) << "batch " << batch;
  }
  EXPECT_GT(saved_rows_, model_.size() / 4);
}

INSTANTIATE_TEST_SUITE_P(Seeds, SeededStoreTest, ::testing::Values(1, 2, 3, 4));

// Debian 12's RocksDB calls any later format corrupt, and healing copies these files between builds.
TEST_F(PackedStoreTest, EveryTableHasFormat5) {
  for (int batch = 0; batch < 30; ++batch) {
    WriteRandomBatch();
  }
  Reopen();
  int tables = 0;
  for (const auto& file : std::filesystem::directory_iterator(directory_.Path("history"))) {
    if (file.path().extension() == ".sst") {
      // The footer ends with four bytes of version and eight of magic.
      EXPECT_EQ(std::ifstream(file.path(), std::ios::binary).seekg(-12, std::ios::end).get(), 5);
      ++tables;
    }
  }
  EXPECT_GE(tables, 2);
}

TEST_F(PackedStoreTest, RetentionLeavesTheKeptRowsOfABlock) {
  constexpr std::int64_t kSinceNs = 1'000;
  RowBatch rows;
  for (; next_id_ <= 1'000; ++next_id_) {
    // The first blocks expire whole, the last ones stay, and the others lose rows at random.
    const bool is_kept = next_id_ > 800 || (next_id_ > 200 && Roll(3) == 0);
    StoredTrade trade;
    trade.time_ns = is_kept ? kSinceNs : kSinceNs - 1;
    std::string value;
    EncodeTrade(trade, value);
    const HistoryKey key = HistoryKey::OfTrade(SymbolId(1), TradeId(next_id_));
    rows.Append(key, value);
    if (is_kept) {
      model_[std::string(key.view())] = value;
    }
  }
  rows.Sort();
  rows.Pack();
  ASSERT_EQ(rows.size(), 16U);

  KeptRowsFilter filters;
  filters.Publish({.since_ns = kSinceNs, .open_orders = {}, .newest_trades = {}});
  const auto filter = filters.CreateCompactionFilter({});
  RowBatch compacted;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    std::string value;
    bool has_changed = false;
    if (!filter->Filter(0, rows[i].key, rows[i].value, &value, &has_changed)) {
      compacted.Put(HistoryKey::FromBytes(rows[i].key), has_changed ? value : rows[i].value);
    }
  }
  ASSERT_EQ(compacted.size(), 13U);
  ASSERT_TRUE(store_->Write(compacted).ok());
  for (int round = 0; round < 10; ++round) {
    ASSERT_NO_FATAL_FAILURE(ExpectSameReads());
  }
}

TEST_F(PackedStoreTest, AMalformedBlockIsAnErrorAndNotAMissingRow) {
  const auto trade = [](std::uint64_t id) { return HistoryKey::OfTrade(SymbolId(1), TradeId(id)); };
  RowBatch rows;
  rows.Put(HistoryKey::FromBytes(BlockKeyOf(trade(5).view())), "\1 is no block");
  rows.Put(trade(6), "a later row");
  ASSERT_TRUE(store_->Write(rows).ok());
  std::string value;
  const auto found = store_->Get(trade(4), value);
  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code(), StatusCode::kCorruption);
  HistoryCursor cursor(*store_, HistoryKey(HistoryTable::kTrades));
  EXPECT_FALSE(cursor.SeekToFirst());
  EXPECT_EQ(cursor.status().code(), StatusCode::kCorruption);
}

}  // namespace
}  // namespace lockstep
