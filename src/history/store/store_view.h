// Implements HistoryView on the store.
//
// Threads: the thread that writes the store and updates the open orders.
// Lifetime: one query.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/status.h"
#include "history/api/books.h"
#include "history/api/funding_index.h"
#include "history/api/history.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"

namespace lockstep {

class StoreView final : public HistoryView {
 public:
  // `status` is the initial status, before any read. books() requires `books`, and
  // AllFundings requires `fundings`.
  StoreView(const HistoryStore& store, const OpenOrderIndex& open, Status status,
            const BooksView* books = nullptr, const FundingIndex* fundings = nullptr)
      : store_(store),
        open_(open),
        books_(books),
        fundings_(fundings),
        status_(std::move(status)) {}

  [[nodiscard]] Status status() const override {
    return status_.ok() && books_ != nullptr ? books_->read_status() : status_;
  }
  [[nodiscard]] const BooksView& books() const override {
    LOCKSTEP_ASSERT(books_ != nullptr);
    return *books_;
  }
  [[nodiscard]] std::optional<StoredOrder> Order(AccountId account, SymbolId symbol,
                                                 OrderId order_id) const override;
  [[nodiscard]] std::optional<StoredOrder> OrderOnceNamed(
      AccountId account, SymbolId symbol, std::string_view client_order_id) const override;
  [[nodiscard]] std::optional<StoredOrder> OrderByClientId(
      AccountId account, SymbolId symbol, std::string_view client_order_id) const override;
  [[nodiscard]] std::vector<StoredOrder> Orders(AccountId account, SymbolId symbol,
                                                const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredOrder> OpenOrders(AccountId account,
                                                    std::optional<SymbolId> symbol) const override;
  [[nodiscard]] std::vector<StoredFill> Fills(AccountId account, SymbolId symbol,
                                              std::optional<OrderId> order_id,
                                              const HistoryRange& range) const override;
  [[nodiscard]] std::optional<StoredOrderList> OrderList(AccountId account,
                                                         std::uint64_t list_id) const override;
  [[nodiscard]] std::optional<StoredOrderList> OrderListByClientId(
      AccountId account, std::string_view client_id) const override;
  [[nodiscard]] std::vector<StoredOrderList> OrderLists(AccountId account,
                                                        const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredOrderList> OpenOrderLists(AccountId account) const override;
  [[nodiscard]] std::vector<StoredPrevention> Preventions(AccountId account, SymbolId symbol,
                                                          std::optional<OrderId> order_id,
                                                          const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredAmendment> Amendments(AccountId account, SymbolId symbol,
                                                        OrderId order_id,
                                                        const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredChange> Changes(AccountId account, SymbolId symbol,
                                                  std::int64_t log_position,
                                                  std::uint16_t command_index) const override;
  [[nodiscard]] std::vector<StoredTransfer> Transfers(AccountId account, std::string_view cluster,
                                                      const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredTrade> Trades(SymbolId symbol,
                                                const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredAggregateTrade> AggregateTrades(
      SymbolId symbol, const HistoryRange& range) const override;
  [[nodiscard]] std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval,
                                            const HistoryRange& range,
                                            std::int64_t now_ns) const override;
  [[nodiscard]] std::vector<SymbolId> UsedContracts(AccountId account,
                                                    std::vector<SymbolId> contracts) const override;
  [[nodiscard]] std::vector<Candle> CandlesOf(PriceSeries series, SymbolId symbol,
                                              CandleInterval interval, const HistoryRange& range,
                                              std::int64_t now_ns) const override;
  [[nodiscard]] std::vector<StoredOrder> OrdersIn(ContractOrders list, AccountId account,
                                                  SymbolId symbol,
                                                  const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredFill> ContractFills(AccountId account, SymbolId symbol,
                                                      std::optional<OrderId> order_id,
                                                      const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredModification> Modifications(
      AccountId account, SymbolId symbol, OrderId order_id,
      const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredClosing> Closings(AccountId account, SymbolId symbol,
                                                    std::optional<ClosingKind> kind,
                                                    const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredIncome> Incomes(AccountId account, std::optional<SymbolId> symbol,
                                                  std::optional<IncomeKind> kind,
                                                  const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredMarginChange> MarginChanges(
      AccountId account, SymbolId symbol, MarginDirection direction,
      const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredFunding> Fundings(SymbolId symbol,
                                                    const HistoryRange& range) const override;
  [[nodiscard]] std::vector<StoredOpenInterest> OpenInterests(SymbolId symbol,
                                                              CandleInterval period,
                                                              const HistoryRange& range,
                                                              std::int64_t now_ns) const override;
  [[nodiscard]] std::vector<ContractFunding> AllFundings(const HistoryRange& range) const override {
    LOCKSTEP_ASSERT(fundings_ != nullptr);
    return fundings_->Read(range);
  }
  [[nodiscard]] bool SkipIncomes(AccountId account, std::optional<SymbolId> symbol,
                                 std::optional<IncomeKind> kind,
                                 HistoryRange& range) const override;
  [[nodiscard]] bool SkipConditionalOrders(AccountId account, SymbolId symbol,
                                           HistoryRange& range) const override;

 private:
  template <class Value>
  Value ValueOr(Result<Value> result) const;
  void Record(const Status& status) const;
  // OrdersIn without the closings.
  [[nodiscard]] std::vector<StoredOrder> ListedOrders(ContractOrders list, AccountId account,
                                                      SymbolId symbol,
                                                      const HistoryRange& range) const;
  // Appends each order's report of the prevented match.
  void ReadMatch(AccountId account, SymbolId symbol, std::uint64_t match,
                 std::vector<StoredPrevention>& preventions) const;

  const HistoryStore& store_;
  const OpenOrderIndex& open_;
  const BooksView* const books_;
  const FundingIndex* const fundings_;
  mutable Status status_;  // the first error
};

}  // namespace lockstep
