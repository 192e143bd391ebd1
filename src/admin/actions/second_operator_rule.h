// Decides which admin actions need two operators, and appends an OperatorStamp to their commands.
// The engine then enforces the rule: docs/operate/admin.md, "Two operators".
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "admin/actions/admin_action.h"
#include "admin/api/admin_endpoint.h"
#include "auth/key_store.h"
#include "base/status.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct SecondOperatorRule {
  // What one operator may move alone in a day, by asset name, as decimal text. If there is any
  // entry, an asset without one has the threshold 0.
  using Thresholds = std::map<std::string, std::string, std::less<>>;

  // Parses "USDT=10000, BTC=0.1". kInvalidArgument names the wrong entry.
  [[nodiscard]] static Result<Thresholds> Parse(std::string_view list);

  struct Request {
    const AdminEndpoint& endpoint;
    const Identity& sender;
    const KeyStore& keys;
    const ReferenceData& reference;
    const PartitionView* partition;  // null: there are no other clusters
    TimelineState timeline;
    std::int64_t received_ns;
  };
  // Changes nothing if the rule does not cover the action. Records an error in `reader` if the
  // active rules cannot enforce it.
  void Apply(AdminAction& action, const Request& request, ParameterReader& reader) const;

  Thresholds thresholds;
  bool finance_collects_alone = true;  // without thresholds, into another person's account
  bool separates_duties = false;       // the rule also covers the actions that no amount bounds
};

// Whether a request to a MovesValue::kUncounted endpoint only freezes, suspends or holds something.
[[nodiscard]] bool OnlyStops(AdminEndpointId endpoint, ParameterReader& reader,
                             const ReferenceData& reference);

// Is equal for two operators who send the same parameters, in any order, for the same action.
using ActionHash = std::array<std::uint64_t, 2>;
[[nodiscard]] ActionHash HashOfRequest(std::string_view action, const Parameters& parameters);

// The response to the first of two operators.
[[nodiscard]] ApiError NeedsSecondOperator();

}  // namespace lockstep
