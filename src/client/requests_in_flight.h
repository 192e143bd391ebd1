// The commands and queries that await a response, in submission order.
//
// A request may be sent several times. Each attempt stays open until its node reports that it did
// not execute the request. Only a request without open attempts is certain not to have been
// executed.
// Threads: one at a time.
// Cost: Find takes constant time. Every node sends every event, so two out of three events belong
// to completed requests. After an outage, with many requests in flight, the client must still
// process events faster than they arrive.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {

// Which event counts as the response to a command.
enum class ResponseAt : std::uint8_t {
  kFirstEvent,  // the first event that the command causes, except trades
  kOrderEnd,    // the new order's last report; only for orders that never rest
};

struct RequestInFlight {
  RequestId id;
  std::vector<std::byte> message;
  std::uint16_t template_id = 0;
  ResponseAt response_at = ResponseAt::kFirstEvent;
  std::int64_t submitted_ns = 0;
  std::int64_t sent_ns = 0;  // 0: still to be sent to the target
  std::size_t sent_to = SIZE_MAX;
  bool was_sent = false;
  bool has_cancelled = false;  // a CancelReplace whose cancel has been reported
  int open_attempts = 0;
  std::uint64_t order_id = 0;                     // the new order; 0: none, or unknown
  std::vector<std::vector<std::byte>> rows = {};  // a query's rows, from the node `sent_to`
};

class RequestsInFlight {
 public:
  void Add(const RequestId& id, std::span<const std::byte> message, ResponseAt response_at,
           std::int64_t now_ns);
  // Returns null if the request is not in flight. The pointer is valid until Take.
  [[nodiscard]] RequestInFlight* Find(const RequestId& id);
  // Removes the request, which must be in flight.
  [[nodiscard]] RequestInFlight Take(const RequestId& id);

  void MarkSent(RequestInFlight& request, std::size_t node, std::int64_t now_ns);
  // Mark one request, or all requests, as not sent.
  void SendAgain(RequestInFlight& request);
  void SendAllAgain();
  // The number of unsent requests, and the first of them; all().end() if there is none.
  [[nodiscard]] std::size_t unsent() const { return unsent_; }
  [[nodiscard]] std::list<RequestInFlight>::iterator FirstUnsent();

  [[nodiscard]] bool empty() const { return all_.empty(); }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  // In submission order.
  [[nodiscard]] std::list<RequestInFlight>& all() { return all_; }
  [[nodiscard]] const RequestInFlight& oldest() const { return all_.front(); }

 private:
  struct Hash {
    std::size_t operator()(const RequestId& id) const {
      // One client's ids are consecutive in `low`.
      return id.low ^ (id.high * 0x9E3779B97F4A7C15U);
    }
  };

  std::list<RequestInFlight> all_;
  // A caller may submit the same request twice.
  std::unordered_multimap<RequestId, std::list<RequestInFlight>::iterator, Hash> by_id_;
  std::size_t unsent_ = 0;
};

}  // namespace lockstep
