// However orders are grouped, and wherever their blocks are, the store must read like a sorted map.
#include "history/folds/group_packer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "history/store/store.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::IsEmpty;
using ::testing::SizeIs;

class GroupPackerTest : public ::testing::Test {
 protected:
  using Model = std::map<std::string, std::string>;
  static constexpr std::int64_t kKeepSeconds = 160;
  // Symbol 255 ends its series' prefix with the highest byte.
  static constexpr std::array<std::uint32_t, 2> kSymbols = {1, 255};

  GroupPackerTest() { Reopen(); }

  [[nodiscard]] std::string Path() const { return directory_.Path("history"); }
  void Reopen() {
    store_.reset();
    auto opened = HistoryStore::Open(Path(), kKeepSeconds);
    ASSERT_TRUE(opened) << opened.error().message();
    store_ = std::move(*opened);
    packer_ = std::make_unique<GroupPacker>();
    ASSERT_TRUE(packer_->Load(*store_).ok());
    open_ = {};
    ASSERT_TRUE(open_.Load(*store_).ok());
  }
  std::uint64_t Roll(std::uint64_t below) { return random_() % below; }

  [[nodiscard]] std::vector<std::filesystem::path> SegmentFiles() const {
    std::vector<std::filesystem::path> files;
    for (const auto& file : std::filesystem::directory_iterator(Path())) {
      if (file.path().extension() == ".orders") {
        files.push_back(file.path());
      }
    }
    std::ranges::sort(files);
    return files;
  }

