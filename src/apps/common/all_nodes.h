// Finds a cluster's members from the one address that an operator gives.
#pragma once

#include <string>
#include <vector>

#include "apps/common/command_error.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {

// Prints an error and returns nothing if the node at `address` does not list any members.
[[nodiscard]] inline std::vector<SurveyedNode> QueryAllNodes(const std::string& address) {
  const SurveyedNode first = QueryNode({.id = -1, .rest = address, .sbe = {}});
  if (!first.status) {
    PrintError("cluster", address + ": " + first.trouble);
    return {};
  }
  if (first.status->members.empty()) {
    PrintError("cluster", address + " is a standalone exchange, not a node of a cluster");
  }
  std::vector<SurveyedNode> all;
  for (const MemberAddresses& member : first.status->members) {
    all.push_back(QueryNode(member));
  }
  return all;
}

}  // namespace lockstep
