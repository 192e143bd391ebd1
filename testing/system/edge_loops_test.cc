// An edge with several loops serves every kind of client on each of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/raw_connection.h"
#include "testing/system/clusters_fixture.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using EdgeLoopsTest = ClustersTest;

TEST_F(EdgeLoopsTest, EachLoopServesOrdersStreamsAndTheWebSocketApi) {
  using testing_support::RawConnection;
  constexpr std::size_t kLoops = 3;
  const auto edge = LocalExchange::Launch(
      Executable(), {"edge", "--coordinator", coordinators_.address(), "--listen", "127.0.0.1:0",
                     "--gateway-loops", std::to_string(kLoops)});
  ASSERT_TRUE(edge) << edge.error().message();
  const std::string& address = (*edge)->http_address();
  ASSERT_EQ(AwaitHttpStatus(address, "/api/v3/depth?symbol=ETHUSDT", 200).status, 200);
  const std::uint16_t port = ParseAddress(address)->port;

  // The edge assigns connections round-robin, so each group of three covers all loops.
  std::vector<std::unique_ptr<RawConnection>> subscribers;
  for (std::size_t i = 0; i < kLoops; ++i) {
    subscribers.push_back(std::make_unique<RawConnection>(port));
    subscribers.back()->Upgrade("/ws/ethusdt@bookTicker");
    EXPECT_THAT(subscribers.back()->ReadText(), ::testing::HasSubstr(R"("s":"ETHUSDT")"));
  }
  for (std::size_t i = 0; i < kLoops; ++i) {
    const std::string price = std::to_string(101 + i);
    RestParameters order;
    order.Add("symbol", "ETHUSDT").Add("side", "BUY").Add("type", "LIMIT").Add("price", price);
    order.Add("timeInForce", "GTC").Add("quantity", "1");
    const RestResponse placed =
        Send(address, Signed(RestMethod::kPost, "/api/v3/order", order, keys_.maker));
    ASSERT_EQ(placed.status, 200U) << placed.body;
    for (const auto& subscriber : subscribers) {
      EXPECT_THAT(subscriber->ReadText(), ::testing::HasSubstr(R"("b":")" + price + "."));
    }
  }
  for (std::size_t i = 0; i < kLoops; ++i) {
    RawConnection client(port);
    client.Upgrade("/ws-api/v3");
    client.Send(
        testing_support::ClientText(R"({"id":1,"method":"depth","params":{"symbol":"ETHUSDT"}})"));
    EXPECT_THAT(client.ReadText(), ::testing::HasSubstr(R"("bids":[["103.)"));
  }
  const auto code = (*edge)->Terminate();
  ASSERT_TRUE(code) << code.error().message();
  EXPECT_EQ(*code, 0);
}

TEST(EdgeLoops, NumberOutOfRangeIsRefused) {
  for (const char* loops : {"0", "17"}) {
    // Without --coordinator, no edge starts even if the number is accepted.
    const Finished done = RunLockstep({"edge", "--gateway-loops", loops});
    EXPECT_NE(done.exit_code, 0);
    EXPECT_THAT(done.output, ::testing::HasSubstr("--gateway-loops"));
  }
}

}  // namespace
}  // namespace lockstep::testing_system
