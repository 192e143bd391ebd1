// What a machine needs for one order and one message. `lockstep capacity` measures it
// (bench/capacity_probe.h) and can keep it in a file.
//
// Processor time is in nanoseconds of one core of that machine.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Of an order that came over one protocol, sync of the disk included. Half of the orders trade.
struct OrderFigures {
  std::int64_t max_per_second = 0;  // with the clients on the same machine
  std::int64_t gateway_ns = 0;
  std::int64_t sequencer_ns = 0;
  std::int64_t engine_ns = 0;
  std::int64_t router_ns = 0;
  std::int64_t history_ns = 0;
  std::int64_t all_ns = 0;          // of all threads, these five included
  std::int64_t received_bytes = 0;  // from the client
  std::int64_t sent_bytes = 0;      // to the client
};

struct MachineFigures {
  std::int64_t cores = 0;
  std::int64_t memory_bytes = 0;
  std::int64_t sync_ns = 0;  // median of one write and sync of the disk
  OrderFigures rest;
  OrderFigures sbe;
  std::int64_t log_bytes_of_order = 0;
  std::int64_t log_bytes_of_entry = 0;  // besides its orders
  std::int64_t history_bytes_of_order = 0;
  std::int64_t memory_of_process = 0;  // of an exchange without orders
  std::int64_t memory_of_open_order = 0;
  std::int64_t message_ns = 0;  // for each WebSocket that gets it
  std::int64_t message_bytes = 0;
};

// One JSON object with a member for each field.
[[nodiscard]] std::string ToJson(const MachineFigures& figures);
// kCorruption: `json` is no JSON object, or lacks a member; the message names it.
[[nodiscard]] Result<MachineFigures> ParseMachineFigures(std::string_view json);

}  // namespace lockstep
