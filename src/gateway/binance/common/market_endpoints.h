// The public endpoints for books, prices, trades and candles.
#pragma once

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"

namespace lockstep {

class MarketEndpoints {
 public:
  MarketEndpoints(const GatewayState& state, HistoryAccess& history, StreamFeed& feed,
                  IoThread& trading)
      : state_(state), history_(history), feed_(feed), trading_(trading) {}

  // Each answers `call`, now or later.
  void Depth(const ApiCall& call, ParameterReader& reader);
  void AveragePrice(const ApiCall& call, ParameterReader& reader);
  void Ticker24h(const ApiCall& call, ParameterReader& reader);
  // kTickerPrice or kBookTicker.
  void Ticker(const ApiCall& call, ParameterReader& reader, MarketQueryKind kind);
  // Over a window of the client's choice, or over the present day.
  void WindowTicker(const ApiCall& call, ParameterReader& reader, bool of_day);
  void Trades(const ApiCall& call, ParameterReader& reader, bool historical);
  void AggregateTrades(const ApiCall& call, ParameterReader& reader);
  void Klines(const ApiCall& call, ParameterReader& reader);

 private:
  void AskFeed(const ApiCall& call, ParameterReader& reader, MarketQuery query);
  // Reads symbol or symbols, or neither, and the required status. `query` already has the rest.
  void AskTickers(const ApiCall& call, ParameterReader& reader, MarketQuery query);

  const GatewayState& state_;
  HistoryAccess& history_;
  StreamFeed& feed_;
  IoThread& trading_;
};

// The request's weight: that of the endpoint, changed by the parameters.
[[nodiscard]] std::uint32_t RequestWeight(const Endpoint& endpoint, Parameters& parameters);

}  // namespace lockstep
