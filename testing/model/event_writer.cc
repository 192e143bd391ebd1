#include "testing/model/event_writer.h"

#include <cstring>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/symbol_limits.h"

namespace lockstep::model {
namespace {

constexpr std::size_t kFlagsOffset = kMessageHeaderBytes + sbe::EventHeader::flagsEncodingOffset();

}  // namespace

void EventWriter::BeginCommand(const CommandContext& context) {
  context_ = context;
  next_index_ = 0;
}

void EventWriter::EndCommand() {
  if (next_index_ == 0) {
    return;
  }
  std::uint16_t flags = 0;
  std::memcpy(&flags, events_.back().data() + kFlagsOffset, sizeof(flags));
  flags |= kEventLastOfCommand;
  std::memcpy(events_.back().data() + kFlagsOffset, &flags, sizeof(flags));
}

std::vector<Message> EventWriter::Take() { return std::exchange(events_, {}); }

void EventWriter::Report(const EventAddress& address, const Order& order,
                         const ReportDetails& details) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::ExecutionReport>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.orderId(order.id)
      .executionId(details.execution_id)
      .tradeId(details.trade_id)
      .counterOrderId(details.counter_order_id)
      .price(order.price)
      .quantity(order.quantity)
      .quoteQuantity(order.quote_quantity)
      .leavesQuantity(details.leaves)
      .cumulativeQuantity(order.cumulative_quantity)
      .cumulativeQuote(order.cumulative_quote)
      .preventedQuantity(order.prevented)
      .lastPrice(details.last_price)
      .lastQuantity(details.last_quantity)
      .lastQuote(details.last_quote)
      .fee(details.fee)
      .baseFree(Narrow(details.base.free))
      .baseLocked(Narrow(details.base.locked))
      .quoteFree(Narrow(details.quote.free))
      .quoteLocked(Narrow(details.quote.locked))
      .createdNs(order.created_ns)
      .feeAsset(details.fee_asset)
      .execType(details.exec_type)
      .orderStatus(details.status)
      .side(order.side)
      .orderType(order.type)
      .timeInForce(order.time_in_force)
      .selfTradePrevention(order.stp)
      .liquidity(details.liquidity)
      .endReason(details.end_reason)
      .tradeGroup(details.trade_group);
  event.putClientOrderId(std::string_view(order.client_order_id))
      .putRequestClientOrderId(std::string_view(details.request_client_order_id));
  if (order.in_contract) {
    PutContractAttributes(event, order, details);
  } else if (order.IsExtended() || order.list != 0) {
    const std::int64_t attributes[] = {order.trigger,
                                       order.working_ns,
                                       order.trailing_ns,
                                       order.delta | std::int64_t{order.peg} << 32,
                                       static_cast<std::int64_t>(order.list),
                                       order.display,
                                       order.named,
                                       0,
                                       0,
                                       0,
                                       0,
                                       0,
                                       0,
                                       order.strategy.id,
                                       order.strategy.type};
    const auto length = static_cast<std::uint8_t>(order.strategy.IsSet() ? 120
                                                  : order.peg != 0       ? 56
                                                  : order.display != 0   ? 48
                                                  : order.list != 0      ? 40
                                                  : order.delta != 0     ? 32
                                                                         : 16);
    event.putTerms(reinterpret_cast<const char*>(attributes), length);
  }
  Add(bytes, event);
}

void EventWriter::ListReport(const EventAddress& address, const OrderList& list, bool is_done) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::OrderListReport>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.orderListId(list.id)
      .firstOrderId(list.first_order)
      .createdNs(list.created_ns)
      .contingencyType(list.has_working ? sbe::ContingencyType::OTO : sbe::ContingencyType::OCO)
      .listStatus(is_done ? sbe::OrderListStatus::ALL_DONE : sbe::OrderListStatus::EXEC_STARTED)
      .orderCount(static_cast<std::uint8_t>(list.order_ids.size()));
  const std::string third = list.order_ids.size() > 2 ? list.order_ids[2] : std::string();
  event.putListClientOrderId(std::string_view(list.client_id))
      .putFirstClientOrderId(std::string_view(list.order_ids[0]))
      .putSecondClientOrderId(std::string_view(list.order_ids[1]))
      .putThirdClientOrderId(std::string_view(third));
  Add(bytes, event);
}

void EventWriter::Reject(const EventAddress& address, Reason reason, std::uint64_t order_id) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::Reject>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.orderId(order_id).commandTemplateId(context_.template_id).reason(reason);
  if (is_unsolicited_) {  // an order of ClosePositions
    event.commandTemplateId(0).header().account(0).symbol(0);
  }
  event.putClientOrderId(std::string_view(context_.client_order_id));
  Add(bytes, event);
}

