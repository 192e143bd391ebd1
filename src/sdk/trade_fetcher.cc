#include "sdk/trade_fetcher.h"

#include <rapidjson/document.h>

#include <chrono>
#include <tuple>
#include <utility>

#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "lockstep/orders.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kTimeoutMs = 1'000;

Result<std::vector<sdk::Trade>> Fetch(const TradeFetcher::Request& request) {
  RestClient client(request.rest_address);
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      client.Send(MakePublicRequest("/api/v3/historicalTrades",
                                    RestParameters()
                                        .Add("symbol", request.symbol)
                                        .Add("fromId", request.from_id)
                                        .Add("limit", std::uint64_t{TradeFetcher::kPage})),
                  kTimeoutMs));
  if (response.status != 200) {
    return Error(StatusCode::kUnavailable, response.body);
  }
  return ParseHistoricalTrades(request.symbol, response.body);
}

}  // namespace

Result<std::vector<sdk::Trade>> ParseHistoricalTrades(std::string_view symbol,
                                                      std::string_view body) {
  const rapidjson::Document document = ParseJson(body);
  if (document.HasParseError() || !document.IsArray()) {
    return Error(StatusCode::kCorruption, "historicalTrades is not an array");
  }
  std::vector<sdk::Trade> trades;
  trades.reserve(document.Size());
  for (const rapidjson::Value& row : document.GetArray()) {
    JsonReader reader(row);
    trades.push_back(
        {.symbol = std::string(symbol),
         .trade_id = static_cast<std::uint64_t>(reader.Number("id")),
         .price = reader.Text("price"),
         .quantity = reader.Text("qty"),
         .taker_side = reader.Flag("isBuyerMaker") ? sdk::Side::kSell : sdk::Side::kBuy,
         .time_ns = reader.Number("time") * kNsPerMs});
    if (!reader.wrong().empty()) {
      return Error(StatusCode::kCorruption, "a trade's " + reader.wrong() + " is wrong");
    }
  }
  return trades;
}

void TradeFetcher::Enqueue(Request request) {
  std::ignore = tasks_.TryPost([this, request = std::move(request)] {
    if (tasks_.Pause(std::chrono::milliseconds(request.pause_ms))) {
      request.then(Fetch(request));
    }
  });
}

}  // namespace lockstep