  // Places orders, and fills or closes open ones. Every tenth order lives long.
  void ChangeSeries(AccountId account, SymbolId symbol, RowBatch& rows) {
    std::vector<ChangedOrder> changes;
    const auto change = [&](OrderId id, bool is_new, bool is_open) {
      StoredOrder order;
      order.status = is_open ? sbe::OrderStatus::NEW : sbe::OrderStatus::CANCELED;
      order.client_order_id = std::to_string(random_());
      order.updated_ns = now_ns_;
      const HistoryKey key = HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, id);
      const auto row = model_.try_emplace(std::string(key.view())).first;
      EncodeOrder(order, row->second);
      changes.push_back({.id = id,
                         .key = row->first,
                         .record = row->second,
                         .is_open = is_open,
                         .is_new = is_new});
    };
    for (const auto& [of_symbol, id] : open_.Of(account, symbol)) {
      if (Roll(3) == 0) {
        change(id, false, Roll(id.value() % 10 == 0 ? 40 : 2) != 0);
      }
    }
    for (std::uint64_t count = Roll(Roll(4) == 0 ? 150 : 8); count > 0; --count) {
      next_id_ += 1 + Roll(3);
      change(OrderId(next_id_), true, Roll(2) == 0);
    }
    if (changes.empty()) {
      return;
    }
    open_.Update(account, symbol, changes);
    grouped_ += packer_->Pack({symbol, account}, changes, true, rows);
    for (const ChangedOrder& order : changes) {
      PutUngrouped(order, rows);
    }
  }

  void WriteBatch(bool as_file) {
    now_ns_ += kNsPerSecond;
    RowBatch rows;
    for (const std::uint32_t symbol : kSymbols) {
      for (const std::uint64_t account : {1U, 2U}) {
        ChangeSeries(AccountId(account), SymbolId(symbol), rows);
      }
      if (Roll(60) == 0) {
        packer_->Dissolve(SymbolId(symbol), rows);
      }
    }
    rows.Put(HistoryKey::OfMeta("batch"), "");
    rows.Sort();
    rows.Pack();
    ASSERT_TRUE((as_file ? store_->WriteFile(rows, now_ns_) : store_->Write(rows)).ok());
  }

  HistoryKey RandomKey() {
    return HistoryKey::OfOrder(HistoryTable::kOrders, AccountId(1 + Roll(2)),
                               SymbolId(kSymbols[Roll(2)]), OrderId(Roll(next_id_ + 2)));
  }

  static Result<Model> ReadAll(const HistoryStore& store) {
    Model rows;
    HistoryCursor cursor(store, HistoryKey(HistoryTable::kOrders));
    for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
      rows.emplace(cursor.key(), cursor.value());
    }
    LOCKSTEP_RETURN_IF_ERROR(cursor.status());
    return rows;
  }

  void ExpectLookups(const Model& model, rocksdb::ManagedSnapshot* snapshot = nullptr) {
    for (int i = 0; i < 100; ++i) {
      const HistoryKey key = RandomKey();
      const auto expected = model.find(std::string(key.view()));
      std::string value;
      const auto found = store_->Get(key, value, snapshot);
      // Blocks ignore the snapshot, so it may show an order that came later.
      ASSERT_TRUE(found &&
                  (*found == (expected != model.end()) || (snapshot != nullptr && *found)));
      ASSERT_TRUE(expected == model.end() || value == expected->second);
    }
  }

  // Moves a cursor at random. Its prefix covers the table, an account or a series.
  void ExpectWalk() {
    const std::string prefix(RandomKey().view().substr(0, std::array{1U, 9U, 13U}[Roll(3)]));
    const Model rows(model_.lower_bound(prefix), model_.lower_bound(KeyAfterPrefix(prefix)));
    const auto before = [&](auto row) { return row == rows.begin() ? rows.end() : std::prev(row); };
    HistoryCursor cursor(*store_, HistoryKey::FromBytes(prefix));
    auto at = rows.end();
    bool is_forward = true;
    for (int move = 0; move < 400; ++move) {
      const std::string key(RandomKey().view().substr(0, Roll(5) == 0 ? 13 : 21));
      const std::uint64_t kind = Roll(at == rows.end() ? 3 : 100);
      is_forward = is_forward != (Roll(40) == 0);
      bool found = false;
      if (kind == 0) {
        found = cursor.Seek(HistoryKey::FromBytes(key));
        at = rows.lower_bound(key);
      } else if (kind == 1) {
        found = cursor.SeekForPrev(HistoryKey::FromBytes(key));
        at = before(rows.upper_bound(key));
      } else if (kind == 2) {
        found = cursor.SeekToLast();
        at = before(rows.end());
      } else {
        found = is_forward ? cursor.Next() : cursor.Prev();
        at = is_forward ? std::next(at) : before(at);
      }
      ASSERT_EQ(found, at != rows.end());
      ASSERT_TRUE(!found || (cursor.key() == at->first && cursor.value() == at->second));
    }
  }

  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_;
  std::unique_ptr<GroupPacker> packer_;
  OpenOrderIndex open_;
  Model model_;
  std::mt19937_64 random_{7};  // NOLINT: a test repeats
  std::uint64_t next_id_ = 0;
  std::int64_t now_ns_ = 0;
  std::size_t grouped_ = 0;
};

TEST_F(GroupPackerTest, TheStoreReadsLikeAMap) {
  for (int batch = 0; batch < 120; ++batch) {
    const Model before = model_;
    auto snapshot = store_->TakeSnapshot();
    ASSERT_NO_FATAL_FAILURE(WriteBatch(Roll(3) == 0));
    ASSERT_NO_FATAL_FAILURE(ExpectLookups(model_));
    ASSERT_NO_FATAL_FAILURE(ExpectLookups(before, snapshot.get()));
    ASSERT_NO_FATAL_FAILURE(ExpectWalk());
    snapshot.reset();
    if (Roll(30) == 0) {
      const auto open = open_.All();
      ASSERT_NO_FATAL_FAILURE(Reopen());
      ASSERT_EQ(open_.All(), open);
    }
  }
  EXPECT_TRUE(ReadAll(*store_) == model_);
  EXPECT_GT(grouped_, model_.size() * 3 / 4);
}

