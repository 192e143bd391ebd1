// Asks a running exchange about its state, and runs `lockstep admin` commands on it.
//
// Errors: kUnavailable says which part does not respond.
// Threads: the main thread, before any other starts.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/live_state.h"
#include "apps/deploy/layout/market_plan.h"
#include "base/status.h"
#include "client/credentials.h"

namespace lockstep::setup {

// Repeats `check` while it returns kUnavailable, for up to `wait_s`. After `quiet_s`, says why it waits.
Status AwaitState(int wait_s, const std::function<Status()>& check, int quiet_s = 10);

class LiveExchange {
 public:
  // kInvalidArgument: a file of the operator's directory is missing or malformed.
  [[nodiscard]] static Result<LiveExchange> Open(const std::string& directory, int wait_s);

  // Calls AwaitState with the operator's time limit.
  Status Await(const std::function<Status()>& check) const { return AwaitState(wait_s_, check); }

  // The names of the hosts in `nodes`, all of one cluster, that have caught up with the leader.
  [[nodiscard]] static std::set<std::string> Serving(const std::vector<PlannedHost>& nodes);
  [[nodiscard]] static bool OtherLeads(const std::vector<PlannedHost>& members,
                                       const std::string& name);
  // While the first node runs alone, fails until all other nodes have copied its data.
  [[nodiscard]] static Status CheckCopies(const std::vector<PlannedHost>& nodes,
                                          const std::string& secret_file);
  // Waits until each cluster of `applied` has a leader. Also asks the hosts that `layout` adds.
  [[nodiscard]] Result<LiveState> Survey(const Layout& applied, const Layout& layout) const;
  // Asks the host's node to step down, if it leads. Returns whether it has agreed.
  [[nodiscard]] bool RequestStepDown(const PlannedHost& host) const;
  // Repeats the command until it has taken effect on all clusters, or is refused. A `create` of
  // something that already exists succeeds.
  Status Administer(const Layout& layout, const AdminWords& words) const;

 private:
  LiveExchange(Credentials key, int wait_s) : key_(std::move(key)), wait_s_(wait_s) {}
  Status SurveyOnce(const Layout& applied, const Layout& layout, LiveState& live) const;
  Status ReadHome(const std::string& leader, LiveState& live) const;

  Credentials key_;
  int wait_s_;
};

}  // namespace lockstep::setup
