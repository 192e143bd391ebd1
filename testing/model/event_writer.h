// Encodes the model's events with the schema.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lockstep_sbe/AuctionState.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/Liquidity.h"
#include "lockstep_sbe/OpeningFact.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/commands.h"
#include "protocol/custody.h"
#include "testing/model/futures_prices.h"
#include "testing/model/futures_state.h"
#include "testing/model/state.h"

namespace lockstep {
struct SessionEvent;
}

namespace lockstep::model {

using Message = std::vector<std::byte>;  // one SBE message with its message header
using ExecType = sbe::ExecType::Value;
using EndReason = sbe::EndReason::Value;
using Liquidity = sbe::Liquidity::Value;
using BookAction = sbe::BookAction::Value;

// The current command: its log position and its sender.
struct CommandContext {
  std::int64_t log_position = 0;
  std::uint16_t command_index = 0;
  std::int64_t now_ns = 0;
  std::uint16_t template_id = 0;
  std::uint64_t account = 0;
  std::uint32_t symbol = 0;     // from the command; 0 for commands without one
  std::string client_order_id;  // echoed in a Reject
  std::uint64_t session = 0;
  std::uint16_t node = 0;
  std::uint64_t request_high = 0;
  std::uint64_t request_low = 0;
  bool is_sequenced = false;          // a flag of the command header
  bool may_transfer = false;          // a flag of the command header
  bool is_sender_registered = false;  // a flag of the command header
  bool is_target_registered = false;  // a flag of the command header
  std::uint64_t main_account = 0;
  std::int64_t received_ns = 0;
  std::optional<std::uint64_t> shortfall_place;  // of a command that has waited for funds
};

// The header fields of an event that do not come from the context.
struct EventAddress {
  std::uint64_t account = 0;
  std::uint32_t symbol = 0;
  std::uint64_t symbol_sequence = 0;
  std::uint64_t private_sequence = 0;
};

// The part of an ExecutionReport that describes this event, not the order.
struct ReportDetails {
  ExecType exec_type = sbe::ExecType::NONE;
  OrderStatus status = sbe::OrderStatus::NONE;
  EndReason end_reason = sbe::EndReason::NONE;
  std::uint64_t execution_id = 0;
  std::int64_t leaves = 0;
  std::uint64_t trade_id = 0;
  std::uint64_t counter_order_id = 0;
  std::int64_t last_price = 0;
  std::int64_t last_quantity = 0;
  std::int64_t last_quote = 0;
  std::int64_t fee = 0;
  std::uint32_t fee_asset = 0;
  Liquidity liquidity = sbe::Liquidity::NONE;
  std::uint32_t trade_group = 0;
  Balance base;
  Balance quote;
  std::string request_client_order_id;
  Wide open_buys = 0;  // contracts only
  Wide open_sells = 0;
};

struct TradeDetails {
  std::uint64_t trade_id = 0;
  std::uint64_t aggregate_trade_id = 0;
  std::uint64_t taker_order_id = 0;
  std::uint64_t maker_order_id = 0;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t maker_leaves = 0;
  Side taker_side = sbe::Side::NONE;
};

struct BookChange {
  BookAction action = sbe::BookAction::NONE;
  std::uint64_t order_id = 0;
  Side side = sbe::Side::NONE;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t old_price = 0;
  std::int64_t old_quantity = 0;
};

struct BalanceChange {
  std::uint32_t asset = 0;
  std::uint64_t source = 0;
  std::uint64_t number = 0;
  std::int64_t change = 0;
  bool already_applied = false;
  Balance after;
};

// ---- perpetual contracts ----

struct MarkDetails {
  PriceUpdate update;
  std::int64_t long_lots = 0;
  Wide fund_equity = 0;
  std::int64_t fund_lots = 0;
  bool is_behind = false;
};

struct PositionView {
  Position position{};
  Wide wallet = 0;
  Wide all_isolated = 0;
  std::int64_t mark = 0;
  Wide profit = 0;  // unrealised PnL
  Wide maintenance = 0;
  std::int32_t leverage = 0;
  PositionSide side = sbe::HoldingSide::BOTH;
  bool is_isolated = false;
  bool is_hedged = false;
};

struct PositionChange {
  sbe::HoldingChange::Value what = sbe::HoldingChange::NONE;
  Wide profit = 0;
  Wide amount = 0;
  Wide funding = 0;
  std::int64_t closed_lots = 0;
  Wide closed_notional = 0;
  std::uint64_t trade_id = 0;
  std::optional<PositionSide> named_side{};  // set in the response to a command
  bool is_forced = false;                    // see kEventForced
  bool is_haircut = false;
};

struct PositionMargins {
  Wide average = 0;
  Wide own_part = 0;
  Wide orders_part = 0;
  Wide liquidation_price = 0;
  Wide open_buys = 0;
  Wide open_sells = 0;
  std::uint8_t rank = 0;
};

class EventWriter {
 public:
  // Starts a command; all following events belong to it.
  void BeginCommand(const CommandContext& context);
  // Marks the last event of the command, if there was one.
  void EndCommand();
  // Unsolicited events carry no request id or origin. Returns the previous setting.
  bool SetUnsolicited(bool is_unsolicited) {
    return std::exchange(is_unsolicited_, is_unsolicited);
  }
  // Returns all events since the last call.
  [[nodiscard]] std::vector<Message> Take();