void EventWriter::Trade(const EventAddress& address, const TradeDetails& details) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::Trade>(bytes, sizeof(bytes));
  Header(event, address);
  event.tradeId(details.trade_id)
      .aggregateTradeId(details.aggregate_trade_id)
      .takerOrderId(details.taker_order_id)
      .makerOrderId(details.maker_order_id)
      .price(details.price)
      .quantity(details.quantity)
      .makerLeavesQuantity(details.maker_leaves)
      .takerSide(details.taker_side);
  Add(bytes, event);
}

void EventWriter::AuctionReport(const EventAddress& address, std::int64_t ends_ns,
                                sbe::AuctionState::Value state, const Clearing& clearing) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::AuctionReport>(bytes, sizeof(bytes));
  Header(event, address);
  event.price(clearing.price)
      .quantity(clearing.quantity)
      .surplus(Narrow(std::min<Wide>(clearing.surplus, INT64_MAX)))
      .earliestEndNs(ends_ns)
      .state(state);
  Add(bytes, event);
}

void EventWriter::Book(const EventAddress& address, const BookChange& change, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::BookUpdate>(bytes, sizeof(bytes));
  Header(event, address, image);
  event.orderId(change.order_id)
      .price(change.price)
      .quantity(change.quantity)
      .oldPrice(change.old_price)
      .oldQuantity(change.old_quantity)
      .side(change.side)
      .action(change.action);
  Add(bytes, event);
}

void EventWriter::BalanceUpdate(const EventAddress& address, const BalanceChange& change) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::BalanceUpdate>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.source(change.source)
      .number(change.number)
      .change(change.change)
      .free(Narrow(change.after.free))
      .locked(Narrow(change.after.locked))
      .asset(change.asset)
      .alreadyApplied(change.already_applied ? 1 : 0);
  Add(bytes, event);
}

void EventWriter::CancelAllReport(const EventAddress& address, std::uint64_t count) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::CancelAllReport>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.cancelledCount(count);
  Add(bytes, event);
}

void EventWriter::Replayed(const EventAddress& address, const RememberedRequest& request) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::RequestReplayed>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.firstPosition(request.log_position)
      .orderId(request.outcome.order_id)
      .cumulativeQuantity(request.outcome.cumulative_quantity)
      .cumulativeQuote(request.outcome.cumulative_quote)
      .firstCommandIndex(request.command_index)
      .commandTemplateId(request.template_id)
      .reason(request.outcome.reason)
      .orderStatus(request.outcome.status)
      .cancelReason(static_cast<std::uint8_t>(request.outcome.cancel_reason));
  Add(bytes, event);
}

void EventWriter::AssetDefinition(const EventAddress& address, std::uint32_t id, const Asset& asset,
                                  bool image, const std::string& former_name) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::AssetDefinition>(bytes, sizeof(bytes));
  Header(event, address, image);
  if (!image) {
    Reply(event, address);
  }
  event.asset(id).scale(static_cast<std::uint8_t>(asset.scale));
  event.reserved8(former_name.empty() ? 0 : 1)
      .putName(former_name.empty() ? asset.name : former_name);
  Add(bytes, event);
}

void EventWriter::SymbolDefinition(const EventAddress& address, const Symbol& symbol, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::SymbolDefinition>(bytes, sizeof(bytes));
  Header(event, address, image);
  if (!image) {
    Reply(event, address);
  }
  event.symbol(symbol.id)
      .baseAsset(symbol.base_asset)
      .quoteAsset(symbol.quote_asset)
      .makerFeePpm(symbol.maker_fee_ppm)
      .takerFeePpm(symbol.taker_fee_ppm)
      .priceScale(static_cast<std::uint8_t>(symbol.price_scale))
      .quantityScale(static_cast<std::uint8_t>(symbol.quantity_scale))
      .status(symbol.status)
      .putName(symbol.name);
  const Filters& filters = symbol.filters;
  event.filters()
      .minPrice(filters.min_price)
      .maxPrice(filters.max_price)
      .tickMultiple(filters.tick_multiple)
      .minQuantity(filters.min_quantity)
      .maxQuantity(filters.max_quantity)
      .lotMultiple(filters.lot_multiple)
      .minNotional(filters.min_notional)
      .maxNotional(filters.max_notional)
      .bidMultiplierUpPpm(filters.bid_up_ppm)
      .bidMultiplierDownPpm(filters.bid_down_ppm)
      .askMultiplierUpPpm(filters.ask_up_ppm)
      .askMultiplierDownPpm(filters.ask_down_ppm)
      .maxOpenOrders(filters.max_open_orders)
      .priceRangePpm(filters.price_range_ppm);
  PutDefinitionTrailer(event, {filters.limits, symbol.delist_ns});
  Add(bytes, event);
}

