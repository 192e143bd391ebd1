// Writes the engine's events into the sink, in the grammar of docs/matching.md §8.
//
// Use: BeginEntry, then for each command BeginCommand, any number of events, and EndCommand, which
// marks the last event. The caller
// counts (symbol sequence, private sequence, execution id); this class only lays out bytes.
// Threads: the engine's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "base/event_sink.h"
#include "engine/state/account_profiles.h"
#include "engine/book/order_lists.h"
#include "engine/book/records.h"
#include "engine/book/trail_index.h"
#include "engine/book/trigger_index.h"
#include "engine/commands/command_shape.h"
#include "engine/perpetual/perpetual_state.h"
#include "engine/state/ledger.h"
#include "engine/state/migration_table.h"
#include "engine/perpetual/pricing/funding_rate.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/state/request_outcome.h"
#include "engine/book/symbol.h"
#include "engine/state/transfer_table.h"
#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"

namespace lockstep {

// What the events of a command repeat from it: its header, and two numbers.
struct CommandContext : CommandHeaderView {
  std::uint32_t symbol_id;  // from the command, whether or not such a symbol exists
  std::uint16_t template_id;
};

// What happened to an order: the fields of an ExecutionReport that are not in the order itself.
struct OrderReport {
  sbe::ExecType::Value type = sbe::ExecType::NONE;
  sbe::OrderStatus::Value status = sbe::OrderStatus::NONE;
  sbe::EndReason::Value end_reason = sbe::EndReason::NONE;
  std::uint8_t liquidity = 0;
  std::uint32_t fee_asset = 0;  // id
  std::int64_t last_price_ticks = 0;
  std::int64_t last_lots = 0;
  std::int64_t last_quote = 0;
  std::int64_t fee = 0;
  std::uint64_t trade_id = 0;
  std::uint64_t counter_order_id = 0;
  std::int64_t quote_quantity = 0;
  bool ended = false;
  std::string_view request_client_id{};
};

// The owner of an order, and the account's balances and counters after the event.
struct OrderOwner {
  std::uint64_t account;
  std::uint64_t private_sequence;
  std::uint64_t execution_id;
  const Balance* base;
  const Balance* quote;
};

// ---- of perpetual contracts: the fields of the events with these names ----

class FuturesState;

struct ContractInfo {
  std::uint64_t fund;  // account id
  const FundingTerms& funding;
  std::int64_t closes_ns;
  std::int32_t liquidation_ppm;
  const TierRows& tiers;
  const FeedRows& feeds;
};

struct MarkInfo {
  std::int64_t mark;
  std::int64_t index;
  std::int64_t funding_rate;
  std::int64_t next_funding_rate;
  std::int64_t next_funding_ns;
  std::optional<std::int64_t> premium;
  std::int64_t open_lots;
  std::int64_t fund_equity;
  std::int64_t fund_lots;
  bool is_stale;
  bool is_funded;
  bool is_behind;
};

struct PositionInfo {
  std::int64_t wallet;
  std::int64_t all_isolated;
  std::int64_t profit;
  std::int64_t amount;
  std::int64_t funding;
  bool is_forced;  // see kEventForced
  std::int64_t closed_lots;
  std::int64_t closed_notional;
  std::uint64_t trade_id;
  std::int32_t leverage;
  sbe::HoldingChange::Value change;
  HoldingSide side;
  bool is_isolated;
  bool is_hedged;
  bool is_response;  // to the current command
};

struct CalledPosition {
  std::int64_t wallet;
  std::int64_t mark;
  std::int64_t profit;
  std::int64_t maintenance;
  HoldingSide side;
  bool is_isolated;
};

struct WalletInfo {
  std::int64_t wallet;
  std::int64_t available;
  std::int64_t withdrawable;
  std::uint32_t asset;  // id
  bool is_hedged;
};

struct PositionAtMark {
  std::int64_t average;
  std::int64_t mark;
  std::int64_t value;
  std::int64_t profit;
  std::int64_t initial_margin;
  std::int64_t order_margin;
  std::int64_t maintenance;
  std::int64_t liquidation_price;
  std::int32_t leverage;
  HoldingSide side;
  bool is_isolated;
  std::uint8_t deleveraging_rank;
};

struct TradeInfo {
  std::uint64_t trade_id;
  std::uint64_t aggregate_trade_id;
  std::uint64_t taker_order_id;
  std::uint64_t maker_order_id;
  std::int64_t price_ticks;
  std::int64_t lots;
  std::int64_t maker_leaves_lots;
  std::uint8_t taker_side;
};

// The fields of a TransferReport.
struct TransferResponse {
  sbe::TransferState::Value state;
  std::uint64_t number = 0;
  std::uint64_t next_number = 0;
  std::uint64_t account = 0;
  std::int64_t amount = 0;
  std::int64_t sent_position = 0;
  std::int64_t sent_ns = 0;
  std::uint32_t asset = 0;  // id
  std::uint16_t reason = 0;
  std::string_view cluster;
};

class EventWriter {
 public:
  // What an order has besides its own fields is at the same index, counted from `orders`.
  EventWriter(EventSink& sink, const Order* orders, const TriggerIndex& triggers,
              const TrailIndex& trails, const OrderLists& lists)
      : sink_(&sink), orders_(orders), triggers_(&triggers), trails_(&trails), lists_(&lists) {}

