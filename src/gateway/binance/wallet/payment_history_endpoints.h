// The lists of an account's deposits, withdrawals and futures wallet transfers, newest first.
#pragma once

#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class PaymentHistoryEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Deposits(const ApiCall& call, ParameterReader& reader);
  void Withdrawals(const ApiCall& call, ParameterReader& reader);
  // The same deposits or withdrawals, with the same ids, but only those of fiat currencies.
  void FiatOrders(const ApiCall& call, ParameterReader& reader);
  void WalletTransfers(const ApiCall& call, ParameterReader& reader, bool to_futures);
};

}  // namespace lockstep
