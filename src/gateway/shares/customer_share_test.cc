#include "gateway/shares/customer_share.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "gateway/ingress_adapter.h"
#include "gateway/outcome_meter.h"
#include "gateway/shares/customer_limits.h"
#include "gateway/shares/customer_pacer.h"
#include "gateway/shares/demand.h"
#include "gateway/shares/order_allowance.h"
#include "gateway/shares/session_share.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/Liquidity.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Accounts 11 to 19 are sub-accounts of 10, and so on.
class TenAccountsEach final : public KeyStore {
 public:
  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view /*api_key*/) const override {
    return nullptr;
  }
  [[nodiscard]] std::uint64_t generation() const override { return 1; }
  [[nodiscard]] AccountId MainAccountOf(AccountId account) const override {
    return AccountId(account.value() / 10 * 10);
  }
  [[nodiscard]] std::vector<AccountId> SubAccountsOf(AccountId account) const override {
    return {AccountId(account.value() + 1), AccountId(account.value() + 2)};
  }
};

struct SharedNode {
  explicit SharedNode(CustomerLimits limits)
      : shares(std::move(limits), keys, clock, commands, queries) {
    ingress.SetShares(&shares);
  }

  CustomerShare& Funded(std::uint64_t account) {
    CustomerShare& share = shares.Of(AccountId(account));
    share.NoteFunds();
    return share;
  }
  // Does the engine's part, with money in one account at most.
  void ServeFundsChecks(std::uint64_t funded = 0) {
    static_cast<void>(queries.Read(
        [&](std::span<const std::byte> query) {
          return shares.ServeFundsCheck(query, [&](AccountId id) { return id.value() == funded; });
        },
        kEndless));
  }
  CustomerShare& Unfunded(std::uint64_t account) {
    CustomerShare& share = shares.Of(AccountId(account));
    share.CheckFunds();
    ServeFundsChecks();
    return share;
  }
  // Returns how many messages pass before one must wait. `then` follows each.
  int Flood(CustomerShare& share, Lane lane, const auto& then) const {
    int passed = 0;
    for (; passed < kEndless && !share.Admit({lane}, false, clock.MonotonicNs()); ++passed) {
      then();
    }
    return passed;
  }
  int Flood(CustomerShare& share, Lane lane = Lane::kOrdinary) const {
    return Flood(share, lane, [] {});
  }
  template <class Command>
  bool Submit(std::uint64_t account, bool is_operator = false) {
    std::array<std::byte, 120> command{};
    static_cast<void>(Encode<Command>(command.data(), command.size()));
    return ingress.SubmitCommand(command, {SessionId(1), AccountId(account), 0, is_operator}, 0);
  }
  template <class Command>
  int Fill(std::uint64_t account, bool is_operator = false) {
    int written = 0;
    while (Submit<Command>(account, is_operator)) {
      ++written;
    }
    return written;
  }
  // Returns how many sessions the customer gets on a port of 32 connections.
  int OpenAll(CustomerShare& share) {
    int opened = 0;
    while (opened < kEndless && sessions.emplace_back().Acquire(&share, SessionKind::kBinary, 32)) {
      ++opened;
    }
    return opened;
  }

  static constexpr int kEndless = 20'000;
  IngressRing commands{std::size_t{1} << 20U};
  IngressRing queries{std::size_t{1} << 20U};
  TenAccountsEach keys;
  SimulatedClock clock{0};
  CustomerShares shares;
  IngressAdapter ingress{commands, queries, NodeId(1)};
  std::deque<SessionShare> sessions;
};

