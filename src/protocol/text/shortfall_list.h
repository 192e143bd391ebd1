// The JSON in which nodes and Coordinators exchange the funds that waiting orders lack. See
// docs/reference/openapi-admin.yaml.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

struct WalletShortfall {
  std::uint64_t id = 0;  // unique on the cluster that lacks the funds
  std::uint64_t account = 0;
  std::uint32_t asset = 0;
  std::int64_t units = 0;  // in the asset's smallest unit
  bool splits = false;     // more orders are likely, so the source adds half of what would remain
  std::int64_t searched_ms = 0;  // how long a Coordinator has been looking for the funds
};

// The member "shortfalls":[…] of an object.
void WriteShortfallList(JsonWriter& json, const std::vector<WalletShortfall>& shortfalls);
[[nodiscard]] Result<std::vector<WalletShortfall>> ParseShortfallList(std::string_view json);

}  // namespace lockstep
