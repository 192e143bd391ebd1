// The outcome of each request in a simulation run, in whichever cluster it executed. All log_checkers
// share this book, because a symbol may migrate while its requests are in flight.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "base/strong_id.h"

namespace lockstep::simulation {

struct RequestBook {
  enum class Result : std::uint8_t {
    kNone,
    kExecuted,
    kRejected,
    kRefused,  // rejected, but not remembered; says nothing about an earlier execution
    kReplayed,
    kUndecided,  // the symbol is migrating: the request may still execute, here or elsewhere
  };
  struct Request {
    AccountId account;
    RequestId id;
    friend bool operator==(const Request&, const Request&) = default;

    [[nodiscard]] std::string Name() const {
      return "request " + std::to_string(id.high) + ":" + std::to_string(id.low) + " of account " +
             std::to_string(account.value());
    }
  };
  struct HashRequest {
    std::size_t operator()(const Request& request) const {
      return request.id.low ^ (request.id.high * 0x9E3779B97F4A7C15U) ^ request.account.value();
    }
  };

  std::unordered_map<Request, Result, HashRequest> results;
  std::unordered_set<Request, HashRequest> forbidden;  // reported to clients as never executed
  // The required execution order of each client's sequenced requests in a cluster.
  std::unordered_map<Request, std::uint64_t, HashRequest> in_order;
};

}  // namespace lockstep::simulation
