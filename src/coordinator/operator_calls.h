// Requests of a Coordinator to the leaders of clusters, signed with an operator's key.
//
// The answers come from committed entries of the logs.
// Threads: the loop's.
// Lifetime: as ClusterCalls.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "auth/embedded_key_store.h"
#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "net/web_handler.h"
#include "relay/cluster_calls.h"

namespace lockstep {

class OperatorCalls {
 public:
  // Returns a key with kPermissionAdmin on all clusters; nothing: there is none, and calls fail.
  using Key = std::function<std::optional<NamedKey>()>;

  OperatorCalls(const Clock& clock, ClusterCalls& calls, Key key)
      : clock_(clock), calls_(calls), key_(std::move(key)) {}

  // False: there will never be a key.
  [[nodiscard]] bool MaySend() const { return key_ != nullptr; }

  // Calls `done` with the text of a 200. Any other answer: calls `failed` with its reason.
  using Text = std::function<void(const std::string& body)>;
  void Send(const std::string& cluster, HttpMethod method, std::string_view path,
            RestParameters parameters, Text done, Text failed);

 private:
  const Clock& clock_;
  ClusterCalls& calls_;
  const Key key_;
};

}  // namespace lockstep
