#include "gateway/binance/futures/documented_parameters.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "base/ascii.h"

namespace lockstep {
namespace {

// Returns the names, separated by spaces.
std::string_view DocumentedNames(EndpointId endpoint) {
  using enum EndpointId;
  switch (endpoint) {
    case kFuturesPlace:
    case kFuturesTest:  // the last six are for conditional orders, which kFuturesPlace once placed
      return "symbol side type timeInForce quantity price newClientOrderId positionSide reduceOnly "
             "newOrderRespType selfTradePreventionMode priceMatch goodTillDate stopPrice "
             "closePosition activationPrice callbackRate workingType priceProtect";
    case kPlaceAlgo:  // activationPrice is the former name of activatePrice
      return "algoType symbol side type timeInForce quantity price triggerPrice clientAlgoId "
             "positionSide reduceOnly closePosition workingType priceProtect priceMatch "
             "activatePrice activationPrice callbackRate newOrderRespType selfTradePreventionMode "
             "goodTillDate";
    case kFuturesModify:
      return "symbol orderId origClientOrderId side quantity price priceMatch modifyId reduceOnly "
             "stopPrice";
    case kFuturesCancel:
    case kFuturesOrder:
    case kFuturesOpenOrder:
      return "symbol orderId origClientOrderId";
    case kFuturesPlaceBatch:
    case kFuturesModifyBatch:
      return "batchOrders";
    case kFuturesCancelBatch:
      return "symbol orderIdList origClientOrderIdList";
    case kFuturesCountdown:
      return "symbol countdownTime";
    case kCancelAlgo:
    case kAlgoOrder:
      return "symbol algoId clientAlgoId";
    case kOpenAlgoOrders:
      return "symbol algoId algoType";
    case kAllAlgoOrders:
      return "symbol algoId startTime endTime page limit";
    case kFuturesAllOrders:
      return "symbol orderId startTime endTime limit";
    case kFuturesAmendments:
      return "symbol orderId origClientOrderId startTime endTime limit";
    case kFuturesTrades:
      return "symbol orderId fromId startTime endTime limit";
    case kForcedOrders:
      return "symbol autoCloseType startTime endTime limit";
    case kIncome:
      return "symbol incomeType startTime endTime page limit";
    case kMarginHistory:
      return "symbol type startTime endTime limit";
    case kSetLeverage:
      return "symbol leverage";
    case kSetMarginType:
      return "symbol marginType";
    case kSetPositionMode:
      return "dualSidePosition";
    case kAdjustMargin:
      return "symbol positionSide amount type";
    case kPayInsuranceFund:
      return "symbol amount";
    case kPostPrice:
      return "symbol price feedTime number";
    case kDepth:
    case kTrades:
      return "symbol limit";
    case kHistoricalTrades:
      return "symbol fromId limit";
    case kAggregateTrades:
      return "symbol fromId startTime endTime limit";
    case kKlines:
    case kMarkKlines:
    case kPremiumKlines:
      return "symbol interval startTime endTime limit";
    case kIndexKlines:
      return "pair interval startTime endTime limit";
    case kContinuousKlines:
      return "pair contractType interval startTime endTime limit";
    case kFundingRates:
      return "symbol startTime endTime limit";
    case kOpenInterestHistory:
      return "symbol period startTime endTime limit";
    case kFuturesOpenOrders:
    case kFuturesCancelAll:
    case kCancelAlgoOrders:
    case kPositionsV2:
    case kPositionsV3:
    case kBrackets:
    case kFuturesCommission:
    case kSymbolConfig:
    case kDeleveragingRanks:
    case kPremiumIndex:
    case kOpenInterest:
    case kContractStatus:
    case kInsuranceFunds:
    case kConstituents:
    case kTicker24h:
    case kTickerPrice:
    case kBookTicker:
      return "symbol";
    default:
      return {};
  }
}

// Returns the spelling of `name` in `names`; empty if it is not there.
std::string_view FindSpelling(std::string_view names, std::string_view name) {
  while (!names.empty()) {
    const std::size_t end = std::min(names.find(' '), names.size());
    if (EqualsIgnoringCase(names.substr(0, end), name)) {
      return names.substr(0, end);
    }
    names.remove_prefix(std::min(end + 1, names.size()));
  }
  return {};
}

}  // namespace

std::optional<ApiError> NormalizeFuturesParameters(EndpointId endpoint, Parameters& parameters) {
  parameters.RemoveEmpty();
  const std::string_view names = DocumentedNames(endpoint);
  for (Parameter& parameter : parameters.all()) {
    std::string_view spelling = FindSpelling(names, parameter.name);
    if (spelling.empty()) {
      parameter.was_read = true;
      // Authorization reads these, but a public endpoint ignores them.
      spelling = FindSpelling("timestamp recvWindow", parameter.name);
    }
    if (!spelling.empty() && spelling != parameter.name) {
      if (parameters.Has(spelling)) {
        return MakeError(ErrorKind::kDuplicateParameter);
      }
      parameters.Rename(parameter, spelling);
    }
  }
  return std::nullopt;
}

std::optional<ApiError> NormalizeFuturesBatchOrder(EndpointId batch, Parameters& order) {
  return NormalizeFuturesParameters(
      batch == EndpointId::kFuturesPlaceBatch    ? EndpointId::kFuturesPlace
      : batch == EndpointId::kFuturesModifyBatch ? EndpointId::kFuturesModify
                                                 : EndpointId::kFuturesCancel,
      order);
}

}  // namespace lockstep
