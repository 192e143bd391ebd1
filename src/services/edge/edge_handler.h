// Relays REST requests to the clusters, for clients that know only one address.
//
// A request for a symbol goes to the owning cluster, and to its leader if the request is signed.
// Account-wide and all-symbol queries need all clusters (merged_read.h). In a partial response, the
// X-Lockstep-Missing header lists the clusters that have failed.
//
// Public lists of all symbols can take megabytes each, so only a few are fetched at a time.
//
// A signed request is never changed. A command with a token and neither `nonce` nor `timestamp`
// gets a nonce, so that the edge's own retries execute it only once.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/routing/partition_state.h"
#include "gateway/api/endpoint.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/edge/crossings_check.h"
#include "services/edge/merged_read.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {

class EdgeHandler final : public HttpHandler {
 public:
  // The total over all lists that are being fetched: about 100 MB of exchangeInfo.
  static constexpr std::size_t kMaxSymbolsInFlight = 65'536;
  static constexpr std::size_t kMaxWaitingLists = 8'192;

  // Without `is_whole`, every client gets partial responses, as if it had sent X-Lockstep-Partial.
  EdgeHandler(IoThread& loop, ClusterCalls& calls, ClusterCalls::State state, bool is_whole)
      : loop_(loop), calls_(calls), state_(std::move(state)), is_whole_(is_whole) {}

  // The first segments of all REST endpoints' paths, such as "/api". Route them to this handler.
  [[nodiscard]] static std::set<std::string> Roots();

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  class ListResponder;

  // Picks a cluster that appears healthy, so that the client does not wait for one that is down.
  [[nodiscard]] std::string AnyCluster() const;
  // The request for one of the clusters that must respond.
  struct Part {
    std::string cluster;
    std::shared_ptr<const RelayedRequest> request;
  };

  void Forward(const Part& part, ClusterCalls::Recipient recipient,
               const std::shared_ptr<HttpResponder>& responder);
  // Forwards a request that may lack funds to a cluster of release 0.4 (released_funding.h).
  void Fund(const Part& part, bool is_batch, int attempt,
            const std::shared_ptr<HttpResponder>& responder);
  // Sends to one cluster. If that cluster does not respond, a public query goes to the next.
  void SendToAny(const std::shared_ptr<const RelayedRequest>& request,
                 ClusterCalls::Recipient recipient,
                 const std::shared_ptr<HttpResponder>& responder);
  void SendToAll(const std::vector<Part>& parts, const MergedRead::Request& how,
                 const std::shared_ptr<HttpResponder>& responder);
  struct Gathering;
  void SendRound(const std::shared_ptr<Gathering>& gathering);
  void EndRound(const std::shared_ptr<Gathering>& gathering);
  // Returns a part for each cluster, beginning with `first` if it is not empty.
  [[nodiscard]] std::vector<Part> PartsFor(const std::shared_ptr<const RelayedRequest>& request,
                                           const std::string& first = {}) const;
  // Merges payments or coins from the custody cluster, `wallet`, and from the other clusters.
  void SendToWallets(const Part& wallet, MergedRead::Request how,
                     const std::shared_ptr<HttpResponder>& responder);
  void SendWithoutSymbol(const std::shared_ptr<const RelayedRequest>& request,
                         const MergedRead::Request& how, std::shared_ptr<HttpResponder> responder);
  void FetchWaitingLists();

  IoThread& loop_;
  ClusterCalls& calls_;
  const ClusterCalls::State state_;
  const bool is_whole_;
  KnownMigrations known_migrations_;
  std::size_t lists_in_flight_ = 0;
  std::deque<std::function<void()>> waiting_lists_;
};

}  // namespace lockstep
