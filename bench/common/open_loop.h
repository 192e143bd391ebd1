// Sends orders at a fixed rate, whether or not responses arrive, and measures each from its
// scheduled send time. A stall therefore counts against every order that it delays (no coordinated
// omission).
//
// Each order rests far from the market and the next command cancels it, so the book is unchanged.
// Threads: single-threaded.
#pragma once

#include <cstdint>

#include "base/histogram.h"
#include "base/status.h"
#include "bench/common/bench_socket.h"
#include "client/sbe_client.h"

namespace lockstep {

struct OpenLoopFigures {
  Histogram round_trip_ns;  // scheduled send → response read
  // The breakdown of that time, from the timestamps in the response.
  Histogram to_gateway_ns;    // sent → received by the gateway
  Histogram to_sequencer_ns;  // received → stamped by the sequencer
  Histogram to_matched_ns;    // → durable and matched
  Histogram to_sent_ns;       // → written to the socket
  Histogram to_client_ns;     // → read by the client
  std::uint64_t rejects = 0;
};

// `client` must be logged on, and `symbol` must have prices with two decimals.
[[nodiscard]] Result<OpenLoopFigures> RunOpenLoop(SbeClient& client, std::uint32_t symbol,
                                                  double orders_per_second, double seconds);

// The same schedule with messages of an order's size, for a server that sends each one back.
// Returns the round trips in nanoseconds.
[[nodiscard]] Result<Histogram> RunEchoLoop(const BenchSocket& socket, double messages_per_second,
                                            double seconds);

}  // namespace lockstep
