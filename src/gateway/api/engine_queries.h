// Queries that the engine serves from its applied state: balances, open orders, positions,
// transfers and migrations.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"
#include "history/api/history.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/OpeningFact.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/TermKind.h"
#include "protocol/custody.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/text/migration_state.h"
#include "protocol/text/transfer_list.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

// Identifies an order by its order id, its client order id, or both.
struct OrderIds {
  OrderId order_id;
  std::string client_order_id;
};

// An operator's query about a symbol that is migrating between clusters.
struct MigrationQuery {
  SymbolId symbol;
  QueryKind kind = QueryKind::kSymbolParts;
  std::uint64_t after = 0;  // the cursor of the previous page
  std::int64_t since = 0;   // selects results of commands after this log position
};

struct SymbolFees {
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
};

// An account's fee tier and trade group (AccountTerms in the schema).
struct AccountProfileInfo {
  int tier = 0;                    // 0: none
  std::int64_t volume = 0;         // over the 30 days before today, in whole units
  std::int32_t maker_fee_ppm = 0;  // the tier's rate, or the account's custom rate
  std::int32_t taker_fee_ppm = 0;
  bool has_own_fees = false;
  std::uint32_t trade_group = 0;  // 0: none
  std::optional<SymbolFees> futures_fees = {};

  // Returns the rates that the account pays on a spot symbol, or on a contract.
  [[nodiscard]] SymbolFees FeesOn(const SymbolInfo& symbol) const;
  [[nodiscard]] SymbolFees FeesOnContract(const SymbolInfo& contract, std::uint32_t rules) const;
};

// A futures position, valued at the current mark price. Amounts and prices are in 1e-8 of the quote
// asset, and quantities in lots.
struct AccountPosition {
  SymbolId symbol;
  sbe::HoldingSide::Value side = sbe::HoldingSide::BOTH;
  std::int64_t quantity = 0;  // negative for a short position
  std::int64_t cost = 0;
  std::int64_t average_price = 0;
  std::int64_t isolated_margin = 0;
  std::int64_t mark = 0;
  std::int64_t value = 0;   // notional at the mark price; negative for a short position
  std::int64_t profit = 0;  // unrealised PnL
  std::int64_t initial_margin = 0;
  std::int64_t order_margin = 0;
  std::int64_t maintenance_margin = 0;
  std::int64_t liquidation_price = 0;  // 0: none
  std::int64_t open_buys = 0;
  std::int64_t open_sells = 0;
  int leverage = 0;
  bool is_isolated = false;
  int deleveraging_rank = 0;  // 0 to 4

  [[nodiscard]] bool IsUsed() const { return quantity != 0 || open_buys != 0 || open_sells != 0; }
};

// An account's futures wallet and positions.
struct AccountPositions {
  AssetId asset;            // the margin asset of all contracts; none if there are no contracts
  std::int64_t wallet = 0;  // excluding isolated margin
  std::int64_t available = 0;
  std::int64_t withdrawable = 0;
  bool is_hedged = false;
  std::vector<AccountPosition> rows;
};

struct AssetBalance {
  AssetId asset;
  std::int64_t free = 0;
  std::int64_t locked = 0;
};

// The schema's CustodyTerms, AddressReport, PaymentReport, HouseFunds and CustodyBalance.
struct CustodyRows {
  struct Terms {
    NetworkTerms terms;
    std::uint64_t unused_addresses;
  };
  struct Address {
    PaymentAddress address;
    std::int64_t listed_ns;  // 0: a deposit address
    AccountId account = {};
  };
  struct Fund {
    sbe::LedgerBook::Value book;
    AssetId asset;
    SymbolId contract;
    std::int64_t balance;
    std::int64_t collectable;
  };
  struct Balance {
    AccountId account;  // none: the asset's totals
    AssetId asset;
    CustodyBalance amounts;
    DebtorStatus status = DebtorStatus::kActive;
  };

  std::vector<Terms> terms;
  std::vector<Address> addresses;
  std::vector<Payment> withdrawals;
  std::vector<Fund> funds;
  std::vector<Payment> deposits;
  std::vector<Balance> balances;
};

// The schema's MarginRow and OpenInterestRow.
struct RiskRows {
  struct Account {
    AccountId account;
    SymbolId isolated_contract;  // none: the cross positions
    std::int64_t equity = 0;
    std::int64_t maintenance_margin = 0;
    std::int64_t notional = 0;
    std::int64_t ratio_ppm = 0;
  };
  struct Contract {
    SymbolId symbol;
    std::int64_t open_interest = 0;
    std::int64_t mark = 0;
  };

  std::vector<Account> accounts;
  std::vector<Contract> contracts;
};

struct AccountRow {
  AccountId account;
  sbe::AccountStatus::Value status;
  std::vector<AssetBalance> balances;
};

// The schema's TimelineReport and TimelineRow.
struct TimelineRows {
  std::int64_t position = 0;
  TimelineState state;
  std::vector<TimelineFact> facts;
  std::uint64_t place = 0;  // of the last fact
};

// The schema's OpeningReport.
struct OpeningRow {
  sbe::OpeningFact::Value fact;
  AccountId account;
  AssetId asset;
  std::int64_t amount;
};

// The schema's TermRow.
struct ListedTerm {
  sbe::TermKind::Value kind;
  std::uint64_t subject;
  std::int64_t changed_ns;
  std::int64_t amount;
  std::int32_t maker_fee_ppm;
  std::int32_t taker_fee_ppm;
  AssetId asset;
};

