// The JSON that nodes and Coordinators exchange about transfers between clusters. See
// docs/reference/openapi-admin.yaml.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

class JsonReader;
class JsonWriter;

// The transfer counters between this cluster and another. See TransferPair in the schema.
struct ClusterPair {
  std::string cluster;  // the other cluster
  std::uint64_t last_sent = 0;
  std::uint64_t settled_sent = 0;
  std::uint64_t last_received = 0;
  std::uint64_t settled_received = 0;
  std::uint32_t open = 0;
  std::uint32_t refused = 0;
};

// A transfer that is open on its source, or that this cluster has rejected.
struct ListedTransfer {
  std::string cluster;  // the other cluster
  std::uint64_t number = 0;
  std::uint64_t account = 0;
  std::uint32_t asset = 0;
  std::string asset_name;
  std::int64_t asset_scale = 0;
  std::int64_t amount = 0;   // in the asset's smallest unit
  bool is_disabled = false;  // whether the account is disabled
  bool was_refused = false;
  std::int64_t sent_ns = 0;
};

// {"clusters":[…],"transfers":[…],"more":…}
struct TransferList {
  std::vector<ClusterPair> clusters;
  std::vector<ListedTransfer> transfers;
  bool more = false;
  bool has_shortfalls = false;  // orders wait here for funds that no Coordinator is fetching yet
};
[[nodiscard]] std::string ToJson(const TransferList& list);
[[nodiscard]] Result<TransferList> ParseTransferList(std::string_view json);
// The same, as members of another object.
void WriteTransferList(JsonWriter& json, const TransferList& list);
void ReadTransferList(JsonReader& from, TransferList& list);

// A cluster's response to a transfer command. `state` is a TransferState name from the schema, or
// "REPEATED" for a duplicate request whose original response is no longer known.
struct TransferResult {
  std::uint64_t number = 0;
  std::uint64_t next = 0;
  std::string state;
  std::int64_t units = 0;      // the amount that a TransferOut has sent
  bool is_in_transit = false;  // nothing was sent, but other funds of the wallet were in transit
};
// {"results":[…]}; other members are ignored.
[[nodiscard]] Result<std::vector<TransferResult>> ParseTransferResults(std::string_view json);

}  // namespace lockstep
