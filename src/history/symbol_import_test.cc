#include "history/symbol_import.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>

#include "history/records/history_records.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

// The parameter says whether the node writes its rows and restarts after each step.
class SymbolImportTest : public ::testing::TestWithParam<bool> {
 protected:
  using OrderStatus = sbe::OrderStatus;
  static constexpr SymbolId kMigrating{3};

  static HistoryKey KeyOf(std::uint64_t id) {
    return HistoryKey::OfOrder(HistoryTable::kOrders, AccountId(7), kMigrating, OrderId(id));
  }
  void Import(std::uint64_t id, OrderStatus::Value status = OrderStatus::NEW) {
    StoredOrder order;
    order.status = status;
    order.is_open = status == OrderStatus::NEW;
    std::string value;
    EncodeOrder(order, value);
    const std::string key(KeyOf(id).view());
    const std::string row = static_cast<char>(key.size()) + key + value;
    MigratedHistory piece{};
    piece.is_first = piece.is_last = 1;
    piece.length = static_cast<std::uint8_t>(row.copy(piece.bytes, sizeof(piece.bytes)));
    ASSERT_TRUE(imports_->Take(kMigrating, piece, rows_).ok());
    EndStep();
  }
  void Open() {
    ASSERT_TRUE(imports_->Open(kMigrating, 1, rows_));
    EndStep();
  }
  void Leave() {
    imports_->Leave(kMigrating, rows_);
    EndStep();
  }
  OrderStatus::Value StatusOf(std::uint64_t id) {
    Write();
    std::string value;
    StoredOrder order;
    EXPECT_TRUE(store_->Get(KeyOf(id), value) && DecodeOrder(value, order).ok());
    EXPECT_EQ(order.is_open, open_.Contains(AccountId(7), kMigrating, OrderId(id)));
    return order.status;
  }

 private:
  void Write() {
    rows_.Sort();
    ASSERT_TRUE(store_->Write(rows_).ok());
    rows_.Clear();
  }
  void EndStep() {
    if (GetParam()) {
      Write();
      imports_ = std::make_unique<SymbolImport>(*store_, open_, trades_);
      ASSERT_TRUE(imports_->Load().ok());
    }
  }

  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_ = HistoryStore::Open(directory_.Path("history")).value();
  OpenOrderIndex open_;
  TradeFold trades_{*store_};
  std::unique_ptr<SymbolImport> imports_ = std::make_unique<SymbolImport>(*store_, open_, trades_);
  RowBatch rows_;
};

TEST_P(SymbolImportTest, AnOrderThatTheSymbolDoesNotBringBackExpires) {
  for (std::uint64_t id = 1; id <= 3; ++id) {
    Import(id);
  }
  Open();
  Leave();
  Import(1);
  Import(2, OrderStatus::FILLED);
  Open();
  EXPECT_EQ(StatusOf(1), OrderStatus::NEW);
  EXPECT_EQ(StatusOf(2), OrderStatus::FILLED);
  EXPECT_EQ(StatusOf(3), OrderStatus::EXPIRED);
}

TEST_P(SymbolImportTest, ASymbolThatReopensWithoutItsBookEndsTheOrdersOfAnAbortedImportToo) {
  Import(1);
  Import(2);
  Open();
  Leave();
  Import(2);
  Import(3);
  Leave();
  Open();
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_EQ(StatusOf(id), OrderStatus::EXPIRED) << id;
  }
}

INSTANTIATE_TEST_SUITE_P(Restarts, SymbolImportTest, ::testing::Bool());

}  // namespace
}  // namespace lockstep
