// Signed requests and their answers: one answer for each request, however often it is sent.
//
// Shape: a request is known by its account and request id. While its commands are in flight, copies
// of the request wait for the same answer. A final answer is kept for limits::kRequestMemoryNs;
// when there is no room for all of them, the oldest is forgotten first. The engine remembers
// requests too, so one that is forgotten here is still executed only once.
//
// Threads: the trading loop alone.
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

// Records of SignedRequests derive from this.
struct SignedRequest : WrittenCommand {
  RequestKey key{};
  Waiters waiters;  // for the answer
};

template <class Request>
class SignedRequests {
 public:
  using Table = CommandTable<Request>;
  using Place = Table::Place;

  // Answers are kept in up to `response_bytes`.
  SignedRequests(CommandsInFlight& in_flight, Table::User& user, std::size_t response_bytes,
                 const Clock& clock)
      : clock_(clock), requests_(in_flight, user), responses_(response_bytes) {}

  // A request with this id is about to be checked, and AnswerKnown then asked.
  void Expect(const RequestId& id) const { responses_.Prefetch(id); }

  // Answers a request that is known here: at once, or together with the first. False: it is new.
  [[nodiscard]] bool AnswerKnown(const ApiCall& call) {
    const RequestKey key = KeyOf(call);
    if (const auto found = places_.find(key); found != places_.end()) {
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

  // Requires !AnswerKnown(call).
  Place Add(const ApiCall& call) {
    const Place request = requests_.Add();
    request->key = KeyOf(call);
    request->waiters.push_back(call.reply);
    places_.emplace(request->key, request);
    return request;
  }

  // end(): it is not in flight.
  [[nodiscard]] Place Find(const RequestKey& key) {
    const auto found = places_.find(key);
    return found == places_.end() ? requests_.end() : found->second;
  }
  [[nodiscard]] Place end() { return requests_.end(); }

  // Removes the request and sends the answer to all who wait for it.
  void Answer(Place request, ApiResponse response) {
    const RequestKey key = request->key;
    const Waiters waiters = Release(*request);
    requests_.Remove(request);
    if (IsFinal(response)) {
      Keep(key, response);
    }
    SendToAll(waiters, std::move(response));
  }

  // The same for a request that never was in flight. Requires a final answer and
  // !AnswerKnown(call).
  void Settle(const ApiCall& call, const ApiResponse& response) {
    LOCKSTEP_ASSERT(IsFinal(response));
    Keep(KeyOf(call), response);
    call.reply->Send(response);
  }

  // For requests that OnResolution has received: the clients that wait for the answer. When the
  // request is sent again, it is a new one.
  [[nodiscard]] Waiters Release(Request& request) {
    places_.erase(request.key);
    return std::move(request.waiters);
  }

  // Removes the request without an answer; the caller has released it.
  void Remove(Place request) { requests_.Remove(request); }

  // A few times a second.
  void ForgetOldResponses() { responses_.ForgetUntil(clock_.MonotonicNs()); }

  [[nodiscard]] std::size_t in_flight() const { return requests_.size(); }

 private:
  // Request ids are parts of a MAC: as good as any hash.
  struct KeyHash {
    std::size_t operator()(const RequestKey& key) const { return key.id.high ^ key.account; }
  };

  static RequestKey KeyOf(const ApiCall& call) {
    return {.account = call.identity.account.value(), .id = call.identity.request_id};
  }
  // An error of the gateway itself says nothing about the request: it may be tried again.
  static bool IsFinal(const ApiResponse& response) { return response.status < 500; }
  void Keep(const RequestKey& key, const ApiResponse& response) {
    responses_.Keep(key, response, clock_.MonotonicNs() + limits::kRequestMemoryNs);
  }

  const Clock& clock_;
  Table requests_;
  std::unordered_map<RequestKey, Place, KeyHash> places_;
  ResponseCache responses_;
};

}  // namespace lockstep
