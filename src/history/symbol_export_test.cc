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

#include "history/store/history_records.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

constexpr SymbolId kSymbol(3);
constexpr SymbolId kOther(4);

// What one node has stored.
class Node {
 public:
  Node() {
    auto opened = HistoryStore::Open(directory_.path() + "/history");
    EXPECT_TRUE(opened);
    store_ = std::move(*opened);
    Restart();
  }

  void Restart() {
    leaving_ = std::make_unique<SymbolExport>(*store_, open_);
    EXPECT_TRUE(leaving_->Load().ok());
  }
  void Begin() { leaving_->Begin(kSymbol, position_, rows_); }
  void End() { EXPECT_TRUE(leaving_->End(kSymbol, rows_).ok()); }

  // `leaves` 0: it has ended.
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
  // The entries up to this position are stored together.
  void Store(std::int64_t position) {
    position_ = position;
    rows_.Sort();
    static_cast<void>(leaving_->ListChanges(position, rows_));
    rows_.Sort();
    EXPECT_TRUE(store_->Write(rows_).ok());
    rows_.Clear();
  }

  struct Read {
    std::vector<std::pair<std::uint64_t, std::int64_t>> orders;  // id and rest
    std::size_t rows = 0;
    bool more = false;
  };
  Read ReadPage(RowsPlace& place) {
    Read read;
    const auto page = leaving_->Next(kSymbol, place, position_);
    EXPECT_TRUE(page) << page.error().message();
    if (!page) {
      return read;
    }
    for (const HistoryPage::Part& part : page->parts) {
      if (KindOfPart(part) == SymbolPartKind::kOrder) {
        const auto order = PartAs<MigratedOrder>(part);
        read.orders.emplace_back(order.id, order.leaves_lots);
      } else {
        read.rows += PartAs<MovedHistory>(part).is_last;
      }
    }
    place = page->after;
    read.more = page->more;
    return read;
  }
  // All pages from `place` on.
  Read ReadFrom(RowsPlace& place) {
    Read all;
    do {
      const Read page = ReadPage(place);
      all.orders.insert(all.orders.end(), page.orders.begin(), page.orders.end());
      all.rows += page.rows;
      all.more = page.more;
    } while (all.more);
    return all;
  }
  [[nodiscard]] bool IsLeaving() { return leaving_->Next(kSymbol, {}, position_).has_value(); }

 private:
  const TemporaryDirectory directory_;
  std::unique_ptr<HistoryStore> store_;
  OpenOrderIndex open_;
  std::unique_ptr<SymbolExport> leaving_;
  RowBatch rows_;
  std::int64_t position_ = 0;
};

using Orders = std::vector<std::pair<std::uint64_t, std::int64_t>>;

TEST(LeavingSymbolsTest, GivesOpenOrdersByIdThenAllRowsThenChanges) {
  Node node;
  for (std::uint64_t id = 1; id <= 400; ++id) {
    node.Order(1 + id % 3, id, id % 2 == 0 ? 5 : 0);
    node.Order(1, id, 5, kOther);
  }
  node.Store(100);
  EXPECT_FALSE(node.IsLeaving());
  node.Begin();
  node.Store(110);
  RowsPlace place;
  const Node::Read all = node.ReadFrom(place);
  EXPECT_EQ(all.orders.size(), 200U);
  EXPECT_TRUE(std::ranges::is_sorted(all.orders));
  EXPECT_EQ(all.rows, 400U);

  EXPECT_EQ(node.ReadFrom(place).rows, 0U);
  node.Order(1, 2, 0);
  node.Order(2, 401, 7);
  node.Order(1, 401, 7, kOther);
  node.Store(120);
  const Node::Read changes = node.ReadFrom(place);
  EXPECT_EQ(changes.orders, (Orders{{2, 0}, {401, 7}}));
  EXPECT_EQ(changes.rows, 2U);

  node.End();
  node.Store(130);
  EXPECT_FALSE(node.IsLeaving());
}

TEST(LeavingSymbolsTest, RowsEndThoughTheMarketWritesMoreThanIsRead) {
  Node node;
  std::uint64_t id = 0;
  const auto trade = [&](std::int64_t position) {
    for (int i = 0; i < 300; ++i) {
      node.Order(1, ++id, 0);
    }
    node.Store(position);
  };
  trade(100);
  node.Begin();
  node.Store(110);
  RowsPlace place;
  std::size_t rows = 0;
  int pages = 0;
  for (; place.reads != RowsPlace::Reads::kChanges; ++pages) {
    ASSERT_LT(pages, 6);
    rows += node.ReadPage(place).rows;
    trade(111 + pages);
  }
  // What came meanwhile is among the changes, once.
  rows += node.ReadFrom(place).rows;
  EXPECT_EQ(rows, id);
}

// Each node stores the entries of the log in batches of its own.
TEST(LeavingSymbolsTest, AnotherNodeGoesOn) {
  Node first;
  Node second;
  for (Node* node : {&first, &second}) {
    node->Order(1, 1, 5);
    node->Begin();
    node->Store(100);
  }
  RowsPlace place;
  EXPECT_EQ(first.ReadFrom(place).orders, (Orders{{1, 5}}));
  EXPECT_EQ(place.position, 100);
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
  // The first one dies in the middle of its batch. What it has given may come again.
  RowsPlace interrupted = {
      .position = place.position, .reads = RowsPlace::Reads::kChanges, .last = {}};
  const Node::Read rest = second.ReadFrom(interrupted);
  EXPECT_EQ(rest.orders.size(), 299U);
  EXPECT_EQ(rest.orders.front().first, 2U);
  EXPECT_EQ(interrupted.position, 300);

  // The list begins after this position, so everything comes again.
  RowsPlace old = {.position = 50, .reads = RowsPlace::Reads::kChanges, .last = {}};
  EXPECT_EQ(second.ReadFrom(old).orders.size(), 300U);
}

}  // namespace
}  // namespace lockstep
