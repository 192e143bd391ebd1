// Queries the status of a cluster's nodes, for the nodes themselves and for `lockstep cluster`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "node/config/exchange_config.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

struct ClusterArguments {
  std::string node = "127.0.0.1:8080";
  std::string keys;
  bool json = false;
};

struct SurveyedNode {
  MemberAddresses addresses;
  std::optional<NodeStatus> status;
  std::optional<NodeStatus> public_part{};  // set if the node withholds its full status
  std::string json;
  std::string trouble;               // why there is no status
  std::int64_t clock_offset_ns = 0;  // remote minus local clock, ± half a round trip
};

// All members in the settings, without a token.
[[nodiscard]] std::vector<MemberAddresses> MemberAddressesOf(const ExchangeConfig& config);
// The members, without this node unless `with_own`. Reads the secret's file to give them a token.
[[nodiscard]] std::vector<MemberAddresses> MembersOf(const ExchangeConfig& config, bool with_own);
// Whether this node's `rest` address is certain to be its own HTTP port.
[[nodiscard]] bool IsReachedDirectly(const ExchangeConfig& config);

// Sends the members' token if `addresses` has it. If the node shows only its public status, asks
// again with the key from SetStatusKey, or else with the key in LOCKSTEP_API_KEY.
[[nodiscard]] SurveyedNode QueryNode(const MemberAddresses& addresses);
// Call this before any thread queries a node.
void SetStatusKey(const Credentials& key);
// Returns null if no node accepts commands.
[[nodiscard]] const SurveyedNode* LeaderOf(const std::vector<SurveyedNode>& all);

}  // namespace lockstep
