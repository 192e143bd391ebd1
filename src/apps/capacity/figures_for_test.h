// Machine figures in round numbers, close to those measured on a two-core machine.
#pragma once

#include <cstdint>

#include "apps/capacity/machine_figures.h"

namespace lockstep {

inline MachineFigures RoundFigures() {
  const OrderFigures rest = {.max_per_second = 30'000,
                             .gateway_ns = 12'000,
                             .sequencer_ns = 1'000,
                             .engine_ns = 1'000,
                             .router_ns = 500,
                             .history_ns = 5'000,
                             .all_ns = 20'000,
                             .received_bytes = 500,
                             .sent_bytes = 600};
  OrderFigures sbe = rest;
  sbe.gateway_ns = 2'000;
  sbe.all_ns = 10'000;
  return {.cores = 16,
          .memory_bytes = std::int64_t{64} << 30U,
          .sync_ns = 1'000'000,
          .rest = rest,
          .sbe = sbe,
          .log_bytes_per_order = 100,
          .log_bytes_per_entry = 50,
          .history_bytes_per_order = 200,
          .process_memory = 300 << 20U,
          .memory_per_open_order = 300,
          .message_ns = 4'000,
          .message_bytes = 150};
}

}  // namespace lockstep
