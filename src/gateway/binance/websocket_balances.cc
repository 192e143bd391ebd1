// WebSocketApiSession's reads of balances, from which an edge computes the sums in a user data stream.
#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/crossings.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameters.h"
#include "gateway/api/websocket_request.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/websocket_reply.h"
#include "gateway/binance/websocket_session.h"
#include "gateway/shares/customer_pacer.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Each stream pays for 200 reads a second, and for 200 at once. A read beyond that is an unknown
// method, and has its weight.
bool WebSocketApiSession::MayReadBalances(std::int64_t now_ns) {
  constexpr std::int64_t kCostNs = 5 * kNsPerMs;
  const std::int64_t paid_ns = std::max(balance_reads_ns_, now_ns - kNsPerSecond);
  if (streams_.empty() || paid_ns > now_ns) {
    return false;
  }
  balance_reads_ns_ = paid_ns + kCostNs / std::ssize(streams_);
  return true;
}

void WebSocketApiSession::SendStreamBalances(WebSocketRequest& request, std::int64_t received_ns) {
  GatewayState& state = owner_.core_.state();
  const auto reply = std::make_shared<WebSocketReply>(
      link_, state.limits.settings(),
      WebSocketReply::Context{.id = request.id, .return_rate_limits = false});
  const Parameter* const account = request.parameters.Find("account");
  const auto stream = std::ranges::find_if(streams_, [&](const auto& one) {
    return account != nullptr &&
           account->value == std::to_string(one.second->identity().account.value());
  });
  if (stream == streams_.end()) {
    return reply->Send({.body = "null"});
  }
  const auto respond = [&state, reply, id = stream->first](const QueryResponse& wallet) {
    const auto write = [&](JsonWriter& json) {
      json.Field("subscriptionId", id);
      json.ObjectsField("B", wallet.balances, [&](const AssetBalance& balance) {
        const AssetInfo& asset = state.reference.assets().at(balance.asset);
        json.Field("a", asset.name);
        json.DecimalField("f", balance.free, asset.scale);
        json.DecimalField("l", balance.locked, asset.scale);
      });
    };
    reply->Send(
        {.body = JsonObject(write),
         .crossings = ToJson(state.migrations.Report(state.reference, state.partition, wallet))});
  };
  const Identity& identity = stream->second->identity();
  CustomerShares* const shares = state.limits.shares();
  CustomerPacer pacer(shares == nullptr ? nullptr
                                        : shares->OfKey(identity.account, identity.permissions));
  if (!pacer.Admit({Lane::kRead}, state.clock.MonotonicNs()) ||
      !owner_.queries_.QueryWallet(identity.account, received_ns, respond)) {
    reply->Send(ErrorResponse(MakeError(ErrorKind::kBusy)));
  }
}

}  // namespace lockstep
