#include "apps/deploy/first_market.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_text.h"
#include "apps/admin/json_table.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/market_plan.h"
#include "apps/deploy/layout/market_terms.h"
#include "apps/deploy/live_exchange.h"
#include "apps/deploy/operator_session.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep::setup {
namespace {

constexpr std::uint64_t kSmokeTestSource = 998'999;

constexpr AdminRoute kSpotAccount{RestMethod::kGet, "/api/v3/account"};
constexpr AdminRoute kNewSpotOrder{RestMethod::kPost, "/api/v3/order"};
constexpr AdminRoute kOpenSpotOrders{RestMethod::kGet, "/api/v3/openOrders"};
constexpr AdminRoute kCancelSpotOrders{RestMethod::kDelete, kOpenSpotOrders.path};

Status UnlessExists(const Status& status) {
  return status.code() == StatusCode::kAlreadyExists ? Status::Ok() : status;
}

Result<std::string> FieldOf(const AdminResult<AdminResponse>& response, const char* name) {
  if (!response) {
    return std::unexpected(response.error());
  }
  if (FindJsonMember(response->json, name) == nullptr) {
    return Error(StatusCode::kCorruption, fmt::format("the response has no {}", name));
  }
  return MemberText(response->json, name);
}

// Deposits or withdraws one unit.
Status MoveUnit(OperatorSession& session, AdminEndpointId row, const Credentials& trader,
                const std::string& asset) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto account,
                            FieldOf(session.Send(trader, kSpotAccount, {}), "uid"));
  // A source's numbers must increase, also from one run to the next.
  const auto number = static_cast<std::uint64_t>(SystemClock().WallNs() / kNsPerUs);
  return session.Administer(row, RestParameters()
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
                            FieldOf(session.Send(trader, kNewSpotOrder,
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
  return session.Administer(AdminEndpointId::kSymbolStatus,
                            RestParameters().Add("symbol", symbol).Add("status", status));
}

Status TradeOneUnit(OperatorSession& session, const MarketTerms& terms) {
  const std::string symbol = terms.Symbol();
  const KeysFile& keys = session.keys();
  LOCKSTEP_RETURN_IF_ERROR(SetMarketStatus(session, symbol, "TRADING"));
  for (const Credentials& trader : {keys.maker, keys.taker}) {
    // An interrupted run may have left an order. If there is none, this request is rejected.
    [[maybe_unused]] const auto cancelled =
        session.Send(trader, kCancelSpotOrders, RestParameters().Add("symbol", symbol));
  }
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, AdminEndpointId::kDeposit, keys.maker, terms.base));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, AdminEndpointId::kDeposit, keys.taker, terms.quote));
  LOCKSTEP_RETURN_IF_ERROR(PlaceUnitOrder(session, keys.maker, symbol, "SELL", "NEW"));
  LOCKSTEP_RETURN_IF_ERROR(PlaceUnitOrder(session, keys.taker, symbol, "BUY", "FILLED"));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, AdminEndpointId::kWithdraw, keys.maker, terms.quote));
  LOCKSTEP_RETURN_IF_ERROR(MoveUnit(session, AdminEndpointId::kWithdraw, keys.taker, terms.base));
  return SetMarketStatus(session, symbol, "HALT");
}

RestParameters& AddIfGiven(RestParameters& parameters, std::string_view name,
                           const std::string& value) {
  return value.empty() ? parameters : parameters.Add(name, value);
}

RestParameters SymbolParameters(const MarketTerms& terms, const ScaleOptions& options) {
  RestParameters parameters;
  parameters.Add("symbol", terms.Symbol())
      .Add("baseAsset", terms.base)
      .Add("quoteAsset", terms.quote);
  AddIfGiven(parameters, "priceScale", options.price_scale);
  AddIfGiven(parameters, "quantityScale", options.quantity_scale);
  AddIfGiven(parameters, "tickSize", options.tick_size);
  AddIfGiven(parameters, "stepSize", options.step_size);
  AddIfGiven(parameters, "price", options.price);
  parameters.Add("minNotional", terms.min_notional);
  return parameters.Add("makerFee", terms.maker_fee).Add("takerFee", terms.taker_fee);
}

// The scales of a market's assets, and their ceilings and the symbol's as text.
struct MarketPreview {
  std::string base_scale = std::to_string(kNewAssetScale);
  std::string quote_scale = std::to_string(kNewAssetScale);
  std::string text{};
};

// Appends the asset's ceilings to `text`, and returns its scale. kNotFound: the cluster has no previews.
Result<std::string> PreviewMarketAsset(OperatorSession& session, const std::string& name,
                                       const ScaleOptions::Asset& options,
                                       const std::string& step_size, std::string& text) {
  RestParameters parameters;
  parameters.Add("asset", name);
  AddIfGiven(parameters, "scale", options.scale);
  AddIfGiven(parameters, "supply", options.supply);
  AddIfGiven(parameters, "usdPrice", options.usd_price);
  AddIfGiven(parameters, "stepSize", step_size);
  const auto preview =
      session.Send(session.keys().admin, AdminEndpointId::kPreviewAsset, parameters);
  if (!preview) {
    // The caller would take kAlreadyExists for the symbol's.
    return Error(preview.error().http_status() == kHttpNotFound ? StatusCode::kNotFound
                                                                : StatusCode::kUnavailable,
                 name + ": " + preview.error().message());
  }
  text += AdminText(AdminView::kPreview, preview->body);
  return FieldOf(preview, "scale");
}

