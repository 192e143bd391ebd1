// The public endpoints that spot and futures share: books, prices, trades and candles.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "gateway/binance/common/endpoint_group.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"

namespace lockstep {

class MarketEndpoints : public EndpointGroup {
 public:
  MarketEndpoints(const EndpointContext& context, StreamFeed& feed, IoThread& trading)
      : EndpointGroup(context), feed_(feed), trading_(trading) {}

  void Ping(const ApiCall& call, ParameterReader& reader);
  void Time(const ApiCall& call, ParameterReader& reader);
  void Depth(const ApiCall& call, ParameterReader& reader);
  void AveragePrice(const ApiCall& call, ParameterReader& reader);
  void MarketStatus(const ApiCall& call, ParameterReader& reader);
  // The announced delistings of this cluster's spot symbols, the earliest first.
  void DelistSchedule(const ApiCall& call, ParameterReader& reader);
  void Ticker24h(const ApiCall& call, ParameterReader& reader);
  // `kind` is kTickerPrice or kBookTicker.
  void Ticker(const ApiCall& call, ParameterReader& reader, MarketQueryKind kind);
  // Covers a rolling window, or the current trading day.
  void WindowTicker(const ApiCall& call, ParameterReader& reader, bool trading_day);
  void Trades(const ApiCall& call, ParameterReader& reader, bool historical);
  void AggregateTrades(const ApiCall& call, ParameterReader& reader);
  void Klines(const ApiCall& call, ParameterReader& reader);
  // A pair has one contract, which is perpetual, so these are the klines of that contract.
  void ContinuousKlines(const ApiCall& call, ParameterReader& reader);

 private:
  // `symbol` is null only if `reader` has failed.
  void RespondWithKlines(const ApiCall& call, ParameterReader& reader, const SymbolInfo* symbol);
  void QueryFeed(const ApiCall& call, ParameterReader& reader, MarketQuery query);
  // Adds the symbols that symbol, symbols and symbolStatus select to `query`, and runs it.
  void QueryTickers(const ApiCall& call, ParameterReader& reader, MarketQuery query);

  StreamFeed& feed_;
  IoThread& trading_;
  // Queries that the feed has not answered yet.
  std::size_t queries_ = 0;
  std::map<std::string, std::size_t> queries_by_address_;
};

}  // namespace lockstep
