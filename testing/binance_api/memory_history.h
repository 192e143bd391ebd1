// The simplest possible history: it keeps all events in maps and responds synchronously.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "history/api/books.h"
#include "history/api/history.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"

namespace lockstep {

class MemoryHistory final : public History, private HistoryView, private BooksView {
 public:
  explicit MemoryHistory(EventRing::Reader& reader) : reader_(reader) {}

  // Reads new events from the ring. Returns whether there were any.
  bool Poll();
  // Marks all later results as incomplete, with this reason.
  void SetStatus(Status status) { status_ = std::move(status); }
  void Ask(std::int64_t position, std::function<void(const HistoryView&)> lookup) override;

 private:
  using OrderKey = std::tuple<std::uint64_t, std::uint32_t, std::uint64_t>;

  [[nodiscard]] Status status() const override { return status_; }
  std::optional<StoredOrder> Order(AccountId account, SymbolId symbol,
                                   OrderId order_id) const override;
  std::optional<StoredOrder> OrderByClientId(AccountId account, SymbolId symbol,
                                             std::string_view client_order_id) const override;
  std::vector<StoredOrder> Orders(AccountId account, SymbolId symbol,
                                  const HistoryRange& range) const override;
  std::vector<StoredOrder> OpenOrders(AccountId account,
                                      std::optional<SymbolId> symbol) const override;
  std::vector<StoredFill> Fills(AccountId account, SymbolId symbol, std::optional<OrderId> order_id,
                                const HistoryRange& range) const override;
  std::optional<StoredOrderList> OrderList(AccountId account, std::uint64_t list_id) const override;
  std::optional<StoredOrderList> OrderListByClientId(AccountId account,
                                                     std::string_view client_id) const override;
  std::vector<StoredOrderList> OrderLists(AccountId account,
                                          const HistoryRange& range) const override;
  std::vector<StoredOrderList> OpenOrderLists(AccountId account) const override;
  std::vector<StoredPrevention> Preventions(AccountId account, SymbolId symbol,
                                            std::optional<OrderId> order_id,
                                            const HistoryRange& range) const override;
  std::vector<StoredAmendment> Amendments(AccountId account, SymbolId symbol, OrderId order_id,
                                          const HistoryRange& range) const override;
  std::vector<StoredChange> Changes(AccountId account, SymbolId symbol, std::int64_t position,
                                    std::uint16_t command_index) const override;
  std::vector<StoredTransfer> Transfers(AccountId account, std::string_view cluster,
                                        const HistoryRange& range) const override;
  std::vector<StoredTrade> Trades(SymbolId symbol, const HistoryRange& range) const override;
  std::vector<StoredAggregateTrade> AggregateTrades(SymbolId symbol,
                                                    const HistoryRange& range) const override;
  std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval, const HistoryRange& range,
                              std::int64_t now_ns) const override;
  // These tests have no perpetual contracts.
  std::vector<Candle> CandlesOf(PriceSeries, SymbolId, CandleInterval, const HistoryRange&,
                                std::int64_t) const override {
    return {};
  }
  std::vector<StoredOrder> OrdersIn(ContractOrders, AccountId, SymbolId,
                                    const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredFill> ContractFills(AccountId, SymbolId, std::optional<OrderId>,
                                        const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredModification> Modifications(AccountId, SymbolId, OrderId,
                                                const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredClosing> Closings(AccountId, SymbolId, std::optional<ClosingKind>,
                                      const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredIncome> Incomes(AccountId, std::optional<SymbolId>, std::optional<IncomeKind>,
                                    const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredMarginChange> MarginChanges(AccountId, SymbolId, MarginDirection,
                                                const HistoryRange&) const override {
    return {};
  }
  std::vector<StoredOpenInterest> OpenInterests(SymbolId, CandleInterval, const HistoryRange&,
                                                std::int64_t) const override {
    return {};
  }
  std::vector<StoredFunding> Fundings(SymbolId, const HistoryRange&) const override { return {}; }

  // Keeps the reported payments, but no ledger.
  const BooksView& books() const override { return *this; }
  Status read_status() const override { return status_; }
  const ReferenceData& reference() const override { return reference_; }
  bool IsComplete() const override { return false; }
  StatementPage Statement(const StatementQuery&) const override { return {}; }
  std::vector<TrialBalanceLine> TrialBalance(std::int64_t, std::int64_t) const override {
    return {};
  }
  std::vector<Payment> Payments(const PaymentQuery& query) const override;

  void OnEvent(std::span<const std::byte> message);

  EventRing::Reader& reader_;
  Status status_ = Status::Ok();
  std::map<OrderKey, StoredOrder> orders_;
  std::map<std::uint64_t, StoredOrderList> lists_;  // by id
  std::vector<StoredFill> fills_;
  std::map<std::tuple<std::int64_t, std::uint16_t>, std::vector<StoredChange>> changes_;
  std::map<OrderKey, std::vector<StoredAmendment>> amendments_;
  std::vector<std::pair<OrderKey, StoredPrevention>> preventions_;
  // By account, other cluster and number.
  std::map<std::tuple<std::uint64_t, std::string, std::uint64_t>, StoredTransfer> transfers_;
  std::vector<std::pair<SymbolId, StoredTrade>> trades_;
  ReferenceData reference_;
  // By kind and id, newest first.
  std::map<std::pair<std::uint8_t, std::uint64_t>, Payment, std::greater<>> payments_;
};

}  // namespace lockstep
