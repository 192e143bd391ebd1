// Deduplicates signed requests: each request has one response, however often it is sent.
//
// Shape: a request is identified by its account and request id. While its commands are in flight,
// duplicates wait for the same response. A final response is cached for limits::kRequestMemoryNs,
// or until the cache is full. The engine deduplicates too, so an evicted request still executes
// only once.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/clock.h"
#include "base/limits.h"
#include "gateway/api/api_call.h"
#include "gateway/api/response_cache.h"
#include "gateway/commands_in_flight.h"

namespace lockstep {

using Waiters = std::vector<std::shared_ptr<ApiReply>>;

inline void SendToAll(const Waiters& waiters, ApiResponse response) {
  for (std::size_t i = 0; i + 1 < waiters.size(); ++i) {
    waiters[i]->Send(response);
  }
  if (!waiters.empty()) {
    waiters.back()->Send(std::move(response));
  }
}

// The base of the `Request` type of SignedRequests.
struct SignedRequest : WrittenCommand {
  RequestKey key{};
  Waiters waiters;  // the clients that are waiting for the response
};

template <class Request>
class SignedRequests {
 public:
  using Table = CommandTable<Request>;
  using Place = Table::Place;

  SignedRequests(CommandsInFlight& in_flight, Table::User& user, std::size_t response_bytes,
                 const Clock& clock)
      : clock_(clock), requests_(in_flight, user), responses_(response_bytes) {}

  // Prefetches the cache slot for a request that is about to be authorized.
  void Prefetch(const RequestId& id) const { responses_.Prefetch(id); }

  // Responds to a duplicate from the cache, or together with the original if that is in flight.
  // Returns false if the request is new.
  [[nodiscard]] bool RespondIfDuplicate(const ApiCall& call) {
    const RequestKey key = KeyOf(call);
    if (const auto found = by_key_.find(key); found != by_key_.end()) {
      found->second->waiters.push_back(call.reply);
      return true;
    }
    auto response = responses_.Find(key);
    if (!response) {
      return false;
    }
    call.reply->Send(std::move(*response));
    return true;
  }

  // The request must be new.
  Place Add(const ApiCall& call) {
    const Place request = requests_.Add();
    request->key = KeyOf(call);
    request->waiters.push_back(call.reply);
    by_key_.emplace(request->key, request);
    return request;
  }

  // Returns end() if the request is not in flight.
  [[nodiscard]] Place Find(const RequestKey& key) {
    const auto found = by_key_.find(key);
    return found == by_key_.end() ? requests_.end() : found->second;
  }
  [[nodiscard]] Place end() { return requests_.end(); }

  // Removes the request and sends the response to all its waiters.
  void Respond(Place request, ApiResponse response) {
    const RequestKey key = request->key;
    const Waiters waiters = Release(*request);
    requests_.Remove(request);
    if (IsFinal(response)) {
      response.is_decided = true;
      Store(key, response);
    }
    SendToAll(waiters, std::move(response));
  }

  // Caches and sends a final response to a new request that was never in flight.
  void RespondLocally(const ApiCall& call, const ApiResponse& response) {
    LOCKSTEP_ASSERT(IsFinal(response));
    Store(KeyOf(call), response);
    call.reply->Send(response);
  }

  // Detaches and returns the request's waiters, for example in OnResolution. If the client resends
  // the request, it is treated as new.
  [[nodiscard]] Waiters Release(Request& request) {
    by_key_.erase(request.key);
    return std::move(request.waiters);
  }

  // Removes a released request without responding.
  void Remove(Place request) { requests_.Remove(request); }

  // Call a few times a second.
  void EvictExpiredResponses() { responses_.EvictExpired(clock_.MonotonicNs()); }
  void PrefaultResponses() { responses_.Prefault(); }

  [[nodiscard]] std::size_t in_flight() const { return requests_.size(); }

 private:
  // Request ids come from a MAC, so they need no further hashing.
  struct KeyHash {
    std::size_t operator()(const RequestKey& key) const { return key.id.high ^ key.account; }
  };

  static RequestKey KeyOf(const ApiCall& call) {
    return {.account = call.identity.account.value(), .id = call.identity.request_id};
  }
  // A 5xx error says nothing about the request itself, so the client may retry it.
  static bool IsFinal(const ApiResponse& response) { return response.status < 500; }
  void Store(const RequestKey& key, const ApiResponse& response) {
    responses_.Store(key, response, clock_.MonotonicNs() + limits::kRequestMemoryNs);
  }

  const Clock& clock_;
  Table requests_;
  std::unordered_map<RequestKey, Place, KeyHash> by_key_;
  ResponseCache responses_;
};

}  // namespace lockstep
