#include "gateway/binance/paced_calls.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <memory>

#include "auth/key_table.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"
#include "gateway/api/api_call.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameters.h"
#include "gateway/shares/customer_share.h"
#include "net/io_thread.h"

namespace lockstep {
namespace {

struct RefusalCounter final : ApiReply {
  void Send(ApiResponse response) override { refused += response.status == 429 ? 1U : 0U; }

  std::size_t refused = 0;
};

TEST(PacedCallsTest, TheQueueHasALengthAndADeadline) {
  IngressRing ring(std::size_t{1} << 16U);
  KeyTable keys;
  SimulatedClock clock{0};
  CustomerShares shares({.messages_per_second = 1}, keys, clock, ring, ring);
  IoThread loop;
  std::size_t served = 0;
  PacedCalls paced(loop, clock, [&](const ApiCall& /*call*/, Parameters& /*values*/) { ++served; });
  const auto reply = std::make_shared<RefusalCounter>();
  const ApiCall call{.endpoint = FindEndpoint("order.place"), .identity = {}, .reply = reply};
  Parameters parameters;
  for (std::size_t i = 0; i < PacedCalls::kMaxQueued + 3; ++i) {
    paced.Run(shares.Of(AccountId(1)), call, parameters);
  }
  EXPECT_EQ(served, 2U);
  EXPECT_EQ(reply->refused, 1U);
  clock.AdvanceNs(PacedCalls::kMaxWaitNs);
  while (!paced.empty() && served == 2) {
    loop.Turn(true);
  }
  EXPECT_EQ(reply->refused, PacedCalls::kMaxQueued + 1);
}

}  // namespace
}  // namespace lockstep
