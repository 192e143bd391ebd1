#include <gtest/gtest.h>

#include <string_view>

#include "gateway/fix/codec/tags.h"
#include "testing/purity/memory_counter.h"
#include "testing/support/binance_fix_session.h"

namespace lockstep::fix {
namespace {

TEST(BinanceFixSession, AllocatesNothingAfterItsFirstRequests) {
  constexpr std::string_view kLongestId = "123456789-123456789-123456789-123456";
  BinanceSessionRig rig;
  const auto trade = [&] {
    for (const MsgType type :
         {MsgType::kNewOrderSingle, MsgType::kCancelAndNewOrder, MsgType::kOrderCancelRequest}) {
      rig.Request(type, kLongestId);
      rig.Report(kLongestId);
      rig.session->FlushEvents();
      rig.sent.Consume(rig.sent.size());
    }
  };
  trade();
  const testing::MemoryCounter counter;
  trade();
  trade();
  EXPECT_EQ(testing::MemoryCounter::Calls(), 0U);
  EXPECT_EQ(rig.counters.commands_accepted.load(), 9U);
}

}  // namespace
}  // namespace lockstep::fix
