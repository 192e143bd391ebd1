#include "services/relay/service_choice.h"

#include <chrono>
#include <cstddef>

#include "base/status.h"
#include "net/client/http_client.h"
#include "net/http_request.h"

namespace lockstep {

void ServiceChoice::Choose(const Chosen& chosen) {
  Probe(preferred_, addresses_.size() > 1 ? addresses_.size() : 0, preferred_, chosen);
}

void ServiceChoice::Probe(std::size_t index, std::size_t untried, std::size_t fallback,
                          const Chosen& chosen) {
  constexpr std::chrono::milliseconds kProbeTimeout{500};
  if (untried == 0) {
    preferred_ = fallback;
    return chosen(fallback);
  }
  client_.Send({.address = addresses_[index], .target = "/healthz", .timeout = kProbeTimeout},
               [this, index, untried, fallback, chosen](const Result<HttpResult>& response) {
                 const bool is_healthy = response && response->status == kHttpOk;
                 Probe((index + 1) % addresses_.size(), is_healthy ? 0 : untried - 1,
                       response ? index : fallback, chosen);
               });
}

}  // namespace lockstep
