// A client of a remote Auth service: exchanges sealed messages (sealed_messages.h) over HTTP.
//
// Of several services, it stays with one until that fails or is silent for a second. The same call
// then tries each of the others once.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/key_source.h"
#include "auth/feed/sealed_messages.h"
#include "client/rest/rest_client.h"

namespace lockstep {

class RemoteKeySource final : public KeySource {
 public:
  // `addresses`: host:port of each service, separated by commas. Several must share a store.
  RemoteKeySource(const std::string& addresses, MasterKey secret);

  [[nodiscard]] Result<std::vector<std::byte>> Fetch(const FeedPosition& known,
                                                     std::int64_t wait_ms) override;
  [[nodiscard]] Result<ReportResponse> Report(const GatewayReport& report) override;

 private:
  // Repeats `attempt` with the next service until it succeeds. Returns the last error otherwise.
  template <class Attempt>
  [[nodiscard]] Result<std::vector<std::byte>> TryEach(const Attempt& attempt);
  // Longer if no other service can help, because this one may just be slow.
  [[nodiscard]] std::int64_t PatienceMs() const;
  [[nodiscard]] Result<std::vector<std::byte>> Exchange(const RestRequest& sent,
                                                        const FeedRequest& request,
                                                        std::int64_t timeout_ms);

  std::vector<std::string> addresses_;
  MasterKey secret_;
  std::deque<RestClient> clients_;  // one for each address
  std::size_t current_ = 0;
  std::size_t failed_rounds_ = 0;  // calls in a row in which all services failed
};

}  // namespace lockstep