  void BeginEntry(std::int64_t position, std::int64_t now_ns) { place_ = {position, now_ns}; }
  void BeginCommand(std::uint16_t command_index, const CommandContext& context) {
    context_ = &context;
    numbers_ = std::uint64_t{command_index} << kCommandIndexShift;
    last_event_ = nullptr;
  }
  void EndCommand();
  // Between these calls, events are answers to nobody: an order trades because its trigger was
  // reached, not because of the present command.
  void BeginTriggered() { answered_ = std::exchange(context_, &kNobody); }
  void EndTriggered() { context_ = answered_; }
  // The same, where events may already be answers to nobody. Returns what AnswerAgain needs.
  [[nodiscard]] const CommandContext* AnswerNobody() { return std::exchange(context_, &kNobody); }
  void AnswerAgain(const CommandContext* context) { context_ = context; }
  // The following events describe loaded state (flags bit 1) and belong to no command.
  void BeginImage(std::int64_t position, std::int64_t now_ns, const CommandContext& context);
  // Whether the following events of a command describe state that came from another cluster, or that
  // leaves this one: they have the same flag.
  void SetImage(bool image) {
    constexpr std::uint64_t kImage = std::uint64_t{kEventImage} << kFlagsShift;
    numbers_ = image ? numbers_ | kImage : numbers_ & ~kImage;
  }

