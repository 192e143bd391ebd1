// Three engines lose the tails of their logs, and are reconciled.
#include "recovery/reconcile/reconciler.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <map>
#include <random>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "testing/support/lossy_cluster.h"
#include "testing/support/reconciler_fixture.h"

namespace lockstep {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using testing_support::LossyCluster;
using testing_support::RowKind;

class ReconcilerTest : public testing_support::ReconcilerFixture {
 protected:
  void PlayRandomly(unsigned seed, bool trades);
  void ExpectAllFunds(const MoneyReport& report, bool trades);
};

TEST_F(ReconcilerTest, AReusedNumberIsRefundedAndTheLostTransferIsDebited) {
  Open();
  const auto backup = A().BackUp();
  Transfer(1, 100);
  A().RollBack(backup);
  Transfer(2, 900);
  EXPECT_EQ(Facts("A", RowKind::OPEN).size(), 1U);
  EXPECT_THAT(Reconcile().differences,
              Contains("A must debit account 1 with 100 A2: transfer 1 from A to B"));
  EXPECT_EQ(Holds(1), 1'000);
  EXPECT_EQ(Holds(2), 1'000);
  EXPECT_NE(A().engine().Timeline().id, 0U);
  EXPECT_EQ(B().engine().Timeline().id, 0U);
}

TEST_F(ReconcilerTest, SpentFundsAreAShortfallUntilTheAccountHasThem) {
  Open();
  const auto backup = A().BackUp();
  Transfer(1, 1'000);
  B().Send("withdraw target=1 asset=2 amount=900 source=1 number=1");
  A().RollBack(backup);
  A().Send("withdraw target=1 asset=2 amount=700 source=2 number=1");
  A().Send("new account=1 symbol=1 buy limit price=1 qty=200 gtc");
  EXPECT_EQ(Reconcile().shortfalls.at(0).text, "account 1 owes 600 A2 on A");
  EXPECT_EQ(Holds(1), 0);
  B().Send("deposit target=1 asset=2 amount=650 source=1 number=2");
  EXPECT_THAT(Reconcile().shortfalls, IsEmpty());
  EXPECT_EQ(Holds(1), 50);
}

TEST_F(ReconcilerTest, AFuturesWalletPaysAndAContractsOrderIdsStayShort) {
  Open();
  A().Restore(A().BackUp());
  Reconcile();
  B().Send("create_asset asset=8 name=A8 scale=8");
  for (const char* const line :
       {"create_asset asset=8 name=A8 scale=8",
        "create_symbol symbol=7 name=P base=1 quote_asset=8 trading",
        "set_contract symbol=7 mark=100_00000000 fund=50 hours=8 cap=300_000 leverage=20 "
        "rate=10_000 feed=91 weight=1 feed2=92 weight2=1 feed3=93 weight3=1",
        "deposit target=1 asset=8 amount=900_00000000 source=2 number=1",
        "change_holding account=1 wallet value=900_00000000"}) {
    ASSERT_THAT(A().Send(line), Not(HasSubstr("reject")));
  }
  const auto order_id = [&] {
    for (const int feed : {91, 92, 93}) {
      A().Send(
          fmt::format("post_price account={0} symbol=7 number={1} feed_time={1} price=100_00000000",
                      feed, now_ns_));
    }
    now_ns_ += kNsPerSecond;
    A().Send("tick");
    now_ns_ += 3 * kNsPerSecond;
    EXPECT_THAT(A().Send("new account=1 symbol=7 buy limit price=100 qty=1 gtc"),
                HasSubstr("report new"));
    return A().Events<sbe::ExecutionReport>().at(0).orderId();
  };
  order_id();
  const auto backup = A().BackUp();
  const std::uint64_t lost = order_id();
  A().Send("change_holding account=1 wallet value=-500_00000000");
  A().Send("transfer_out account=1 asset=8 amount=500_00000000 cluster=B");
  Relay("A", "B");
  EXPECT_THAT(A().Restore(backup), HasSubstr("stale=1"));  // before the entry's liquidations
  EXPECT_THAT(Reconcile().shortfalls, IsEmpty());
  EXPECT_EQ(Holds(1, 8), 90'000'000'000);
  EXPECT_THAT(B().Send("withdraw target=1 asset=8 amount=500_00000000 source=1 number=1"),
              Not(HasSubstr("reject")));
  EXPECT_GT(order_id(), lost);
  EXPECT_LT(order_id(), 1'000'000'000'000U);

  // Ten years of nights.
  for (int start = 1; start <= 3'650; ++start) {
    now_ns_ += kNsPerDay;
    A().Send(fmt::format("timeline_step run number={} options=16", start));
  }
  EXPECT_LT(order_id(), 750'000'000'000U);
}

TEST_F(ReconcilerTest, TheCustodysRecordSettlesLostAndParkedPayments) {
  Open();
  OfferWithdrawals();
  Withdraw(10);
  Withdraw(20);
  A().Restore(A().BackUp());
  options_.custody = CustodyRecord{
      .withdrawals = {{1, 1, "A2", "10", "t1"}, {3, 1, "A2", "300", "t3"}},
      .deposits = {
          {.id = "d1",
           .asset = "A2",
           .network = "N",
           .amount = "7",
           .address = "lost",
           .account = 1},
          {.id = "d2", .asset = "A2", .network = "N", .amount = "9", .address = "unknown"}}};
  EXPECT_EQ(Reconcile(false).differences.size(), 5U);
  for (int steps = 0; !TryReconcile(true, steps); ++steps) {
    ASSERT_LT(steps, 20);
  }
  EXPECT_THAT(Reconcile().unrepaired, ::testing::ElementsAre(HasSubstr("deposit d2")));
  EXPECT_EQ(Holds(1), 1'000 - 10 - 300 + 7);
  EXPECT_THAT(Withdraw(5), HasSubstr("approved"));
}

TEST_F(ReconcilerTest, TheHoldingsRevealAWithdrawalThatTheRecordOmits) {
  Open();
  OfferWithdrawals();
  Withdraw(10);
  A().Send("transfer_out account=2 asset=2 amount=40 cluster=B");
  Relay("A", "B", false);
  A().Send("credit_deposit asset=2 network=N target=2 amount=7 external_id=d1");
  A().Restore(A().BackUp());
  const CustodyRecord whole{.withdrawals = {{1, 1, "A2", "10", "t1"}, {2, 1, "A2", "300", "t2"}},
                            .deposits = {{.id = "d1",
                                          .asset = "A2",
                                          .network = "N",
                                          .amount = "7",
                                          .account = 2,
                                          .is_pending = true},
                                         {.id = "d2",
                                          .asset = "A2",
                                          .network = "N",
                                          .amount = "500",
                                          .account = 2,
                                          .is_pending = true}},
                            .holdings = {{"A2", "3197"}}};
  options_.custody = CustodyRecord{.holdings = {{"A1", "3000"}}};
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("no holding for withdrawal 1"));
  options_.custody->holdings = {{"A2", "3000"}, {"A7", "1"}};
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("holding of A7"));

  options_.custody = whole;
  options_.custody->withdrawals.clear();
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("holds 310 A2 less"));
  options_.custody->withdrawals = {whole.withdrawals[1]};
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("holds 10 A2 less"));
  EXPECT_EQ(Facts("A", RowKind::WITHDRAWAL).size(), 1U);
  EXPECT_THAT(Withdraw(5), HasSubstr("withdrawals_suspended"));

  options_.custody = whole;
  Reconcile();
  EXPECT_EQ(Holds(1), 1'000 - 10 - 300);
  EXPECT_THAT(Withdraw(5), HasSubstr("approved"));
}

TEST_F(ReconcilerTest, ALostReversalIsRepeatedAndAHeldDepositHidesNothing) {
  Open();
  OfferWithdrawals();
  A().Send("credit_deposit asset=2 network=N target=2 amount=70 external_id=lost");
  A().Send("set_network_rules asset=2 network=N withdrawal_step=1 deposit_enabled=0");
  A().Send("credit_deposit asset=2 network=N target=2 amount=5 external_id=held");
  A().Restore(A().BackUp());
  const auto deposit = [](const char* id, const char* amount, bool is_reversed) {
    return CustodyRecord::Deposit{.id = id,
                                  .asset = "A2",
                                  .network = "N",
                                  .amount = amount,
                                  .account = 2,
                                  .is_reversed = is_reversed};
  };
  options_.custody =
      CustodyRecord{.deposits = {deposit("lost", "70", true), deposit("held", "5", false),
                                 deposit("never", "9", true)},
                    .holdings = {{"A2", "3004.999999999999999999"}}};
  EXPECT_THAT(Reconcile(false).differences, Contains(HasSubstr("must reverse deposit lost")));
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("holds 1 A2 less"));
  options_.custody->holdings = {{"A2", "3005.000000000000000001"}};
  EXPECT_THAT(Reconcile().unrepaired, IsEmpty());
  EXPECT_EQ(Holds(2), 1'000);
}

TEST_F(ReconcilerTest, AHeldDepositThatALostTimelineHasPaidOutIsNotPaidAgain) {
  Open();
  OfferWithdrawals();
  A().Send("set_network_rules asset=2 network=N withdrawal_step=1 deposit_enabled=0");
  A().Send("credit_deposit asset=2 network=N target=1 amount=500 external_id=held");
  A().Restore(A().BackUp());
  options_.custody = CustodyRecord{.withdrawals = {{2, 1, "A2", "1400", "t2"}}};
  EXPECT_EQ(Reconcile().shortfalls.at(0).amount, 400);
  A().Send("approve_deposit external_id=held");
  EXPECT_EQ(Holds(1), 100);
  EXPECT_THAT(Reconcile().shortfalls, IsEmpty());
}

TEST_F(ReconcilerTest, ALostReversalOfFundsThatWerePaidOutFreezesTheCustomer) {
  Open();
  OfferWithdrawals();
  A().Send("credit_deposit asset=2 network=N target=1 amount=500 external_id=lost");
  A().Restore(A().BackUp());
  options_.custody = CustodyRecord{.withdrawals = {{2, 1, "A2", "1400", "t2"}},
                                   .deposits = {{.id = "lost",
                                                 .asset = "A2",
                                                 .network = "N",
                                                 .amount = "500",
                                                 .account = 1,
                                                 .is_reversed = true}}};
  Reconcile();
  EXPECT_THAT(A().Send("new account=1 symbol=1 sell limit price=1 qty=200 gtc"),
              HasSubstr("account_disabled"));
}

TEST_F(ReconcilerTest, ARepairedDepositThatIsHeldOrRefusedHidesNothing) {
  Open();
  OfferWithdrawals();
  A().Send("set_network_rules asset=2 network=N withdrawal_step=1 deposit_enabled=0");
  A().Send("set_deposit_cutoff target=3 arrival=5");
  A().Restore(A().BackUp());
  const auto deposit = [](const char* id, std::uint64_t account, std::int64_t time_ms) {
    CustodyRecord::Deposit one{
        .id = id, .asset = "A2", .network = "N", .amount = "7", .account = account};
    one.time_ms = time_ms;
    return one;
  };
  options_.custody = CustodyRecord{
      .deposits = {deposit("held", 2, 0), deposit("undated", 3, 0), deposit("imported", 3, 5'000)},
      .holdings = {{"A2", "3000"}}};
  EXPECT_THAT(TryReconcile(true).error().message(), HasSubstr("holds 14 A2 less"));
}

TEST_F(ReconcilerTest, UndatedDepositsLeaveRoomForOtherPayments) {
  Open();
  OfferWithdrawals();
  A().Send("set_pool_sizes accounts=8");
  const std::string deposit = "credit_deposit asset=2 network=N target=1 amount=1 external_id=d";
  for (int i = 0; i < 7 * 64; ++i) {
    ASSERT_THAT(A().Send(deposit + std::to_string(i)), HasSubstr("confirmed"));
  }
  EXPECT_THAT(A().Send(deposit), HasSubstr("exchange_full"));
  EXPECT_THAT(A().Send(deposit + " arrived=1"), HasSubstr("confirmed"));
  EXPECT_THAT(Withdraw(5), HasSubstr("approved"));
}

TEST_F(ReconcilerTest, AnUpgradeIsNoDifference) {
  Open(8);
  A().Send("new account=1 symbol=1 buy limit price=1 qty=200 gtc");
  Transfer(1, 1);
  A().Send("activate_rules rules=9 known_by_all=9");
  Transfer(1, 2);
  Migrate("A", "B");
  EXPECT_THAT(Reconcile().differences, IsEmpty());
  A().Send("transfer_out account=1 asset=2 amount=4 cluster=B");
  Relay("A", "B", false);
  B().Send("activate_rules rules=9 known_by_all=9");
  EXPECT_THAT(Reconcile().differences, IsEmpty());
  Relay("A", "B");
  EXPECT_THAT(Facts("A", RowKind::OPEN), IsEmpty());
  EXPECT_EQ(Holds(1), 1'000);
}

TEST_F(ReconcilerTest, ALossBeyondTheJournalNeedsTheOperatorsConsent) {
  Open(9, 8);
  const auto backup = A().BackUp();
  for (int i = 0; i < 10; ++i) {
    Transfer(1, 1);
  }
  EXPECT_THAT(Reconcile().differences, IsEmpty());
  B().RollBack(B().BackUp());
  A().Restore(backup);
  EXPECT_FALSE(TryReconcile(true));
  options_.accepts_gaps = true;
  EXPECT_EQ(Reconcile().unrepaired.size(), 1U);
  EXPECT_EQ(Holds(1), 1'002);
}

TEST_F(ReconcilerTest, ALostMigrationLeavesOneOwnerAndAllFunds) {
  for (const std::string loser : {"A", "B"}) {
    Open();
    A().Send("new account=1 symbol=1 buy limit price=1 qty=200 gtc");
    const auto backup = clusters_.at(loser).BackUp();
    A().Send("new account=2 symbol=1 buy limit price=1 qty=300 gtc");
    Migrate("A", "B");
    clusters_.at(loser).Restore(backup);
    EXPECT_THAT(Reconcile(false).differences, Not(IsEmpty()));
    const MoneyReport report = Reconcile();
    EXPECT_EQ(report.owners.at(0).cluster, loser == "A" ? "B" : "A");
    ExpectAllFunds(report, false);
  }
}

TEST_F(ReconcilerTest, TheOwnerSkipsTheIdsOfAClusterThatForgotAMigration) {
  Open();
  const auto order_id = [](LossyCluster& cluster) {
    cluster.Send("new account=1 symbol=1 buy limit price=1 qty=1 gtc");
    return cluster.Events<sbe::ExecutionReport>().at(0).orderId();
  };
  const auto snapshot = A().BackUp();
  Migrate("A", "B");
  A().RollBack(snapshot);
  A().Send("timeline_step run number=1 options=16");
  const std::uint64_t stray = order_id(A());
  Reconcile();
  Transfer(1, 10);
  EXPECT_GT(order_id(B()), stray);
}

void ReconcilerTest::PlayRandomly(unsigned seed, bool trades) {
  options_.custody = CustodyRecord{.holdings = {{"A1", "3000"}, {"A2", "3000"}}};
  std::mt19937 random(seed);
  const auto below = [&](auto end) {
    return static_cast<decltype(end)>(random() % static_cast<unsigned>(end));
  };
  std::map<std::string, std::vector<LossyCluster::Bytes>> backups;
  for (const auto& [name, cluster] : clusters_) {
    backups[name].push_back(cluster.BackUp());
  }
  for (int step = 0; step < 150; ++step) {
    const unsigned first = below(3U);
    const std::string& name = options_.clusters[first];
    const std::string& other = options_.clusters[(first + 1 + below(2U)) % 3];
    LossyCluster& cluster = clusters_.at(name);
    const int account = 1 + below(3);
    const int amount = 100 * (1 + below(4));
    const bool coin = below(2) == 0;
    if (const int choice = below(100); choice < 25) {
      cluster.Send(fmt::format("transfer_out account={} asset={} amount={} cluster={}", account,
                               coin ? 1 : 2, amount, other));
    } else if (choice < 50) {
      Relay(name, other, below(4) != 0);
    } else if (choice < 70) {
      cluster.Send(fmt::format("new account={} symbol=1 {} limit price={} qty={} gtc", account,
                               coin ? "buy" : "sell", coin || trades ? 1 : 2, amount));
    } else if (choice < 74) {
      cluster.Send(
          fmt::format("set_account_status target={} {}", account, coin ? "active" : "disabled"));
      cluster.Send(fmt::format("cancel_all account={}", account));
    } else if (choice < 84) {
      Migrate(name, other, coin ? 5 : 1 + below(5));
    } else if (choice < 92) {
      backups[name].push_back(cluster.BackUp());
    } else if (choice < 94) {
      cluster.RollBack(backups[name][below(backups[name].size())]);
    } else if (choice < 96) {
      cluster.Restore(backups[name][below(backups[name].size())]);
    } else if (const auto report = TryReconcile(true, coin ? 1'000 : below(20)); !report) {
      EXPECT_EQ(report.error().message(), "a crash");
    }
  }
}

void ReconcilerTest::ExpectAllFunds(const MoneyReport& report, bool trades) {
  int owners = 0;
  for (const std::string& name : options_.clusters) {
    for (const std::string& other : options_.clusters) {
      Relay(name, other);
    }
    EXPECT_THAT(Facts(name, RowKind::OPEN), IsEmpty());
    for (const TimelineFact& symbol : Facts(name, RowKind::SYMBOL)) {
      owners += symbol.state == sbe::SymbolRole::AWAY ? 0 : 1;
    }
  }
  EXPECT_EQ(owners, 1);
  clusters_.at(report.owners.at(0).cluster).Query("kind=4");
  EXPECT_EQ(
      clusters_.at(report.owners.at(0).cluster).Events<sbe::SymbolDefinition>().at(0).status(),
      sbe::TradingStatus::TRADING);
  std::map<std::uint32_t, std::int64_t> expected = {{1, 3'000}, {2, 3'000}};
  for (const MoneyReport::Shortfall& shortfall : report.shortfalls) {
    expected[shortfall.asset] += shortfall.amount;
    EXPECT_EQ(Holds(shortfall.account, shortfall.asset), 0);
  }
  for (const auto& [asset, total] : expected) {
    EXPECT_EQ(Holds(1, asset) + Holds(2, asset) + Holds(3, asset), total);
    for (std::uint64_t account = 1; account <= 3 && !trades; ++account) {
      EXPECT_EQ(Holds(account, asset), 1'000);
    }
  }
  EXPECT_THAT(Reconcile().differences, IsEmpty());
  options_.custody = CustodyRecord{.holdings = {{"A2", "2999"}}};
  EXPECT_FALSE(TryReconcile(true));
  options_.custody.reset();
}

// Clusters go back with and without notice, also in the middle of a reconciliation.
TEST_F(ReconcilerTest, AnyLossesLeaveAllFundsAndOneOwner) {
  const char* const seeds = std::getenv("LOCKSTEP_SEEDS");  // NOLINT(concurrency-mt-unsafe)
  for (unsigned seed = 0; seed < std::stoul(seeds == nullptr ? "200" : seeds) && !HasFailure();
       ++seed) {
    SCOPED_TRACE(seed);
    Open();
    PlayRandomly(seed, seed % 2 == 0);
    ExpectAllFunds(Reconcile(), seed % 2 == 0);
  }
}

TEST_F(ReconcilerTest, TwoOperatorsWhoTakeTurnsRepairAnyLosses) {
  for (unsigned seed = 0; seed < 100 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Open();
    proposers_.clear();
    PlayRandomly(seed, seed % 2 == 0);
    operator_ = 1;
    auto report = TryReconcile(true);
    for (int turn = 1; !report; ++turn) {
      ASSERT_THAT(report.error().message(),
                  HasSubstr("a second operator must run the same command"));
      ASSERT_LT(turn, 30);
      operator_ = 1 + turn % 2;
      report = TryReconcile(true);
    }
    operator_ = 0;
    ExpectAllFunds(*report, seed % 2 == 0);
  }
}

}  // namespace
}  // namespace lockstep
