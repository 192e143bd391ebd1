// The operators' API over HTTP, independent of any transport: route /admin. docs/admin.md describes
// it for operators.
//
// Shape: everything runs on the trading loop, together with the gateway in Binance's dialect, whose
// reader of the event ring it shares. Requests are signed like those of the dialect and need
// kPermissionAdmin.
//
// Lifetime: made after the dialect's gateway and before the loop starts. Destroyed before that
// gateway, after the loop and the audit log have stopped.
//
// Threads: SetRefusal, Drain and counters() from any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/api/shared_loop.h"
#include "gateway/gateway_counters.h"
#include "history/api/history_page.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "routing/partition_view.h"

namespace lockstep {

class AdminGateway {
 public:
  // Reads a page of a symbol's history, and calls `done` on any thread: see
  // HistoryRecorder::AskRows.
  using HistoryReader = std::function<void(SymbolId symbol, RowsPlace after,
                                           std::function<void(Result<HistoryPage>)> done)>;
  struct Surroundings {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    SharedLoop shared;
    IoThread& trading;
    HistoryReader history{};
    const PartitionView* partition = nullptr;  // null: there are no other clusters
  };
  explicit AdminGateway(const Surroundings& surroundings);
  ~AdminGateway();
  AdminGateway(const AdminGateway&) = delete;
  AdminGateway& operator=(const AdminGateway&) = delete;

  [[nodiscard]] HttpHandler& handler();

  // The same as in BinanceGateway.
  void SetRefusal(TradingRefusal refusal);
  bool Drain(std::int64_t timeout_ns);

  [[nodiscard]] const GatewayCounters& counters() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
