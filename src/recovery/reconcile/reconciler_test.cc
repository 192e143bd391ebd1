// Three engines lose the tails of their logs, and are reconciled.
#include "recovery/reconcile/reconciler.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "admin/api/admin_response.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/timeline/timeline_listener.h"
#include "testing/support/lossy_cluster.h"

namespace lockstep {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using testing_support::LossyCluster;
using RowKind = sbe::TimelineRowKind;

class ReconcilerTest : public ::testing::Test {
 protected:
  // Accounts 1 to 3 have 1,000 of the assets 1 and 2 on A, which trades symbol 1.
  void Open(int rules = 9, std::uint32_t crossings_kept = 1'024) {
    clusters_.clear();
    for (const std::string& name : options_.clusters) {
      LossyCluster& cluster = clusters_.try_emplace(name, now_ns_, crossings_kept).first->second;
      cluster.Send(
          fmt::format("activate_rules rules={} known_by_all={}", rules, std::max(rules, 9)));
      cluster.Send("create_asset asset=1 name=A1");
      cluster.Send("create_asset asset=2 name=A2");
    }
    A().Send("create_symbol symbol=1 name=A1A2 base=1 quote_asset=2 trading");
    for (int i = 0; i < 6; ++i) {
      A().Send(fmt::format("deposit flags=16 target={} asset={} amount=1000 source=1 number={}",
                           i / 2 + 1, i % 2 + 1, i + 1));
    }
  }
  void OfferWithdrawals() {
    A().Send(
        "set_custody_terms asset=2 network=N daily_count=9 approval_above=9999 "
        "second_approval_above=9999 withdraw_enabled=1");
    A().Send("list_withdrawal_address network=N target=1 address=home");
  }
  std::string Withdraw(int amount) {
    return A().Send(fmt::format(
        "request_withdrawal asset=2 network=N account=1 address=home amount={}", amount));
  }
  LossyCluster& A() { return clusters_.at("A"); }
  LossyCluster& B() { return clusters_.at("B"); }

  std::vector<TimelineFact> Facts(const std::string& name, RowKind::Value kind) {
    auto facts = clusters_.at(name).engine().ReadBalanceSheet().facts;
    std::erase_if(facts, [&](const TimelineFact& fact) { return fact.kind != kind; });
    return facts;
  }

  // As a Coordinator that knows no timelines.
  void Relay(const std::string& from, const std::string& to, bool ends = true) {
    std::uint64_t first = 0;
    for (const TimelineFact& open : Facts(from, RowKind::OPEN)) {
      if (open.peer != PeerKey(to)) {
        continue;
      }
      first = first == 0 ? open.number : first;
      const std::string result = clusters_.at(to).Send(
          fmt::format("transfer_in number={0} settled={1} target={2} asset={3} name=A{3} scale={4} "
                      "amount={5} active cluster={6}",
                      open.number, first - 1, open.account, open.asset, open.asset == 8 ? 8 : 0,
                      open.amount, from));
      if (ends && (result.contains("credited") || result.contains("refused"))) {
        clusters_.at(from).Send(fmt::format("transfer_{} number={} cluster={}",
                                            result.contains("credited") ? "done" : "back",
                                            open.number, to));
      }
    }
  }
  void Transfer(int account, int amount) {
    A().Send(fmt::format("transfer_out account={} asset=2 amount={} cluster=B", account, amount));
    Relay("A", "B");
  }

  // A whole migration has five steps.
  void Migrate(const std::string& from, const std::string& to, int steps = 5) {
    LossyCluster& source = clusters_.at(from);
    LossyCluster& target = clusters_.at(to);
    const std::string which = fmt::format(" symbol=1 number={} ", ++migrations_);
    source.Send("move_symbol export_symbol" + which + "cluster=" + to);
    const auto frozen = source.Events<sbe::MoveReport>();
    if (frozen.empty() || frozen[0].number() != migrations_ || steps < 2) {
      return;
    }
    const std::string open = fmt::format("move_symbol open_imported{}parts={} hash={} cluster={}",
                                         which, frozen[0].parts(), frozen[0].hash(), from);
    source.Query("kind=7 symbol=1");
    for (const sbe::SymbolPart& row : source.Events<sbe::SymbolPart>()) {
      auto chunk = LossyCluster::Parse("import_chunk" + which);
      Encode<sbe::ImportChunk>(chunk.data(), chunk.size()).putPart(row.part());
      target.Apply(chunk);
    }
    if (steps >= 3 && target.Send(open).contains("move open" + which)) {
      for (int step = 4; step <= steps; ++step) {
        source.Send(fmt::format("move_symbol export_done{}cluster={}", which, to));
      }
    }
  }

