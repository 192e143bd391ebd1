#include "history/store/store_view.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/strong_id.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

TEST(StoreView, ReachesAnyTimeAndAnyPageOfConditionalOrders) {
  constexpr std::uint64_t kOrderCount = 3 * kRowsPerStep;
  constexpr auto kList = ContractOrders::kWithTrigger;
  const AccountId account(7);
  const SymbolId symbol(1);
  const TemporaryDirectory directory;
  const auto store = HistoryStore::Open(directory.Path("history")).value();
  RowBatch rows;
  std::string value;
  for (std::uint64_t id = 1; id <= kOrderCount; ++id) {  // also the creation time
    EncodeOrder(StoredOrder(), value);
    rows.Put(HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, OrderId(id)), value);
    EncodeNumber(id, value);
    rows.Put(HistoryKey::OfContractOrders(account, symbol, kList).Put64(id), value);
  }
  rows.Sort();
  ASSERT_TRUE(store->Write(rows).ok());
  const OpenOrderIndex open;
  const StoreView view(*store, open, Status::Ok());
  const auto id_at = [&](HistoryRange range) -> std::uint64_t {
    while (view.SkipConditionalOrders(account, symbol, range)) {
    }
    EXPECT_LT(range.skip, kRowsPerStep);
    const auto page = view.OrdersIn(kList, account, symbol, range);
    return page.empty() ? 0 : page.front().order_id.value();
  };
  for (std::uint64_t id = 1; id <= kOrderCount; id += 857) {
    const auto time_ns = static_cast<std::int64_t>(id);
    for (const std::size_t skip : {std::size_t{0}, kRowsPerStep, 2 * kRowsPerStep + 1}) {
      EXPECT_EQ(id_at({.from_id = {}, .start_ns = time_ns, .end_ns = {}, .limit = 1, .skip = skip}),
                id + skip <= kOrderCount ? id + skip : 0);
      EXPECT_EQ(id_at({.from_id = {}, .start_ns = {}, .end_ns = time_ns, .limit = 1, .skip = skip}),
                id > skip ? id - skip : 0);
    }
  }
}

}  // namespace
}  // namespace lockstep
