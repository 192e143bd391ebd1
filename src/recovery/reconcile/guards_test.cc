// What a timeline and a guarded start hold back until a witness or a reconciliation releases it.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <tuple>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/timeline/timeline_listener.h"
#include "testing/support/reconciler_fixture.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using testing_support::RowKind;

class GuardsTest : public testing_support::ReconcilerFixture {};

TEST_F(GuardsTest, ATimelineClosesMarketsStopsMoneyAndNeverRepeatsAnId) {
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

TEST_F(GuardsTest, AStartRepeatsNoIdOrAddressAndStopsNothing) {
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

class HeldAddressesTest : public GuardsTest {
 protected:
  static constexpr int kConnector = 7;

  HeldAddressesTest() {
    Open(10);
    OfferWithdrawals();
    for (const std::string address : {"one", "two", "three"}) {
      A().Send("add_deposit_address network=N address=" + address);
    }
    Watch(now_ns_);
  }

  // Returns the time at which the log had ended.
  std::int64_t Start(std::int64_t after_ns = 60 * kNsPerSecond) {
    const std::int64_t ended_ns = now_ns_;
    now_ns_ += after_ns;
    A().Send(fmt::format("timeline_step run number={} options=16", now_ns_));
    A().RollBack(A().BackUp());
    return ended_ns;
  }
  void Watch(std::int64_t seen_ns, int claimant = kConnector) {
    A().Send(fmt::format("timeline_step proceed timeline={} options=16 number={} expected={}",
                         A().engine().Timeline().id, seen_ns, claimant));
  }
  std::string Assign(int account) {
    return A().Send(fmt::format("assign_deposit_address account={} network=N", account));
  }
};

TEST_F(HeldAddressesTest, OnlyTheHolderOfTheLeaseReturnsThem) {
  const std::int64_t ended_ns = Start();
  Watch(ended_ns, kConnector + 1);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
  Start();
  Watch(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("address=one"));
}

// The lost entries may have given them to customers without the connector's knowledge.
TEST_F(HeldAddressesTest, AStartAfterTheLeaseRetiresThem) {
  Watch(Start(AddressLease::kLengthNs));
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
}

TEST_F(HeldAddressesTest, TheNextHolderDoesNotReturnThem) {
  const std::int64_t ended_ns = Start();
  now_ns_ += AddressLease::kLengthNs;
  Watch(ended_ns, kConnector + 1);
  Watch(ended_ns, kConnector + 1);
  Watch(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
}

TEST_F(HeldAddressesTest, APointAfterAStartDoesNotReturnThatStartsAddresses) {
  Start();
  A().Send("add_deposit_address network=N address=four");
  Watch(Start());
  EXPECT_THAT(Assign(1), HasSubstr("address=four"));
  EXPECT_THAT(Assign(2), HasSubstr("no_unused_address"));
}

TEST_F(HeldAddressesTest, ThoseThatWereGivenOrRetiredMeanwhileStayOut) {
  const std::int64_t ended_ns = Start();
  A().Send("add_deposit_address network=N address=four");
  EXPECT_THAT(Assign(1), HasSubstr("address=four"));
  A().Send("change_deposit_address target=1 network=N address=one");
  A().Send("change_deposit_address network=N address=three");
  Watch(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("address=one"));
  EXPECT_THAT(Assign(2), HasSubstr("address=two"));
  EXPECT_THAT(Assign(3), HasSubstr("no_unused_address"));
  EXPECT_THAT(A().Send("credit_deposit asset=2 network=N address=two amount=5 external_id=x"),
              HasSubstr("account=2"));
}

TEST_F(HeldAddressesTest, ALossRetiresThem) {
  const std::int64_t ended_ns = Start();
  A().Restore(A().BackUp());
  Watch(ended_ns);
  EXPECT_THAT(Assign(1), HasSubstr("no_unused_address"));
}

TEST_F(GuardsTest, AStartWaitsForEachWitness) {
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

TEST_F(GuardsTest, ANewMarketOpensWithTheOthers) {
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

TEST_F(GuardsTest, AnOperatorsStatusOutlastsTheReconciliation) {
  Open();
  A().Restore(A().BackUp());
  A().Send("set_symbol_status symbol=1 cancel_only");
  Reconcile();
  EXPECT_THAT(A().Send("new account=1 symbol=1 buy limit price=1 qty=1 gtc"),
              HasSubstr("market_closed"));
}

TEST_F(GuardsTest, TheNewestRunsSurviveASnapshot) {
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

}  // namespace
}  // namespace lockstep
