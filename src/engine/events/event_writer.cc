#include "engine/events/event_writer.h"

#include <cstring>

#include "engine/perpetual/risk/risk_state.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/position_totals.h"

namespace lockstep {
namespace {

// The size of the message header, the fixed block and `data_fields` client order ids. The terms of an
// order take the space of three.
static_assert(1 + sizeof(OrderAttributes) <= 3 * (1 + limits::kMaxClientOrderIdBytes));
template <class Codec>
constexpr std::size_t SpaceFor(int data_fields) {
  return kMessageHeaderBytes + Codec::sbeBlockLength() +
         static_cast<std::size_t>(data_fields) * (1 + limits::kMaxClientOrderIdBytes);
}
static_assert(SpaceFor<sbe::ExecutionReport>(5) <= limits::kMaxEventBytes);

template <class Codec>
constexpr int DataFields() {
  return 0;
}
template <>
constexpr int DataFields<sbe::ExecutionReport>() {
  return 5;
}
static_assert(sizeof(SymbolLimits) <= limits::kMaxClientOrderIdBytes);
template <>
constexpr int DataFields<sbe::SymbolDefinition>() {
  return 1;
}
static_assert(sizeof(PositionTotals) <= limits::kMaxClientOrderIdBytes);
template <>
constexpr int DataFields<sbe::HoldingUpdate>() {
  return 1;
}
template <>
constexpr int DataFields<sbe::OrderListReport>() {
  return 4;
}
template <>
constexpr int DataFields<sbe::Reject>() {
  return 1;
}
// The name of a cluster is not longer than a client order id.
static_assert(kMaxClusterNameBytes <= limits::kMaxClientOrderIdBytes);
template <>
constexpr int DataFields<sbe::TransferReport>() {
  return 1;
}
template <>
constexpr int DataFields<sbe::TransferRow>() {
  return 1;
}
template <>
constexpr int DataFields<sbe::MoveReport>() {
  return 1;
}
template <>
constexpr int DataFields<sbe::TransferPair>() {
  return 1;
}

// Appends a varString. Most are empty, which takes one byte.
template <class Codec>
void PutText(Codec& codec, std::string_view text) {
  const std::uint64_t at = codec.sbePosition();
  codec.sbePosition(at + 1 + text.size());
  char* const to = codec.buffer() + at;
  *to = static_cast<char>(text.size());
  if (!text.empty()) {
    std::memcpy(to + 1, text.data(), text.size());
  }
}

// Copies fields that follow each other in the event's block and in a record, so that the compiler
// need not put them together: from `from` in the record to `at` in the block.
template <std::size_t kBytes, class Codec, class Record>
void PutFields(Codec& codec, std::size_t at, const Record& record, std::size_t from) {
  std::memcpy(codec.buffer() + kMessageHeaderBytes + at,
              reinterpret_cast<const std::byte*>(&record) + from, kBytes);
}

// The first field of the ReplyHeader, which follows the EventHeader.
constexpr std::size_t kReplyAt = sbe::EventHeader::encodedLength();

}  // namespace

template <class Codec>
Codec EventWriter::Begin(std::uint64_t account, std::uint32_t symbol_id,
                         std::uint64_t symbol_sequence) {
  constexpr std::size_t kSpace = SpaceFor<Codec>(DataFields<Codec>());
  last_event_ = sink_->Claim(kSpace);
  Codec codec = Encode<Codec>(last_event_, kSpace);
  PutFields<sizeof(place_)>(codec, 0, place_, 0);
  codec.header().account(account).symbolSequence(symbol_sequence).symbol(symbol_id).reserved(0);
  using Header = sbe::EventHeader;
  static_assert(Header::commandIndexEncodingOffset() == Header::eventIndexEncodingOffset() + 4 &&
                Header::flagsEncodingOffset() == Header::eventIndexEncodingOffset() + 6);
  PutFields<sizeof(numbers_)>(codec, Header::eventIndexEncodingOffset(), numbers_, 0);
  ++numbers_;
  return codec;
}

template <class Codec>
void EventWriter::FillReply(Codec& codec, std::uint64_t private_sequence, bool own) {
  static constexpr CommandHeaderView kNotOwn{};
  const CommandHeaderView& context = own ? *context_ : kNotOwn;
  // The request id.
  static_assert(offsetof(CommandHeaderView, request_id_low) ==
                offsetof(CommandHeaderView, request_id_high) + 8);
  PutFields<16>(codec, kReplyAt + sbe::ReplyHeader::requestIdHighEncodingOffset(), context,
                offsetof(CommandHeaderView, request_id_high));
  codec.reply()
      .privateSequence(private_sequence)
      .originSession(context.origin_session)
      .receivedNs(context.received_ns)
      .matchedNs(0)
      .sentNs(0)
      .originNode(context.origin_node)
      .reserved16(0)
      .reserved32(0);
}

template <class Codec>
void EventWriter::Commit(Codec& codec) {
  sink_->Commit(kMessageHeaderBytes + codec.encodedLength());
}

void EventWriter::EndCommand() {
  if (last_event_ != nullptr) {
    sbe::EventHeader header;
    header.wrap(SbeBuffer(last_event_), kMessageHeaderBytes, sbe::Trade::sbeSchemaVersion(),
                limits::kMaxEventBytes);
    header.flags(static_cast<std::uint16_t>(header.flags() | kEventLastOfCommand));
  }
}

void EventWriter::BeginImage(std::int64_t position, std::int64_t now_ns,
                             const CommandContext& context) {
  BeginEntry(position, now_ns);
  BeginCommand(0, context);
  numbers_ = std::uint64_t{kEventImage} << kFlagsShift;
}

std::size_t EventWriter::PutTerms(char* to, const Symbol& symbol, const Order& order) const {
  const auto slot = static_cast<std::uint32_t>(&order - orders_);
  const Trigger& trigger = (*triggers_)[slot];
  const Trail& trail = (*trails_)[slot];
  OrderAttributes terms{.stop_price = trail.delta != 0 ? trail.stop_ticks : trigger.price_ticks,
                        .working_ns = trigger.working_ns,
                        .trailing_ns = trail.since_ns,
                        .trailing_delta = trail.delta,
                        .peg = trail.peg,
                        .reserved = {},
                        .list_id = trigger.list == 0 ? 0 : (*lists_)[trigger.list].id,
                        .display_quantity = trigger.display_lots,
                        .named_price = trail.named_ticks};
  if (symbol.is_contract) {
    const ContractOrder& holding = contract_orders_[slot];
    terms.holding_side = static_cast<std::uint8_t>(holding.side);
    terms.reduce_only = holding.is_reducing && holding.side == HoldingSide::kBoth ? 1 : 0;
    terms.in_contract = 1;
    terms.on_mark = trail.is_on_mark ? 1 : 0;
    terms.is_forced = holding.is_forced ? 1 : 0;
    terms.profit = holding.profit;
    terms.other_order_id = holding.other_id;
    const std::uint32_t contract_account =
        futures_ == nullptr ? 0 : futures_->FindContractAccount(order.account, order.symbol);
    if (contract_account != 0) {
      for (const Position& one : futures_->ContractAccountAt(contract_account).holdings) {
        terms.open_buys += one.open_buys;
        terms.open_sells += one.open_sells;
      }
    }
  }
  *to = static_cast<char>(terms.Bytes());
  std::memcpy(to + 1, &terms, terms.Bytes());
  return 1 + terms.Bytes();
}

void EventWriter::WriteExecution(const Symbol& symbol, const Order& order, const OrderOwner& owner,
                                 const OrderReport& report) {
  using Event = sbe::ExecutionReport;
  const std::int64_t leaves = order.leaves_lots;
  const std::int64_t cumulative = order.CumulativeLots();
  const bool is_open = !report.ended && order.quantity_lots != 0;
  auto event = Begin<sbe::ExecutionReport>(owner.account, symbol.record.id, symbol.record.sequence);
  FillReply(event, owner.private_sequence, owner.account == context_->account);
  event.orderId(order.id)
      .executionId(owner.execution_id)
      .tradeId(report.trade_id)
      .counterOrderId(report.counter_order_id)
      .quoteQuantity(report.quote_quantity)
      .leavesQuantity(is_open ? leaves : 0)
      .cumulativeQuantity(cumulative)
      .lastPrice(report.last_price_ticks)
      .lastQuantity(report.last_lots)
      .lastQuote(report.last_quote)
      .fee(report.fee)
      .createdNs(order.created_ns)
      .feeAsset(report.fee_asset)
      .execType(report.type)
      .orderStatus(report.status)
      .liquidity(static_cast<sbe::Liquidity::Value>(report.liquidity))
      .endReason(report.end_reason)
      .tradeGroup(0);
  static_assert(Event::quantityEncodingOffset() == Event::priceEncodingOffset() + 8 &&
                offsetof(Order, quantity_lots) == offsetof(Order, price_ticks) + 8);
  PutFields<16>(event, Event::priceEncodingOffset(), order, offsetof(Order, price_ticks));
  static_assert(Event::preventedQuantityEncodingOffset() ==
                    Event::cumulativeQuoteEncodingOffset() + 8 &&
                offsetof(Order, prevented_lots) == offsetof(Order, cumulative_quote) + 8);
  PutFields<16>(event, Event::cumulativeQuoteEncodingOffset(), order,
                offsetof(Order, cumulative_quote));
  static_assert(Event::baseLockedEncodingOffset() == Event::baseFreeEncodingOffset() + 8 &&
                Event::quoteLockedEncodingOffset() == Event::quoteFreeEncodingOffset() + 8);
  PutFields<sizeof(Balance)>(event, Event::baseFreeEncodingOffset(), *owner.base, 0);
  PutFields<sizeof(Balance)>(event, Event::quoteFreeEncodingOffset(), *owner.quote, 0);
  static_assert(Event::orderTypeEncodingOffset() == Event::sideEncodingOffset() + 1 &&
                Event::timeInForceEncodingOffset() == Event::sideEncodingOffset() + 2 &&
                Event::selfTradePreventionEncodingOffset() == Event::sideEncodingOffset() + 3);
  PutFields<4>(event, Event::sideEncodingOffset(), order, offsetof(Order, side));
  PutText(event, order.ClientId());
  PutText(event, report.request_client_id);
  if (order.is_extended) [[unlikely]] {
    // The order has only what the book shows of it.
    const std::int64_t hidden =
        (*triggers_)[static_cast<std::uint32_t>(&order - orders_)].hidden_lots;
    event.quantity(order.quantity_lots + hidden).leavesQuantity(is_open ? leaves + hidden : 0);
    const std::uint64_t at = event.sbePosition();
    event.sbePosition(at + PutTerms(event.buffer() + at, symbol, order));
  }
  Commit(event);
}

void EventWriter::NameTradeGroup(std::uint32_t group) {
  if (group != 0) {
    std::memcpy(
        last_event_ + kMessageHeaderBytes + sbe::ExecutionReport::tradeGroupEncodingOffset(),
        &group, sizeof(group));
  }
}

void EventWriter::WriteListReport(const Symbol& symbol, const OrderList& list,
                                  std::uint64_t account, std::uint8_t status) {
  auto event = Begin<sbe::OrderListReport>(account, symbol.record.id, symbol.record.sequence);
  FillReply(event, 0, account == context_->account);
  event.orderListId(list.id)
      .firstOrderId(list.first_order)
      .createdNs(list.created_ns)
      .contingencyType(list.has_working ? sbe::ContingencyType::OTO : sbe::ContingencyType::OCO)
      .listStatus(static_cast<sbe::OrderListStatus::Value>(status))
      .orderCount(list.count)
      .reserved8(0)
      .reserved32(0);
  PutText(event, list.client_id.view());
  for (const OrderList::ClientId& id : list.order_ids) {
    PutText(event, id.view());
  }
  Commit(event);
}

void EventWriter::WriteTrade(const Symbol& symbol, const TradeInfo& trade) {
  auto event = Begin<sbe::Trade>(0, symbol.record.id, symbol.record.sequence);
  event.tradeId(trade.trade_id)
      .aggregateTradeId(trade.aggregate_trade_id)
      .takerOrderId(trade.taker_order_id)
      .makerOrderId(trade.maker_order_id)
      .price(trade.price_ticks)
      .quantity(trade.lots)
      .makerLeavesQuantity(trade.maker_leaves_lots)
      .takerSide(static_cast<sbe::Side::Value>(trade.taker_side))
      .reserved8(0)
      .reserved16(0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WriteAuctionReport(const Symbol& symbol, std::uint8_t state,
                                     const Clearing& clearing) {
  auto event = Begin<sbe::AuctionReport>(0, symbol.record.id, symbol.record.sequence);
  event.price(clearing.price_ticks)
      .quantity(clearing.lots)
      .surplus(clearing.surplus)
      .earliestEndNs(symbol.auction.ends_ns)
      .state(static_cast<sbe::AuctionState::Value>(state))
      .reserved8(0)
      .reserved16(0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WriteBookUpdate(const Symbol& symbol, std::uint8_t action, std::uint64_t order_id,
                                  std::uint8_t side, std::int64_t price_ticks, std::int64_t lots,
                                  std::int64_t old_price_ticks, std::int64_t old_lots) {
  auto event = Begin<sbe::BookUpdate>(0, symbol.record.id, symbol.record.sequence);
  event.orderId(order_id)
      .price(price_ticks)
      .quantity(lots)
      .oldPrice(old_price_ticks)
      .oldQuantity(old_lots)
      .side(static_cast<sbe::Side::Value>(side))
      .action(static_cast<sbe::BookAction::Value>(action))
      .reserved16(0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WriteReject(std::uint64_t symbol_sequence, std::uint16_t reason,
                              std::uint64_t order_id, std::string_view client_id) {
  auto event = Begin<sbe::Reject>(context_->account, context_->symbol_id, symbol_sequence);
  FillReply(event, 0, true);
  event.orderId(order_id)
      .commandTemplateId(context_->template_id)
      .reason(static_cast<sbe::RejectReason::Value>(reason))
      .reserved(0);
  PutText(event, client_id);
  Commit(event);
}

void EventWriter::WriteRequestReplayed(std::uint64_t symbol_sequence, const RequestOutcome& first) {
  auto event = Begin<sbe::RequestReplayed>(context_->account, context_->symbol_id, symbol_sequence);
  FillReply(event, 0, true);
  event.firstPosition(first.position)
      .orderId(first.order_id)
      .cumulativeQuantity(first.cumulative_lots)
      .cumulativeQuote(first.cumulative_quote)
      .firstCommandIndex(first.command_index)
      .commandTemplateId(context_->template_id)
      .reason(static_cast<sbe::RejectReason::Value>(first.reason))
      .orderStatus(static_cast<sbe::OrderStatus::Value>(first.order_status))
      .cancelReason(first.cancel_reason);
  Commit(event);
}

void EventWriter::WriteCancelAllReport(std::uint64_t symbol_sequence, std::uint64_t count) {
  auto event = Begin<sbe::CancelAllReport>(context_->account, context_->symbol_id, symbol_sequence);
  FillReply(event, 0, true);
  event.cancelledCount(count);
  Commit(event);
}

void EventWriter::WriteBalanceUpdate(std::uint64_t account, std::uint64_t private_sequence,
                                     std::uint64_t source, std::uint64_t number,
                                     std::uint32_t asset_id, std::int64_t change,
                                     const Balance& balance, bool already_applied) {
  auto event = Begin<sbe::BalanceUpdate>(account, 0, 0);
  FillReply(event, private_sequence, true);
  event.source(source)
      .number(number)
      .change(change)
      .free(balance.free)
      .locked(balance.locked)
      .asset(asset_id)
      .alreadyApplied(already_applied ? 1 : 0)
      .reserved8(0)
      .reserved16(0);
  Commit(event);
}

void EventWriter::WriteAssetDefinition(const Asset& asset) {
  auto event = Begin<sbe::AssetDefinition>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.asset(asset.id).scale(asset.scale).reserved8(0).reserved16(0);
  event.putName(asset.name);
  Commit(event);
}

void EventWriter::WriteSymbolDefinition(const Symbol& symbol, std::uint32_t base_id,
                                        std::uint32_t quote_id) {
  const SymbolRecord& record = symbol.record;
  auto event = Begin<sbe::SymbolDefinition>(context_->account, record.id, record.sequence);
  FillReply(event, 0, true);
  event.symbol(record.id)
      .baseAsset(base_id)
      .quoteAsset(quote_id)
      .makerFeePpm(record.maker_fee_ppm)
      .takerFeePpm(record.taker_fee_ppm)
      .priceScale(record.price_scale)
      .quantityScale(record.quantity_scale)
      .status(static_cast<sbe::TradingStatus::Value>(record.status))
      .reserved8(0);
  event.filters()
      .minPrice(record.filters.min_price_ticks)
      .maxPrice(record.filters.max_price_ticks)
      .tickMultiple(record.filters.tick_multiple)
      .minQuantity(record.filters.min_quantity_lots)
      .maxQuantity(record.filters.max_quantity_lots)
      .lotMultiple(record.filters.lot_multiple)
      .minNotional(record.filters.min_notional)
      .maxNotional(record.filters.max_notional)
      .bidMultiplierUpPpm(record.filters.bid_up_ppm)
      .bidMultiplierDownPpm(record.filters.bid_down_ppm)
      .askMultiplierUpPpm(record.filters.ask_up_ppm)
      .askMultiplierDownPpm(record.filters.ask_down_ppm)
      .maxOpenOrders(record.filters.max_open_orders)
      .priceRangePpm(record.filters.price_range_ppm);
  event.putName(record.name);
  PutLimits(event, symbol.limits);
  Commit(event);
}

void EventWriter::WriteAccountDefinition(std::uint64_t account, std::uint8_t status) {
  auto event = Begin<sbe::AccountDefinition>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.targetAccount(account)
      .status(static_cast<sbe::AccountStatus::Value>(status))
      .reserved8(0)
      .reserved16(0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WriteRulesActivated(std::uint32_t rules) {
  auto event = Begin<sbe::RulesActivated>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.rules(rules).reserved(0);
  Commit(event);
}

void EventWriter::WriteFeeTier(std::uint32_t tier, const FeeTier& terms, std::uint32_t asset_id) {
  auto event = Begin<sbe::FeeTier>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.volume(terms.volume)
      .makerFeePpm(terms.rates.maker_ppm)
      .takerFeePpm(terms.rates.taker_ppm)
      .asset(asset_id)
      .tier(static_cast<std::uint8_t>(tier))
      .reserved8(0)
      .reserved16(0);
  Commit(event);
}

void EventWriter::WriteAccountTerms(std::uint64_t account, const AccountTerms& terms,
                                    std::int64_t volume, std::uint32_t tier,
                                    const FeeRates& rates) {
  auto event = Begin<sbe::AccountTerms>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.targetAccount(account)
      .volume(volume)
      .makerFeePpm(rates.maker_ppm)
      .takerFeePpm(rates.taker_ppm)
      .tradeGroup(terms.trade_group)
      .tier(static_cast<std::uint8_t>(tier))
      .hasOwnFees(static_cast<std::uint8_t>(terms.has_own_fees))
      .reserved16(0);
  Commit(event);
}

void EventWriter::WriteContractDefinition(const Symbol& symbol, const ContractInfo& info) {
  const SymbolRecord& record = symbol.record;
  auto event = Begin<sbe::ContractDefinition>(context_->account, record.id, record.sequence);
  FillReply(event, 0, true);
  event.fundAccount(info.fund)
      .fundingInterest(info.funding.interest)
      .fundingCap(info.funding.cap)
      .closesNs(info.closes_ns)
      .symbol(record.id)
      .liquidationFeePpm(info.liquidation_ppm)
      .fundingHours(static_cast<std::uint16_t>(info.funding.hours))
      .reserved16(0)
      .reserved32(0);
  event.putTiers(reinterpret_cast<const char*>(info.tiers.data()));
  event.putFeeds(reinterpret_cast<const char*>(info.feeds.data()));
  Commit(event);
}

void EventWriter::WriteMarkPrice(const Symbol& symbol, const MarkInfo& info) {
  auto event = Begin<sbe::MarkPrice>(0, symbol.record.id, symbol.record.sequence);
  event.mark(info.mark)
      .index(info.index)
      .fundingRate(info.funding_rate)
      .nextFundingRate(info.next_funding_rate)
      .nextFundingNs(info.next_funding_ns)
      .premium(info.premium.value_or(0))
      .openInterest(info.open_lots)
      .fundEquity(info.fund_equity)
      .fundQuantity(info.fund_lots)
      .isStale(info.is_stale ? 1 : 0)
      .isFunded(info.is_funded ? 1 : 0)
      .hasPremium(info.premium.has_value() ? 1 : 0)
      .isBehind(info.is_behind ? 1 : 0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WritePricePosted(std::uint64_t symbol_sequence, std::uint64_t number) {
  auto event = Begin<sbe::PricePosted>(context_->account, context_->symbol_id, symbol_sequence);
  FillReply(event, 0, true);
  event.number(number);
  Commit(event);
}

void EventWriter::WritePositionUpdate(std::uint64_t account, const Symbol* symbol,
                                      const Position& holding, const PositionInfo& info) {
  auto event = Begin<sbe::HoldingUpdate>(account, symbol == nullptr ? 0 : symbol->record.id,
                                         symbol == nullptr ? 0 : symbol->record.sequence);
  FillReply(event, 0, info.is_response);
  event.wallet(info.wallet)
      .quantity(holding.lots)
      .cost(holding.cost)
      .isolatedMargin(holding.isolated)
      .allIsolated(info.all_isolated)
      .profit(info.profit)
      .amount(info.amount)
      .funding(info.funding)
      .closedQuantity(info.closed_lots)
      .closedNotional(info.closed_notional)
      .tradeId(info.trade_id)
      .leverage(info.leverage)
      .change(info.change)
      .side(static_cast<sbe::HoldingSide::Value>(info.side))
      .isIsolated(info.is_isolated ? 1 : 0)
      .isHedged(info.is_hedged ? 1 : 0);
  if (info.is_forced) {
    event.header().flags(static_cast<std::uint16_t>(event.header().flags() | kEventForced));
  }
  // Snapshots lack empty holdings: one has a total only in the report of its closing.
  const bool is_booked = info.change == sbe::HoldingChange::TRADE || info.closed_lots != 0;
  PutTotals(event, {.realised = holding.lots != 0 || is_booked ? holding.realised : 0});
  Commit(event);
}

void EventWriter::WriteMarginCall(std::uint64_t account, const Symbol& symbol,
                                  const Position& holding, const CalledPosition& info) {
  auto event = Begin<sbe::MarginCall>(account, symbol.record.id, symbol.record.sequence);
  FillReply(event, 0, false);
  event.wallet(info.wallet)
      .quantity(holding.lots)
      .isolatedMargin(holding.isolated)
      .mark(info.mark)
      .profit(info.profit)
      .maintenanceMargin(info.maintenance)
      .side(static_cast<sbe::HoldingSide::Value>(info.side))
      .isIsolated(info.is_isolated ? 1 : 0)
      .reserved16(0)
      .reserved32(0);
  Commit(event);
}

void EventWriter::WriteFuturesWalletRow(std::uint64_t account, const WalletInfo& info) {
  auto event = Begin<sbe::FuturesWalletRow>(account, 0, 0);
  FillReply(event, 0, true);
  event.wallet(info.wallet)
      .available(info.available)
      .withdrawable(info.withdrawable)
      .asset(info.asset)
      .isHedged(info.is_hedged ? 1 : 0)
      .reserved8(0)
      .reserved16(0);
  Commit(event);
}

void EventWriter::WritePositionRow(std::uint64_t account, const Symbol& symbol,
                                   const Position& holding, const PositionAtMark& info) {
  auto event = Begin<sbe::HoldingRow>(account, symbol.record.id, symbol.record.sequence);
  FillReply(event, 0, true);
  event.quantity(holding.lots)
      .cost(holding.cost)
      .averagePrice(info.average)
      .isolatedMargin(holding.isolated)
      .mark(info.mark)
      .value(info.value)
      .profit(info.profit)
      .initialMargin(info.initial_margin)
      .orderMargin(info.order_margin)
      .maintenanceMargin(info.maintenance)
      .liquidationPrice(info.liquidation_price)
      .openBuys(holding.open_buys)
      .openSells(holding.open_sells)
      .leverage(info.leverage)
      .side(static_cast<sbe::HoldingSide::Value>(info.side))
      .isIsolated(info.is_isolated ? 1 : 0)
      .deleveragingRank(info.deleveraging_rank)
      .reserved8(0);
  Commit(event);
}

void EventWriter::WriteTransferReport(const TransferResponse& response) {
  auto event = Begin<sbe::TransferReport>(response.account, 0, 0);
  FillReply(event, 0, true);
  event.number(response.number)
      .nextNumber(response.next_number)
      .amount(response.amount)
      .sentPosition(response.sent_position)
      .sentTimeNs(response.sent_ns)
      .asset(response.asset)
      .state(response.state)
      .reserved8(0)
      .reason(static_cast<sbe::RejectReason::Value>(response.reason));
  PutText(event, response.cluster);
  Commit(event);
}

void EventWriter::WriteFundsMissing(std::uint32_t asset_id, std::int64_t missing) {
  auto event = Begin<sbe::FundsMissing>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.missing(missing).asset(asset_id).reserved(0);
  Commit(event);
}

void EventWriter::WriteTransferPair(const Transfers::Pair& pair,
                                    const SlotPool<Transfer>& transfers) {
  auto event = Begin<sbe::TransferPair>(context_->account, 0, 0);
  FillReply(event, 0, true);
  event.lastSent(pair.last_sent)
      .settledSent(pair.SettledSent(transfers))
      .lastReceived(pair.last_received)
      .settledReceived(pair.settled)
      .openCount(pair.open.count)
      .refusedCount(pair.refused.count);
  PutText(event, pair.Name());
  Commit(event);
}

void EventWriter::WriteTransferRow(const Transfer& transfer, std::string_view cluster,
                                   const Asset& asset, std::uint8_t account_status) {
  auto event = Begin<sbe::TransferRow>(transfer.account, 0, 0);
  FillReply(event, 0, true);
  event.number(transfer.number)
      .amount(transfer.amount)
      .sentPosition(transfer.sent_position)
      .sentTimeNs(transfer.sent_ns)
      .asset(transfer.asset)
      .assetScale(asset.scale)
      .accountStatus(static_cast<sbe::AccountStatus::Value>(account_status))
      .state(transfer.reason == 0 ? sbe::TransferState::SENT : sbe::TransferState::REFUSED)
      .reserved8(0);
  event.putAssetName(asset.name);
  PutText(event, cluster);
  Commit(event);
}

void EventWriter::WriteMoveReport(std::uint64_t symbol_sequence, const SymbolMove& move,
                                  std::uint16_t reason) {
  auto event = Begin<sbe::MoveReport>(context_->account, move.symbol, symbol_sequence);
  FillReply(event, 0, true);
  event.number(move.number)
      .hash(move.hash)
      .parts(move.parts)
      .symbol(move.symbol)
      .role(static_cast<sbe::SymbolRole::Value>(move.role))
      .reserved8(0)
      .reason(static_cast<sbe::RejectReason::Value>(reason))
      .copier(move.copier)
      .copied(move.copied);
  PutText(event, move.Cluster());
  Commit(event);
}

void EventWriter::WriteSymbolPart(std::uint64_t place, std::span<const std::byte> part) {
  auto event = Begin<sbe::SymbolPart>(context_->account, context_->symbol_id, 0);
  FillReply(event, 0, true);
  event.place(place);
  event.putPart(reinterpret_cast<const char*>(part.data()));
  Commit(event);
}

void EventWriter::WriteHistoryPart(std::span<const std::byte> part) {
  auto event = Begin<sbe::SymbolPart>(0, context_->symbol_id, 0);
  FillReply(event, 0, false);
  event.place(0);
  event.putPart(reinterpret_cast<const char*>(part.data()));
  Commit(event);
}

void EventWriter::WriteBalanceRow(std::uint64_t account, std::uint32_t asset_id,
                                  const Balance& balance) {
  auto event = Begin<sbe::BalanceRow>(account, 0, 0);
  FillReply(event, 0, true);
  event.free(balance.free).locked(balance.locked).asset(asset_id).reserved(0);
  Commit(event);
}

void EventWriter::WriteQueryEnd(std::uint64_t symbol_sequence, std::uint32_t rows, bool more,
                                std::uint8_t kind, std::uint16_t reason,
                                std::uint64_t private_sequence, std::uint64_t digest) {
  auto event = Begin<sbe::QueryEnd>(context_->account, context_->symbol_id, symbol_sequence);
  FillReply(event, private_sequence, true);
  event.rows(rows)
      .more(more ? 1 : 0)
      .kind(kind)
      .reason(static_cast<sbe::RejectReason::Value>(reason));
  event.digest(digest);
  Commit(event);
}

}  // namespace lockstep
