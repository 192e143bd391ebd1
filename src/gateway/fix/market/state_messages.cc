#include "gateway/fix/market/state_messages.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "base/int128.h"
#include "base/time_units.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/market/market_entries.h"
#include "gateway/fix/session/rejection.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "protocol/contracts.h"
#include "protocol/decimal.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

// The values of SecurityTradingStatus (326).
constexpr int kTradingHalt = 2;
constexpr int kReadyToTrade = 17;
constexpr int kNotAvailableForTrading = 18;
constexpr int kNotTradedOnThisMarket = 19;
constexpr int kUnknownOrInvalid = 20;
constexpr int kPreOpen = 21;

constexpr char kPendingDelisting = '2';  // FinancialStatus
constexpr char kNonFirm = 'I';           // QuoteCondition

int SecurityTradingStatusOf(sbe::TradingStatus::Value status) {
  switch (status) {
    case sbe::TradingStatus::TRADING:
      return kReadyToTrade;
    case sbe::TradingStatus::POST_ONLY:
    case sbe::TradingStatus::AUCTION:
      return kPreOpen;
    case sbe::TradingStatus::CANCEL_ONLY:
    case sbe::TradingStatus::HALT:
      return kTradingHalt;
    default:
      return kNotAvailableForTrading;
  }
}

// An empty value adds nothing.
void AddNamedValue(std::string& text, std::string_view name, std::string_view value) {
  if (!value.empty()) {
    text.append(text.empty() ? "" : " ").append(name).append("=").append(value);
  }
}

void AddNamedTime(std::string& text, std::string_view name, std::int64_t time_ns) {
  if (time_ns != 0) {
    AddNamedValue(text, name, std::to_string(time_ns / kNsPerMs));
  }
}

void WriteAuctionFigures(MessageWriter& writer, const SymbolInfo& symbol,
                         const sbe::StatusUpdate& state) {
  const Int128 surplus = state.auctionSurplus();
  writer
      .Decimal(tag::kBuyVolume, state.auctionQuantity() + std::max<Int128>(surplus, 0),
               symbol.quantity_scale)
      .Decimal(tag::kSellVolume, state.auctionQuantity() + std::max<Int128>(-surplus, 0),
               symbol.quantity_scale);
  if (state.auctionPrice() != 0) {
    writer.Decimal(tag::kLastPx, state.auctionPrice(), symbol.price_scale);
  }
}

void WritePriceEntry(MessageWriter& writer, const SymbolInfo& symbol, char type,
                     sbe::MarkPriceUpdate& prices) {
  if (writer.type() == MsgType::kMarketDataSnapshot) {
    writer.Char(tag::kMdEntryType, type);
  } else {
    writer.Char(tag::kMdUpdateAction, std::to_underlying(UpdateAction::kNew))
        .Char(tag::kMdEntryType, type)
        .Text(tag::kSymbol, symbol.name);
  }
  if (const std::int64_t price = type == kIndexEntry ? prices.indexPrice() : prices.markPrice();
      price != 0) {
    writer.Decimal(tag::kMdEntryPx, price, kContractScale);
  }
  const std::int64_t time_ns = prices.header().timestampNs();
  writer.DateOnly(tag::kMdEntryDate, time_ns).TimeOnly(tag::kMdEntryTime, time_ns);
  if (prices.isStale() != 0) {
    writer.Char(tag::kQuoteCondition, kNonFirm);
  }
  if (type == kMarkEntry) {
    std::string text;
    AddNamedValue(text, "fundingRate", DecimalText(prices.fundingRate(), kContractScale));
    AddNamedValue(text, "nextFundingRate", DecimalText(prices.nextFundingRate(), kContractScale));
    AddNamedTime(text, "nextFundingTime", prices.nextFundingNs());
    AddNamedValue(text, "funded", prices.isFunded() != 0 ? "Y" : "");
    writer.Text(tag::kText, text);
  }
}

}  // namespace

void WriteSecurityStatus(MessageWriter& writer, const Subscription& subscription,
                         std::span<const std::byte> update, bool is_change) {
  auto state = Decode<sbe::StatusUpdate>(update);
  const bool is_here = state.role() == sbe::SymbolRole::OPEN;
  writer.Begin(MsgType::kSecurityStatus)
      .Text(tag::kSecurityStatusReqId, subscription.request_id)
      .Text(tag::kSymbol, subscription.symbol->name)
      .Text(tag::kTradingSessionSubId,
            is_here ? sbe::TradingStatus::c_str(state.status()) : "MIGRATING")
      .Flag(tag::kUnsolicitedIndicator, is_change)
      .Int(tag::kSecurityTradingStatus,
           is_here ? SecurityTradingStatusOf(state.status()) : kTradingHalt);
  if (state.delistNs() > state.header().timestampNs()) {
    writer.Char(tag::kFinancialStatus, kPendingDelisting);
  }
  std::string text;
  if (state.auctionState() != sbe::AuctionState::NONE) {
    WriteAuctionFigures(writer, *subscription.symbol, state);
    AddNamedValue(text, "auction", sbe::AuctionState::c_str(state.auctionState()));
    AddNamedTime(text, "earliestEndTime", state.auctionEndNs());
  }
  AddNamedTime(text, "delistTime", state.delistNs());
  AddNamedValue(text, "cluster", state.getClusterAsStringView());
  writer.Time(tag::kTransactTime, state.header().timestampNs()).Text(tag::kText, text);
}

void WriteAbsentSecurity(MessageWriter& writer, std::string_view request_id,
                         std::string_view symbol, const MarketRefusal& refusal) {
  writer.Begin(MsgType::kSecurityStatus)
      .Text(tag::kSecurityStatusReqId, request_id)
      .Text(tag::kSymbol, symbol)
      .Int(tag::kSecurityTradingStatus,
           refusal.code == binance_code::kBadSymbol ? kUnknownOrInvalid : kNotTradedOnThisMarket)
      .Text(tag::kText, refusal.text);
}

void WriteContractPrices(MessageWriter& writer, const Subscription& subscription,
                         std::span<const std::byte> update) {
  const ViewTerms& terms = subscription.terms;
  const bool is_snapshot = terms.kind == ViewKind::kPriceSnapshots;
  writer.Begin(is_snapshot ? MsgType::kMarketDataSnapshot : MsgType::kMarketDataIncrementalRefresh)
      .Text(tag::kMdReqId, subscription.request_id);
  if (is_snapshot) {
    writer.Text(tag::kSymbol, subscription.symbol->name);
  }
  if (update.empty()) {
    writer.Int(tag::kNoMdEntries, 0);
    return;
  }
  auto prices = Decode<sbe::MarkPriceUpdate>(update);
  writer.Int(tag::kNoMdEntries, terms.has_index && terms.has_mark ? 2 : 1);
  if (terms.has_index) {
    WritePriceEntry(writer, *subscription.symbol, kIndexEntry, prices);
  }
  if (terms.has_mark) {
    WritePriceEntry(writer, *subscription.symbol, kMarkEntry, prices);
  }
}

}  // namespace lockstep::fix
