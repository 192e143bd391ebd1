// What the log gets for the sample commands of version 2.
#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "lockstep_sbe_v2/NewOrder.h"
#include "lockstep_sbe_v2/SetContract.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/shape.h"
#include "protocol/symbol_limits.h"
#include "protocol/trailing_record.h"
#include "protocol/wire/from_client.h"
#include "testing/protocol_doc/make_sample.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {
namespace {

std::vector<std::byte> Logged(std::vector<std::byte> message) {
  const FromClient result(message);
  EXPECT_EQ(result.error(), "");
  EXPECT_EQ(CheckShape(result.message(), kCommandShapes), ShapeError::kNone);
  return {result.message().begin(), result.message().end()};
}

std::vector<std::byte> LoggedSample(std::string_view name) {
  std::vector<SampleMessage> samples = SampleVersionTwoCommands();
  std::erase_if(samples, [&](const SampleMessage& sample) { return sample.name != name; });
  return Logged(samples.at(0).bytes);
}

TEST(VersionTwo, APlainOrderIsLoggedAsInVersionOne) {
  const auto fill = [](auto& m) { m.price(5).quantity(6).symbol(7).putClientOrderId("a", 1); };
  EXPECT_EQ(Logged(Make<sbe::v2::NewOrder>("", fill).bytes), Make<sbe::NewOrder>("", fill).bytes);
}

TEST(VersionTwo, NamedFieldsReachTheirRecords) {
  EXPECT_EQ(AttributesOf(LoggedSample("NewOrder"), 1), OrderAttributes{.stop_price = 4'200'000});
  EXPECT_EQ(AttributesOf(LoggedSample("CancelReplace"), 2),
            OrderAttributes{.display_quantity = 10'000});
  EXPECT_EQ(Decode<sbe::CancelOrder>(LoggedSample("CancelOrder")).reserved(), 1U);
  EXPECT_EQ(Decode<sbe::ReplaceOrder>(LoggedSample("ReplaceOrder")).peg(), 132);
  EXPECT_EQ(std::string(TrailingField(LoggedSample("ReplaceOrder"), 1)), "my-order-2");
  EXPECT_EQ(Decode<sbe::PlaceOrderList>(LoggedSample("PlaceOrderList")).secondPeg(), 3);
  EXPECT_EQ(TrailingRecord<ListLabels>(LoggedSample("PlaceOrderList"), 4),
            (ListLabels{{{0, 0}, {5, 0}, {0, 1'000'000}}}));
  EXPECT_EQ(LimitsOf(LoggedSample("CreateSymbol")), (SymbolLimits{0, 0, 10, 0, 0}));
  EXPECT_EQ(LimitsOf(LoggedSample("SetSymbolRules")), (SymbolLimits{900'000, 5, 10, 20, 0}));
  EXPECT_EQ(RowsFrom<FeedRows>(Decode<sbe::SetContract>(LoggedSample("SetContract")).feeds()),
            (FeedRows{{{901, 2, 0}, {902, 1, 0}, {903, 1, 0}}}));
}

TEST(VersionTwo, ALaterVersionMayHaveALongerBlock) {
  for (SampleMessage& sample : SampleVersionTwoCommands()) {
    const MessageHeaderView header = ReadMessageHeader(sample.bytes);
    sample.bytes.insert(sample.bytes.begin() + kMessageHeaderBytes + header.block_length,
                        std::byte{0xff});
    sbe::MessageHeader(SbeBuffer(sample.bytes.data()), kMessageHeaderBytes)
        .blockLength(header.block_length + 1U)
        .version(3);
    EXPECT_EQ(Logged(sample.bytes), LoggedSample(sample.name)) << sample.name;
  }
}

TEST(VersionTwo, EveryTruncatedCommandIsRefused) {
  for (SampleMessage& sample : SampleVersionTwoCommands()) {
    for (sample.bytes.pop_back(); sample.bytes.size() >= kMessageHeaderBytes;
         sample.bytes.pop_back()) {
      std::vector<std::byte> exact = sample.bytes;
      EXPECT_TRUE(FromClient(exact).is_truncated()) << sample.name << " " << exact.size();
    }
  }
}

TEST(VersionTwo, ACommandThatOutgrowsTheLogsFormIsRefused) {
  SampleMessage order = Make<sbe::v2::NewOrder>(
      "", [](auto& m) { m.strategyId(1).putClientOrderId(std::string(200, 'a')); });
  EXPECT_EQ(FromClient(order.bytes).error(), "a client order id is too long");
  SampleMessage contract = Make<sbe::v2::SetContract>("", [](auto& m) {
    for (auto& tiers = m.tiersCount(13); tiers.hasNext();) {
      tiers.next();
    }
    m.feedsCount(0);
  });
  EXPECT_EQ(FromClient(contract.bytes).error(), "a contract has at most 12 tiers and 9 feeds");
}

}  // namespace
}  // namespace lockstep
