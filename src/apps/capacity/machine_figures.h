// What one order and one message cost on a machine. `lockstep capacity` measures these figures
// (bench/capacity_probe.h) and can save them to a file.
//
// CPU time is in nanoseconds on one core of that machine.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// The cost of one order over one protocol, including the disk sync. Half of the orders trade.
struct OrderFigures {
  std::int64_t max_per_second = 0;  // with the clients on the same machine
  std::int64_t gateway_ns = 0;
  std::int64_t sequencer_ns = 0;
  std::int64_t engine_ns = 0;
  std::int64_t router_ns = 0;
  std::int64_t history_ns = 0;
  std::int64_t all_ns = 0;          // all threads, including the five above
  std::int64_t received_bytes = 0;  // from the client
  std::int64_t sent_bytes = 0;      // to the client
};

struct MachineFigures {
  std::int64_t cores = 0;
  std::int64_t memory_bytes = 0;
  std::int64_t sync_ns = 0;  // median time of one disk write and sync
  OrderFigures rest;
  OrderFigures sbe;
  std::int64_t log_bytes_per_order = 0;
  std::int64_t log_bytes_per_entry = 0;  // overhead, excluding the orders
  std::int64_t history_bytes_per_order = 0;
  std::int64_t process_memory = 0;  // an exchange with no orders
  std::int64_t memory_per_open_order = 0;
  std::int64_t message_ns = 0;  // per receiving WebSocket
  std::int64_t message_bytes = 0;
  // The share of the cores that other work took during the most disturbed step of the measurement.
  // Older files lack this figure.
  std::int64_t other_work_percent = 0;
};

// Returns a JSON object with one member per field.
[[nodiscard]] std::string ToJson(const MachineFigures& figures);
// kCorruption: `json` is not a JSON object, or lacks the member that the message names.
[[nodiscard]] Result<MachineFigures> ParseMachineFigures(std::string_view json);

}  // namespace lockstep
