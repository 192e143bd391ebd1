// Transfers between clusters as JSON, as nodes and Coordinators exchange them: docs/openapi-admin.yaml.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// The numbers of a cluster and another one. The schema's TransferPair describes the fields.
struct ClusterPair {
  std::string cluster;  // the other one
  std::uint64_t last_sent = 0;
  std::uint64_t settled_sent = 0;
  std::uint64_t last_received = 0;
  std::uint64_t settled_received = 0;
  std::uint32_t open = 0;
  std::uint32_t refused = 0;
};

// A transfer that is open on its source, or that this cluster has refused.
struct ListedTransfer {
  std::string cluster;  // the other one
  std::uint64_t number = 0;
  std::uint64_t account = 0;
  std::uint32_t asset = 0;
  std::string asset_name;
  std::int64_t asset_scale = 0;
  std::int64_t amount = 0;   // in the asset's smallest unit
  bool is_disabled = false;  // the account
  bool was_refused = false;
  std::int64_t sent_ns = 0;
};

// {"clusters":[…],"transfers":[…],"more":…}
struct TransferList {
  std::vector<ClusterPair> clusters;
  std::vector<ListedTransfer> transfers;
  bool more = false;
};
[[nodiscard]] std::string ToJson(const TransferList& list);
[[nodiscard]] Result<TransferList> ParseTransferList(std::string_view json);

// What a cluster's log has answered. `state` is a name of the schema's TransferState; "REPEATED": the
// same request was answered before, and its first answer is not known any more.
struct TransferResult {
  std::uint64_t number = 0;
  std::uint64_t next = 0;
  std::string state;
};
// {"results":[…]}; other members are ignored.
[[nodiscard]] Result<std::vector<TransferResult>> ParseTransferResults(std::string_view json);

}  // namespace lockstep
