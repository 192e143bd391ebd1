#include <string_view>
#include <vector>

#include "lockstep_sbe_v2/CancelOrder.h"
#include "lockstep_sbe_v2/CancelReplace.h"
#include "lockstep_sbe_v2/CancelRestriction.h"
#include "lockstep_sbe_v2/CreateSymbol.h"
#include "lockstep_sbe_v2/NewOrder.h"
#include "lockstep_sbe_v2/OrderType.h"
#include "lockstep_sbe_v2/PegType.h"
#include "lockstep_sbe_v2/PlaceOrderList.h"
#include "lockstep_sbe_v2/ReplaceOrder.h"
#include "lockstep_sbe_v2/SetContract.h"
#include "lockstep_sbe_v2/SetSymbolRules.h"
#include "lockstep_sbe_v2/Side.h"
#include "lockstep_sbe_v2/TimeInForce.h"
#include "lockstep_sbe_v2/TradingStatus.h"
#include "testing/protocol_doc/make_sample.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {
namespace {

namespace v2 = sbe::v2;

template <class Codec, class Fill>
SampleMessage MakeCommand(const char* name, const Fill& fill) {
  return Make<Codec>(name, [&](Codec& m) {
    m.header().requestIdHigh(0x0123456789abcdef).requestIdLow(0xfedcba9876543210);
    fill(m.symbol(1));
  });
}

template <class Order>
Order& FillSell(Order& order, v2::OrderType::Value type) {
  return order.side(v2::Side::SELL)
      .orderType(type)
      .timeInForce(v2::TimeInForce::GTC)
      .quantity(150'000);
}

}  // namespace

std::vector<SampleMessage> SampleVersionTwoCommands() {
  using namespace std::string_view_literals;
  std::vector<SampleMessage> samples;
  samples.push_back(MakeCommand<v2::NewOrder>("NewOrder", [](auto& m) {
    FillSell(m, v2::OrderType::STOP_LOSS_LIMIT).price(4'190'000).stopPrice(4'200'000);
    m.putClientOrderId("my-order-1"sv);
  }));
  samples.push_back(MakeCommand<v2::CancelOrder>("CancelOrder", [](auto& m) {
    m.orderId(42).restriction(v2::CancelRestriction::ONLY_NEW);
    m.putOrigClientOrderId(""sv).putClientOrderId("my-cancel-1"sv);
  }));
  samples.push_back(MakeCommand<v2::ReplaceOrder>("ReplaceOrder", [](auto& m) {
    m.orderId(42).pegType(v2::PegType::MARKET).pegOffset(4);
    m.putOrigClientOrderId(""sv).putClientOrderId("my-order-2"sv);
  }));
  samples.push_back(MakeCommand<v2::CancelReplace>("CancelReplace", [](auto& m) {
    FillSell(m, v2::OrderType::LIMIT).price(4'400'000).displayQuantity(10'000).cancelOrderId(42);
    m.putCancelClientOrderId(""sv).putClientOrderId("my-order-2"sv);
  }));
  samples.push_back(MakeCommand<v2::PlaceOrderList>("PlaceOrderList", [](auto& m) {
    FillSell(m.first(), v2::OrderType::STOP_LOSS).stopPrice(4'200'000);
    FillSell(m.second(), v2::OrderType::LIMIT_MAKER);
    m.secondPegType(v2::PegType::PRIMARY).secondPegOffset(2);
    m.firstStrategyId(5).secondStrategyType(1'000'000);
    m.putListClientOrderId("exit"sv).putWorkingClientOrderId(""sv);
    m.putFirstClientOrderId("stop"sv).putSecondClientOrderId("target"sv);
  }));
  samples.push_back(MakeCommand<v2::CreateSymbol>("CreateSymbol", [](auto& m) {
    m.baseAsset(1).quoteAsset(2).priceScale(2).quantityScale(5).status(v2::TradingStatus::TRADING);
    m.maxIcebergs(10).putName("BTCUSDT"sv);
  }));
  samples.push_back(MakeCommand<v2::SetSymbolRules>("SetSymbolRules", [](auto& m) {
    m.takerFeePpm(1'000).maxPosition(900'000).maxTriggerOrders(5).maxIcebergs(10).maxOrderLists(20);
  }));
  samples.push_back(MakeCommand<v2::SetContract>("SetContract", [](auto& m) {
    m.firstMark(4'350'000'000'000).fundAccount(2'000).fundingCap(750'000).fundingHours(8);
    m.tiersCount(1).next().maxLeverage(50).maintenanceMarginPpm(10'000);
    m.feedsCount(3)
        .next()
        .account(901)
        .weight(2)
        .next()
        .account(902)
        .weight(1)
        .next()
        .account(903)
        .weight(1);
  }));
  return samples;
}

}  // namespace lockstep
