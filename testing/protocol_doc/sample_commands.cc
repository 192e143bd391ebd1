#include <cstdint>
#include <string_view>
#include <vector>

#include "lockstep_sbe/AmendOrder.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelOrderList.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreateAsset.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/DelistContract.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "lockstep_sbe/SetAccountStatus.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetContract.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "lockstep_sbe/SetSymbolRules.h"
#include "lockstep_sbe/SetSymbolStatus.h"
#include "lockstep_sbe/TransferOut.h"
#include "lockstep_sbe/Withdraw.h"
#include "protocol/contracts.h"
#include "testing/protocol_doc/make_sample.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {
namespace {

// One of the two sell orders that protect a position.
void FillListed(sbe::ListedOrder& order, sbe::OrderType::Value type, std::int64_t price,
                std::int64_t stop_price) {
  order.price(price).quantity(150'000).stopPrice(stop_price).displayQuantity(0).trailingDelta(0);
  order.side(sbe::Side::SELL).orderType(type).timeInForce(sbe::TimeInForce::GTC);
  order.selfTradePrevention(sbe::SelfTradePrevention::NONE);
}

}  // namespace

std::vector<SampleMessage> SampleCommands() {
  std::vector<SampleMessage> samples;
  samples.push_back(Make<sbe::NewOrder>("NewOrder", [](sbe::NewOrder& m) {
    FillCommandHeader(m.header());
    m.price(4'350'025).quantity(150'000).quoteQuantity(0).symbol(1);
    m.side(sbe::Side::BUY)
        .orderType(sbe::OrderType::LIMIT)
        .timeInForce(sbe::TimeInForce::GTC)
        .selfTradePrevention(sbe::SelfTradePrevention::EXPIRE_TAKER);
    m.putClientOrderId(std::string_view("my-order-1"));
  }));
  samples.push_back(Make<sbe::CancelOrder>("CancelOrder", [](sbe::CancelOrder& m) {
    FillCommandHeader(m.header());
    m.orderId(42).symbol(1).reserved(0);
    m.putOrigClientOrderId(std::string_view("my-order-1"));
    m.putClientOrderId(std::string_view("my-cancel-1"));
  }));
  samples.push_back(Make<sbe::CancelAll>("CancelAll", [](sbe::CancelAll& m) {
    FillCommandHeader(m.header());
    m.symbol(1).reason(sbe::EndReason::CANCEL_ALL).side(sbe::Side::SELL).reserved16(0);
  }));
  samples.push_back(Make<sbe::CancelAllAfter>("CancelAllAfter", [](sbe::CancelAllAfter& m) {
    FillCommandHeader(m.header());
    m.countdownMs(10'000).symbol(0);
  }));
  samples.push_back(Make<sbe::AmendOrder>("AmendOrder", [](sbe::AmendOrder& m) {
    FillCommandHeader(m.header());
    m.orderId(42).newQuantity(100'000).symbol(1).reserved(0);
    m.putOrigClientOrderId(std::string_view("my-order-1"));
    m.putClientOrderId(std::string_view("my-order-2"));
  }));
  samples.push_back(Make<sbe::ReplaceOrder>("ReplaceOrder", [](sbe::ReplaceOrder& m) {
    FillCommandHeader(m.header());
    m.orderId(42).newPrice(4'350'125).newQuantity(100'000).symbol(1);
    m.peg(0).side(sbe::Side::NONE).reduceOnly(0).reserved(0);
    m.putOrigClientOrderId(std::string_view("my-order-1"));
    m.putClientOrderId(std::string_view("my-order-2"));
  }));
  samples.push_back(Make<sbe::CancelReplace>("CancelReplace", [](sbe::CancelReplace& m) {
    FillCommandHeader(m.header());
    m.cancelOrderId(42).price(4'350'025).quantity(150'000).quoteQuantity(0);
    m.symbol(1)
        .side(sbe::Side::BUY)
        .orderType(sbe::OrderType::LIMIT)
        .timeInForce(sbe::TimeInForce::GTC);
    m.selfTradePrevention(sbe::SelfTradePrevention::EXPIRE_TAKER)
        .mode(sbe::CancelReplaceMode::STOP_ON_FAILURE)
        .reserved8(0)
        .reserved16(0);
    m.reserved32(0);
    m.putCancelClientOrderId(std::string_view("my-order-1"));
    m.putClientOrderId(std::string_view("my-order-2"));
  }));
  samples.push_back(Make<sbe::PlaceOrderList>("PlaceOrderList", [](sbe::PlaceOrderList& m) {
    FillCommandHeader(m.header());
    FillListed(m.first(), sbe::OrderType::STOP_LOSS_LIMIT, 4'200'000, 4'210'000);
    FillListed(m.second(), sbe::OrderType::LIMIT_MAKER, 4'500'000, 0);
    m.symbol(1).workingPeg(0).firstPeg(0).secondPeg(0).reserved8(0);
    m.putListClientOrderId(std::string_view("both-sides"));
    m.putWorkingClientOrderId(std::string_view(""));
    m.putFirstClientOrderId(std::string_view("loss"));
    m.putSecondClientOrderId(std::string_view("profit"));
  }));
  samples.push_back(Make<sbe::CancelOrderList>("CancelOrderList", [](sbe::CancelOrderList& m) {
    FillCommandHeader(m.header());
    m.orderListId(1'700'000'000'000'200).symbol(1).reserved(0);
    m.putOrigListClientOrderId(std::string_view(""));
    m.putClientOrderId(std::string_view("enough"));
  }));
  samples.push_back(Make<sbe::CreateAsset>("CreateAsset", [](sbe::CreateAsset& m) {
    FillCommandHeader(m.header());
    m.asset(1).scale(8).reserved8(0).reserved16(0);
    m.putName(std::string_view("BTC"));
  }));
  samples.push_back(Make<sbe::CreateSymbol>("CreateSymbol", [](sbe::CreateSymbol& m) {
    FillCommandHeader(m.header());
    m.symbol(1).baseAsset(1).quoteAsset(2).makerFeePpm(1000);
    m.takerFeePpm(1000).priceScale(2).quantityScale(5).status(sbe::TradingStatus::TRADING);
    m.reserved8(0);
    FillFilters(m.filters());
    m.putName(std::string_view("BTCUSDT"));
  }));
  samples.push_back(Make<sbe::SetSymbolStatus>("SetSymbolStatus", [](sbe::SetSymbolStatus& m) {
    FillCommandHeader(m.header());
    m.symbol(1).status(sbe::TradingStatus::HALT).reserved8(0).reserved16(0);
  }));
  samples.push_back(Make<sbe::SetFeeTier>("SetFeeTier", [](sbe::SetFeeTier& m) {
    FillCommandHeader(m.header());
    m.volume(1'000'000).makerFeePpm(800).takerFeePpm(900).asset(1).tier(1).reserved8(0).reserved16(
        0);
  }));
  samples.push_back(Make<sbe::SetAccountTerms>("SetAccountTerms", [](sbe::SetAccountTerms& m) {
    FillCommandHeader(m.header());
    m.targetAccount(7).makerFeePpm(-100).takerFeePpm(300).tradeGroup(0);
    m.term(sbe::AccountTerm::FEES).reserved8(0).reserved16(0);
  }));
  samples.push_back(Make<sbe::SetContract>("SetContract", [](sbe::SetContract& m) {
    FillCommandHeader(m.header());
    m.firstMark(6'000'000'000'000).fundAccount(2'000).fundingInterest(10'000).fundingCap(300'000);
    m.symbol(3).liquidationFeePpm(5'000).fundingHours(8).reserved16(0).reserved32(0);
    const TierRows tiers{
        {{.floor = 0, .max_leverage = 125, .maintenance_ppm = 4'000},
         {.floor = 5'000'000'000'000, .max_leverage = 100, .maintenance_ppm = 5'000}}};
    const FeedRows feeds{{{.account = 1'001, .weight = 1, .is_own_market = 0},
                          {.account = 1'002, .weight = 1, .is_own_market = 0},
                          {.account = 1'003, .weight = 1, .is_own_market = 1}}};
    m.putTiers(reinterpret_cast<const char*>(tiers.data()));
    m.putFeeds(reinterpret_cast<const char*>(feeds.data()));
  }));
  samples.push_back(Make<sbe::DelistContract>("DelistContract", [](sbe::DelistContract& m) {
    FillCommandHeader(m.header());
    m.symbol(3).reserved(0);
  }));
  samples.push_back(Make<sbe::PostPrice>("PostPrice", [](sbe::PostPrice& m) {
    FillCommandHeader(m.header());
    m.number(7)
        .feedTimeNs(1'700'000'000'000'000'000)
        .price(6'000'050'000'000)
        .symbol(3)
        .reserved(0);
  }));
  samples.push_back(Make<sbe::ChangeHolding>("ChangeHolding", [](sbe::ChangeHolding& m) {
    FillCommandHeader(m.header());
    m.value(10).symbol(3).change(sbe::HoldingChange::LEVERAGE).side(sbe::HoldingSide::BOTH);
    m.reserved16(0);
  }));
  samples.push_back(Make<sbe::SetSymbolRules>("SetSymbolRules", [](sbe::SetSymbolRules& m) {
    FillCommandHeader(m.header());
    m.symbol(1).makerFeePpm(1000).takerFeePpm(1000).reserved(0);
    FillFilters(m.filters());
  }));
  samples.push_back(Make<sbe::CreateAccount>("CreateAccount", [](sbe::CreateAccount& m) {
    FillCommandHeader(m.header());
    m.newAccount(7);
  }));
  samples.push_back(Make<sbe::SetAccountStatus>("SetAccountStatus", [](sbe::SetAccountStatus& m) {
    FillCommandHeader(m.header());
    m.targetAccount(7).status(sbe::AccountStatus::DISABLED).reserved8(0).reserved16(0);
    m.reserved32(0);
  }));
  samples.push_back(Make<sbe::Deposit>("Deposit", [](sbe::Deposit& m) {
    FillCommandHeader(m.header());
    m.targetAccount(7).amount(100'000'000).source(1).number(12);
    m.asset(1).reserved(0);
  }));
  samples.push_back(Make<sbe::Withdraw>("Withdraw", [](sbe::Withdraw& m) {
    FillCommandHeader(m.header());
    m.targetAccount(7).amount(100'000'000).source(1).number(12);
    m.asset(1).reserved(0);
  }));
  samples.push_back(Make<sbe::TransferOut>("TransferOut", [](sbe::TransferOut& m) {
    FillCommandHeader(m.header());
    m.amount(100'000'000).asset(2).putTarget(std::string_view("B"));
  }));
  samples.push_back(Make<sbe::InternalTransfer>("InternalTransfer", [](sbe::InternalTransfer& m) {
    FillCommandHeader(m.header());
    m.targetAccount(8).amount(100'000'000).asset(2);
  }));
  samples.push_back(Make<sbe::Query>("Query", [](sbe::Query& m) {
    FillCommandHeader(m.header());
    m.orderId(0).afterOrderId(0).symbol(1).maxRows(100);
    m.kind(2).reserved8(0).reserved16(0).reserved32(0);
    m.putOrigClientOrderId(std::string_view(""));
  }));
  return samples;
}

}  // namespace lockstep
