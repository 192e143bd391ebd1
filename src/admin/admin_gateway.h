// The admin API over HTTP, independent of the transport: route /admin.
//
// Shape: everything runs on the trading loop and shares the Binance gateway's event ring reader.
// Requests are signed as in the Binance API and need ADMIN or one of the endpoint's roles.
//
// Lifetime: construct it after the Binance gateway and before the loop starts. Destroy it before
// that gateway, after the loop and the audit log have stopped.
//
// Threads: any thread may call SetRefusal, Drain, counters(), ages() and ceilings().
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "admin/actions/second_operator_rule.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/api/shared_loop.h"
#include "gateway/gateway_counters.h"
#include "gateway/shares/customer_limits.h"
#include "history/api/history.h"
#include "history/api/history_page.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class CeilingWatch;
class PaymentAges;
class TimelineKeeper;

class AdminGateway {
 public:
  // Reads a page of a symbol's history from the HistoryRecorder, and calls `done` on any thread.
  using HistoryReader = std::function<void(SymbolId symbol, ExportCursor after,
                                           std::function<void(Result<HistoryPage>)> done)>;
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    SharedLoop shared;
    IoThread& trading;
    HistoryReader history{};
    const PartitionView* partition = nullptr;  // null: there are no other clusters
    // Runs a query once history has everything that the engine has applied.
    std::function<void(std::function<void(const HistoryView&)>)> read_history{};
    TimelineKeeper* timeline = nullptr;  // null: points are ignored
    SecondOperatorRule second_operator{};
    CustomerLimits customers{};
  };
  explicit AdminGateway(const Dependencies& deps);
  ~AdminGateway();
  AdminGateway(const AdminGateway&) = delete;
  AdminGateway& operator=(const AdminGateway&) = delete;

  [[nodiscard]] HttpHandler& handler();

  // Both behave as in BinanceGateway.
  void SetRefusal(TradingRefusal refusal);
  bool Drain(std::int64_t timeout_ns);

  [[nodiscard]] const GatewayCounters& counters() const;
  [[nodiscard]] const PaymentAges& ages() const;
  [[nodiscard]] const CeilingWatch& ceilings() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
