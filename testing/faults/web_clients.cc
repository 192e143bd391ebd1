#include "testing/faults/web_clients.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <utility>

#include "testing/support/http_get.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {

void WebClients::Start(const LocalCluster& cluster, const Credentials& credentials) {
  ASSERT_NO_FATAL_FAILURE(coordinator_.Start());
  std::vector<std::string> nodes;
  std::vector<std::string> set = {"cluster", "set", "A"};
  for (int member = 0; member < cluster.size(); ++member) {
    nodes.push_back(cluster.http_address(member));
    set.push_back(cluster.http_address(member) + "/" + cluster.sbe_address(member));
  }
  coordinator_.Administer(set);
  coordinator_.Administer({"symbol", "place", "BTCUSDT", "--id", "1", "--cluster", "A"});
  auto edge = LocalExchange::Launch(
      Executable(),
      {"edge", "--coordinator", coordinator_.AddressList(), "--listen", "127.0.0.1:0"});
  ASSERT_TRUE(edge) << edge.error().message();
  edge_ = std::move(*edge);
  ASSERT_EQ(AwaitHttpStatus(edge_->http_address(), "/api/v3/depth?symbol=BTCUSDT", 200).status,
            200);
  nodes.insert(nodes.begin(), edge_->http_address());
  for (const std::string& address : nodes) {
    streams_.push_back(std::make_unique<StreamChecker>(address));
  }
  trader_ = std::make_unique<RestTrader>(nodes, credentials);
}

void WebClients::CompareStreams(const std::map<std::uint64_t, std::int64_t>& real) const {
  constexpr std::int64_t kLotE8 = 1'000;  // the --dev lot size
  for (const auto& stream : streams_) {
    stream->ExpectSameBookAsRest();
    for (const auto& [id, quantity_e8] : stream->trades()) {
      ASSERT_TRUE(real.contains(id) && real.at(id) * kLotE8 == quantity_e8)
          << "trade " << id << " was published, but never happened";
    }
  }
  fmt::print("the edge streamed {} trades on {} connections\n", streams_.front()->trades().size(),
             streams_.front()->connections());
}

}  // namespace lockstep::testing_system
