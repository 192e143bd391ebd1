// Futures market data (contract specs, mark prices, funding and insurance funds), and the endpoint
// to which price feeds post.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class FuturesMarketEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void ExchangeInfo(const ApiCall& call, ParameterReader& reader);
  void PremiumIndex(const ApiCall& call, ParameterReader& reader);
  // Submits a feed's price for a contract. The calling account is the feed.
  void PostPrice(const ApiCall& call, ParameterReader& reader);
  void FundingRates(const ApiCall& call, ParameterReader& reader);
  void FundingInfo(const ApiCall& call, ParameterReader& reader);
  void Klines(const ApiCall& call, ParameterReader& reader, PriceSeries series);
  void OpenInterest(const ApiCall& call, ParameterReader& reader);
  void MarketStatus(const ApiCall& call, ParameterReader& reader);
  // Lists the feeds of the index with their weights. Their prices are not public.
  void Constituents(const ApiCall& call, ParameterReader& reader);
  void InsuranceFunds(const ApiCall& call, ParameterReader& reader);
  void Brackets(const ApiCall& call, ParameterReader& reader);
};

}  // namespace lockstep
