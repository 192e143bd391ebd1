// Transfers an account's funds to its wallet on another cluster, on request or to fund an order.
//
// Wallets are addressed like Binance's isolated margin accounts, by `fromSymbol` and `toSymbol`.
// Here these parameters are cluster names.
#pragma once

#include <string>

#include "gateway/binance/common/endpoint_group.h"
#include "history/api/history.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

class TransferEndpoints : public EndpointGroup {
 public:
  using EndpointGroup::EndpointGroup;

  void Transfer(const ApiCall& call, ParameterReader& reader);
  void History(const ApiCall& call, ParameterReader& reader);
  // Serves an edge's funds fetch (call.fetch). Responds with the amount sent: {"units":…}.
  void Fetch(const ApiCall& call);

 private:
  // Reads type, fromSymbol and toSymbol. Returns the name of the other cluster.
  [[nodiscard]] std::string ReadTarget(ParameterReader& reader) const;
  void WriteTransfer(JsonWriter& json, const StoredTransfer& transfer, const std::string& to) const;
};

}  // namespace lockstep
