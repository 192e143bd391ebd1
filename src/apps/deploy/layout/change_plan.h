// The steps from the installed bundles to a layout, in an order that keeps the exchange trading.
//
// A plan keeps no state. It starts from the bundles, so after an interruption a new plan has the
// remaining steps.
// Threads: any.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "apps/deploy/layout/change_rules.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/live_state.h"
#include "apps/deploy/layout/market_plan.h"
#include "base/status.h"

namespace lockstep::setup {

struct ChangeStep {
  enum class Kind : std::uint8_t {
    kInstall,  // on a new host
    kUpdate,
    kPromote,   // a standby, while its cluster still runs
    kStopNode,  // of a host that is being replaced, and may be dead
    kRetire,    // stops all that is left on such a host
    kAdmin,
    kRevokeKeys,  // revokes the older keys that `service_key` replaces
  };

  Kind kind = Kind::kAdmin;
  std::string host{};
  HostBundle bundle{};
  std::vector<std::string> files{};   // those that change
  std::vector<std::string> starts{};  // units
  std::vector<std::string> restarts{};
  std::vector<std::string> stops{};
  bool interrupts_node = false;  // the other members must then form a majority
  bool cuts_tunnel = false;      // the node runs on, so it must not lead
  bool ends_move = false;        // a promoted standby gains members, which must copy it first
  bool awaits_node = false;      // wait until the node serves before the next step
  std::string fenced_by{};       // for an old member after a move: the promoted standby
  bool must_stop = false;        // stopping must succeed: `fenced_by` can no longer fence it
  AdminWords words{};
  std::string service_key{};  // its name

  [[nodiscard]] std::string Text() const;
};

// Returns the errors of CheckChange, CheckMajorityWithout and BundleMaker.
[[nodiscard]] Result<std::vector<ChangeStep>> PlanChange(const Change& change,
                                                         const LiveState& live);

}  // namespace lockstep::setup