Result<MarketPreview> PreviewMarket(OperatorSession& session, const MarketTerms& terms,
                                    const ScaleOptions& options) {
  MarketPreview preview;
  LOCKSTEP_ASSIGN_OR_RETURN(
      preview.base_scale,
      PreviewMarketAsset(session, terms.base, options.base, options.step_size, preview.text));
  LOCKSTEP_ASSIGN_OR_RETURN(
      preview.quote_scale,
      PreviewMarketAsset(session, terms.quote, options.quote, "", preview.text));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto symbol,
                            session.Send(session.keys().admin, AdminEndpointId::kPreviewSymbol,
                                         SymbolParameters(terms, options)
                                             .Add("baseScale", preview.base_scale)
                                             .Add("quoteScale", preview.quote_scale)));
  preview.text += AdminText(AdminView::kPreview, symbol.body);
  return preview;
}

Status CreateMarket(OperatorSession& session, const MarketTerms& terms, const ScaleOptions& options,
                    const MarketPreview& preview) {
  for (const auto& [asset, scale] :
       {std::pair(terms.base, preview.base_scale), std::pair(terms.quote, preview.quote_scale)}) {
    LOCKSTEP_RETURN_IF_ERROR(UnlessExists(session.Administer(
        AdminEndpointId::kCreateAsset, RestParameters().Add("asset", asset).Add("scale", scale))));
  }
  return session.Administer(AdminEndpointId::kCreateSymbol, SymbolParameters(terms, options));
}

}  // namespace

Status OpenMarket(OperatorSession& session, const MarketTerms& terms, const ScaleOptions& options) {
  const auto preview = PreviewMarket(session, terms, options);
  if (!preview) {
    // An older cluster has no previews, and needs none for the default scale.
    const bool is_older = preview.error().code() == StatusCode::kNotFound;
    const bool is_default = options.base.IsEmpty() && options.quote.IsEmpty();
    return is_older && is_default && !options.is_dry_run ? CreateMarket(session, terms, options, {})
                                                         : preview.error();
  }
  std::fputs(preview->text.c_str(), options.is_dry_run ? stdout : stderr);
  return options.is_dry_run ? Status::Ok() : CreateMarket(session, terms, options, *preview);
}

Status RunSmokeTest(OperatorSession& session) {
  const MarketTerms terms{.base = "ZTESTA", .quote = "ZTESTB"};
  LOCKSTEP_RETURN_IF_ERROR(
      UnlessExists(CreateMarket(session, terms, {.price_scale = "0", .quantity_scale = "0"}, {})));
  LOCKSTEP_RETURN_IF_ERROR(TradeOneUnit(session, terms));
  fmt::print("The trade settled at {}\n", session.leader());
  return Status::Ok();
}

Status RunSmokeTests(const Layout& applied, const std::string& directory, int wait_s) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto live, LiveExchange::Open(directory, wait_s));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto state, live.Survey(applied, applied));
  Layout layout = applied;
  layout.markets.clear();
  for (const PlannedCluster& cluster : layout.clusters) {
    layout.markets.push_back(
        {.terms = {.base = fmt::format("ZTEST{}", layout.markets.size() + 1), .quote = "ZTESTB"},
         .cluster = cluster.name});
  }
  for (const AdminWords& words : MarketCommands(layout, layout, {}, state)) {
    LOCKSTEP_RETURN_IF_ERROR(live.Administer(layout, words));
  }
  const auto urls = [](const std::vector<PlannedHost>& hosts, int port) {
    std::vector<std::string> list(hosts.size());
    std::ranges::transform(hosts, list.begin(),
                           [port](const PlannedHost& host) { return host.Url("https", port); });
    return list;
  };
  const std::vector<std::string> edges = urls(layout.HostsWith(&PlannedHost::runs_edge), kEdgePort);
  for (const PlannedMarket& market : layout.markets) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        auto session, OperatorSession::Open(directory, wait_s,
                                            urls(layout.MembersOf(market.cluster), kRestPort)));
    session.TradeThrough(edges);
    // A new symbol takes a moment to reach the edge.
    LOCKSTEP_RETURN_IF_ERROR(live.Await([&] {
      const auto known = session.Send(session.keys().maker, kOpenSpotOrders,
                                      RestParameters().Add("symbol", market.Symbol()));
      return known ? AdminStatus() : known.error();
    }));
    LOCKSTEP_RETURN_IF_ERROR(TradeOneUnit(session, market.terms));
    fmt::print("The trade settled on cluster {}, through {}\n", market.cluster,
               edges.empty() ? session.leader() : edges.front());
  }
  return Status::Ok();
}

}  // namespace lockstep::setup
