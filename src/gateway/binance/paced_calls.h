// Holds back authorized REST and WebSocket API requests until their customer's share admits them.
// A customer's requests on one WebSocket keep their order.
//
// Bounds: a request gets 429 after kMaxWaitNs, or if kMaxQueued requests of its customer are queued
// behind others. The port's connection limits bound the requests at the head of a queue.
// Threads: one trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <string>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameters.h"
#include "gateway/shares/customer_pacer.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"

namespace lockstep {

class IoThread;

// A copy of an authorized request that outlives the transport's call.
struct KeptCall {
  KeptCall(ApiCall original, const Parameters& original_parameters);
  KeptCall(const KeptCall&) = delete;
  KeptCall& operator=(const KeptCall&) = delete;

  ApiCall call;
  Parameters parameters;
  std::string peer;
};

class PacedCalls {
 public:
  // Less than the default recvWindow.
  static constexpr std::int64_t kMaxWaitNs = 3 * kNsPerSecond;
  // For a request from an edge, which treats a longer silence as a lost response.
  static constexpr std::int64_t kMaxRelayedWaitNs = 800 * kNsPerMs;
  static constexpr std::size_t kMaxQueued = 4'096;

  using Proceed = std::function<void(const ApiCall&, Parameters&)>;

  PacedCalls(IoThread& loop, const Clock& clock, Proceed proceed)
      : loop_(loop), clock_(clock), proceed_(std::move(proceed)) {}

  // Calls `proceed` now or later, or rejects the request.
  void Run(CustomerShare& share, const ApiCall& call, Parameters& parameters);
  [[nodiscard]] bool empty() const { return queues_.empty(); }

 private:
  struct Waiting {
    Waiting(const ApiCall& call, const Parameters& parameters, Lane its_lane, std::int64_t now_ns)
        : kept(call, parameters),
          lane(its_lane),
          until_ns(now_ns + (call.is_relayed ? kMaxRelayedWaitNs : kMaxWaitNs)) {}

    KeptCall kept;
    Lane lane;
    std::int64_t until_ns;
  };
  struct Queue {
    CustomerPacer pacer;
    std::list<Waiting> calls = {};
  };
  using Key = std::pair<const CustomerShare*, const void*>;  // the customer and the connection

  void Retry(Key key);

  IoThread& loop_;
  const Clock& clock_;
  const Proceed proceed_;
  std::map<Key, Queue> queues_;  // each has one timer
  std::map<const CustomerShare*, std::size_t> queued_;
};

}  // namespace lockstep