  Result<MoneyReport> TryReconcile(bool apply, int max_steps = 100'000) {
    options_.apply = apply;
    return ReconcileMoney(
        [&](const std::string& name, HttpMethod method, std::string_view path,
            const RestParameters& parameters) -> AdminResult<std::string> {
          if (method != HttpMethod::kGet && --max_steps < 0) {
            return Error(StatusCode::kIoError, "a crash");
          }
          if (method != HttpMethod::kGet && !IsApproved(name, path, parameters.text())) {
            return std::unexpected(AdminStatus(Status(StatusCode::kInvalidArgument, "wait"),
                                               admin_code::kNeedsSecondOperator));
          }
          return clusters_.at(name).Serve(method == HttpMethod::kGet, path, parameters.text());
        },
        options_);
  }
  // With separate duties, all but a step that stops money waits for another operator, each time.
  bool IsApproved(const std::string& cluster, std::string_view path, const std::string& query) {
    if (operator_ == 0 || query.starts_with("step=HOLD") || query.starts_with("step=BEGIN")) {
      return true;
    }
    int& proposer = proposers_[fmt::format("{} {} {}", cluster, path, query)];
    proposer = proposer != 0 && proposer != operator_ ? 0 : operator_;
    return proposer == 0;
  }
  MoneyReport Reconcile(bool apply = true) {
    const auto report = TryReconcile(apply);
    EXPECT_TRUE(report) << report.error().message();
    return report.value_or(MoneyReport());
  }

  // Over all clusters.
  std::int64_t Holds(std::uint64_t account, std::uint32_t asset = 2) {
    std::int64_t sum = 0;
    for (auto& [name, cluster] : clusters_) {
      for (const auto& line : cluster.engine().ReadBalanceSheet().lines) {
        sum += line.account == account && line.asset == asset ? line.amount : 0;
      }
    }
    return sum;
  }

  void PlayRandomly(unsigned seed, bool trades);
  void ExpectAllFunds(const MoneyReport& report, bool trades);

