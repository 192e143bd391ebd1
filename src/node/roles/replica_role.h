// What a member and a standby share: both apply a cluster's log, send clients to its leader, and
// take part in fencing.
#pragma once

#include "node/config/member_addresses.h"
#include "node/promotion/fence_keeper.h"
#include "node/roles/node_role.h"

namespace lockstep {

class ReplicaRole : public NodeRole {
 public:
  [[nodiscard]] RoleOptions options() const override {
    return {.batch_limit_bytes = config_.aeron.mtu - kAeronHeaderBytes,
            .replayed_up_to = 0,
            .watches_before_ready = true};  // a leader submits the market of --dev in Watch
  }

  [[nodiscard]] std::unique_ptr<ClusterMembership> MakeMembership(
      Leadership& leadership) const final {
    return std::make_unique<ClusterMembership>(
        leadership, ReadMemberAddresses(config_.members).value_or(ClusterAddresses()),
        config_.member);
  }

  [[nodiscard]] Status AddServices(Metrics& metrics, std::vector<WebRoute>& routes) override {
    LOCKSTEP_ASSIGN_OR_RETURN(fence_,
                              FenceKeeper::Start(config_, parts().driver, parts().ingress_gate));
    fence_->AddMetrics(metrics);
    routes.push_back({.path = kFencePath, .http = fence_.get(), .always_serves = true});
    return Status::Ok();
  }

  [[nodiscard]] Status Recover() final {
    // More of the log arrives later. Only the part that history holds is known to be old.
    const std::int64_t held = parts().history.stored_position();
    parts().driver.SetReplayedUpTo(held);
    LOCKSTEP_ASSIGN_OR_RETURN(const std::int64_t applied, RecoverOwnLog());
    if (applied >= held) {
      parts().history.Recovered(applied);
    }
    return Status::Ok();
  }

  [[nodiscard]] std::optional<std::string> Trouble() const override { return fence_->Trouble(); }

 protected:
  static constexpr std::int64_t kRepublishBytes = 1 << 20;  // about 60,000 orders, compressed

  explicit ReplicaRole(ExchangeConfig config) : NodeRole(std::move(config)) {
    config_.fast_path = false;
  }

  [[nodiscard]] FenceKeeper& fence() const { return *fence_; }

 private:
  // Returns the applied position.
  [[nodiscard]] virtual Result<std::int64_t> RecoverOwnLog() = 0;

  std::unique_ptr<FenceKeeper> fence_;
};

}  // namespace lockstep
