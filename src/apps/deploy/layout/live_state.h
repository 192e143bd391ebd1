// What a running exchange says about itself, as far as a change depends on it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/routing/partition_map.h"

namespace lockstep::setup {

struct LiveAsset {
  std::int64_t id = 0;
  std::int64_t scale = 0;
};

struct LiveState {
  std::set<std::string> serving;   // the hosts whose nodes have caught up with a leader
  std::set<std::string> promoted;  // the standbys that run as members
  PartitionMap map;                // empty without a Coordinator
  // By name, on the home cluster.
  std::map<std::string, LiveAsset> assets;
  std::vector<std::string> former_assets;  // the names that renamed assets keep
  std::map<std::string, std::int64_t> symbol_ids;
  std::set<std::string> contracts;  // such as BTCUSDT.P, on any cluster
};

}  // namespace lockstep::setup
