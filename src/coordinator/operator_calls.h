// Sends a Coordinator's requests to cluster leaders, signed with an operator key.
//
// The responses reflect committed log entries.
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "auth/embedded_key_store.h"
#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "net/web_handler.h"
#include "relay/cluster_calls.h"

namespace lockstep {

class OperatorCalls {
 public:
  // Returns a key with kPermissionAdmin on all clusters. If it returns nullopt, calls fail.
  using Key = std::function<std::optional<NamedKey>()>;

  // A key in LOCKSTEP_COORDINATOR_API_KEY and LOCKSTEP_COORDINATOR_API_SECRET replaces `key`.
  OperatorCalls(const Clock& clock, ClusterCalls& calls, Key key);

  // Returns false if there will never be a key.
  [[nodiscard]] bool MaySend() const { return key_ != nullptr; }
  [[nodiscard]] bool HasKey() const { return MaySend() && key_().has_value(); }

  // Send calls `done` with the body of a 200 response, and otherwise `failed` with the reason.
  using Text = std::function<void(const std::string& body)>;
  void Send(const std::string& cluster, HttpMethod method, std::string_view path,
            RestParameters parameters, Text done, const Text& failed);
  // Calls `done` with the response, whatever its status. Without a key, returns false instead.
  [[nodiscard]] bool TrySend(const std::string& cluster, HttpMethod method, std::string_view path,
                             RestParameters parameters, ClusterCalls::Done done);

 private:
  const Clock& clock_;
  ClusterCalls& calls_;
  const Key key_;
};

}  // namespace lockstep
