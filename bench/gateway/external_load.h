// Wrappers for Debian's wrk and nginx, which serve as load generator and baseline.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "base/status.h"
#include "testing/launch/child_process.h"

namespace lockstep {

struct WrkFigures {
  double requests_per_second = 0;
  std::uint64_t requests = 0;
  std::uint64_t rejected = 0;  // neither 2xx nor 3xx
  std::uint64_t socket_errors = 0;
  double p50_us = 0;
  double p90_us = 0;
  double p99_us = 0;
};

struct WrkLoad {
  std::string url;
  int connections = 64;
  int seconds = 5;
  std::string requests_path;  // file of equal-sized requests, sent in order; empty: GET url
  std::size_t request_bytes = 0;
};

// Runs `wrk -t1 --latency`, and writes its script to `directory`. kNotFound: wrk is not installed.
// kIoError: wrk failed, or its output is not recognised.
[[nodiscard]] Result<WrkFigures> RunWrk(const WrkLoad& load, const std::string& directory);

// A single-worker nginx that responds to every request with 204.
class Nginx {
 public:
  // Returns once nginx is serving on a free port of 127.0.0.1. kNotFound: nginx is not installed.
  [[nodiscard]] static Result<std::unique_ptr<Nginx>> Start(const std::string& directory);
  ~Nginx();
  Nginx(const Nginx&) = delete;
  Nginx& operator=(const Nginx&) = delete;

  [[nodiscard]] std::string url() const {
    return "http://127.0.0.1:" + std::to_string(port_) + "/";
  }

 private:
  Nginx(ChildProcess process, std::uint16_t port) : process_(std::move(process)), port_(port) {}

  ChildProcess process_;
  std::uint16_t port_;
};

}  // namespace lockstep
