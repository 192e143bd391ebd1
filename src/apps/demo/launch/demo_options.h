// The options of `lockstep demo`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace lockstep {

struct DemoOptions {
  std::string directory = "lockstep-demo";
  bool keeps_data = false;
  double seconds = 0;  // 0: until stopped
  // Unset: the first free port at or above the default one. 0: any free port.
  std::optional<std::uint16_t> port;
  std::optional<std::uint16_t> sbe_port;
  std::optional<std::uint16_t> fix_order_port;
  std::optional<std::uint16_t> fix_market_port;
  bool is_cluster = false;
  int nodes = 3;  // in each cluster
};

}  // namespace lockstep
