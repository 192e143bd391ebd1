// Sends prepared HTTP requests as fast as a server responds, without external tools. (`bench rest`
// uses the better-known wrk.)
//
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/status.h"

namespace lockstep {

struct RestLoad {
  std::uint16_t port = 0;  // on 127.0.0.1
  std::string_view requests;
  std::size_t request_bytes = 0;  // per request
  int connections = 64;           // keep-alive, each with one request at a time
  double seconds = 5;
};

struct RestLoadFigures {
  double seconds = 0;
  std::uint64_t answered = 0;  // status 200
  std::uint64_t rejected = 0;  // any other status

  [[nodiscard]] double PerSecond() const { return static_cast<double>(answered) / seconds; }
};

// Stops after load.seconds, or when all requests are sent. kIoError: a connection closed.
// kUnavailable: no response arrived for ten seconds.
[[nodiscard]] Result<RestLoadFigures> RunRestLoad(const RestLoad& load);

}  // namespace lockstep