  std::int64_t now_ns_ = 1'800'000'000 * kNsPerSecond;
  std::map<std::string, LossyCluster> clusters_;
  MoneyOptions options_{.clusters = {"A", "B", "C"}};
  std::uint64_t migrations_ = 0;
  int operator_ = 0;  // who runs the command; 0: duties are not separate
  std::map<std::string, int> proposers_;
};

TEST_F(ReconcilerTest, ATimelineClosesMarketsStopsMoneyAndNeverRepeatsAnId) {
  Open();
  OfferWithdrawals();
  const std::string order = "new account=1 symbol=1 buy limit price=1 qty=1 gtc";
  const std::string transfer = "transfer_out account=1 asset=2 amount=1 cluster=B";
  const auto backup = A().BackUp();
  std::uint64_t last_id = 1;
  std::uint64_t last_tag = 0;
  for (int restores = 0; restores < 2; ++restores) {
    A().Restore(backup);
    A().RollBack(A().BackUp());
    EXPECT_THAT(A().Send(order), HasSubstr("market_closed"));
    EXPECT_THAT(A().Send(transfer), HasSubstr("not_reconciled"));
    EXPECT_THAT(A().Send("move_symbol export_ahead symbol=1 number=1 cluster=B"),
                HasSubstr("not_reconciled"));
    EXPECT_THAT(A().Send("timeline_step resume timeline=5"), HasSubstr("stale_repair"));
    EXPECT_THAT(Reconcile().differences, IsEmpty());
    EXPECT_THAT(Withdraw(5), HasSubstr("withdrawals_suspended"));
    A().Send(order);
    const std::uint64_t id = A().Events<sbe::ExecutionReport>().at(0).orderId();
    EXPECT_GT(id, std::exchange(last_id, id));
    A().Send(transfer);
    const std::uint64_t tag = A().Events<sbe::TransferReport>().at(0).nextNumber();
    EXPECT_NE(tag, std::exchange(last_tag, tag));
  }
}

TEST_F(ReconcilerTest, AStartRepeatsNoIdOrAddressAndStopsNothing) {
  Open();
  OfferWithdrawals();
  A().Send("add_deposit_address network=N address=first");
  const auto snapshot = A().BackUp();
  const auto serve = [&](int account) {
    A().Send("new account=1 symbol=1 buy limit price=1 qty=1 gtc");
    const std::uint64_t order = A().Events<sbe::ExecutionReport>().at(0).orderId();
    A().Send("transfer_out account=1 asset=2 amount=1 cluster=B");
    const std::uint64_t tag = A().Events<sbe::TransferReport>().at(0).nextNumber();
    EXPECT_THAT(Withdraw(5), HasSubstr("approved"));
    const std::string address =
        A().Send(fmt::format("assign_deposit_address account={} network=N", account));
    return std::tuple(order, tag, Facts("A", RowKind::WITHDRAWAL).at(0).number, address);
  };
  auto lost = serve(1);
  EXPECT_THAT(std::get<3>(lost), HasSubstr("first"));
  for (int start = 1; start <= 2; ++start) {
    A().RollBack(snapshot);
    now_ns_ += kNsPerSecond;
    A().Send(fmt::format("timeline_step run number={} options=16", start));
    const auto again = serve(2);
    EXPECT_GT(std::get<0>(again), std::get<0>(lost));
    EXPECT_NE(std::get<1>(again), std::get<1>(lost));
    EXPECT_GT(std::get<2>(again), std::get<2>(lost));
    EXPECT_THAT(std::get<3>(again), HasSubstr("no_unused_address"));
    EXPECT_EQ(A().engine().Timeline().id, 0U);
    lost = again;
  }
  A().Send("add_deposit_address network=N address=first");
  A().Send("add_deposit_address network=N address=second");
  EXPECT_THAT(A().Send("assign_deposit_address account=2 network=N"), HasSubstr("second"));
}

class HeldAddressesTest : public ReconcilerTest {
 protected:
  HeldAddressesTest() {
    Open(10);
    OfferWithdrawals();
    for (const std::string address : {"one", "two", "three"}) {
      A().Send("add_deposit_address network=N address=" + address);
    }
  }

  // Returns the time at which the log had ended.
  std::int64_t Start(int witnesses = 0) {
    const std::int64_t ended_ns = now_ns_;
    now_ns_ += 60 * kNsPerSecond;
    A().Send(fmt::format("timeline_step run number={} options={}", now_ns_,
                         kTimelineAfterStart | witnesses));
    A().RollBack(A().BackUp());
    return ended_ns;
  }
  void Confirm(std::int64_t seen_ns) {
    A().Send(fmt::format("timeline_step proceed timeline={} options=16 number={}",
                         A().engine().Timeline().id, seen_ns));
  }
  std::string Assign(int account) {
    return A().Send(fmt::format("assign_deposit_address account={} network=N", account));
  }
};

TEST_F(HeldAddressesTest, OnlyAWitnessThatSawTheLogsEndReturnsThem) {
  const std::int64_t ended_ns = Start();
  Confirm(ended_ns - kMaxUnseenNs - 1);
  Confirm(ended_ns + 1);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
  Start();
  Confirm(ended_ns - kMaxUnseenNs);
  EXPECT_THAT(Assign(1), HasSubstr("address=one"));
  Confirm(ended_ns);
  EXPECT_THAT(Assign(2), HasSubstr("address=two"));
}

TEST_F(HeldAddressesTest, AWitnessOfALaterStartReturnsOnlyThatStartsAddresses) {
  Start();
  A().Send("add_deposit_address network=N address=four");
  Confirm(Start());
  EXPECT_THAT(Assign(1), HasSubstr("address=four"));
  EXPECT_THAT(Assign(2), HasSubstr("no_unused_address"));
}

TEST_F(HeldAddressesTest, ThoseThatWereGivenOrRetiredMeanwhileStayOut) {
  const std::int64_t ended_ns = Start();
  A().Send("add_deposit_address network=N address=four");
  EXPECT_THAT(Assign(1), HasSubstr("address=four"));
  A().Send("change_deposit_address target=1 network=N address=one");
  A().Send("change_deposit_address network=N address=three");
  Confirm(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("address=one"));
  EXPECT_THAT(Assign(2), HasSubstr("address=two"));
  EXPECT_THAT(Assign(3), HasSubstr("no_unused_address"));
  EXPECT_THAT(A().Send("credit_deposit asset=2 network=N address=two amount=5 external_id=x"),
              HasSubstr("account=2"));
}

TEST_F(HeldAddressesTest, ALossRetiresThemWhicheverWitnessCallsFirst) {
  const std::int64_t ended_ns = Start(kTimelineSecondSite);
  const auto started = A().BackUp();
  Confirm(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
  A().Restore(A().BackUp());
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));