struct QueryResponse {
  std::vector<AccountRow> accounts;
  std::vector<AssetBalance> balances;  // sorted by asset, without zero balances
  AccountProfileInfo profile;          // returned with the balances
  std::vector<std::pair<SymbolId, AssetBalance>> frozen_locks;
  std::uint64_t private_sequence = 0;  // the account's latest
  std::optional<StoredOrder> order;
  sbe::AccountStatus::Value account_status = sbe::AccountStatus::NONE;
  std::uint32_t rows = 0;
  bool more = false;  // more rows exist than fit in one response
  sbe::RejectReason::Value reason = sbe::RejectReason::NONE;
  std::int64_t time_ns = 0;
  TransferList transfers;
  MigrationRows migration;
  AccountPositions futures;
  std::vector<StoredOrder> open_orders;
  CustodyRows custody;
  RiskRows risk;
  TimelineRows timeline;
  std::vector<OpeningRow> opening;
  std::vector<ListedTerm> terms;
};

// Decodes a MoveReport.
[[nodiscard]] MigrationState DecodeMigrationState(std::span<const std::byte> report);

class EngineQueries final : public EgressSession {
 public:
  using Done = std::function<void(const QueryResponse&)>;

  EngineQueries(SessionId session, IngressAdapter& ingress, EgressPublisher& egress,
                GatewayCounters& counters);
  ~EngineQueries() override;
  EngineQueries(const EngineQueries&) = delete;
  EngineQueries& operator=(const EngineQueries&) = delete;

  // Each query returns false, and never calls `done`, if the engine is too far behind.

  // Sets `balances` and `profile`.
  [[nodiscard]] bool QueryBalances(AccountId account, std::int64_t received_ns, Done done);
  // Like QueryBalances, and also sets `frozen_locks` and `transfers` from the same state.
  [[nodiscard]] bool QueryWallet(AccountId account, std::int64_t received_ns, Done done);
  // Sets `order`.
  [[nodiscard]] bool QueryOrder(AccountId account, SymbolId symbol, const OrderIds& order,
                                std::int64_t received_ns, Done done);
  // Sets `reason` to what the engine would reject the encoded NewOrder with now.
  [[nodiscard]] bool TestOrder(AccountId account, std::span<const std::byte> order,
                               std::int64_t received_ns, Done done);
  // Sets `account_status`.
  [[nodiscard]] bool QueryAccount(AccountId account, std::int64_t received_ns, Done done);
  // Sets `accounts`, `rows` and `more`: see engine/account_queries.h.
  [[nodiscard]] bool QueryAccountList(std::uint64_t skip, bool only_disabled,
                                      std::int64_t received_ns, Done done);
  // Sets `open_orders`, `rows` and `more`, for all symbols.
  [[nodiscard]] bool QueryOpenOrders(AccountId account, std::int64_t received_ns, Done done);
  // Sets `futures`.
  [[nodiscard]] bool QueryPositions(AccountId account, std::int64_t received_ns, Done done);
  // Sets `transfers`. Account 0 selects all accounts, and an empty `cluster` all clusters.
  [[nodiscard]] bool QueryTransfers(AccountId account, std::string_view cluster,
                                    std::int64_t received_ns, Done done);
  // Sets `custody`. `account` applies to kAddresses, and `skip` to kWithdrawals.
  [[nodiscard]] bool QueryCustody(QueryKind kind, AccountId account, std::uint64_t skip,
                                  std::int64_t received_ns, Done done);
  // Sets `risk` and `more`.
  [[nodiscard]] bool QueryRisk(std::uint64_t page, std::int64_t min_ratio_ppm,
                               std::int64_t received_ns, Done done);
  // Both set `timeline`. QueryReceipt looks up `withdrawal`, or `deposit` if `withdrawal` is 0.
  [[nodiscard]] bool QueryTimeline(std::uint64_t place, std::int64_t received_ns, Done done);
  [[nodiscard]] bool QueryReceipt(std::uint64_t withdrawal, std::string_view deposit,
                                  std::int64_t received_ns, Done done);
  // Sets `opening`, or for kDepositAddresses `custody`; also `rows` and `more`.
  [[nodiscard]] bool QueryOpening(QueryKind kind, std::string_view name, std::uint64_t skip,
                                  std::int64_t received_ns, Done done);
  // Sets `terms`, `rows` and `more`: see engine/commands/term_commands.h.
  [[nodiscard]] bool QueryTerms(std::uint64_t skip, std::uint64_t known_revision,
                                std::int64_t received_ns, Done done);
  // Sets `migration`.
  [[nodiscard]] bool QueryMigration(const MigrationQuery& query, std::int64_t received_ns,
                                    Done done);

  [[nodiscard]] std::size_t in_flight() const { return pending_.size(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  static constexpr std::size_t kMaxInFlight = 4'096;
  struct PendingQuery {
    QueryResponse response;
    Done done;
  };
  // The fields of the schema's Query message.
  struct QueryFields {
    QueryKind kind;
    SymbolId symbol = {};
    std::uint64_t order_id = 0;
    std::uint64_t after_order_id = 0;
    std::string_view name = {};
    std::span<const std::byte> trailer = {};  // follows the message
  };
  [[nodiscard]] bool Submit(AccountId account, const QueryFields& fields, std::int64_t received_ns,
                            Done done);

  SessionId session_;
  IngressAdapter& ingress_;
  EgressPublisher& egress_;
  GatewayCounters& counters_;
  std::uint64_t last_id_ = 0;
  std::unordered_map<std::uint64_t, PendingQuery> pending_;
  std::vector<PendingQuery> complete_;
};

}  // namespace lockstep
