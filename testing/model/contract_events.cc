// Encodes the model's events of perpetual contracts.
#include "base/limits.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/PricePosted.h"
#include "protocol/order_attributes.h"
#include "protocol/position_totals.h"
#include "testing/model/event_writer.h"

namespace lockstep::model {

void EventWriter::PutContractAttributes(sbe::ExecutionReport& event, const Order& order,
                                        const ReportDetails& details) {
  OrderAttributes attributes{};
  attributes.stop_price = order.trigger;
  attributes.working_ns = order.working_ns;
  attributes.trailing_ns = order.trailing_ns;
  attributes.trailing_delta = order.delta;
  attributes.peg = order.peg;
  attributes.post_only = order.post_only ? 1 : 0;
  attributes.price_protect = order.price_protect ? 1 : 0;
  attributes.ends_with_position = order.ends_with_position ? 1 : 0;
  attributes.expires_s = order.expires_s;
  attributes.holding_side = static_cast<std::uint8_t>(order.position_side);
  attributes.reduce_only = order.reduce_only ? 1 : 0;
  attributes.in_contract = 1;
  attributes.on_mark = order.on_mark ? 1 : 0;
  attributes.is_forced = order.is_forced ? 1 : 0;
  attributes.profit =
      details.exec_type == sbe::ExecType::TRADE ? Narrow(order.last_match.profit) : 0;
  attributes.other_order_id = order.other_id;
  attributes.open_buys = Narrow(details.open_buys);
  attributes.open_sells = Narrow(details.open_sells);
  event.putTerms(reinterpret_cast<const char*>(&attributes), attributes.Bytes());
}

void EventWriter::ContractDefinition(const EventAddress& address, const Contract& contract,
                                     bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::ContractDefinition>(bytes, sizeof(bytes));
  Header(event, address, image);
  Reply(event, address);
  event.fundAccount(contract.fund_account).symbol(address.symbol).closesNs(contract.closes_ns);
  event.fundingInterest(contract.funding.interest).fundingCap(contract.funding.cap);
  event.fundingHours(static_cast<std::uint16_t>(contract.funding.hours));
  event.liquidationFeePpm(contract.liquidation_ppm);
  event.putTiers(reinterpret_cast<const char*>(contract.tier_rows.data()));
  event.putFeeds(reinterpret_cast<const char*>(contract.feed_rows.data()));
  Add(bytes, event);
}

void EventWriter::PricePosted(const EventAddress& address, std::uint64_t number) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::PricePosted>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.number(number);
  Add(bytes, event);
}

void EventWriter::MarkPrice(const EventAddress& address, const Contract& contract,
                            const MarkDetails& details) {
  const Prices& prices = contract.prices;
  const PriceUpdate& update = details.update;
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::MarkPrice>(bytes, sizeof(bytes));
  Header(event, address);
  event.mark(contract.mark).index(prices.index).isStale(prices.is_stale ? 1 : 0);
  event.fundingRate(prices.last_rate).nextFundingRate(update.estimated_rate);
  event.nextFundingNs(prices.ends_ns).isFunded(update.is_funded ? 1 : 0);
  event.premium(update.premium.value_or(0)).hasPremium(update.premium ? 1 : 0);
  event.openInterest(details.long_lots).isBehind(details.is_behind ? 1 : 0);
  event.fundEquity(Narrow(details.fund_equity)).fundQuantity(details.fund_lots);
  Add(bytes, event);
}

void EventWriter::PositionUpdate(const EventAddress& address, const PositionView& view,
                                 const PositionChange& change) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::HoldingUpdate>(bytes, sizeof(bytes));
  Header(event, address);
  if (change.is_forced) {
    event.header().flags(kEventForced);
  }
  if (change.is_haircut) {
    event.header().flags(kEventHaircut);
  }
  if (change.named_side) {
    Reply(event, address);
  }
  event.wallet(Narrow(view.wallet)).allIsolated(Narrow(view.all_isolated));
  event.quantity(view.position.lots).cost(Narrow(view.position.cost));
  event.isolatedMargin(Narrow(view.position.isolated)).leverage(view.leverage);
  event.side(change.named_side.value_or(view.side));
  event.isIsolated(view.is_isolated ? 1 : 0).isHedged(view.is_hedged ? 1 : 0);
  event.change(change.what).profit(Narrow(change.profit)).amount(Narrow(change.amount));
  event.funding(Narrow(change.funding)).tradeId(change.trade_id);
  event.closedQuantity(change.closed_lots).closedNotional(Narrow(change.closed_notional));
  const bool is_closing = change.what == sbe::HoldingChange::TRADE ||
                          change.what == sbe::HoldingChange::TAKEOVER ||
                          change.what == sbe::HoldingChange::DELEVERAGING ||
                          change.what == sbe::HoldingChange::DELISTING;
  if (view.position.lots != 0 || is_closing) {
    PutTotals(event, {.realised = Narrow(view.position.realised)});
  }
  Add(bytes, event);
}

void EventWriter::MarginCall(const EventAddress& address, const PositionView& view) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::MarginCall>(bytes, sizeof(bytes));
  Header(event, address);
  event.wallet(Narrow(view.wallet)).quantity(view.position.lots).mark(view.mark);
  event.isolatedMargin(Narrow(view.position.isolated)).profit(Narrow(view.profit));
  event.maintenanceMargin(Narrow(view.maintenance)).side(view.side);
  event.isIsolated(view.is_isolated ? 1 : 0);
  Add(bytes, event);
}

void EventWriter::PositionRow(const EventAddress& address, const PositionView& view,
                              const PositionMargins& margins) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::HoldingRow>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.quantity(view.position.lots).cost(Narrow(view.position.cost)).mark(view.mark);
  event.isolatedMargin(Narrow(view.position.isolated)).averagePrice(Narrow(margins.average));
  event.value(Narrow(view.position.cost + view.profit)).profit(Narrow(view.profit));
  event.initialMargin(Narrow(margins.own_part)).orderMargin(Narrow(margins.orders_part));
  event.maintenanceMargin(Narrow(view.maintenance));
  event.liquidationPrice(Narrow(margins.liquidation_price)).deleveragingRank(margins.rank);
  event.openBuys(Narrow(margins.open_buys)).openSells(Narrow(margins.open_sells));
  event.leverage(view.leverage).side(view.side).isIsolated(view.is_isolated ? 1 : 0);
  Add(bytes, event);
}

void EventWriter::FuturesWalletRow(const EventAddress& address, const Wallet& wallet,
                                   std::uint32_t asset, Wide available, Wide withdrawable) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::FuturesWalletRow>(bytes, sizeof(bytes));
  Header(event, address);
  Reply(event, address);
  event.wallet(Narrow(wallet.balance))
      .available(Narrow(available))
      .withdrawable(Narrow(withdrawable));
  event.asset(asset).isHedged(wallet.is_hedged ? 1 : 0);
  Add(bytes, event);
}

}  // namespace lockstep::model
