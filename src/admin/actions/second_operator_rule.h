// Decides which credits, debits and collections need two operators, and stamps their commands. The
// engine does the rest: docs/admin.md, "Two operators".
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "admin/actions/admin_action.h"
#include "auth/key_store.h"
#include "base/status.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "protocol/reference_data.h"

namespace lockstep {

struct SecondOperatorRule {
  // What one operator may move alone in a day, by asset name, as decimal text. If there is any
  // entry, an asset without one has the threshold 0.
  using Thresholds = std::map<std::string, std::string, std::less<>>;

  // Parses "USDT=10000, BTC=0.1". kInvalidArgument names the wrong entry.
  [[nodiscard]] static Result<Thresholds> Parse(std::string_view list);

  // Changes nothing if the rule does not cover the action. Records an error in `reader` if the
  // active rules cannot enforce it.
  void Apply(AdminAction& action, const Identity& sender, const KeyStore& keys,
             const ReferenceData& reference, ParameterReader& reader) const;

  Thresholds thresholds;
  bool finance_collects_alone = true;  // without thresholds, into another person's account
};

}  // namespace lockstep
