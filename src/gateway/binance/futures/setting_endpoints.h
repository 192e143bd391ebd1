// The endpoints that change an account's leverage, margin, position mode and futures wallet.
#pragma once

#include <functional>

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class SettingEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void SetLeverage(const ApiCall& call, ParameterReader& reader);
  void SetMarginType(const ApiCall& call, ParameterReader& reader);
  void SetPositionMode(const ApiCall& call, ParameterReader& reader);
  void AdjustMargin(const ApiCall& call, ParameterReader& reader);
  void PayInsuranceFund(const ApiCall& call, ParameterReader& reader);
  // Transfers between the spot and futures wallets, in the direction that `type` gives.
  void FuturesTransfer(const ApiCall& call, ParameterReader& reader);
  // The same with a known direction. A deposit goes into the futures wallet.
  void TransferWallet(const ApiCall& call, ParameterReader& reader, bool is_deposit);

 private:
  // `done` writes the members of a successful response. The errors, if set, replace the default
  // ones for NOTHING_TO_CHANGE, HAS_OPEN_ORDERS and HAS_HOLDING.
  struct ChangeResponses {
    std::function<void(JsonWriter&, const ChangedPosition&)> done;
    ApiError no_change = {};
    ApiError has_orders = {};
    ApiError has_position = {};
  };
  void Change(const ApiCall& call, const PositionRequest& request, ChangeResponses responses);
};

}  // namespace lockstep
