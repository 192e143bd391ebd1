// Sends a Coordinator's requests to cluster leaders, signed with an operator key.
//
// The responses reflect committed log entries. Each request carries the last point seen from its
// cluster, so a cluster that has lost entries begins a timeline before it executes anything.
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "auth/embedded_key_store.h"
#include "auth/key_hold.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "net/client/http_client.h"
#include "net/web_handler.h"
#include "services/coordinator/map/cluster_records.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {

class OperatorCalls {
 public:
  // Returns a key with kPermissionAdmin on all clusters. If it returns nullopt, calls fail.
  using Key = std::function<std::optional<NamedKey>()>;

  // A key in LOCKSTEP_COORDINATOR_API_KEY and LOCKSTEP_COORDINATOR_API_SECRET replaces `key`.
  // `hold` computes the requests' passes; null: they have none.
  OperatorCalls(const Clock& clock, ClusterCalls& calls, ClusterRecords& records, Key key,
                const KeyHold* hold = nullptr);

  // Returns false if there will never be a key.
  [[nodiscard]] bool MaySend() const { return key_ != nullptr; }
  [[nodiscard]] bool HasKey() const { return MaySend() && key_().has_value(); }
  // Whether the key has RELAY. The clusters exempt such a key from the two-operator rule, so the
  // Coordinator must enforce the rule itself.
  [[nodiscard]] bool HasRelayRole(const KeyStore& keys) const;

  // Send calls `done` with the body of a 200 response, and otherwise `failed` with the reason.
  // It is for relaying money, so it also fails while the cluster waits to be reconciled.
  using Text = std::function<void(const std::string& body)>;
  void Send(const std::string& cluster, HttpMethod method, std::string_view path,
            RestParameters parameters, Text done, const Text& failed);
  // Calls `done` with the response, whatever its status. Without a key, that is an immediate 503.
  void Call(const std::string& cluster, HttpMethod method, std::string_view path,
            RestParameters parameters, const ClusterCalls::Done& done);
  // Sets whether Send may use the cluster, until a response shows another timeline.
  void AllowRelay(const std::string& cluster, std::uint64_t timeline, bool is_allowed);

 private:
  struct Clearance {
    std::string timeline = "0";
    bool is_allowed = true;
  };

  void Witness(const std::string& cluster, HttpMethod method, const HttpResult& response);

  const Clock& clock_;
  ClusterCalls& calls_;
  ClusterRecords& records_;
  const Key key_;
  const KeyHold* const hold_;
  std::map<std::string, Clearance> clearances_;  // by cluster
};

}  // namespace lockstep
