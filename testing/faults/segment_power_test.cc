// History's disk loses power while it writes one segment after another.

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <random>
#include <string>
#include <thread>

#include "history/blocks/row_block.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/order_group.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "testing/faults/power_disks.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_system {
namespace {

constexpr std::uint64_t kOrdersPerSegment = 100 * BlockBuilder::kMaxRows;

std::string RecordOf(std::uint64_t id) { return std::string(200, static_cast<char>(id)); }

Status WriteSegment(HistoryStore& store, std::uint64_t first_id) {
  RowBatch rows;
  BlockBuilder block;
  for (std::uint64_t id = first_id; id < first_id + kOrdersPerSegment; ++id) {
    const HistoryKey key =
        HistoryKey::OfOrder(HistoryTable::kOrders, AccountId(1), SymbolId(1), OrderId(id));
    block.Add(key.view(), RecordOf(id));
    if (block.rows() == BlockBuilder::kMaxRows) {
      const std::uint64_t first = id + 1 - block.rows();
      rows.Put(
          HistoryKey::OfOrder(HistoryTable::kOrderGroups, AccountId(1), SymbolId(1), OrderId(first))
              .Put64(first),
          block.Finish());
    }
  }
  rows.Sort();
  return store.WriteFile(rows);
}

// Returns the number of orders, which must have the ids from 0 on.
std::uint64_t CheckOrders(const HistoryStore& store) {
  std::uint64_t orders = 0;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOrders));
  for (bool more = cursor.SeekToFirst();
       more && KeyNumber64(cursor.key(), kOrderIdOffset) == orders &&
       cursor.value() == RecordOf(orders);
       more = cursor.Next()) {
    ++orders;
  }
  EXPECT_TRUE(cursor.status().ok()) << cursor.status().message();
  return orders;
}

TEST(SegmentPowerTest, ASegmentIsStoredWholeOrNotAtAll) {
  const TemporaryDirectory directory;
  const auto disks = PowerDisks::Make({directory.Path("disk")});
  if (!disks) {
    GTEST_SKIP() << "disks that lose power need loop devices and mke2fs";
  }
  std::mt19937_64 random(1);  // NOLINT: the delays repeat
  std::atomic<std::uint64_t> written = 0;
  std::uint64_t synced = 0;  // a sync that overlaps the cut may succeed in vain
  int cuts_in_segment = 0;
  for (int cut = 0; cut < 10 || cuts_in_segment < 3; ++cut) {
    ASSERT_LT(cut, 100);
    auto store = HistoryStore::Open(directory.Path("disk/history"));
    ASSERT_TRUE(store) << store.error().message();
    const std::uint64_t found = CheckOrders(**store);
    ASSERT_GE(found, synced);
    ASSERT_EQ(found % kOrdersPerSegment, 0U);
    written = found;
    ASSERT_TRUE((*disks)->Sync(0).ok());
    Status failure;
    std::thread writer([&] {
      while ((failure = WriteSegment(**store, written)).ok()) {
        written += kOrdersPerSegment;
      }
    });
    std::this_thread::sleep_for(std::chrono::microseconds(random() % 20'000));
    synced = written;
    EXPECT_TRUE((*disks)->CutPower(0).ok());
    writer.join();
    cuts_in_segment += failure.message().contains(".orders") ? 1 : 0;
    store->reset();
    ASSERT_TRUE((*disks)->RestorePower(0).ok());
  }
}

}  // namespace
}  // namespace lockstep::testing_system
