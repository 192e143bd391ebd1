// Runs the checks and the Matcher on a bare EngineState, without commands or a MatchingEngine.
#include "engine/matching/matcher.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/event_sink.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/checks/order_checks.h"
#include "engine/checks/placement_checks.h"
#include "engine/config/engine_limits.h"
#include "engine/events/event_writer.h"
#include "engine/memory/arena.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFunds = 1'000;

class MemorySink final : public EventSink {
 public:
  std::byte* ClaimSlowly(std::size_t length) override { return events.emplace_back(length).data(); }
  void CommitSlowly(std::size_t length) override { events.back().resize(length); }

  std::vector<std::vector<std::byte>> events;
};

// One symbol without decimals, fees or filters. The buyer has quote units, the seller base units.
class MatcherTest : public ::testing::Test {
 protected:
  MatcherTest() {
    SymbolRecord record{};
    record.id = 1;
    record.base_asset = base_;
    record.quote_asset = quote_;
    record.status = sbe::TradingStatus::TRADING;
    symbol_ = state_.AddSymbol(record);
    state_.ledger.AddFree(buyer_, quote_, kFunds);
    state_.ledger.AddFree(seller_, base_, kFunds);
  }

  std::uint32_t AddAsset(std::uint32_t id) {
    Asset asset{};
    asset.id = id;
    return state_.assets.Add(asset);
  }

  // Checks a good-till-cancel limit order, and places it if it passes.
  RejectReason Submit(AccountSlot account, std::uint8_t side, std::int64_t price_ticks,
                      std::int64_t lots) {
    const OrderRequest request{.price_ticks = price_ticks,
                               .quantity_lots = lots,
                               .quote_quantity = 0,
                               .side = side,
                               .type = kLimit,
                               .time_in_force = kGoodTillCancel,
                               .self_trade_prevention = 0,
                               .client_id = {}};
    OrderParties parties{account, symbol_, state_.orders.pairs.Find(account, symbol_)};
    RejectReason reason = CheckPlainOrder(state_, account, state_.symbols[symbol_], request);
    if (reason == RejectReason::NONE) {
      reason = CheckSpotPlacement(state_, parties, request);
    }
    if (reason == RejectReason::NONE) {
      sink_.events.clear();
      events_.BeginCommand(0, current_.context);
      matcher_.Place(state_.symbols[parties.symbol], parties, request);
      events_.EndCommand();
    }
    return reason;
  }

  // The template ids of the events of the last order that was placed.
  [[nodiscard]] std::vector<std::uint16_t> EventTypes() const {
    std::vector<std::uint16_t> types;
    types.reserve(sink_.events.size());
    for (const std::vector<std::byte>& event : sink_.events) {
      types.push_back(ReadMessageHeader(event).template_id);
    }
    return types;
  }

  const EngineLimits limits_ = EngineLimits::ForTests();
  Arena arena_{EngineState::ArenaBytes(limits_), false};
  EngineState state_{arena_, limits_};
  CurrentCommand current_;
  MemorySink sink_;
  EventWriter events_{sink_, state_.orders};
  Matcher matcher_{state_, current_, events_};

  const std::uint32_t base_ = AddAsset(1);
  const std::uint32_t quote_ = AddAsset(2);
  const AccountSlot buyer_ = state_.accounts.Add(1, sbe::AccountStatus::ACTIVE);
  const AccountSlot seller_ = state_.accounts.Add(2, sbe::AccountStatus::ACTIVE);
  SymbolSlot symbol_ = kNoSymbol;
};

TEST_F(MatcherTest, CrossingOrdersTradeAtTheMakersPrice) {
  constexpr std::uint16_t kReport = sbe::ExecutionReport::sbeTemplateId();
  ASSERT_EQ(Submit(seller_, kSell, 100, 5), RejectReason::NONE);
  EXPECT_EQ(EventTypes(), (std::vector{kReport, sbe::BookUpdate::sbeTemplateId()}));

  ASSERT_EQ(Submit(buyer_, kBuy, 110, 3), RejectReason::NONE);
  EXPECT_EQ(EventTypes(), (std::vector{kReport, sbe::Trade::sbeTemplateId(), kReport, kReport}));
  EXPECT_EQ(current_.outcome.order_status, OrderStatus::FILLED);
  EXPECT_EQ(current_.outcome.cumulative_quote, 300);

  EXPECT_EQ(state_.ledger.Of(buyer_, base_).free, 3);
  EXPECT_EQ(state_.ledger.Of(buyer_, quote_).free, kFunds - 300);
  EXPECT_EQ(state_.ledger.Of(buyer_, quote_).locked, 0);
  EXPECT_EQ(state_.ledger.Of(seller_, quote_).free, 300);
  EXPECT_EQ(state_.ledger.Of(seller_, base_).locked, 2);
  EXPECT_EQ(state_.orders.count(), 1U);
  EXPECT_EQ(state_.FindStaleDigest(), "");
}

TEST_F(MatcherTest, TheChecksRejectBadOrdersWithoutChangingTheState) {
  const std::uint64_t digest = state_.Digest();
  EXPECT_EQ(Submit(buyer_, kBuy, 0, 1), RejectReason::INVALID_PRICE);
  EXPECT_EQ(Submit(buyer_, kBuy, 100, 0), RejectReason::INVALID_QUANTITY);
  EXPECT_EQ(Submit(buyer_, kBuy, 100, 11), RejectReason::INSUFFICIENT_BALANCE);
  EXPECT_EQ(state_.Digest(), digest);
}

}  // namespace
}  // namespace lockstep
