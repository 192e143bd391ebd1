// The unanswered commands and queries, in the order in which they were submitted.
//
// A request may be sent several times. Each sending is open until its node reports that it did not
// execute the request. A request was certainly not executed only if it has no open sendings.
// Threads: one at a time.
// Cost: finding a request takes the same time however many there are. Each node sends every event,
// so two of three events belong to requests that are answered already. After an outage, with many
// requests in flight, the client must still be faster than new events arrive.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {

// What counts as the answer to a command.
enum class AnswerAt : std::uint8_t {
  kFirstEvent,  // the first event that it causes, except trades
  kOrderEnd,    // the new order's last report; only for orders that never rest
};

struct RequestInFlight {
  RequestId id;
  std::vector<std::byte> message;
  std::uint16_t template_id = 0;
  AnswerAt response_at = AnswerAt::kFirstEvent;
  std::int64_t submitted_ns = 0;
  std::int64_t sent_ns = 0;  // 0: it must be sent to the target
  std::size_t sent_to = SIZE_MAX;
  bool was_sent = false;
  int open_sendings = 0;
  std::uint64_t order_id = 0;                     // the new order; 0: none, or unknown
  std::vector<std::vector<std::byte>> rows = {};  // of a query, from the node `sent_to`
};

class RequestsInFlight {
 public:
  void Add(const RequestId& id, std::span<const std::byte> message, AnswerAt response_at,
           std::int64_t now_ns);
  // Null: the request is not in flight. Valid until Take.
  [[nodiscard]] RequestInFlight* Find(const RequestId& id);
  // Removes it. Requires that it is in flight.
  [[nodiscard]] RequestInFlight Take(const RequestId& id);

  void MarkSent(RequestInFlight& request, std::size_t node, std::int64_t now_ns);
  // Mark one request, or all requests, as not sent.
  void SendAgain(RequestInFlight& request);
  void SendAllAgain();
  // The number of requests that must be sent, and the first of them; all().end(): there is none.
  [[nodiscard]] std::size_t unsent() const { return unsent_; }
  [[nodiscard]] std::list<RequestInFlight>::iterator FirstUnsent();

  [[nodiscard]] bool empty() const { return all_.empty(); }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  // In the order in which they were submitted.
  [[nodiscard]] std::list<RequestInFlight>& all() { return all_; }
  [[nodiscard]] const RequestInFlight& oldest() const { return all_.front(); }

 private:
  struct Hash {
    std::size_t operator()(const RequestId& id) const {
      // The ids of one client differ in `low`, by one.
      return id.low ^ (id.high * 0x9E3779B97F4A7C15U);
    }
  };

  std::list<RequestInFlight> all_;
  // A caller may submit the same request twice.
  std::unordered_multimap<RequestId, std::list<RequestInFlight>::iterator, Hash> by_id_;
  std::size_t unsent_ = 0;
};

}  // namespace lockstep
