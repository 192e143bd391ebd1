// A Coordinator and two single-node clusters, A with BTCUSDT and B with ETHUSDT. All processes keep
// their addresses across restarts.
#pragma once

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/coordinators.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {

class ClustersTest : public SystemTest {
 protected:
  static constexpr const char* kNames[] = {"A", "B"};
  static constexpr const char* kSymbols[] = {"BTCUSDT", "ETHUSDT"};

  // Create any user keys in directory() + "/keys" before calling SetUp.
  void SetUp() override;

  [[nodiscard]] std::string KeysFile() const { return directory() + "/keys/dev-keys.json"; }
  [[nodiscard]] const std::string& Http(std::size_t cluster) const {
    return addresses_[2 * cluster];
  }
  [[nodiscard]] const std::string& Binary(std::size_t cluster) const {
    return addresses_[2 * cluster + 1];
  }

  // Also restarts a killed cluster.
  void Start(std::size_t cluster);
  void Kill(std::size_t cluster) { clusters_[cluster]->Kill(); }

  static RestRequest Signed(RestMethod method, const std::string& path, RestParameters parameters,
                            const Credentials& key);
  // Retries the request until it gets a response.
  static RestResponse Send(const std::string& address, const RestRequest& request);

  Coordinators coordinators_{directory(), directory() + "/keys"};
  lockstep::KeysFile keys_;
  std::string more_settings_;  // TOML that Start adds to the settings

 private:
  std::vector<std::string> addresses_;  // HTTP and SBE address of A, then of B
  std::unique_ptr<LocalExchange> clusters_[2];
};

}  // namespace lockstep::testing_system
