// Submits the cancel on disconnect of each ended binary session, and retries while the ring is
// full.
//
// Half-failure: pending cancels are lost if the process dies or stops leading. Since rules 9, the
// engine then cancels the orders at the first entry of the next process or ingress epoch.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>

#include "gateway/ingress_adapter.h"

namespace lockstep {

class CancelOnDisconnect {
 public:
  explicit CancelOnDisconnect(IngressAdapter& ingress) : ingress_(ingress) {}

  void Add(const Origin& origin) { pending_.push_back(origin); }

  // Submits pending cancels until the ring is full. Returns how many were submitted.
  std::size_t Retry(std::int64_t received_ns);

  // Drops the pending cancels. Called when the node stops accepting commands.
  void Clear() { pending_.clear(); }

  [[nodiscard]] bool empty() const { return pending_.empty(); }

 private:
  IngressAdapter& ingress_;
  std::deque<Origin> pending_;
};

}  // namespace lockstep
