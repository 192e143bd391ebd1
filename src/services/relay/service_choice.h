// Chooses one of several equal services for a request that may take long or must not be repeated.
// Such a request cannot find out by itself that a host has gone silent, so a probe precedes it.
//
// Cost: one round trip, and half a second for each silent service before the first healthy one. The
// next choice starts at that one. A single service is never probed.
// Threads: the loop thread.
// Lifetime: same as HttpClient.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "net/client/http_client.h"

namespace lockstep {

class ServiceChoice {
 public:
  using Chosen = std::function<void(std::size_t index)>;

  ServiceChoice(HttpClient& client, std::vector<std::string> addresses)
      : client_(client), addresses_(std::move(addresses)) {}

  // Prefers a healthy service, then one that responds at all. May call `chosen` before it returns.
  void Choose(const Chosen& chosen);

  [[nodiscard]] const std::vector<std::string>& addresses() const { return addresses_; }

 private:
  void Probe(std::size_t index, std::size_t untried, std::size_t fallback, const Chosen& chosen);

  HttpClient& client_;
  const std::vector<std::string> addresses_;
  std::size_t preferred_ = 0;
};

}  // namespace lockstep
