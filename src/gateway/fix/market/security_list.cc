#include "gateway/fix/market/security_list.h"

#include <cstdint>
#include <expected>
#include <utility>
#include <vector>

#include "gateway/fix/codec/instrument_tags.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/market/market_request.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/rejection.h"
#include "protocol/decimal.h"
#include "protocol/default_bounds.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

// The values of SecurityListRequestType (559).
constexpr std::int64_t kOneSymbol = 0;
constexpr std::int64_t kAllSymbols = 4;

// The values of SecurityRequestResult (560).
enum class ListResult : std::uint8_t {
  kValid = 0,
  kUnsupported = 1,
  kNotFound = 2,
  kUnavailable = 4
};

ListResult ResultOf(const MarketRefusal& refusal) {
  if (refusal.reason == MarketRejectReason::kUnknownSymbol) {
    return ListResult::kNotFound;
  }
  return refusal.code == binance_code::kNotServedHere ? ListResult::kUnavailable
                                                      : ListResult::kUnsupported;
}

std::expected<std::vector<const SymbolInfo*>, MarketRefusal> SelectSymbols(
    const Message& request, Dialect dialect, const Services& services) {
  const bool has_symbol = request.Has(tag::kSymbol);
  const bool wants_updates = request.Has(tag::kSubscriptionRequestType) &&
                             request.Char(tag::kSubscriptionRequestType) != kSnapshotOnly;
  if (wants_updates ||
      request.Int(tag::kSecurityListRequestType) != (has_symbol ? kOneSymbol : kAllSymbols)) {
    return std::unexpected(
        MarketRefusal{MarketRejectReason::kNone, binance_code::kBadCombination,
                      "Send request type 0 with a Symbol (55), or 4 without one."});
  }
  if (has_symbol) {
    const auto symbol = FindMarketSymbol(request.Text(tag::kSymbol), dialect, services);
    if (!symbol) {
      return std::unexpected(symbol.error());
    }
    return std::vector{*symbol};
  }
  std::vector<const SymbolInfo*> symbols;
  for (const auto& [id, known] : services.reference.symbols()) {
    if (const auto symbol = FindMarketSymbol(known.name, dialect, services)) {
      symbols.push_back(*symbol);
    } else if (ResultOf(symbol.error()) == ListResult::kUnavailable) {
      return std::unexpected(symbol.error());
    }
  }
  return symbols;
}

void WriteSecurity(MessageWriter& writer, const SymbolInfo& symbol) {
  const FilterInfo& filters = symbol.filters;
  const std::int64_t min_lots = PublishedMin(filters.min_quantity);
  const std::int64_t max_lots = PublishedMax(filters.max_quantity);
  const std::int64_t step_lots = PublishedMin(filters.lot_multiple);
  const std::int64_t step_ticks = PublishedMin(filters.tick_multiple);
  writer.Text(tag::kSymbol, symbol.name);
  if (writer.dialect() == Dialect::kStandard) {
    writer.Text(tag::kSecurityType, SecurityTypeOf(symbol))
        .Text(tag::kCurrency, symbol.quote.name)
        .Decimal(tag::kRoundLot, step_lots, symbol.quantity_scale)
        .Decimal(tag::kMinTradeVol, min_lots, symbol.quantity_scale)
        .Text(tag::kText, DecimalText(step_ticks, symbol.price_scale));
    return;
  }
  writer.Text(tag::kCurrency, symbol.quote.name)
      .Decimal(tag::kMinTradeVol, min_lots, symbol.quantity_scale)
      .Decimal(tag::kMaxTradeVol, max_lots, symbol.quantity_scale)
      .Decimal(tag::kMinQtyIncrement, step_lots, symbol.quantity_scale)
      .Decimal(tag::kMarketMinTradeVol, min_lots, symbol.quantity_scale)
      .Decimal(tag::kMarketMaxTradeVol, max_lots, symbol.quantity_scale)
      .Decimal(tag::kMarketMinQtyIncrement, step_lots, symbol.quantity_scale)
      .Decimal(tag::kStartPriceRange, PublishedMin(filters.min_price), symbol.price_scale)
      .Decimal(tag::kEndPriceRange, PublishedMax(filters.max_price), symbol.price_scale)
      .Decimal(tag::kMinPriceIncrement, step_ticks, symbol.price_scale);
}

}  // namespace

bool WriteSecurityList(MessageWriter& writer, const Message& request, const Services& services) {
  const bool is_standard = writer.dialect() == Dialect::kStandard;
  const auto symbols = SelectSymbols(request, writer.dialect(), services);
  if (!symbols && !is_standard) {
    WriteRejection(writer, request,
                   {.reason = SessionRejectReason::kValueIncorrect,
                    .tag = tag::kSymbol,
                    .code = symbols.error().code,
                    .text = symbols.error().text});
    return false;
  }
  writer.Begin(MsgType::kSecurityList).Text(tag::kSecurityReqId, request.Text(tag::kSecurityReqId));
  if (is_standard) {
    const ListResult result = symbols ? ListResult::kValid : ResultOf(symbols.error());
    writer.Text(tag::kSecurityResponseId, request.Text(tag::kMsgSeqNum))
        .Int(tag::kSecurityRequestResult, std::to_underlying(result));
    if (!symbols) {
      return false;
    }
    writer.Int(tag::kTotNoRelatedSym, symbols->size());
  }
  writer.Int(tag::kNoRelatedSym, symbols->size());
  for (const SymbolInfo* symbol : *symbols) {
    WriteSecurity(writer, *symbol);
  }
  return true;
}

}  // namespace lockstep::fix
