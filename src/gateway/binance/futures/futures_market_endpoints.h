// Futures market data (contract specs, mark prices, funding and insurance funds), and the endpoint
// to which price feeds post.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/common/symbol_texts.h"
#include "net/io_thread.h"

namespace lockstep {

class FuturesMarketEndpoints : public EndpointGroup {
 public:
  FuturesMarketEndpoints(const EndpointContext& context, IoThread& trading);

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

 private:
  // The texts of all contracts, and their array, which the responses share.
  struct CachedList {
    SymbolTexts texts;
    const char* suffix;  // follows the array, and ends the response
    std::shared_ptr<const std::string> joined = nullptr;
    std::uint64_t revision = 0;  // of the reference data in `joined`
  };

  // Responds with the body of `beginning`, followed by the list.
  void RespondWithList(const ApiCall& call, ApiResponse beginning, CachedList& list);

  CachedList contracts_;
  CachedList brackets_;
};

}  // namespace lockstep
