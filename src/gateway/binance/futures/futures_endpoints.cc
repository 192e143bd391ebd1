#include "gateway/binance/futures/futures_endpoints.h"

#include <algorithm>
#include <array>

namespace lockstep {

bool FuturesEndpoints::Serve(const ApiCall& call, ParameterReader& reader) {
  using Id = EndpointId;
  using Self = FuturesEndpoints;
  struct Served {
    Id id;
    void (Self::*serve)(const ApiCall&, ParameterReader&);
  };
  static constexpr auto kServed = std::to_array<Served>({
      {Id::kFuturesPlace, &Self::Place},
      {Id::kFuturesCancel, &Self::Cancel},
      {Id::kFuturesModify, &Self::Modify},
      {Id::kFuturesTest, &Self::Test},
      {Id::kFuturesCancelAll, &Self::CancelAll},
      {Id::kCancelAlgoOrders, &Self::CancelAll},
      {Id::kFuturesOrder, &Self::OrderStatus},
      {Id::kFuturesOpenOrders, &Self::OpenOrders},
      {Id::kFuturesAllOrders, &Self::AllOrders},
      {Id::kForcedOrders, &Self::ForcedOrders},
      {Id::kFuturesTrades, &Self::Trades},
      {Id::kPlaceAlgo, &Self::PlaceAlgo},
      {Id::kCancelAlgo, &Self::CancelAlgo},
      {Id::kAlgoOrder, &Self::AlgoOrder},
      {Id::kOpenAlgoOrders, &Self::OpenAlgoOrders},
      {Id::kAllAlgoOrders, &Self::AllAlgoOrders},
      {Id::kPositions2, &Self::Positions},
      {Id::kPositions3, &Self::Positions},
      {Id::kFuturesAccount2, &Self::Account},
      {Id::kFuturesAccount3, &Self::Account},
      {Id::kFuturesBalance, &Self::Balance},
      {Id::kPositionMode, &Self::PositionMode},
      {Id::kAssetsMode, &Self::AssetsMode},
      {Id::kSymbolConfig, &Self::SymbolConfig},
      {Id::kAccountConfig, &Self::AccountConfig},
      {Id::kDeleveragingRanks, &Self::DeleveragingRanks},
      {Id::kFuturesCommission, &Self::Commission},
      {Id::kIncome, &Self::Income},
      {Id::kListenKey, &Self::ListenKey},
      {Id::kCloseListenKey, &Self::ListenKey},
      {Id::kSetLeverage, &Self::SetLeverage},
      {Id::kSetMarginType, &Self::SetMarginType},
      {Id::kSetPositionMode, &Self::SetPositionMode},
      {Id::kMoveMargin, &Self::MoveMargin},
      {Id::kPayFund, &Self::PayFund},
      {Id::kFuturesInfo, &Self::ExchangeInfo},
      {Id::kPremiumIndex, &Self::PremiumIndex},
      {Id::kPostPrice, &Self::PostPrice},
      {Id::kFundingRates, &Self::FundingRates},
      {Id::kFundingInfo, &Self::FundingInfo},
      {Id::kMarkKlines, &Self::Klines},
      {Id::kIndexKlines, &Self::Klines},
      {Id::kPremiumKlines, &Self::Klines},
      {Id::kOpenInterest, &Self::OpenInterest},
      {Id::kInsuranceFunds, &Self::InsuranceFunds},
      {Id::kBrackets, &Self::Brackets},
  });
  const auto* const served = std::ranges::find(kServed, call.endpoint->id, &Served::id);
  if (served != kServed.end()) {
    (this->*served->serve)(call, reader);
  }
  return served != kServed.end();
}

ApiResponse FuturesEndpoints::AnswerWith(const ApiCall& call, const Write& write) {
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  write(json);
  return response;
}

std::vector<const SymbolInfo*> FuturesEndpoints::Contracts(const SymbolInfo* one) const {
  if (one != nullptr) {
    return {one};
  }
  std::vector<const SymbolInfo*> contracts;
  for (const auto& [id, symbol] : parts_.state.reference.symbols()) {
    if (symbol.perpetual) {
      contracts.push_back(&symbol);
    }
  }
  return contracts;
}

std::vector<SymbolId> FuturesEndpoints::ContractIds(const SymbolInfo* one) const {
  std::vector<SymbolId> ids;
  for (const SymbolInfo* symbol : Contracts(one)) {
    ids.push_back(symbol->id);
  }
  return ids;
}

}  // namespace lockstep
