// Admin actions on fee tiers, and on an account's settings, orders and positions.
#pragma once

#include "admin/actions/admin_action.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// PUT /admin/v1/fees/tier: tier, asset, volume (in whole units; 0 removes the tier), makerFee,
// takerFee.
[[nodiscard]] AdminAction MakeFeeTier(const ActionRequest& request, ParameterReader& reader,
                                      const ReferenceData& reference);
// PUT /admin/v1/account/fees: accountId, and makerFee with takerFee, or standard=true.
[[nodiscard]] AdminAction MakeAccountFees(const ActionRequest& request, ParameterReader& reader);
// PUT /admin/v1/account/group: accountId, tradeGroupId (0: none).
[[nodiscard]] AdminAction MakeTradeGroup(const ActionRequest& request, ParameterReader& reader);
// DELETE /admin/v1/account/orders and /admin/v1/account/positions: accountId.
[[nodiscard]] AdminAction MakeCancelOrders(const ActionRequest& request, ParameterReader& reader);
[[nodiscard]] AdminAction MakeClosePositions(const ActionRequest& request, ParameterReader& reader);

void WriteFeeTierMembers(JsonWriter& json, const FeeTierInfo& tier);

}  // namespace lockstep