TEST(CustomerShareTest, OverheadIsPacedForEachCustomerAndLane) {
  SharedNode node({.overhead_per_second = 100, .market_makers = {30}});
  EXPECT_EQ(node.Flood(node.Funded(11)), 200);
  EXPECT_EQ(node.Flood(node.Funded(12)), 0);
  EXPECT_EQ(node.Flood(node.Funded(12), Lane::kUrgent), 200);
  EXPECT_EQ(node.Flood(node.Funded(20), Lane::kUrgent), 200);
  EXPECT_EQ(node.Flood(node.Funded(31)), 2'000);
  node.clock.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(node.Flood(node.Funded(10)), 100);
  EXPECT_EQ(node.shares.OfKey(AccountId(10), kPermissionRisk), nullptr);
}

TEST(CustomerShareTest, OnlyTheMessageRateSlowsTrading) {
  for (const auto& [rate, passes] : {std::pair(0U, SharedNode::kEndless), std::pair(500U, 1'000)}) {
    SharedNode node({.messages_per_second = rate, .overhead_per_second = 10});
    CustomerShare& share = node.Funded(10);
    EXPECT_EQ(node.Flood(share, Lane::kOrdinary, [&] { share.OnUsefulCommands(1); }), passes);
  }
}

TEST(CustomerShareTest, CustomersWithoutFundsShareOneBudget) {
  SharedNode node({.overhead_per_second = 100});
  EXPECT_EQ(node.Flood(node.shares.Of(AccountId(10))), 200 + 32);
  EXPECT_EQ(node.Flood(node.shares.Of(AccountId(20))), 32);
  EXPECT_EQ(node.Flood(node.Funded(20)), 200);
}

TEST(CustomerShareTest, OrdersWithoutMoneyEarnNothing) {
  SharedNode node({.overhead_per_second = 100});
  CustomerShare& share = node.Unfunded(10);
  EXPECT_EQ(node.Flood(share, Lane::kOrdinary, [&] { share.OnUsefulCommands(1); }), 200 + 32);
}

TEST(CustomerShareTest, TheStatusFollowsTheMoneyOfAllAccounts) {
  SharedNode node({.overhead_per_second = 100});
  node.Flood(node.Unfunded(20));
  CustomerShare& share = node.shares.Of(AccountId(11));
  EXPECT_EQ(node.Flood(share), 32);
  node.ServeFundsChecks(12);
  EXPECT_EQ(node.Flood(share), 200);
  for (const std::uint64_t holder : {20U, 10U}) {
    node.clock.AdvanceNs(5 * kNsPerSecond);
    node.Flood(share);
    node.ServeFundsChecks(holder);
    EXPECT_EQ(share.is_funded(), holder == 10);
  }
}

TEST(CustomerShareTest, TheFirstCancelAfterAStartPassesTheCrowd) {
  SharedNode node({});
  node.Unfunded(20);
  node.Fill<sbe::CancelAll>(20);
  EXPECT_FALSE(node.shares.Of(AccountId(10)).Admit({Lane::kUrgent}, false, 0));
  EXPECT_TRUE(node.Submit<sbe::CancelAll>(10));
}

TEST(CustomerShareTest, FewQueriesAreInFlightAndRowsCost) {
  SharedNode node({});
  CustomerShare& share = node.Funded(10);
  const auto query = [&] {
    EXPECT_TRUE(node.ingress.SubmitSequenceQuery({SessionId(1), AccountId(10)}, 0));
  };
  EXPECT_EQ(node.Flood(share, Lane::kRead, query), 32);
  share.OnQueryEnd(1'024);
  share.OnQueryEnd(1'024);
  EXPECT_EQ(node.Flood(share, Lane::kRead, query), 0);
  share.OnQueryEnd(1);
  share.OnQueryEnd(1);
  EXPECT_EQ(node.Flood(share, Lane::kRead, query), 1);
}

TEST(CustomerShareTest, AFloodOfCancelsDoesNotStarveAnotherConnection) {
  SharedNode node({});
  CustomerShare& share = node.Funded(10);
  CustomerPacer quiet(&share);
  for (const bool passes : {false, true}) {
    node.Flood(share, Lane::kUrgent);
    EXPECT_EQ(quiet.Admit({Lane::kUrgent}, node.clock.MonotonicNs()), passes);
    node.clock.AdvanceNs(CustomerPacer::kUrgentOverdueNs);
  }
}

TEST(CustomerShareTest, OneCustomerTakesLittleOfAStalledRing) {
  SharedNode node({.overhead_per_second = 0});
  node.Flood(node.Funded(10), Lane::kOrdinary, [&] { node.Submit<sbe::NewOrder>(10); });
  node.Flood(node.Funded(10), Lane::kUrgent, [&] { node.Submit<sbe::CancelAll>(10); });
  EXPECT_LT(node.commands.UsedBytes(), node.commands.capacity() / 5);
  EXPECT_GE(node.Flood(node.Funded(20)), 256);
}

TEST(CustomerShareTest, EachMoreUrgentCommandFindsRoom) {
  SharedNode node({});
  node.Funded(10);
  node.Unfunded(20);
  EXPECT_GT(node.Fill<sbe::NewOrder>(10), 6'000);
  EXPECT_GT(node.Fill<sbe::CancelAll>(20), 400);
  EXPECT_GT(node.Fill<sbe::CancelOrder>(10), 400);
  EXPECT_GT(node.Fill<sbe::PostPrice>(10), 400);
  EXPECT_GT(node.Fill<sbe::CancelAll>(10, true), 400);
}

TEST(CustomerShareTest, ALowDiskIsSharedByTheDay) {
  SharedNode node({.disk_reserve_mib = 1});
  node.shares.disk().SetFreeBytes(2U << 20U);
  node.Unfunded(30);
  node.Unfunded(40);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(30), 128);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(40), 0);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(11), 128);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(12), 0);
  node.clock.AdvanceNs(kNsPerDay);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(12), 128);
  node.shares.disk().SetFreeBytes(8U << 20U);
  EXPECT_GT(node.Fill<sbe::NewOrder>(12), 5'000);
}

TEST(CustomerShareTest, TheDiskReserveIsForUrgentCommands) {
  SharedNode node({.disk_reserve_mib = 1});
  node.shares.disk().SetFreeBytes(1U << 20U);
  node.Funded(10);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(10), 0);
  EXPECT_EQ(node.Fill<sbe::CancelOrder>(10), 32 + 32);
  node.clock.AdvanceNs(kNsPerSecond);
  EXPECT_EQ(node.Fill<sbe::CancelAll>(10), 1);
  EXPECT_TRUE(node.ingress.SubmitDisconnectCancel({SessionId(1), AccountId(10)}, 0));
  EXPECT_TRUE(node.Submit<sbe::PostPrice>(10));
  EXPECT_TRUE(node.Submit<sbe::NewOrder>(10, true));
  EXPECT_EQ(node.Fill<sbe::PostPrice>(20), 32 + 32);  // not a feed
}

TEST(CustomerShareTest, UselessCancelsDoNotDrainTheReserve) {
  SharedNode node({.disk_reserve_mib = 1});
  node.shares.disk().SetFreeBytes(1U << 20U);
  int passed = 0;
  for (int minute = 0; minute < 3 * 24 * 60; ++minute) {
    node.clock.AdvanceNs(60 * kNsPerSecond);
    passed += node.Fill<sbe::CancelOrder>(10);
    static_cast<void>(node.commands.Read([](auto) { return true; }, SharedNode::kEndless));
  }
  EXPECT_GT(passed, 900);
  EXPECT_LT(passed, 1'000);
  EXPECT_EQ(node.Fill<sbe::CancelOrder>(20), 32 + 32);

  node.shares.disk().SetFreeBytes(8U << 20U);
  node.shares.disk().SetFreeBytes(1U << 20U);
  node.clock.AdvanceNs(kNsPerDay);
  EXPECT_EQ(node.Fill<sbe::CancelOrder>(10), 32 + 32);
}

TEST(CustomerShareTest, RealCancelsAlwaysHaveRoomInTheReserve) {
  SharedNode node({.disk_reserve_mib = 1});
  node.shares.disk().SetFreeBytes(1'000);
  std::array<std::byte, 512> event{};
  auto report = Encode<sbe::ExecutionReport>(event.data(), event.size());
  report.execType(sbe::ExecType::CANCELED).header().account(10);
  for (int order = 0; order < 1'000; ++order) {
    node.clock.AdvanceNs(kNsPerSecond);
    ASSERT_TRUE(node.Submit<sbe::CancelOrder>(10)) << order;
    static_cast<void>(node.commands.Read([](auto) { return true; }, SharedNode::kEndless));
    ChargeEventToDisk(node.shares, sbe::ExecutionReport::sbeTemplateId(), event);
  }
}

TEST(CustomerShareTest, CommandsThatStoreRowsHaveADailyShare) {
  SharedNode node({.free_commands_per_day = 160, .market_makers = {30}});
  EXPECT_EQ(node.Fill<sbe::NewOrder>(10), 160);
  EXPECT_FALSE(node.Submit<sbe::AmendOrder>(11));
  EXPECT_FALSE(node.Submit<sbe::ReplaceOrder>(11));
  EXPECT_FALSE(node.Submit<sbe::InternalTransfer>(11));
  EXPECT_TRUE(node.Submit<sbe::CancelOrder>(10));
  EXPECT_TRUE(node.Submit<sbe::CancelAllAfter>(10));
  EXPECT_TRUE(node.Submit<sbe::NewOrder>(10, true));
  std::array<std::byte, 120> margin{};
  Encode<sbe::ChangeHolding>(margin.data(), margin.size())
      .change(sbe::HoldingChange::MARGIN)
      .value(1);
  EXPECT_TRUE(node.shares.AdmitsRows(AccountId(10), margin));

  EXPECT_EQ(node.Fill<sbe::NewOrder>(30), 1'600);
  node.Unfunded(20);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(20), 10);
  node.clock.AdvanceNs(kNsPerDay / 4);
  EXPECT_EQ(node.Fill<sbe::TransferOut>(10), 40);
}

TEST(CustomerShareTest, ASmallDailyShareRefillsAtItsOwnRate) {
  SharedNode node({.free_commands_per_day = 24});
  node.Unfunded(20);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(10), 24);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(20), 2);
  int funded = 0;
  int unfunded = 0;
  for (int minute = 1; minute <= 24 * 60; ++minute) {
    node.clock.AdvanceNs(60 * kNsPerSecond);
    funded += node.Fill<sbe::NewOrder>(10);
    unfunded += node.Fill<sbe::NewOrder>(20);
    ASSERT_EQ(funded, minute / 60);
  }
  EXPECT_EQ(unfunded, 1);  // at 16 each
}

TEST(CustomerShareTest, AFillWithAFeeEarnsFreeCommandsAndATransferCostsSome) {
  SharedNode node({.free_commands_per_day = 2'000});
  FreeCommandMeter meter;
  std::array<std::byte, 512> event{};
  const auto fill = [&](std::int64_t taker_fee) {
    auto report = Encode<sbe::ExecutionReport>(event.data(), event.size());
    report.execType(sbe::ExecType::TRADE).liquidity(sbe::Liquidity::MAKER).fee(0);
    report.header().account(11);
    meter.OnEvent(node.shares, sbe::ExecutionReport::sbeTemplateId(), event);
    report.liquidity(sbe::Liquidity::TAKER).fee(taker_fee).header().account(20);
    meter.OnEvent(node.shares, sbe::ExecutionReport::sbeTemplateId(), event);
  };
  EXPECT_EQ(node.Fill<sbe::NewOrder>(11) + node.Fill<sbe::NewOrder>(20), 4'000);
  fill(0);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(11) + node.Fill<sbe::NewOrder>(20), 0);
  fill(1);
  Encode<sbe::TransferReport>(event.data(), event.size())
      .state(sbe::TransferState::SENT)
      .header()
      .account(20);
  meter.OnEvent(node.shares, sbe::TransferReport::sbeTemplateId(), event);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(11), 1'000);
  EXPECT_EQ(node.Fill<sbe::NewOrder>(20), 1'000 - 32);
}

TEST(CustomerShareTest, MarginCanBeAddedAtTheReserve) {
  SharedNode node({.disk_reserve_mib = 1});
  node.shares.disk().SetFreeBytes(1U << 20U);
  const auto admits = [&](sbe::HoldingChange::Value change, std::int64_t value) {
    std::array<std::byte, 120> command{};
    Encode<sbe::ChangeHolding>(command.data(), command.size()).change(change).value(value);
    return node.Funded(10).AdmitToDisk(command);
  };
  EXPECT_TRUE(admits(sbe::HoldingChange::MARGIN, 1));
  EXPECT_TRUE(admits(sbe::HoldingChange::WALLET, 1));
  EXPECT_FALSE(admits(sbe::HoldingChange::MARGIN, -1));
  EXPECT_FALSE(admits(sbe::HoldingChange::LEVERAGE, 1));
  EXPECT_EQ(node.Fill<sbe::CancelOrder>(10), 32 + 32 - 2);

  // Waste on margin leaves room for cancels.
  int passed = 0;
  for (int second = 0; second < 1'000; ++second) {
    node.clock.AdvanceNs(kNsPerSecond);
    passed += admits(sbe::HoldingChange::MARGIN, 1) ? 1 : 0;
  }
  EXPECT_LT(passed, 300);
  EXPECT_TRUE(node.Submit<sbe::CancelOrder>(10));
}

TEST(CustomerShareTest, ClosingOrdersExceedTheOrderLimits) {
  SharedNode node({.orders_per_10_seconds = 3, .orders_per_day = 7});
  OrderAllowance& orders = node.Funded(10).orders();
  const auto excess = [&](std::uint32_t count, bool closes, std::int64_t second) {
    const auto found = orders.Take(count, closes, second * kNsPerSecond);
    return found ? found->interval : "";
  };
  EXPECT_EQ(excess(2, false, 0), "");
  EXPECT_EQ(excess(2, false, 1), "10 SECOND");
  EXPECT_EQ(excess(4, true, 2), "");
  EXPECT_EQ(excess(1, true, 3), "10 SECOND");
  EXPECT_EQ(excess(2, false, 10), "1 DAY");
  EXPECT_EQ(excess(6, true, 10), "");
  EXPECT_EQ(excess(1, true, 9), "10 SECOND");
}

TEST(CustomerShareTest, SessionsLeaveRoomForFundedCustomersAndOperators) {
  SharedNode node({.sessions = 6, .market_makers = {40}});
  EXPECT_EQ(node.OpenAll(node.shares.Of(AccountId(11))), 6);
  EXPECT_EQ(node.OpenAll(node.shares.Of(AccountId(12))), 0);
  EXPECT_EQ(node.OpenAll(node.shares.Of(AccountId(20))), 2);
  EXPECT_EQ(node.OpenAll(node.Funded(30)), 6);
  EXPECT_EQ(node.OpenAll(node.Funded(40)), 14);
  node.sessions.pop_front();
  EXPECT_EQ(node.OpenAll(node.shares.Of(AccountId(20))), 1);
}

TEST(CustomerShareTest, UnreadOutputCountsAllSessions) {
  SharedNode node({.sessions = 3, .unread_mib = 1});
  ASSERT_EQ(node.OpenAll(node.Funded(10)), 3);
  EXPECT_TRUE(node.sessions[0].ReportUnread(600'000));
  EXPECT_FALSE(node.sessions[1].ReportUnread(600'000));
  EXPECT_TRUE(node.sessions[2].ReportUnread(1'000));
  node.sessions[1].Release();
  EXPECT_TRUE(node.sessions[0].ReportUnread(900'000));
}

}  // namespace
}  // namespace lockstep
