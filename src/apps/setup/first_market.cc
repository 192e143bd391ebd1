#include "apps/setup/first_market.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "apps/admin/json_table.h"
#include "apps/setup/operator_session.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"

namespace lockstep::setup {
namespace {

constexpr int kNewAssetScale = 8;
constexpr std::size_t kMaxSymbolLength = 16;
constexpr std::uint64_t kSmokeTestSource = 998'999;

Status UnlessExists(const Status& status) {
  return status.code() == StatusCode::kAlreadyExists ? Status::Ok() : status;
}

Result<std::string> FieldOf(const Result<std::string>& response, const char* name) {
  if (!response) {
    return response;
  }
  const rapidjson::Document document = ParseJson(*response);
  if (!document.IsObject() || !document.HasMember(name)) {
    return Error(StatusCode::kCorruption, fmt::format("the response has no {}", name));
  }
  return MemberText(document, name);
}

// Deposits or withdraws one unit.
Status MoveUnit(OperatorSession& session, const char* path, const Credentials& trader,
                const std::string& asset) {
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto account,
      FieldOf(session.Send(trader, RestMethod::kGet, "/api/v3/account", {}), "uid"));
  // A source's numbers must increase, also from one run to the next.
  const auto number = static_cast<std::uint64_t>(SystemClock().WallNs() / kNsPerUs);
  return session.Administer(RestMethod::kPost, path,
                            RestParameters()
                                .Add("accountId", account)
                                .Add("asset", asset)
                                .Add("amount", "1")
                                .Add("source", kSmokeTestSource)
                                .Add("number", number));
}

Status PlaceUnitOrder(OperatorSession& session, const Credentials& trader,
                      const std::string& symbol, const char* side, const char* expected) {
  const std::string id = fmt::format("smoke-test-{}", SystemClock().WallNs() / kNsPerUs);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto status,
                            FieldOf(session.Send(trader, RestMethod::kPost, "/api/v3/order",
                                                 RestParameters()
                                                     .Add("symbol", symbol)
                                                     .Add("side", side)
                                                     .Add("type", "LIMIT")
                                                     .Add("timeInForce", "GTC")
                                                     .Add("quantity", "1")
                                                     .Add("price", "1")
                                                     .Add("newClientOrderId", id)),
                                    "status"));
  fmt::print("{:<4} 1 {} at 1: {:<6} clientOrderId={}\n", side, symbol, status, id);
  return status == expected
             ? Status::Ok()
             : Status(StatusCode::kUnavailable, fmt::format("the order should be {}", expected));
}

Status SetMarketStatus(OperatorSession& session, const std::string& symbol, const char* status) {
  return session.Administer(RestMethod::kPut, "/admin/v1/symbol/status",
                            RestParameters().Add("symbol", symbol).Add("status", status));
}

}  // namespace

Status CheckTerms(const MarketTerms& terms) {
  const std::string symbol = terms.Symbol();
  if (terms.base.empty() || terms.quote.empty() || terms.base == terms.quote ||
      symbol.size() > kMaxSymbolLength ||
      symbol.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != std::string::npos) {
    return {
        StatusCode::kInvalidArgument,
        "name two different assets in capitals and digits, with at most 16 characters together"};
  }
  std::int64_t notional = 0;
  if (ParseDecimal(terms.min_notional, kNewAssetScale, notional) != DecimalError::kNone ||
      notional < 0 || notional > std::int64_t{1'000'000'000} * 100'000'000) {
    return {StatusCode::kInvalidArgument, "--min-notional must be an amount from 0 to 1000000000"};
  }
  const auto parse_fee = [](const std::string& text, std::int64_t& ppm) {
    return ParseDecimal(text, 6, ppm) == DecimalError::kNone && ppm > -1'000'000 && ppm < 1'000'000;
  };
  std::int64_t maker_ppm = 0;
  std::int64_t taker_ppm = 0;
  if (!parse_fee(terms.maker_fee, maker_ppm) || !parse_fee(terms.taker_fee, taker_ppm) ||
      maker_ppm + taker_ppm < 0) {
    return {StatusCode::kInvalidArgument,
            "a fee must be a fraction with up to 6 decimals, such as 0.001, and a rebate must not "
            "exceed the other side's fee"};
  }
  return Status::Ok();
}

Status OpenMarket(OperatorSession& session, const MarketTerms& terms) {
  for (const std::string& asset : {terms.base, terms.quote}) {
    LOCKSTEP_RETURN_IF_ERROR(UnlessExists(
        session.Administer(RestMethod::kPost, "/admin/v1/asset",
                           RestParameters().Add("asset", asset).Add("scale", kNewAssetScale))));
  }
  return session.Administer(RestMethod::kPost, "/admin/v1/symbol",
                            RestParameters()
                                .Add("symbol", terms.Symbol())
                                .Add("baseAsset", terms.base)
                                .Add("quoteAsset", terms.quote)
                                .Add("priceScale", terms.price_scale)
                                .Add("quantityScale", terms.quantity_scale)
                                .Add("minNotional", terms.min_notional)
                                .Add("makerFee", terms.maker_fee)
                                .Add("takerFee", terms.taker_fee));
}

Status RunSmokeTest(OperatorSession& session) {
  const MarketTerms terms{.base = "ZTESTA", .quote = "ZTESTB"};
  const std::string symbol = terms.Symbol();
  const KeysFile& keys = session.keys();
  LOCKSTEP_RETURN_IF_ERROR(UnlessExists(OpenMarket(session, terms)));
  LOCKSTEP_RETURN_IF_ERROR(SetMarketStatus(session, symbol, "TRADING"));
  for (const Credentials& trader : {keys.maker, keys.taker}) {
    // An interrupted run may have left an order. If there is none, this request is rejected.
    [[maybe_unused]] const auto cancelled = session.Send(
        trader, RestMethod::kDelete, "/api/v3/openOrders", RestParameters().Add("symbol", symbol));
  }
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, "/admin/v1/deposit", keys.maker, terms.base));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, "/admin/v1/deposit", keys.taker, terms.quote));
  LOCKSTEP_RETURN_IF_ERROR(PlaceUnitOrder(session, keys.maker, symbol, "SELL", "NEW"));
  LOCKSTEP_RETURN_IF_ERROR(PlaceUnitOrder(session, keys.taker, symbol, "BUY", "FILLED"));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, "/admin/v1/withdrawal", keys.maker, terms.quote));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, "/admin/v1/withdrawal", keys.taker, terms.base));
  return SetMarketStatus(session, symbol, "HALT");
}

}  // namespace lockstep::setup