  void Report(const EventAddress& address, const Order& order, const ReportDetails& details);
  void ListReport(const EventAddress& address, const OrderList& list, bool is_done);
  void Reject(const EventAddress& address, Reason reason, std::uint64_t order_id);
  void Trade(const EventAddress& address, const TradeDetails& details);
  void Book(const EventAddress& address, const BookChange& change, bool image);
  void AuctionReport(const EventAddress& address, std::int64_t ends_ns,
                     sbe::AuctionState::Value state, const Clearing& clearing);
  void BalanceUpdate(const EventAddress& address, const BalanceChange& change);
  void CancelAllReport(const EventAddress& address, std::uint64_t count);
  void Replayed(const EventAddress& address, const RememberedRequest& request);
  void AssetDefinition(const EventAddress& address, std::uint32_t id, const Asset& asset,
                       bool image, const std::string& former_name = {});
  void SymbolDefinition(const EventAddress& address, const Symbol& symbol, bool image);
  void AccountDefinition(const EventAddress& address, std::uint64_t id, AccountStatus status);
  void FeeTierDefinition(const EventAddress& address, std::uint32_t asset, int number,
                         const FeeTier& tier, bool image);
  void ProfileReport(const EventAddress& address, std::uint64_t id, const Account& account,
                     std::int64_t volume, int tier, const Fees& fees);
  void RulesActivated(const EventAddress& address, std::uint32_t rules, bool image = false);
  void BalanceRow(const EventAddress& address, std::uint32_t asset, const Balance& balance);
  void TransferReport(sbe::TransferState::Value state, const std::string& cluster,
                      std::uint64_t number, std::uint64_t next, const Transfer& transfer);
  void TransferPair(const EventAddress& address, const PeerCluster& cluster);
  void TransferRow(const std::string& cluster, std::uint64_t number, const Transfer& transfer,
                   const Asset& asset, AccountStatus account_status);
  void FundsMissing(const EventAddress& address, std::uint32_t asset, std::int64_t missing);
  void QueryEnd(const EventAddress& address, std::uint8_t kind, std::uint32_t rows, bool more,
                Reason reason);

  // ---- contract_events.cc ----
  void ContractDefinition(const EventAddress& address, const Contract& contract, bool image);
  void PricePosted(const EventAddress& address, std::uint64_t number);
  void MarkPrice(const EventAddress& address, const Contract& contract, const MarkDetails& details);
  void PositionUpdate(const EventAddress& address, const PositionView& view,
                      const PositionChange& change);
  void MarginCall(const EventAddress& address, const PositionView& view);
  void PositionRow(const EventAddress& address, const PositionView& view,
                   const PositionMargins& margins);
  void FuturesWalletRow(const EventAddress& address, const Wallet& wallet, std::uint32_t asset,
                        Wide available, Wide withdrawable);

  // ---- custody_events.cc ----
  void CustodyTerms(const NetworkTerms& terms, std::uint64_t unused, bool image);
  void NetworkRules(const lockstep::NetworkRules& rules, std::uint64_t due, bool image);
  void CustodyBalance(std::uint64_t account, std::uint32_t asset,
                      const lockstep::CustodyBalance& balance,
                      DebtorStatus status = DebtorStatus::kActive);
  void AddressReport(std::uint64_t account, const PaymentAddress& address, std::int64_t listed_ns);
  void PaymentReport(const Payment& payment);
  void HouseFunds(sbe::LedgerBook::Value book, std::uint32_t asset, std::uint32_t contract,
                  Wide balance, Wide collectable);
  void PositionsClosed(std::uint32_t remaining);
  void OpeningReport(sbe::OpeningFact::Value fact, std::uint64_t account, std::uint32_t asset,
                     std::int64_t amount);

  // ---- durable_sessions.cc ----
  void Session(const SessionEvent& fields, bool image);

 private:
  static void PutContractAttributes(sbe::ExecutionReport& event, const Order& order,
                                    const ReportDetails& details);
  template <class Codec>
  void Header(Codec& codec, const EventAddress& address, bool image = false);
  template <class Codec>
  void Reply(Codec& codec, const EventAddress& address);
  template <class Codec>
  void Add(const std::byte* bytes, Codec& codec);

  CommandContext context_;
  bool is_unsolicited_ = false;
  std::uint32_t next_index_ = 0;
  std::vector<Message> events_;
};

template <class Codec>
void EventWriter::Header(Codec& codec, const EventAddress& address, bool image) {
  codec.header()
      .position(context_.log_position)
      .timestampNs(context_.now_ns)
      .account(address.account)
      .symbolSequence(address.symbol_sequence)
      .symbol(address.symbol)
      .eventIndex(next_index_++)
      .commandIndex(context_.command_index)
      .flags(image ? kEventImage : std::uint16_t{0})
      .reserved(0);
}

// Only events for the command's sender, and responses to an administrator, carry the request id.
template <class Codec>
void EventWriter::Reply(Codec& codec, const EventAddress& address) {
  codec.reply().privateSequence(address.private_sequence);
  if (is_unsolicited_) {
    return;
  }
  const bool maker_of_another_account =
      (Codec::sbeTemplateId() == sbe::ExecutionReport::sbeTemplateId() ||
       Codec::sbeTemplateId() == sbe::OrderListReport::sbeTemplateId()) &&
      address.account != context_.account;
  if (maker_of_another_account) {
    return;
  }
  codec.reply()
      .originSession(context_.session)
      .originNode(context_.node)
      .requestIdHigh(context_.request_high)
      .requestIdLow(context_.request_low)
      .receivedNs(context_.received_ns);
}

template <class Codec>
void EventWriter::Add(const std::byte* bytes, Codec& codec) {
  events_.emplace_back(bytes, bytes + kMessageHeaderBytes + codec.encodedLength());
}

}  // namespace lockstep::model
