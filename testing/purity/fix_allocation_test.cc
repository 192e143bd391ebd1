#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/time_units.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "testing/purity/memory_counter.h"

namespace lockstep::fix {
namespace {

TEST(FixCodec, AllocatesNothingForValidOrInvalidMessages) {
  MessageWriter writer(Dialect::kStandard);
  Message message;
  std::size_t valid = 0;
  std::size_t symbols = 0;
  const testing::MemoryCounter counter;
  for (std::int64_t i = 0; i < 100; ++i) {
    writer.Begin(MsgType::kMarketDataIncrementalRefresh).Int(tag::kNoMdEntries, i % 2);
    writer.Char(tag::kMdUpdateAction, '0').Text(tag::kSymbol, "A_NAME_THAT_A_STRING_ALLOCATES_FOR");
    writer.Decimal(tag::kMdEntryPx, i - 50, 2);
    const std::string_view bytes = writer.Finish({"A", "B", 1, i * kNsPerHour});
    ASSERT_EQ(FrameMessage(bytes.substr(1)).result, Framing::kGarbled);
    ASSERT_TRUE(message.Parse(bytes.substr(0, FrameMessage(bytes).size)));
    ASSERT_EQ(message.TimeNs(tag::kSendingTime), i * kNsPerHour);
    valid += Validate(message, Dialect::kStandard) ? 0U : 1U;
    for (const Fields entry : message.Group(tag::kNoMdEntries)) {
      symbols += entry.Has(tag::kSymbol) ? 1U : 0U;
    }
  }
  EXPECT_EQ(testing::MemoryCounter::Calls(), 0U);
  EXPECT_EQ(valid, 50U);
  EXPECT_EQ(symbols, 50U);
}

}  // namespace
}  // namespace lockstep::fix
