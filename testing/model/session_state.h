// The state of docs/reference/matching.md §21 in simple containers.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace lockstep::model {

using EntryWriter = std::array<std::uint64_t, 3>;  // boot id, node, ingress epoch

struct DurableSession {
  std::uint64_t account = 0;
  std::string name{};
  std::uint32_t place = 0;
  std::uint8_t options = 0;
  bool needs_reset = false;
  bool has_evicted = false;
  std::uint64_t stream = 0;
  std::uint64_t connection = 0;  // 0: none
  std::uint64_t next_in = 1;
  std::uint64_t own_messages = 0;      // the stream's numbered SessionEvents
  std::uint64_t earlier_sequence = 0;  // the account's private sequence when the stream began
  std::int64_t closed_second = 0;
};

// The connection that an order is bound to.
struct Placer {
  enum Port : std::uint8_t { kNone, kBinary, kDurable };
  Port port = kNone;
  std::uint64_t id = 0;
};

struct GuardedConnection {
  std::uint64_t account = 0;
  std::uint64_t session = 0;
  bool only_own = false;
};

// A mass cancel that also ends the orders that wait for funds. A symbol or side of 0 means all.
struct MassCancel {
  std::uint64_t account = 0;
  std::uint32_t symbol = 0;
  int side = 0;
  std::uint64_t place = 0;
  std::int64_t at_ns = 0;
};

struct SessionState {
  std::vector<DurableSession> sessions;
  std::vector<std::uint64_t> connections;
  std::uint64_t last_stream = 0;
  std::uint64_t last_connection = 0;
  EntryWriter writer{};  // of the last entry
  std::vector<GuardedConnection> guarded;
  Placer placer;  // of the orders that the current command places
  std::int64_t last_shortfall_ns = INT64_MIN;
  std::vector<MassCancel> mass_cancels;
};

}  // namespace lockstep::model
