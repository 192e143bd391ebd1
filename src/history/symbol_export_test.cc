#include "history/symbol_export.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "history/records/history_records.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

constexpr SymbolId kSymbol(3);
constexpr SymbolId kOther(4);

// The history of one node.
class Node {
 public:
  Node() {
    auto opened = HistoryStore::Open(directory_.path() + "/history");
    EXPECT_TRUE(opened);
    store_ = std::move(*opened);
    Restart();
  }

  void Restart() {
    exports_ = std::make_unique<SymbolExport>(*store_, open_);
    EXPECT_TRUE(exports_->Load().ok());
  }
  void Begin() { exports_->Begin(kSymbol, log_position_, rows_); }
  void End() { EXPECT_TRUE(exports_->End(kSymbol, rows_).ok()); }

  // An order with `leaves` 0 is closed.
  void Order(std::uint64_t account, std::uint64_t id, std::int64_t leaves,
             SymbolId symbol = kSymbol) {
    StoredOrder order;
    order.quantity = 10;
    order.leaves_quantity = leaves;
    order.is_open = leaves != 0;
    order.status = order.is_open ? sbe::OrderStatus::NEW : sbe::OrderStatus::CANCELED;
    order.client_order_id = "name" + std::to_string(id);
    std::string value;
    EncodeOrder(order, value);
    rows_.Put(HistoryKey::OfOrder(HistoryTable::kOrders, AccountId(account), symbol, OrderId(id)),
              value);
    if (order.is_open) {
      open_.Add(AccountId(account), symbol, OrderId(id));
    } else {
      open_.Remove(AccountId(account), symbol, OrderId(id));
    }
  }
  // Stores the entries up to `log_position` as one batch.
  void Store(std::int64_t log_position) {
    log_position_ = log_position;
    rows_.Sort();
    static_cast<void>(exports_->ListChanges(log_position, rows_));
    rows_.Sort();
    EXPECT_TRUE(store_->Write(rows_).ok());
    rows_.Clear();
  }

  struct Read {
    std::vector<std::pair<std::uint64_t, std::int64_t>> orders;  // id and leaves quantity
    std::size_t rows = 0;
    bool more = false;
  };
  Read ReadPage(ExportCursor& cursor) {
    Read read;
    const auto page = exports_->Next(kSymbol, cursor, log_position_);
    EXPECT_TRUE(page) << page.error().message();
    if (!page) {
      return read;
    }
    for (const HistoryPage::Part& part : page->parts) {
      if (KindOfPart(part) == SymbolPartKind::kOrder) {
        const auto order = PartAs<MigratedOrder>(part);
        read.orders.emplace_back(order.id, order.leaves_lots);
      } else {
        read.rows += PartAs<MigratedHistory>(part).is_last;
      }
    }
    cursor = page->after;
    read.more = page->more;
    return read;
  }
  // All pages from `place` on.
  Read ReadFrom(ExportCursor& cursor) {
    Read all;
    do {
      const Read page = ReadPage(cursor);
      all.orders.insert(all.orders.end(), page.orders.begin(), page.orders.end());
      all.rows += page.rows;
      all.more = page.more;
    } while (all.more);
    return all;
  }
  [[nodiscard]] bool IsLeaving() { return exports_->Next(kSymbol, {}, log_position_).has_value(); }

 private:
  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_;
  OpenOrderIndex open_;
  std::unique_ptr<SymbolExport> exports_;
  RowBatch rows_;
  std::int64_t log_position_ = 0;
};

using Orders = std::vector<std::pair<std::uint64_t, std::int64_t>>;

TEST(SymbolExportTest, ExportsOpenOrdersByIdThenAllRowsThenChanges) {
  Node node;
  for (std::uint64_t id = 1; id <= 400; ++id) {
    node.Order(1 + id % 3, id, id % 2 == 0 ? 5 : 0);
    node.Order(1, id, 5, kOther);
  }
  node.Store(100);
  EXPECT_FALSE(node.IsLeaving());
  node.Begin();
  node.Store(110);
  ExportCursor cursor;
  const Node::Read all = node.ReadFrom(cursor);
  EXPECT_EQ(all.orders.size(), 200U);
  EXPECT_TRUE(std::ranges::is_sorted(all.orders));
  EXPECT_EQ(all.rows, 400U);

  EXPECT_EQ(node.ReadFrom(cursor).rows, 0U);
  node.Order(1, 2, 0);
  node.Order(2, 401, 7);
  node.Order(1, 401, 7, kOther);
  node.Store(120);
  const Node::Read changes = node.ReadFrom(cursor);
  EXPECT_EQ(changes.orders, (Orders{{2, 0}, {401, 7}}));
  EXPECT_EQ(changes.rows, 2U);

  node.End();
  node.Store(130);
  EXPECT_FALSE(node.IsLeaving());
}

TEST(SymbolExportTest, FinishesRowsEvenIfWritesOutpaceReads) {
  Node node;
  std::uint64_t id = 0;
  const auto trade = [&](std::int64_t log_position) {
    for (int i = 0; i < 300; ++i) {
      node.Order(1, ++id, 0);
    }
    node.Store(log_position);
  };
  trade(100);
  node.Begin();
  node.Store(110);
  ExportCursor cursor;
  std::size_t rows = 0;
  int pages = 0;
  for (; cursor.reads != ExportCursor::Reads::kChanges; ++pages) {
    ASSERT_LT(pages, 6);
    rows += node.ReadPage(cursor).rows;
    trade(111 + pages);
  }
  // Rows written meanwhile appear among the changes, exactly once.
  rows += node.ReadFrom(cursor).rows;
  EXPECT_EQ(rows, id);
}

// Each node groups the log entries into its own batches.
TEST(SymbolExportTest, AnotherNodeResumesTheExport) {
  Node first;
  Node second;
  for (Node* node : {&first, &second}) {
    node->Order(1, 1, 5);
    node->Begin();
    node->Store(100);
  }
  ExportCursor cursor;
  EXPECT_EQ(first.ReadFrom(cursor).orders, (Orders{{1, 5}}));
  EXPECT_EQ(cursor.position, 100);
  for (std::uint64_t id = 2; id <= 300; ++id) {
    first.Order(1, id, 5);
    second.Order(1, id, 5);
    if (id == 150) {
      second.Store(150);
    }
  }
  first.Store(300);
  second.Store(300);
  second.Restart();
  // The first node dies in the middle of a batch. Rows that it exported may be repeated.
  ExportCursor interrupted = {
      .position = cursor.position, .reads = ExportCursor::Reads::kChanges, .last = {}};
  const Node::Read rest = second.ReadFrom(interrupted);
  EXPECT_EQ(rest.orders.size(), 299U);
  EXPECT_EQ(rest.orders.front().first, 2U);
  EXPECT_EQ(interrupted.position, 300);

  // The change list starts after this log position, so the export starts over.
  ExportCursor old = {.position = 50, .reads = ExportCursor::Reads::kChanges, .last = {}};
  EXPECT_EQ(second.ReadFrom(old).orders.size(), 300U);
}

}  // namespace
}  // namespace lockstep