  // By the slot of the order. Must be called before an order of a contract is reported.
  void SetContractOrders(const ContractOrder* orders) {
    contract_orders_ = orders;
    futures_ = nullptr;
  }
  // From now on, such reports name the notional of the account's open orders.
  void ReportOpenNotional(const FuturesState& futures) { futures_ = &futures; }
  void WriteExecution(const Symbol& symbol, const Order& order, const OrderOwner& owner,
                      const OrderReport& report);
  // Of the report that was written last; 0 changes nothing.
  void NameTradeGroup(std::uint32_t group);
  // `status`: OrderListStatus.
  void WriteListReport(const Symbol& symbol, const OrderList& list, std::uint64_t account,
                       std::uint8_t status);
  void WriteTrade(const Symbol& symbol, const TradeInfo& trade);
  // `state`: AuctionState.
  void WriteAuctionReport(const Symbol& symbol, std::uint8_t state, const Clearing& clearing);
  void WriteBookUpdate(const Symbol& symbol, std::uint8_t action, std::uint64_t order_id,
                       std::uint8_t side, std::int64_t price_ticks, std::int64_t lots,
                       std::int64_t old_price_ticks, std::int64_t old_lots);
  // Answers to a whole command contain the symbol that the command named; `symbol_sequence` is 0 if
  // there is no such symbol.
  void WriteReject(std::uint64_t symbol_sequence, std::uint16_t reason, std::uint64_t order_id,
                   std::string_view client_id);
  void WriteRequestReplayed(std::uint64_t symbol_sequence, const RequestOutcome& first);
  void WriteCancelAllReport(std::uint64_t symbol_sequence, std::uint64_t count);
  void WriteBalanceUpdate(std::uint64_t account, std::uint64_t private_sequence,
                          std::uint64_t source, std::uint64_t number, std::uint32_t asset_id,
                          std::int64_t change, const Balance& balance, bool already_applied);
  void WriteAssetDefinition(const Asset& asset);
  void WriteSymbolDefinition(const Symbol& symbol, std::uint32_t base_id, std::uint32_t quote_id);
  void WriteAccountDefinition(std::uint64_t account, std::uint8_t status);
  void WriteRulesActivated(std::uint32_t rules);
  // `asset_id`: that in which volume counts.
  void WriteFeeTier(std::uint32_t tier, const FeeTier& terms, std::uint32_t asset_id);
  // `volume`, `tier`: as of today.
  void WriteAccountTerms(std::uint64_t account, const AccountTerms& terms, std::int64_t volume,
                         std::uint32_t tier, const FeeRates& rates);
  void WriteContractDefinition(const Symbol& symbol, const ContractInfo& info);
  void WriteMarkPrice(const Symbol& symbol, const MarkInfo& info);
  void WritePricePosted(std::uint64_t symbol_sequence, std::uint64_t number);
  // `symbol`: null if the change concerns none.
  void WritePositionUpdate(std::uint64_t account, const Symbol* symbol, const Holding& holding,
                           const PositionInfo& info);
  void WriteMarginCall(std::uint64_t account, const Symbol& symbol, const Holding& holding,
                       const CalledPosition& info);
  void WriteFuturesWalletRow(std::uint64_t account, const WalletInfo& info);
  void WritePositionRow(std::uint64_t account, const Symbol& symbol, const Holding& holding,
                        const PositionAtMark& info);
  void WriteTransferReport(const TransferResponse& response);
  void WriteFundsMissing(std::uint32_t asset_id, std::int64_t missing);
  void WriteTransferPair(const Transfers::Pair& pair, const SlotPool<Transfer>& transfers);
  void WriteTransferRow(const Transfer& transfer, std::string_view cluster, const Asset& asset,
                        std::uint8_t account_status);
  void WriteMoveReport(std::uint64_t symbol_sequence, const SymbolMove& move, std::uint16_t reason);
  void WriteSymbolPart(std::uint64_t place, std::span<const std::byte> part);
  // The same for history, as an answer to nobody.
  void WriteHistoryPart(std::span<const std::byte> part);
  void WriteBalanceRow(std::uint64_t account, std::uint32_t asset_id, const Balance& balance);
  void WriteQueryEnd(std::uint64_t symbol_sequence, std::uint32_t rows, bool more,
                     std::uint8_t kind, std::uint16_t reason, std::uint64_t private_sequence,
                     std::uint64_t digest);

 private:
  template <class Codec>
  Codec Begin(std::uint64_t account, std::uint32_t symbol_id, std::uint64_t symbol_sequence);
  template <class Codec>
  void FillReply(Codec& codec, std::uint64_t private_sequence, bool own);
  template <class Codec>
  void Commit(Codec& codec);

  // A function of its own, so that the codec of other orders stays in registers.
  // Returns the length.
  [[gnu::cold, gnu::noinline]] std::size_t PutTerms(char* to, const Symbol& symbol,
                                                    const Order& order) const;

  static constexpr CommandContext kNobody{};

  EventSink* sink_;
  const Order* orders_;
  const TriggerIndex* triggers_;
  const TrailIndex* trails_;
  const OrderLists* lists_;
  const ContractOrder* contract_orders_ = nullptr;
  const FuturesState* futures_ = nullptr;
  const CommandContext* context_ = nullptr;  // the caller's; valid until the command ends
  const CommandContext* answered_ = nullptr;
  // As in the EventHeader.
  struct Place {
    std::int64_t position;
    std::int64_t timestamp_ns;
  };
  Place place_{};
  // eventIndex, commandIndex and flags of the next event, as in the EventHeader. They are one
  // number, because reading several together soon after writing them one by one is slow.
  std::uint64_t numbers_ = 0;
  static constexpr int kCommandIndexShift = 32;
  static constexpr int kFlagsShift = 48;
  std::byte* last_event_ = nullptr;
};

}  // namespace lockstep
