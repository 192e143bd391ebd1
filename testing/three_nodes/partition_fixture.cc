#include "testing/three_nodes/partition_fixture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <utility>

#include "base/status.h"
#include "base/strong_id.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/SessionReject.h"
#include "testing/launch/private_network.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"

namespace lockstep::testing_system {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

}  // namespace

void ClusterPartitionTest::SetUpWith(const std::string& cluster_settings) {
  auto created = PrivateNetwork::Make(kNodes);
  if (!created) {
    GTEST_SKIP() << "cannot create hosts: " << created.error().message();
  }
  network_ = std::move(*created);
  MakeCluster(
      {.cluster_settings = "mtu = 1408\n" + cluster_settings, .hosts = network_->members()});
  StartCluster();
}

bool ClusterPartitionTest::TakesPart(int member) const {
  return HttpGet(cluster().http_address(member), "/cluster/v1/status")
      .body.contains(R"("phase":"serving")");
}

Status ClusterPartitionTest::RunIntruder(int host, const std::string& arguments) {
  const std::string jar = testing_support::BuildDirectory() + "/aeron-all.jar";
  if (!std::filesystem::exists(directory() + "/AeronIntruder.class")) {
    Status compiled =
        network().RunOn(host, "javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -cp " + jar +
                                  " -d " + directory() + " " + testing_support::SourceDirectory() +
                                  "/testing/three_nodes/AeronIntruder.java");
    if (!compiled.ok()) {
      return compiled;
    }
  }
  return network().RunOn(host,
                         "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
                         "--add-opens java.base/jdk.internal.misc=ALL-UNNAMED -cp " +
                             directory() + ":" + jar + " AeronIntruder " + arguments);
}

PinnedClient::PinnedClient(const std::string& address, const Credentials& credentials) {
  auto client = SbeClient::Connect(address);
  EXPECT_TRUE(client);
  client_ = std::move(*client);
  EXPECT_TRUE(client_->Logon(credentials));
}

void PinnedClient::PlaceOrders(int count) {
  for (int i = 0; i < count; ++i) {
    const auto order = commands_.NewOrder(
        {.symbol = 1, .side = sbe::Side::BUY, .price_ticks = 100'000, .quantity_lots = 1'000});
    orders_.push_back(commands_.last_request_id());
    ASSERT_TRUE(client_->Queue(order).ok());
  }
  ASSERT_TRUE(client_->Flush().ok());
}

void PinnedClient::PollBalances(milliseconds time) {
  const auto until = steady_clock::now() + time;
  while (steady_clock::now() < until) {
    ASSERT_TRUE(client_->Send(commands_.Query(QueryKind::kBalances)).ok());
    Drain(10);
  }
}

void PinnedClient::AwaitOutcomes(milliseconds time) {
  const auto until = steady_clock::now() + time;
  while (acknowledged_ + unknown_ + redirected_ < orders_.size() && steady_clock::now() < until) {
    Drain(10);
  }
}

void PinnedClient::Drain(std::int64_t timeout_ms) {
  for (auto message = client_->Receive(timeout_ms); message; message = client_->Receive(0)) {
    HandleMessage(*message);
  }
}

void PinnedClient::HandleMessage(std::span<const std::byte> message) {
  const auto is_order = [this](std::uint64_t high, std::uint64_t low) {
    return std::ranges::find(orders_, RequestId{high, low}) != orders_.end();
  };
  if (auto report = As<sbe::ExecutionReport, 2>(message)) {
    acknowledged_ +=
        is_order(report->reply().requestIdHigh(), report->reply().requestIdLow()) ? 1U : 0U;
  } else if (auto reject = As<sbe::SessionReject, 1>(message)) {
    unknown_ += is_order(reject->requestIdHigh(), reject->requestIdLow()) &&
                        reject->sessionErrorRaw() == sbe::SessionError::OUTCOME_UNKNOWN
                    ? 1U
                    : 0U;
  } else if (auto redirect = As<sbe::Redirect, 1>(message)) {
    redirected_ += is_order(redirect->requestIdHigh(), redirect->requestIdLow()) ? 1U : 0U;
  } else if (TemplateIdOf(message) == sbe::QueryEnd::sbeTemplateId()) {
    ++responses_;
  }
}

}  // namespace lockstep::testing_system
