// A client of a remote Auth service: exchanges sealed messages (sealed_messages.h) over HTTP.
#pragma once

#include <string>

#include "auth/crypto/master_key.h"
#include "auth/feed/key_source.h"
#include "auth/feed/sealed_messages.h"
#include "client/rest/rest_client.h"

namespace lockstep {

class RemoteKeySource final : public KeySource {
 public:
  // `address`: host:port of the service.
  RemoteKeySource(std::string address, MasterKey secret);

  [[nodiscard]] Result<std::vector<std::byte>> Fetch(const FeedPosition& known,
                                                     std::int64_t wait_ms) override;
  [[nodiscard]] Result<ReportResponse> Report(const GatewayReport& report) override;

 private:
  [[nodiscard]] Result<std::vector<std::byte>> Exchange(const RestRequest& sent,
                                                        const FeedRequest& request,
                                                        std::int64_t timeout_ms);

  std::string address_;
  MasterKey secret_;
  RestClient client_;
};

}  // namespace lockstep
