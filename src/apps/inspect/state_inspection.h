// The subcommands of `lockstep inspect` that rebuild a state. Each prints its result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "apps/inspect/past_state.h"
#include "base/status.h"

namespace lockstep {

struct StateArguments {
  std::vector<std::string> sources;  // see ClusterSources
  std::string at;
  std::string keys;
  PastStateOptions replay;
  std::string symbol;
  std::size_t depth = 20;
  std::uint64_t account = 0;
  std::string custody_file;
  std::vector<std::string> publish_directories;
  std::string roots_file;
};

[[nodiscard]] Status InspectDigest(const StateArguments& arguments);
[[nodiscard]] Status InspectBook(const StateArguments& arguments);
[[nodiscard]] Status InspectAccount(const StateArguments& arguments);
[[nodiscard]] Status InspectTotals(const StateArguments& arguments);
[[nodiscard]] Status InspectAudit(const StateArguments& arguments);
[[nodiscard]] Status InspectLiabilities(const StateArguments& arguments);

}  // namespace lockstep
