#include "engine/commands/command_decoder.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "lockstep_sbe/ListedOrder.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// Copies the attributes that a command may set and that the rules know. All others stay 0.
void CopyKnownAttributes(std::uint32_t rules, const OrderAttributes& sent, OrderRequest& request) {
  OrderAttributes& known = request.attributes;
  if (request.HasTrigger() && rules >= kRulesOfTriggers) {
    known.stop_price = sent.stop_price;
    known.trailing_delta = rules >= kRulesOfTrails ? sent.trailing_delta : 0;
  }
  known.display_quantity = rules >= kRulesOfIcebergs ? sent.display_quantity : 0;
  known.peg = rules >= kRulesOfPegs ? sent.peg : 0;
  // Only orders on perpetual contracts use these, and older rules have no such contracts.
  known.holding_side = sent.holding_side;
  known.reduce_only = sent.reduce_only != 0 ? 1 : 0;
  known.on_mark = sent.on_mark != 0 ? 1 : 0;
  if (rules >= kRulesOfContractOrders) {
    known.post_only = sent.post_only != 0 ? 1 : 0;
    known.price_protect = sent.price_protect != 0 ? 1 : 0;
    known.ends_with_position = sent.ends_with_position != 0 ? 1 : 0;
    known.expires_s = sent.expires_s;
  }
  known.strategy = rules >= kRulesOfLabels ? sent.strategy : StrategyLabels();
}

OrderRequest DecodeListedOrder(std::uint32_t rules, const sbe::ListedOrder& order,
                               std::string_view client_id, std::uint8_t peg,
                               const StrategyLabels& labels) {
  OrderRequest request{.price_ticks = order.price(),
                       .quantity_lots = order.quantity(),
                       .quote_quantity = 0,
                       .side = order.side(),
                       .type = order.orderType(),
                       .time_in_force = order.timeInForce(),
                       .self_trade_prevention = order.selfTradePrevention(),
                       .client_id = client_id};
  OrderAttributes sent{};
  sent.stop_price = order.stopPrice();
  sent.trailing_delta = order.trailingDelta();
  sent.display_quantity = order.displayQuantity();
  sent.peg = peg;
  sent.strategy = labels;
  static_assert(kRulesOfLists >= kRulesOfTriggers && kRulesOfLists >= kRulesOfTrails);
  CopyKnownAttributes(rules, sent, request);
  return request;
}

}  // namespace

void DecodeAttributes(std::uint32_t rules, std::span<const std::byte> command, int data_fields,
                      OrderRequest& request) {
  CopyKnownAttributes(rules, AttributesOf(command, data_fields), request);
}

OrderListRequest DecodeOrderList(std::uint32_t rules, sbe::PlaceOrderList& codec) {
  OrderListRequest list;
  // The codec reads text fields in the order of the schema.
  list.client_id = codec.getListClientOrderIdAsStringView();
  const std::array<std::string_view, kMaxListed> client_ids = {
      codec.getWorkingClientOrderIdAsStringView(), codec.getFirstClientOrderIdAsStringView(),
      codec.getSecondClientOrderIdAsStringView()};
  const std::array<const sbe::ListedOrder*, kMaxListed> orders = {&codec.working(), &codec.first(),
                                                                  &codec.second()};
  const std::array<std::uint8_t, kMaxListed> pegs = {codec.workingPeg(), codec.firstPeg(),
                                                     codec.secondPeg()};
  const auto labels =
      TrailingRecord<ListLabels>(std::as_bytes(std::span(codec.buffer(), codec.bufferLength())), 4);
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (orders[i]->orderType() != 0) {
      list.has_working = list.has_working || i == 0;
      list.orders[list.count++] =
          DecodeListedOrder(rules, *orders[i], client_ids[i], pegs[i], labels[i]);
    }
  }
  // Legs without a quantity sell what the working order buys. Until that order is filled, they have
  // its full quantity.
  list.funds_legs = rules >= kRulesOfPayments && list.has_working &&
                    std::ranges::all_of(list.Legs(), [](const OrderRequest& leg) {
                      return leg.quantity_lots == 0;
                    });
  if (list.funds_legs) {
    for (OrderRequest& leg : list.Legs()) {
      leg.quantity_lots = list.orders[0].quantity_lots;
    }
  }
  return list;
}

std::uint8_t DecodeCancelSide(std::uint32_t rules, const sbe::CancelAll& codec) {
  return rules >= kRulesOfSides ? codec.sideRaw() : 0;
}

Filters DecodeFilters(std::uint32_t rules, const sbe::SymbolFilters& filters) {
  return {.min_price_ticks = filters.minPrice(),
          .max_price_ticks = filters.maxPrice(),
          .tick_multiple = filters.tickMultiple(),
          .min_quantity_lots = filters.minQuantity(),
          .max_quantity_lots = filters.maxQuantity(),
          .lot_multiple = filters.lotMultiple(),
          .min_notional = filters.minNotional(),
          .max_notional = filters.maxNotional(),
          .bid_up_ppm = filters.bidMultiplierUpPpm(),
          .bid_down_ppm = filters.bidMultiplierDownPpm(),
          .ask_up_ppm = filters.askMultiplierUpPpm(),
          .ask_down_ppm = filters.askMultiplierDownPpm(),
          .max_open_orders = filters.maxOpenOrders(),
          .price_range_ppm = rules >= kRulesOfAuctions ? filters.priceRangePpm() : 0};
}

SymbolLimits DecodeSymbolLimits(std::uint32_t rules, std::span<const std::byte> command) {
  return rules >= kRulesOfLimits ? LimitsOf(command) : SymbolLimits{};
}

}  // namespace lockstep
