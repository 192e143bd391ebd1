// The project's clients and commands against an exchange that uses TLS.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/cluster_client.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "client/rest/stream_client.h"
#include "client/sbe_client.h"
#include "lockstep/client.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/limit_order.h"
#include "testing/support/test_certificate.h"
#include "testing/system/sdk_order.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

constexpr std::int64_t kTlsTimeoutMs = 20'000;

class TlsTest : public SystemTest {
 protected:
  void SetUp() override {
    testing_support::WriteCertificate(directory(), "exchange");
    chain_ = directory() + "/chain.pem";
    options_ = {"--tls-cert", chain_, "--tls-key", directory() + "/key.pem"};
    setenv("SSL_CERT_FILE", chain_.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): no threads yet
  }
  void TearDown() override { unsetenv("SSL_CERT_FILE"); }  // NOLINT(concurrency-mt-unsafe)

  std::string chain_;
  std::vector<std::string> options_;
};

TEST_F(TlsTest, OrdersEventsAndAdminCommandsWorkOverTls) {
  const auto exchange = StartExchange(options_);
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  const std::string address = "https://" + exchange->http_address();
  const auto events = OpenUserDataStream(address, keys->maker);
  ASSERT_TRUE(events) << events.error().message();
  SpotApi maker(address, keys->maker);
  const auto placed =
      maker.PlaceOrder(testing_support::LimitOrder("SELL", 60'000'00'000'000, 1'000'000));
  ASSERT_TRUE(placed) << placed.error().message();
  const auto event = (*events)->Receive(kTlsTimeoutMs);
  ASSERT_TRUE(event) << event.error().message();
  EXPECT_THAT(std::string(*event), HasSubstr("executionReport"));

  const std::vector<std::string> list = {
      "admin", "--http", address, "--keys", exchange->keys_path(), "symbol", "list"};
  const Finished listed = RunLockstep(list);
  EXPECT_EQ(listed.exit_code, 0) << listed.output;
  EXPECT_THAT(listed.output, HasSubstr("BTCUSDT"));
}

TEST_F(TlsTest, BinaryGatewaySupportsTls) {
  const auto exchange = StartExchange(options_);
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  const std::string address = "tls://" + exchange->sbe_address();
  const auto client = SbeClient::Connect(address);
  ASSERT_TRUE(client) << client.error().message();
  EXPECT_TRUE((*client)->Logon(keys->maker));
  // The SDK's client, which never blocks.
  ClusterClient cluster({.nodes = {address}, .credentials = keys->maker}, {});
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTlsTimeoutMs);
  while (!cluster.IsReady() && std::chrono::steady_clock::now() < end) {
    cluster.Poll(10);
  }
  EXPECT_TRUE(cluster.IsReady());
}

TEST_F(TlsTest, CoordinatorMapPointsToTlsBinaryPorts) {
  options_.insert(options_.end(), {"--coordinator", "embedded", "--cluster", "A"});
  const auto exchange = StartExchange(options_);
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  sdk::ClientOptions options;
  options.coordinator = "https://" + exchange->http_address();
  options.transport = sdk::Transport::kBinary;
  options.api_key = keys->maker.api_key;
  options.api_secret = keys->maker.api_secret;
  EXPECT_EQ(PlaceWithSdk(options), "");
}

TEST_F(TlsTest, UntrustedServerGetsNoRequest) {
  // Give the server copies; otherwise it would reload the certificate that the clients trust later.
  options_ = {"--listen", "127.0.0.2:0"};
  for (const auto& [option, name] :
       {std::pair("--tls-cert", "/chain.pem"), std::pair("--tls-key", "/key.pem")}) {
    std::filesystem::copy_file(directory() + name, directory() + name + ".served");
    options_.insert(options_.end(), {option, directory() + name + ".served"});
  }
  const auto exchange = StartExchange(options_);
  ASSERT_NE(exchange, nullptr);
  const auto why = [&exchange] {
    RestClient client("https://" + exchange->http_address());
    const auto response = client.Send(MakePublicRequest("/api/v3/time"));
    return response ? "" : response.error().message();
  };
  EXPECT_THAT(why(), HasSubstr("is not trusted: certificate verify failed: IP address mismatch"));
  const auto why_binary = [](const std::string& address) {
    const auto client = SbeClient::Connect(address);
    return client ? "" : client.error().message();
  };
  const std::string secure = "tls://" + exchange->sbe_address();
  EXPECT_EQ(why_binary(secure), "");
  testing_support::WriteCertificate(directory(), "other");
  EXPECT_THAT(why(),
              HasSubstr("is not trusted: certificate verify failed: self-signed certificate"));
  EXPECT_THAT(why_binary(secure),
              HasSubstr("is not trusted: certificate verify failed: self-signed certificate"));

  const Finished refused = RunLockstep({"--ca", directory() + "/key.pem", "top"});
  EXPECT_EQ(refused.exit_code, 2);
  EXPECT_THAT(refused.output, HasSubstr("key.pem: no certificate in PEM"));
}

TEST_F(TlsTest, AuthServiceSupportsTls) {
  std::vector<std::string> serve = {"auth", "--data", data(), "serve", "--listen", "127.0.0.1:0"};
  serve.insert(serve.end(), options_.begin(), options_.end());
  const auto service = LocalExchange::Launch(Executable(), serve);
  ASSERT_TRUE(service) << service.error().message();
  RestClient client("https://" + (*service)->http_address());
  const auto response = client.Send(MakePublicRequest("/.well-known/jwks.json"));
  ASSERT_TRUE(response) << response.error().message();
  EXPECT_THAT(response->body, HasSubstr("Ed25519"));
}

}  // namespace
}  // namespace lockstep::testing_system
