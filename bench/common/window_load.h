// Keeps a fixed number of orders in flight: each response releases the next order, so the exchange
// sets the pace. This measures throughput; open_loop.h measures latency at a fixed rate.
//
// With one client, each order rests far from the market and the next command cancels it. With two,
// their orders trade with each other. In both cases the book is unchanged.
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

struct WindowFigures {
  double seconds = 0;
  std::uint64_t accepted = 0;
  std::uint64_t rejected = 0;
  Histogram round_trip_ns;  // sent → response read, including queueing behind earlier commands

  [[nodiscard]] double PerSecond() const { return static_cast<double>(accepted) / seconds; }
};

// Receives the figures so far, except `seconds`, whenever more responses have arrived.
using WindowProgress = std::function<void(const WindowFigures&)>;

// Logs on the maker and the taker, in this order.
[[nodiscard]] Status ConnectTraders(const std::string& sbe_address, const KeysFile& keys,
                                    std::vector<std::unique_ptr<SbeClient>>& clients);

// `clients`: one or two logged-on sessions of different accounts. `symbol` must have prices with
// two decimals and quantities with five. kUnavailable: no response arrived for ten seconds.
// kIoError: the gateway rejected a command.
[[nodiscard]] Result<WindowFigures> RunWindow(std::span<SbeClient* const> clients,
                                              std::uint32_t symbol, std::uint64_t orders,
                                              std::size_t window,
                                              const WindowProgress& progress = {});

}  // namespace lockstep
