#include "testing/system/clusters_fixture.h"

#include <fmt/format.h>

#include <fstream>
#include <utility>

#include "base/clock.h"
#include "testing/launch/local_port.h"

namespace lockstep::testing_system {

void ClustersTest::SetUp() {
  const auto ports = ChooseLocalPorts(4);
  ASSERT_TRUE(ports) << ports.error().message();
  for (const std::uint16_t port : *ports) {
    addresses_.push_back("127.0.0.1:" + std::to_string(port));
  }
  for (const std::size_t cluster : {0U, 1U}) {
    Start(cluster);
    ASSERT_NE(clusters_[cluster], nullptr);
  }
  const auto keys = ReadKeysFile(KeysFile());
  ASSERT_TRUE(keys) << keys.error().message();
  keys_ = *keys;
  coordinators_.Start();
  for (const std::size_t cluster : {0U, 1U}) {
    coordinators_.Administer(
        {"cluster", "set", kNames[cluster], Http(cluster) + "/" + Binary(cluster)});
    coordinators_.Administer({"symbol", "place", kSymbols[cluster], "--id",
                              std::to_string(cluster + 1), "--cluster", kNames[cluster]});
  }
}

void ClustersTest::Start(std::size_t cluster) {
  const std::string settings = directory() + "/" + kNames[cluster] + ".toml";
  std::ofstream(settings) << fmt::format(
      "[exchange]\nkeys = \"{}/keys\"\n[coordinator]\nservice = \"{}\"\ncluster = \"{}\"\n{}",
      directory(), coordinators_.address(), kNames[cluster], more_settings_);
  auto exchange = LocalExchange::Start(Executable(), directory() + "/" + kNames[cluster],
                                       {"--listen", Http(cluster), "--sbe", Binary(cluster),
                                        "--dev-symbols", kSymbols[cluster], "--config", settings});
  ASSERT_TRUE(exchange) << exchange.error().message();
  clusters_[cluster] = std::move(*exchange);
}

RestRequest ClustersTest::Signed(RestMethod method, const std::string& path,
                                 RestParameters parameters, const Credentials& key) {
  return MakeSignedRequest(method, path, std::move(parameters), key, SystemClock().WallNs() / 1'000,
                           60'000);
}

RestResponse ClustersTest::Send(const std::string& address, const RestRequest& request) {
  const auto response = RestClient(address).SendWithRetries(request);
  EXPECT_TRUE(response) << response.error().message();
  return response.value_or(RestResponse());
}

}  // namespace lockstep::testing_system
