// Serves /cluster on a standalone exchange, so that Coordinators and the operators' page get the
// same response format as from a cluster node.
#pragma once

#include <memory>

#include "base/clock.h"
#include "base/smooth_clock.h"
#include "net/web_handler.h"
#include "sequencer/members/node_status.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class StandaloneStatus final : public HttpHandler {
 public:
  StandaloneStatus(const Clock& clock, const StateMachineDriver& driver)
      : clock_(clock), driver_(driver) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    if (request.method() != HttpMethod::kGet || request.path() != "/cluster/v1/status") {
      return responder->Send({.status = 404, .body = {}});
    }
    NodeStatus status;
    status.member = 0;
    status.phase = NodePhase::kServing;
    status.role = ClusterRole::kLeader;
    status.term = 0;
    status.leader = 0;
    status.takes_commands = true;
    status.committed = status.applied = driver_.applied_position();
    status.digest = driver_.digest();
    status.wall_ns = MachineNsOf(clock_);
    responder->Send({.status = 200, .body = ToJson(status)});
  }

 private:
  const Clock& clock_;
  const StateMachineDriver& driver_;
};

}  // namespace lockstep
