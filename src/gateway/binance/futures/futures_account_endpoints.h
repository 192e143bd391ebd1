// Signed futures queries: an account's positions, balances, settings, fees and income.
#pragma once

#include <functional>

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class FuturesAccountEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  // `version` is the one in the path: 2 or 3.
  void Positions(const ApiCall& call, ParameterReader& reader, int version);
  void Account(const ApiCall& call, ParameterReader& reader, int version);
  void Balance(const ApiCall& call, ParameterReader& reader);
  void PositionMode(const ApiCall& call, ParameterReader& reader);
  void AssetsMode(const ApiCall& call, ParameterReader& reader);
  void SymbolConfig(const ApiCall& call, ParameterReader& reader);
  void AccountConfig(const ApiCall& call, ParameterReader& reader);
  void DeleveragingRanks(const ApiCall& call, ParameterReader& reader);
  void Commission(const ApiCall& call, ParameterReader& reader);
  void Income(const ApiCall& call, ParameterReader& reader);

 private:
  // Queries the account's positions, and responds with the JSON that `write` produces. There is a
  // row for each side of each contract, or only of `one` if it is not null.
  void RespondWithPositions(const ApiCall& call, const SymbolInfo* one,
                            std::function<void(JsonWriter&, const QueryResponse&)> write);
};

}  // namespace lockstep
