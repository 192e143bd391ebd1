// The queries of Binance's wallet API (/sapi) that bots send before they trade: whether the
// exchange works, what their key may do, and which assets exist.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class WalletEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  // Reports maintenance while this node refuses commands: its disk has failed, or it is stopping.
  void SystemStatus(const ApiCall& call, ParameterReader& reader);
  void ApiRestrictions(const ApiCall& call, ParameterReader& reader);
  void AccountInfo(const ApiCall& call, ParameterReader& reader);
  void AccountStatus(const ApiCall& call, ParameterReader& reader);
  // The spot balances that are not 0.
  void UserAssets(const ApiCall& call, ParameterReader& reader);
  // Covers one asset, or all of this cluster. An unknown asset gives an empty object.
  void AssetDetail(const ApiCall& call, ParameterReader& reader);
  // All assets with their networks; an empty list until any asset has custody terms.
  void Coins(const ApiCall& call, ParameterReader& reader);
};

}  // namespace lockstep
