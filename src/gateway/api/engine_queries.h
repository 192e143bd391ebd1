// Questions to the engine, which answers from its applied state: balances, one open order, an
// account.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "base/strong_id.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/futures/account_positions.h"
#include "gateway/binance/spot/commission.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"
#include "history/api/history.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/query_kind.h"
#include "protocol/text/migration_state.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

struct BalanceOfAsset {
  AssetId asset;
  std::int64_t free = 0;
  std::int64_t locked = 0;
};

struct QueryResponse {
  std::vector<BalanceOfAsset> balances;  // except those that are 0; by asset
  TermsInfo terms;                       // with the balances
  std::optional<StoredOrder> order;
  sbe::AccountStatus::Value account_status = sbe::AccountStatus::NONE;
  std::uint32_t rows = 0;
  bool more = false;  // there are more rows than fit into the answer
  sbe::RejectReason::Value reason = sbe::RejectReason::NONE;
  std::int64_t time_ns = 0;
  TransferList transfers;
  MoveRows move;
  AccountPositions holdings;
};

// Of a MoveReport.
[[nodiscard]] MigrationState MigrationStateOf(std::span<const std::byte> report);

class EngineQueries final : public EgressSession {
 public:
  using Done = std::function<void(const QueryResponse&)>;

  EngineQueries(SessionId session, IngressAdapter& ingress, EgressPublisher& egress,
                GatewayCounters& counters);
  ~EngineQueries() override;
  EngineQueries(const EngineQueries&) = delete;
  EngineQueries& operator=(const EngineQueries&) = delete;

  // Sets `balances` and `terms`.
  // False: the engine is too far behind; `done` will not be called.
  [[nodiscard]] bool AskBalances(AccountId account, std::int64_t received_ns, Done done);
  [[nodiscard]] bool AskOrder(AccountId account, SymbolId symbol, const OrderName& order,
                              std::int64_t received_ns, Done done);
  // Sets `account_status`.
  [[nodiscard]] bool AskAccount(AccountId account, std::int64_t received_ns, Done done);
  // Sets `rows` and `more`: the number of the account's open orders on all symbols.
  [[nodiscard]] bool AskOpenOrderCount(AccountId account, std::int64_t received_ns, Done done);

  // Sets `holdings`.
  [[nodiscard]] bool AskPositions(AccountId account, std::int64_t received_ns, Done done);

  // Sets `transfers`: those of one account, or of all (account 0), to and from one cluster, or all
  // (an empty name).
  [[nodiscard]] bool AskTransfers(AccountId account, std::string_view cluster,
                                  std::int64_t received_ns, Done done);

  // Sets `move`.
  [[nodiscard]] bool AskMove(const MoveQuery& query, std::int64_t received_ns, Done done);

  [[nodiscard]] std::size_t in_flight() const { return asked_.size(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  static constexpr std::size_t kMaxInFlight = 4'096;
  struct Asked {
    QueryResponse response;
    Done done;
  };
  [[nodiscard]] bool Ask(AccountId account, CommandBytes query, std::int64_t received_ns,
                         Done done);

  SessionId session_;
  IngressAdapter& ingress_;
  EgressPublisher& egress_;
  GatewayCounters& counters_;
  std::uint64_t last_id_ = 0;
  std::unordered_map<std::uint64_t, Asked> asked_;
  std::vector<Asked> complete_;
};

}  // namespace lockstep
