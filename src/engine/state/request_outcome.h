// The outcome of a command, as the response to a repeated request reports it.
#pragma once

#include <cstdint>

namespace lockstep {

struct RequestOutcome {
  std::int64_t log_position;
  std::uint64_t order_id;
  std::int64_t cumulative_lots;
  std::int64_t cumulative_quote;
  std::uint16_t command_index;
  std::uint16_t template_id;
  std::uint16_t reason;
  std::uint8_t order_status;
  std::uint8_t cancel_reason;
};
static_assert(sizeof(RequestOutcome) == 40);

}  // namespace lockstep
