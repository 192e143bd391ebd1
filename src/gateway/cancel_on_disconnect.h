// Cancels the orders of an account when its session ends, even if the ingress ring is full at that
// moment.
//
// Shape: at most one pending entry per account, since one CancelAll covers the whole account.
// Half-failure: if the gateway process dies, pending cancels are lost, and after the restart the
// orders are as the log left them.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "gateway/ingress_adapter.h"

namespace lockstep {

class CancelOnDisconnect {
 public:
  explicit CancelOnDisconnect(IngressAdapter& ingress) : ingress_(ingress) {}

  void Add(const Origin& origin) { pending_.insert({origin.account, origin.session}); }

  // Submits pending cancels until the ring is full. Returns how many were submitted.
  std::size_t Retry(std::int64_t received_ns);

  // Drops the pending cancels. Called when the node stops accepting commands.
  void Clear() { pending_.clear(); }

  [[nodiscard]] bool empty() const { return pending_.empty(); }

 private:
  IngressAdapter& ingress_;
  std::map<AccountId, SessionId> pending_;
};

}  // namespace lockstep
