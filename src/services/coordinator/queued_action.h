// An admin action for all clusters, and its outcome on each.
// Threads: plain values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "base/status.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

enum class DeliveryState : std::uint8_t {
  kPending,
  kDone,
  kRefused,
  // The cluster does not know the account. That counts as done if another cluster knows it.
  kNoAccount,
};

struct ClusterOutcome {
  std::string cluster;
  DeliveryState state = DeliveryState::kPending;
  std::string response = {};  // the cluster's last response, a JSON object; empty: none
};

// The cluster at whose node an operator has set an account's status.
struct ActionOrigin {
  std::string cluster = {};  // empty: the action has no such origin
  std::uint64_t timeline = 0;
  std::int64_t changed_ns = 0;  // by that cluster's clock
};

struct QueuedAction {
  std::uint64_t number = 0;  // the place in the queue, from 1
  std::int64_t time_ms = 0;
  const AdminEndpoint* endpoint = nullptr;
  std::map<std::string, std::string> parameters = {};
  std::string request = {};  // the same for duplicates of the operator's request
  std::string nonce = {};    // lets a cluster recognize a second delivery
  std::vector<ClusterOutcome> outcomes = {};
  // No earlier action has this time or a later one. False if an older version wrote the record.
  bool is_ordered = false;
  std::uint64_t store_timeline = 0;  // when the operator queued it
  ActionOrigin origin = {};

  // The id that a cluster logs once it has executed the action; 0: none. The id is the action's
  // time, not its number, because a restored queue reuses numbers.
  [[nodiscard]] std::uint64_t Mark() const {
    return is_ordered ? static_cast<std::uint64_t>(time_ms) : 0;
  }
  // The status that the action gives an account; empty for other actions.
  [[nodiscard]] std::string_view AccountStatus() const;
  [[nodiscard]] bool IsFreeze() const { return AccountStatus() == "DISABLED"; }
  [[nodiscard]] bool IsRestriction() const { return AccountStatus() == "RESTRICTED"; }
  [[nodiscard]] bool HasOutcome(DeliveryState state) const;
};

// The stored form. kCorruption: the text is not an action that this version knows.
[[nodiscard]] std::string ToJson(const QueuedAction& action);
[[nodiscard]] Result<QueuedAction> ParseQueuedAction(std::string_view text);
// Adds the members of the API's form to an open object, except for "act".
void WriteActionProgress(JsonWriter& json, const QueuedAction& action);

}  // namespace lockstep
