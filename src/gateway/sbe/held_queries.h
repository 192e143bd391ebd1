// One loop's queries that wait until the leader has applied their read index (base/leadership.h).
// They are released in the order received. Each counts towards its session's limit on requests in
// flight, which bounds the queue.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "base/leadership.h"

namespace lockstep {

class HeldQueries {
 public:
  class Sender {
   public:
    virtual ~Sender() = default;
    // `may_serve` is false if this node stopped leading before it had applied the read index.
    virtual void OnReleased(std::span<std::byte> query, std::int64_t received_ns,
                            bool may_serve) = 0;
  };

  // `leadership` is null on a standalone node, which holds no query.
  explicit HeldQueries(const Leadership* leadership) : leadership_(leadership) {}

  // Returns false if the query need not wait. The caller must have checked the lease.
  [[nodiscard]] bool Hold(Sender& sender, std::span<const std::byte> query,
                          std::int64_t received_ns);
  // Call after each applied batch, and whenever the leadership changes.
  void Release();
  // Drops the sender's queries. Call it before destroying a sender that may have any.
  void Forget(const Sender& sender);

 private:
  struct Held {
    Sender* sender;
    std::vector<std::byte> query;
    std::int64_t received_ns;  // wall clock
    std::uint64_t ingress_epoch;
    std::uint64_t read_index;
  };

  const Leadership* const leadership_;
  std::deque<Held> held_;
};

}  // namespace lockstep
