// The endpoints that change an account's leverage, margin, position mode and futures wallet.
#pragma once

#include <functional>
#include <map>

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
  // `done` writes the members of a successful response. `errors` replace the default errors for
  // these reject reasons.
  struct ChangeResponses {
    std::function<void(JsonWriter&, const ChangedPosition&)> done;
    std::map<sbe::RejectReason::Value, ApiError> errors = {};
  };
  void Change(const ApiCall& call, const PositionRequest& request, ChangeResponses responses);
};

}  // namespace lockstep
