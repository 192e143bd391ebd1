// Signs and sends the requests of every operator's command, with one retry rule.
//
// A request is signed once. After a lost connection, 307, 429 or 5xx, the same bytes go to the
// leader or the next address, so the log executes an action once. The client honours Retry-After,
// and begins no attempt after the deadline. It signs again only if no attempt can have executed.
//
// Errors: if no server responds, RestClient's error with the address, returned at once if no
// address has ever accepted a connection. kInvalidArgument: the key is missing. At the deadline,
// the last response or error says whether the outcome is unknown.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "auth/crypto/master_key.h"
#include "auth/key_hold.h"
#include "base/clock.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

struct AdminClientOptions {
  static constexpr int kDefaultWaitS = 45;

  // Each request's deadline. Unset: kDefaultWaitS, extended once to wait out a rate limit's minute.
  std::optional<int> wait_s{};
  // If the first key gets -9022 (needs a second operator), this key signs the request again.
  std::optional<Credentials> second_key{};
  // Gets a line about each request's first failure. Null: the line goes to stderr.
  std::function<void(const std::string&)> on_retry{};
  SimulatedClock* test_clock = nullptr;  // pauses advance it, and take no time
};

class AdminClient {
 public:
  // `addresses` are those of one cluster or service. If `key` is an error, every request fails with
  // its message.
  AdminClient(std::vector<std::string> addresses, Result<Credentials> key,
              AdminClientOptions options = {});

  // Adds a HoldPass to all further requests, so that they work while keys are on hold (key_hold.h).
  void ShowPass(const MasterKey& feed_secret) { pass_.emplace(feed_secret); }
  // Sends all further signed requests under /coordinator/v1. A Coordinator that is embedded in an
  // exchange needs that, because /admin belongs to the exchange.
  void UseCoordinatorPaths() { uses_coordinator_paths_ = true; }

  // Follows redirects, but never from TLS to plain HTTP.
  [[nodiscard]] Result<AdminResponse> Send(AdminRoute route, const RestParameters& parameters = {});
  // For an action of one node. No log deduplicates it, so a retry could execute it twice. This call
  // retries only after a 429 or a hold on keys, and follows no redirect.
  [[nodiscard]] Result<AdminResponse> SendToNode(AdminRoute route,
                                                 const RestParameters& parameters = {});
  [[nodiscard]] Result<AdminResponse> ReadPublic(AdminRoute route,
                                                 const RestParameters& parameters = {});

  // Where the next request goes: after a final response, to the server that gave it.
  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  using MakeRequest = std::function<RestRequest()>;
  struct Attempts;

  [[nodiscard]] Result<AdminResponse> Deliver(const MakeRequest& make, bool is_for_one_node);
  [[nodiscard]] Result<AdminResponse> TryAddresses(const RestRequest& request, Attempts& attempts);
  [[nodiscard]] bool IsWorthRetrying(const Result<AdminResponse>& result,
                                     bool is_for_one_node) const;
  [[nodiscard]] RestRequest Sign(AdminRoute route, const RestParameters& parameters,
                                 const Credentials& key) const;
  [[nodiscard]] const Clock& clock() const;
  void Pause(std::int64_t pause_ns) const;
  void ConnectTo(const std::string& address);

  std::vector<std::string> addresses_;
  Result<Credentials> key_;
  AdminClientOptions options_;
  std::optional<HoldPass> pass_;
  bool uses_coordinator_paths_ = false;
  bool has_connected_ = false;
  std::size_t turn_ = 0;  // the listed address that was used last
  std::string address_;   // that one, or the target of a redirect
  std::unique_ptr<RestClient> client_;
};

}  // namespace lockstep