void EventWriter::AccountDefinition(const EventAddress& address, std::uint64_t id,
                                    AccountStatus status) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::AccountDefinition>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.targetAccount(id).status(status);
  Add(bytes, event);
}

void EventWriter::FeeTierDefinition(const EventAddress& address, std::uint32_t asset, int number,
                                    const FeeTier& tier, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::FeeTier>(bytes, sizeof(bytes));
  Header(event, address, image);
  if (!image) {
    Reply(event, address);
  }
  event.volume(tier.volume).makerFeePpm(tier.fees.maker_ppm).takerFeePpm(tier.fees.taker_ppm);
  event.asset(asset).tier(static_cast<std::uint8_t>(number));
  Add(bytes, event);
}

void EventWriter::ProfileReport(const EventAddress& address, std::uint64_t id,
                                const Account& account, std::int64_t volume, int tier,
                                const Fees& fees) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::AccountTerms>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.targetAccount(id).volume(volume);
  event.makerFeePpm(fees.maker_ppm).takerFeePpm(fees.taker_ppm).tradeGroup(account.trade_group);
  event.tier(static_cast<std::uint8_t>(tier)).hasOwnFees(account.own_fees ? 1 : 0);
  if (account.futures_fees) {
    PutFuturesFees(event, account.futures_fees->maker_ppm, account.futures_fees->taker_ppm);
  }
  Add(bytes, event);
}

void EventWriter::RulesActivated(const EventAddress& address, std::uint32_t rules, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::RulesActivated>(bytes, sizeof(bytes));
  Header(event, address, image);
  if (!image) {
    Reply(event, address);
  }
  event.rules(rules);
  Add(bytes, event);
}

void EventWriter::BalanceRow(const EventAddress& address, std::uint32_t asset,
                             const Balance& balance) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::BalanceRow>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.free(Narrow(balance.free)).locked(Narrow(balance.locked)).asset(asset);
  Add(bytes, event);
}

void EventWriter::TransferReport(sbe::TransferState::Value state, const std::string& cluster,
                                 std::uint64_t number, std::uint64_t next,
                                 const Transfer& transfer) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::TransferReport>(bytes, sizeof(bytes));
  const EventAddress address{.account = transfer.account};
  Header(event, address);
  Reply(event, address);
  event.number(number)
      .nextNumber(next)
      .amount(transfer.amount)
      .sentPosition(transfer.sent_position)
      .sentTimeNs(transfer.sent_ns)
      .asset(transfer.asset)
      .state(state)
      .reason(transfer.reason)
      .putCluster(cluster);
  Add(bytes, event);
}

void EventWriter::TransferPair(const EventAddress& address, const PeerCluster& cluster) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::TransferPair>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.lastSent(cluster.last_sent)
      .settledSent(cluster.open.empty() ? cluster.last_sent : cluster.open.begin()->first - 1)
      .lastReceived(cluster.last_received)
      .settledReceived(cluster.settled)
      .openCount(static_cast<std::uint32_t>(cluster.open.size()))
      .refusedCount(static_cast<std::uint32_t>(cluster.refused.size()))
      .putCluster(cluster.name);
  Add(bytes, event);
}

void EventWriter::TransferRow(const std::string& cluster, std::uint64_t number,
                              const Transfer& transfer, const Asset& asset,
                              AccountStatus account_status) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::TransferRow>(bytes, sizeof(bytes));
  const EventAddress address{.account = transfer.account};
  Header(event, address);
  Reply(event, address);
  event.number(number)
      .amount(transfer.amount)
      .sentPosition(transfer.sent_position)
      .sentTimeNs(transfer.sent_ns)
      .asset(transfer.asset)
      .assetScale(static_cast<std::uint8_t>(asset.scale))
      .accountStatus(account_status)
      .state(transfer.reason == sbe::RejectReason::NONE ? sbe::TransferState::SENT
                                                        : sbe::TransferState::REFUSED)
      .putAssetName(asset.name)
      .putCluster(cluster);
  Add(bytes, event);
}

void EventWriter::FundsMissing(const EventAddress& address, std::uint32_t asset,
                               std::int64_t missing) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::FundsMissing>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.missing(missing).asset(asset);
  Add(bytes, event);
}

void EventWriter::QueryEnd(const EventAddress& address, std::uint8_t kind, std::uint32_t rows,
                           bool more, Reason reason) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::QueryEnd>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.rows(rows).more(more ? 1 : 0).kind(kind).reason(reason);
  Add(bytes, event);
}

}  // namespace lockstep::model
