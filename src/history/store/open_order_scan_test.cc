#include "history/store/open_order_scan.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>

#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class OpenOrderScanTest : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kCount = 1'000;

  // Every tenth order is on a contract. The first twenty have no kind, as in an earlier release.
  static RowBatch Rows(std::int64_t price) {
    RowBatch rows;
    std::string value;
    for (std::uint64_t id = 1; id <= kCount; ++id) {
      StoredOrder order;
      order.price = price;
      order.attributes.in_contract = id % 10 == 0 ? 1 : 0;
      EncodeOrder(order, value);
      const auto key = [id](HistoryTable table) {
        return HistoryKey::OfOrder(table, AccountId(7), SymbolId(1), OrderId(id));
      };
      rows.Put(key(HistoryTable::kOrders), value);
      rows.Put(key(HistoryTable::kOpenOrders),
               std::string(id <= 20 ? 0 : 1, static_cast<char>(OpenKindOf(order))));
    }
    rows.Sort();
    return rows;
  }

  void SetUp() override {
    ASSERT_TRUE(store_->Write(Rows(100)).ok());
    ASSERT_TRUE(open_.Load(*store_).ok());
  }

  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_ = HistoryStore::Open(directory_.Path("history")).value();
  OpenOrderIndex open_;
};

TEST_F(OpenOrderScanTest, AllPiecesShowOneState) {
  OpenOrderScan scan(*store_, open_, {.account = AccountId(7)});
  std::uint64_t next_id = 1;
  for (bool more = true; more;) {
    const OpenPiece piece = scan.Next();
    EXPECT_LE(piece.orders.size(), OpenOrderScan::kRowsPerPiece);
    for (const StoredOrder& order : piece.orders) {
      ASSERT_EQ(order.order_id.value(), next_id);
      ASSERT_EQ(order.price, 100);
      next_id += next_id % 10 == 9 ? 2 : 1;
    }
    ASSERT_TRUE(store_->Write(Rows(200)).ok());
    ASSERT_TRUE(store_->WriteFile(Rows(300)).ok());
    open_.Remove(AccountId(7), SymbolId(1), OrderId(next_id));
    more = piece.max_remaining != 0;
  }
  EXPECT_EQ(next_id, kCount + 1);
}

TEST_F(OpenOrderScanTest, PassesOverOtherKinds) {
  const OpenQuery query{.account = AccountId(7), .selection = OpenSelection::kContract};
  EXPECT_EQ(open_.Candidates(query).size(), kCount / 10 + 18);
  EXPECT_EQ(OpenOrderScan(*store_, open_, query).Next().orders.size(), kCount / 10);
}

}  // namespace
}  // namespace lockstep