// A backup shares its files with the node, and must not see them change.
TEST_F(GroupPackerTest, ACopyHasEverySegmentAndStaysAsItIs) {
  WriteBatch(true);
  WriteBatch(true);
  const Model copied = model_;
  ASSERT_THAT(SegmentFiles(), SizeIs(1));
  const auto bytes = std::filesystem::file_size(SegmentFiles().front());
  ASSERT_TRUE(store_->CopyTo(directory_.Path("copy")).ok());
  WriteBatch(true);
  EXPECT_EQ(std::filesystem::file_size(SegmentFiles().front()), bytes);
  const auto copy = HistoryStore::OpenReadOnly(directory_.Path("copy"));
  ASSERT_TRUE(copy);
  EXPECT_TRUE(ReadAll(**copy) == copied);
  EXPECT_TRUE(ReadAll(*store_) == model_);
}

TEST_F(GroupPackerTest, AnUnfinishedSegmentIsIgnored) {
  WriteBatch(true);
  store_.reset();
  std::ofstream(SegmentFiles().front(), std::ios::app) << "half a segment";
  std::ofstream(Path() + "/000002.orders") << "half a segment";
  std::ofstream(Path() + "/000007.orders") << "half a segment";
  ASSERT_NO_FATAL_FAILURE(Reopen());
  EXPECT_THAT(SegmentFiles(), SizeIs(1));
  WriteBatch(true);
  EXPECT_TRUE(ReadAll(*store_) == model_);
}

TEST_F(GroupPackerTest, ADamagedSegmentIsAnErrorAndNotAMissingOrder) {
  WriteBatch(true);
  const std::filesystem::path file = SegmentFiles().front();
  std::fstream(file, std::ios::in | std::ios::out).seekp(30).write("damage", 6);
  EXPECT_EQ(ReadAll(*store_).error().code(), StatusCode::kCorruption);
  EXPECT_EQ(store_->DamageSeen().code(), StatusCode::kCorruption);
  store_.reset();
  std::filesystem::resize_file(file, std::filesystem::file_size(file) - 1);
  EXPECT_EQ(HistoryStore::Open(Path()).error().code(), StatusCode::kCorruption);
  std::filesystem::remove(file);
  EXPECT_EQ(HistoryStore::Open(Path()).error().code(), StatusCode::kCorruption);
}

TEST_F(GroupPackerTest, AnUnreadableSegmentIsDamage) {
  WriteBatch(true);
  const std::filesystem::path file = SegmentFiles().front();
  std::filesystem::remove(file);
  std::filesystem::create_symlink("/proc/self/mem", file);  // reading a low address gives EIO
  EXPECT_THAT(ReadAll(*store_).error().message(), ::testing::HasSubstr("Input/output error"));
  EXPECT_EQ(store_->DamageSeen().code(), StatusCode::kCorruption);
}

TEST_F(GroupPackerTest, RetentionRemovesOnlyFilesOfExpiredOrders) {
  const auto expect_kept = [&](std::int64_t since_ns) {
    const Model stored = ReadAll(*store_).value();
    const KeptRows kept{.since_ns = since_ns, .open_orders = {}, .newest_trades = {}};
    EXPECT_LT(stored.size(), model_.size() * 3 / 4);
    for (const auto& [key, value] : model_) {
      ASSERT_TRUE(stored.contains(key) ? stored.at(key) == value : !kept.Contains(key, value));
    }
  };
  for (int batch = 0; batch < 33; ++batch) {
    WriteBatch(true);
  }
  ASSERT_THAT(SegmentFiles(), SizeIs(3));
  ASSERT_TRUE(store_->RemoveSegmentsBefore(25 * kNsPerSecond).ok());
  EXPECT_THAT(SegmentFiles(), SizeIs(1));
  expect_kept(25 * kNsPerSecond);

  // No later file may take a number to which old references point.
  const std::int64_t since_ns = now_ns_ + 1;
  ASSERT_TRUE(store_->RemoveSegmentsBefore(since_ns).ok());
  EXPECT_THAT(SegmentFiles(), IsEmpty());
  ASSERT_NO_FATAL_FAILURE(Reopen());
  WriteBatch(true);
  expect_kept(since_ns);
}

}  // namespace
}  // namespace lockstep
