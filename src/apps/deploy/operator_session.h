// Sends signed requests to a cluster, with the addresses, keys and CA in the operator's directory.
// Threads: the main thread, before any other starts.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"

namespace lockstep::setup {

class OperatorSession {
 public:
  // Waits up to `wait_s` for a leader that knows the operator's key. Without `members`, the
  // cluster is that of members.txt.
  // kInvalidArgument: a file is missing or malformed; kUnavailable has the state of each member.
  [[nodiscard]] static Result<OperatorSession> Open(const std::string& directory, int wait_s,
                                                    std::vector<std::string> members = {});

  // kAlreadyExists: the asset or symbol exists. Other errors: those of AdminClient and RequireOk.
  [[nodiscard]] AdminResult<AdminResponse> Send(const Credentials& key, AdminRoute route,
                                                const RestParameters& parameters);
  // Like Send with the ADMIN key, for an action whose response is not needed.
  [[nodiscard]] AdminStatus Administer(AdminRoute route, const RestParameters& parameters);

  // From now on, requests with any key but the operator's go to these edges.
  void TradeThrough(std::vector<std::string> edges) { edges_ = std::move(edges); }

  [[nodiscard]] const KeysFile& keys() const { return keys_; }
  [[nodiscard]] const std::string& leader() const { return leader_; }

 private:
  Status FindLeader();

  KeysFile keys_;
  std::vector<std::string> members_;
  std::vector<std::string> edges_;
  std::string leader_;
};

}  // namespace lockstep::setup