  A().Restore(started);
  Confirm(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
}

TEST_F(ReconcilerTest, AStartWaitsForEachWitness) {
  Open();
  OfferWithdrawals();
  const std::string order = "new account=1 symbol=1 buy limit price=1 qty=1 gtc";
  const std::string transfer = "transfer_out account=1 asset=2 amount=1 cluster=B";
  const auto confirm = [&](int witnesses, std::int64_t position) {
    return A().Send(fmt::format("timeline_step proceed timeline={} options={} lost_after={}",
                                A().engine().Timeline().id, witnesses, position));
  };
  const std::int64_t before = A().position();
  A().Send("timeline_step run number=1 options=96");
  EXPECT_THAT(confirm(kTimelineWitnesses, before), HasSubstr("stale_repair"));
  confirm(kTimelineSecondSite, A().position());
  A().Send("timeline_step run number=2");  // a failover
  const auto waiting = A().BackUp();
  A().RollBack(waiting);
  EXPECT_THAT(A().Send(order), HasSubstr("market_closed"));
  EXPECT_THAT(A().Send(transfer), HasSubstr("not_reconciled"));
  EXPECT_THAT(Withdraw(5), HasSubstr("withdrawals_suspended"));
  EXPECT_THAT(Reconcile(false).waiting, IsEmpty());
  confirm(kTimelineCoordinator, A().position());
  EXPECT_THAT(A().Send(order) + A().Send(transfer) + Withdraw(5), Not(HasSubstr("reject")));

  // Only a reconciliation reopens what a loss has closed, even after another start.
  A().Restore(waiting);
  A().Send("timeline_step run number=3 options=96");
  confirm(kTimelineWitnesses, A().position());
  EXPECT_THAT(A().Send(order), HasSubstr("market_closed"));
  Reconcile();
  EXPECT_THAT(A().Send(order), Not(HasSubstr("reject")));
}

TEST_F(ReconcilerTest, ANewMarketOpensWithTheOthers) {
  const std::string order = "new account=1 symbol=2 buy limit price=1 qty=1 gtc";
  for (const bool is_loss : {false, true}) {
    Open();
    A().Send("timeline_step run number=1 options=96");
    if (is_loss) {
      A().Restore(A().BackUp());
    }
    A().Send("create_symbol symbol=2 name=A2A1 base=2 quote_asset=1 trading");
    EXPECT_THAT(A().Send(order), HasSubstr("market_closed"));
    if (is_loss) {
      Reconcile();
    } else {
      A().Send(fmt::format("timeline_step proceed options=96 lost_after={}", A().position()));
    }
    EXPECT_THAT(A().Send(order), Not(HasSubstr("reject")));
  }
}

TEST_F(ReconcilerTest, AnOperatorsStatusOutlastsTheReconciliation) {
  Open();
  A().Restore(A().BackUp());
  A().Send("set_symbol_status symbol=1 cancel_only");
  Reconcile();
  EXPECT_THAT(A().Send("new account=1 symbol=1 buy limit price=1 qty=1 gtc"),
              HasSubstr("market_closed"));
}

TEST_F(ReconcilerTest, TheNewestRunsSurviveASnapshot) {
  Open();
  struct Copy final : TimelineListener {
    void OnState(const TimelineView& now) override { view = now; }
    TimelineView view;
  } copy;
  TimelineView& view = copy.view;
  A().engine().SetTimelineListener(copy);
  for (int run = 1; run <= 300; ++run) {
    A().Send(fmt::format("timeline_step run number={}", run));
  }
  view = {};
  A().RollBack(A().BackUp());
  ASSERT_EQ(view.dropped_runs, 44U);
  EXPECT_EQ(view.runs().front().id, 45U);
  EXPECT_EQ(view.runs().back().position, A().position() - 1);
}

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
