// Transfers of a user's money to the wallet on another cluster, on request or for an order.
//
// A wallet is named like an isolated margin account of Binance: by `fromSymbol` and `toSymbol`, which
// are names of clusters here.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/order_submitter.h"
#include "history/api/history.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Headers between an edge and a node. With the first, an order for which the account has too little
// money here is answered with the missing amount, and may be sent again. With the second, the node
// does not place the order, but sends money of its account: "B USDT 250000000" is up to this many
// units for cluster B. The signed order is the user's permission for that.
inline constexpr std::string_view kMayTransferHeader = "X-Lockstep-May-Transfer";
inline constexpr std::string_view kFetchHeader = "X-Lockstep-Fetch";

struct FundsFetch {
  std::string to;  // a cluster
  std::string asset;
  std::int64_t units = 0;
};
// Null: the text is not such a header.
[[nodiscard]] std::shared_ptr<const FundsFetch> ParseFundsFetch(std::string_view text);
[[nodiscard]] std::string ToText(const FundsFetch& fetch);

class TransferEndpoints {
 public:
  TransferEndpoints(const GatewayState& state, OrderSubmitter& desk, HistoryAccess& history)
      : state_(state), desk_(desk), history_(history) {}

  // Each answers `call`, now or later.
  void Transfer(const ApiCall& call, ParameterReader& reader);
  void History(const ApiCall& call, ParameterReader& reader);
  // {"units":…}: what has been sent. Requires call.fetch.
  void Fetch(const ApiCall& call);

 private:
  // Reads type, fromSymbol and toSymbol. Returns the name of the other cluster.
  [[nodiscard]] std::string ReadTarget(ParameterReader& reader) const;
  void WriteTransfer(JsonWriter& json, const StoredTransfer& transfer, const std::string& to) const;

  const GatewayState& state_;
  OrderSubmitter& desk_;
  HistoryAccess& history_;
};

}  // namespace lockstep
