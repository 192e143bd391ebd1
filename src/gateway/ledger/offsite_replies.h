// Makes the responses of an HTTP API wait for the off-site position.
//
// After a timeout the client gets -1007, never an error that promises that nothing was executed.
// Lifetime: destroy it after the loop has stopped.
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/cluster_membership.h"
#include "gateway/held_responses.h"
#include "net/io_thread.h"

namespace lockstep {

// Which responses wait. Lists are polled many times a second, and must not keep the second site
// busy while nothing happens.
enum class HeldBodies : std::uint8_t {
  kAll,
  // All but a body that was confirmed before. Only for a list that never returns to an old state.
  kChanged,
  kChangedClaims,  // the same, and only if the list has a claimed withdrawal
};

class OffsiteReplies {
 public:
  // `cluster` is null on a standalone exchange.
  OffsiteReplies(ClusterMembership* cluster, const Clock& clock, IoThread& loop);

  // Returns a reply that waits, and then passes the response to `client`.
  [[nodiscard]] std::shared_ptr<ApiReply> InFrontOf(std::shared_ptr<ApiReply> client,
                                                    HeldBodies bodies = HeldBodies::kAll);
  [[nodiscard]] bool empty() const { return held_.empty(); }

 private:
  class Reply;

  [[nodiscard]] bool MayPass(const ApiResponse& response, HeldBodies bodies) const;
  void Remember(const std::string& body);

  HeldResponses held_;
  std::deque<std::string> confirmed_bodies_;  // newest first
};

}  // namespace lockstep
