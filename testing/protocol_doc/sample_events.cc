#include <string_view>

#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/contracts.h"
#include "testing/protocol_doc/make_sample.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {

std::vector<SampleMessage> SampleEvents() {
  std::vector<SampleMessage> samples;
  samples.push_back(Make<sbe::ExecutionReport>("ExecutionReport", [](sbe::ExecutionReport& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.orderId(42).executionId(77).tradeId(31).counterOrderId(0);
    m.price(4'350'025).quantity(150'000).quoteQuantity(0).leavesQuantity(50'000);
    m.cumulativeQuantity(100'000)
        .cumulativeQuote(4'350'025'000'000)
        .preventedQuantity(0)
        .lastPrice(4'350'025);
    m.lastQuantity(100'000).lastQuote(4'350'025'000'000).fee(100'000).baseFree(199'900'000);
    m.baseLocked(0)
        .quoteFree(95'649'975'000'000)
        .quoteLocked(2'175'012'500'000)
        .createdNs(1'700'000'000'000'200'000);
    m.feeAsset(1)
        .execType(sbe::ExecType::TRADE)
        .orderStatus(sbe::OrderStatus::PARTIALLY_FILLED)
        .side(sbe::Side::BUY);
    m.orderType(sbe::OrderType::LIMIT)
        .timeInForce(sbe::TimeInForce::GTC)
        .selfTradePrevention(sbe::SelfTradePrevention::EXPIRE_TAKER)
        .liquidity(sbe::Liquidity::TAKER);
    m.endReason(sbe::EndReason::NONE).tradeGroup(0);
    m.putClientOrderId(std::string_view("my-order-1"));
    m.putRequestClientOrderId(std::string_view(""));
  }));
  samples.push_back(Make<sbe::OrderListReport>("OrderListReport", [](sbe::OrderListReport& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.orderListId(1'700'000'000'000'200).firstOrderId(42).createdNs(1'700'000'000'000'200'000);
    m.contingencyType(sbe::ContingencyType::OCO);
    m.listStatus(sbe::OrderListStatus::EXEC_STARTED).orderCount(2).reserved8(0).reserved32(0);
    m.putListClientOrderId(std::string_view("both-sides"));
    m.putFirstClientOrderId(std::string_view("loss"));
    m.putSecondClientOrderId(std::string_view("profit"));
    m.putThirdClientOrderId(std::string_view(""));
  }));
  samples.push_back(Make<sbe::Reject>("Reject", [](sbe::Reject& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.orderId(0).commandTemplateId(1).reason(sbe::RejectReason::INSUFFICIENT_BALANCE).reserved(0);
    m.putClientOrderId(std::string_view("my-order-1"));
  }));
  samples.push_back(Make<sbe::Trade>("Trade", [](sbe::Trade& m) {
    FillEventHeader(m.header());
    m.tradeId(31).aggregateTradeId(30).takerOrderId(42).makerOrderId(17);
    m.price(4'350'025).quantity(100'000).makerLeavesQuantity(0).takerSide(sbe::Side::BUY);
    m.reserved8(0).reserved16(0).reserved32(0);
  }));
  samples.push_back(Make<sbe::BookUpdate>("BookUpdate", [](sbe::BookUpdate& m) {
    FillEventHeader(m.header());
    m.orderId(42).price(4'350'025).quantity(50'000).oldPrice(0);
    m.oldQuantity(0).side(sbe::Side::BUY).action(sbe::BookAction::ADD).reserved16(0);
    m.reserved32(0);
  }));
  samples.push_back(Make<sbe::BalanceUpdate>("BalanceUpdate", [](sbe::BalanceUpdate& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.source(1).number(12).change(100'000'000).free(200'000'000);
    m.locked(0).asset(1).alreadyApplied(0).reserved8(0);
    m.reserved16(0);
  }));
  samples.push_back(Make<sbe::CancelAllReport>("CancelAllReport", [](sbe::CancelAllReport& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.cancelledCount(3);
  }));
  samples.push_back(Make<sbe::RequestReplayed>("RequestReplayed", [](sbe::RequestReplayed& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.firstPosition(4096).orderId(42).cumulativeQuantity(100'000).cumulativeQuote(
        4'350'025'000'000);
    m.firstCommandIndex(0)
        .commandTemplateId(1)
        .reason(sbe::RejectReason::NONE)
        .orderStatus(sbe::OrderStatus::PARTIALLY_FILLED);
    m.cancelReason(0);
  }));
  samples.push_back(Make<sbe::AssetDefinition>("AssetDefinition", [](sbe::AssetDefinition& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.asset(1).scale(8).reserved8(0).reserved16(0);
    m.putName(std::string_view("BTC"));
  }));
  samples.push_back(Make<sbe::SymbolDefinition>("SymbolDefinition", [](sbe::SymbolDefinition& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.symbol(1).baseAsset(1).quoteAsset(2).makerFeePpm(1000);
    m.takerFeePpm(1000).priceScale(2).quantityScale(5).status(sbe::TradingStatus::TRADING);
    m.reserved8(0);
    FillFilters(m.filters());
    m.putName(std::string_view("BTCUSDT"));
  }));
  samples.push_back(Make<sbe::FeeTier>("FeeTier", [](sbe::FeeTier& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.volume(1'000'000).makerFeePpm(800).takerFeePpm(900).asset(1).tier(1).reserved8(0);
    m.reserved16(0);
  }));
  samples.push_back(
      Make<sbe::ContractDefinition>("ContractDefinition", [](sbe::ContractDefinition& m) {
        FillEventHeader(m.header());
        FillReplyHeader(m.reply());
        m.fundAccount(2'000).fundingInterest(10'000).fundingCap(300'000).closesNs(0).symbol(3);
        m.liquidationFeePpm(5'000).fundingHours(8).reserved16(0).reserved32(0);
        const TierRows tiers{
            {{.floor = 0, .max_leverage = 125, .maintenance_ppm = 4'000},
             {.floor = 5'000'000'000'000, .max_leverage = 100, .maintenance_ppm = 5'000}}};
        const FeedRows feeds{{{.account = 1'001, .weight = 1, .is_own_market = 0},
                              {.account = 1'002, .weight = 1, .is_own_market = 0},
                              {.account = 1'003, .weight = 1, .is_own_market = 1}}};
        m.putTiers(reinterpret_cast<const char*>(tiers.data()));
        m.putFeeds(reinterpret_cast<const char*>(feeds.data()));
      }));
  samples.push_back(Make<sbe::PricePosted>("PricePosted", [](sbe::PricePosted& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.number(7);
  }));
  samples.push_back(Make<sbe::HoldingUpdate>("HoldingUpdate", [](sbe::HoldingUpdate& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.wallet(99'985'000'000).quantity(-500).cost(-3'000'000'000'000).isolatedMargin(0).profit(0);
    m.allIsolated(0).amount(-600'000'000).funding(0).closedQuantity(0).closedNotional(0).tradeId(7);
    m.leverage(20).change(sbe::HoldingChange::TRADE).side(sbe::HoldingSide::BOTH);
    m.isIsolated(0).isHedged(0);
  }));
  samples.push_back(Make<sbe::MarginCall>("MarginCall", [](sbe::MarginCall& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.wallet(99'985'000'000).quantity(-500).isolatedMargin(0).mark(6'170'000'000'000);
    m.profit(-85'000'000'000).maintenanceMargin(12'340'000'000).side(sbe::HoldingSide::BOTH);
    m.isIsolated(0).reserved16(0).reserved32(0);
  }));
  samples.push_back(Make<sbe::HoldingRow>("HoldingRow", [](sbe::HoldingRow& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.quantity(500).cost(3'000'000'000'000).averagePrice(6'000'000'000'000).isolatedMargin(0);
    m.mark(6'000'050'000'000).value(3'000'025'000'000).profit(25'000'000);
    m.initialMargin(150'001'250'000).orderMargin(0).maintenanceMargin(12'000'100'000);
    m.liquidationPrice(0).openBuys(0).openSells(0).leverage(20).side(sbe::HoldingSide::BOTH);
    m.isIsolated(0).deleveragingRank(0).reserved8(0);
  }));
  samples.push_back(Make<sbe::FuturesWalletRow>("FuturesWalletRow", [](sbe::FuturesWalletRow& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.wallet(99'985'000'000).available(98'000'000'000).withdrawable(97'000'000'000).asset(2);
    m.isHedged(0).reserved8(0).reserved16(0);
  }));
  samples.push_back(Make<sbe::AccountTerms>("AccountTerms", [](sbe::AccountTerms& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.targetAccount(7).volume(2'500'000).makerFeePpm(-100).takerFeePpm(300).tradeGroup(0);
    m.tier(1).hasOwnFees(1).reserved16(0);
  }));
  samples.push_back(
      Make<sbe::AccountDefinition>("AccountDefinition", [](sbe::AccountDefinition& m) {
        FillEventHeader(m.header());
        FillReplyHeader(m.reply());
        m.targetAccount(7).status(sbe::AccountStatus::DISABLED).reserved8(0).reserved16(0);
        m.reserved32(0);
      }));
  samples.push_back(Make<sbe::BalanceRow>("BalanceRow", [](sbe::BalanceRow& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.free(200'000'000).locked(0).asset(1).reserved(0);
  }));
  samples.push_back(Make<sbe::PaymentReport>("PaymentReport", [](sbe::PaymentReport& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.paymentId(3).amount(100'000'000).counterparty(8).owner(7).asset(2);
    m.kind(sbe::PaymentKind::INTERNAL).state(sbe::PaymentState::CONFIRMED);
    m.putAddress("", 0).putTag("", 0).putClientId("", 0).putExternalId("", 0);
  }));
  samples.push_back(Make<sbe::TransferReport>("TransferReport", [](sbe::TransferReport& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.number(5).amount(100'000'000).sentPosition(4'096).asset(2).state(sbe::TransferState::SENT);
    m.putCluster(std::string_view("B"));
  }));
  samples.push_back(Make<sbe::TransferPair>("TransferPair", [](sbe::TransferPair& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.lastSent(5).settledSent(4).openCount(1).putCluster(std::string_view("B"));
  }));
  samples.push_back(Make<sbe::TransferRow>("TransferRow", [](sbe::TransferRow& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.number(5).amount(100'000'000).sentPosition(4'096).asset(2).assetScale(8);
    m.accountStatus(sbe::AccountStatus::ACTIVE).state(sbe::TransferState::SENT);
    m.putAssetName(std::string_view("USDT")).putCluster(std::string_view("B"));
  }));
  samples.push_back(Make<sbe::QueryEnd>("QueryEnd", [](sbe::QueryEnd& m) {
    FillEventHeader(m.header());
    FillReplyHeader(m.reply());
    m.rows(2).more(0).kind(2).reason(sbe::RejectReason::NONE);
    m.digest(0);
  }));
  return samples;
}

}  // namespace lockstep
