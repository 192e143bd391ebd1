// The share of the transfers that wait for one cluster. testing/fairness covers the pools' shares.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>

#include "engine/config/engine_limits.h"
#include "protocol/commands.h"
#include "protocol/rules.h"
#include "protocol/transfers.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/migration_engine.h"

namespace lockstep::testing_migration {
namespace {

class TransferQueueTest : public testing::Test {
 protected:
  static constexpr int kEndless = 1'200;

  static EngineLimits WithRoomForTransfers() {
    EngineLimits limits = EngineLimits::ForTests();
    limits.max_accounts = 16'384;
    return limits;
  }
  void Activate(std::uint32_t rules) {
    cluster_.Send<sbe::ActivateRules>([&](auto& c) { c.rules(rules).knownByAll(rules); });
  }
  // Returns how many transfers of one unit the account can add. Account 2 is a sub-account of 1.
  int Fill(std::uint64_t account, TransferStarter starter = TransferStarter::kCustomer,
           const std::string& target = "B") {
    cluster_.AddTrader(account);
    for (int sent = 0; sent < kEndless; ++sent) {
      cluster_.Send<sbe::TransferOut>([&](auto& c) {
        c.header().account(account).reserved(account == 2 ? 1 : 0);
        c.amount(1).asset(1).mayBeLess(1).reserved8(std::to_underlying(starter)).putTarget(target);
      });
      if (cluster_.Rejected() != Reason::NONE) {
        EXPECT_EQ(cluster_.Rejected(), Reason::EXCHANGE_FULL);
        return sent;
      }
    }
    return kEndless;
  }

  Cluster cluster_{WithRoomForTransfers()};
};

TEST_F(TransferQueueTest, ALongQueueGrowsByAFewTransfersForEachCustomer) {
  Activate(kRulesOfTransferQueues);
  EXPECT_EQ(Fill(1), 512);
  EXPECT_EQ(Fill(2), 0);
  int queued = 512;
  for (std::uint64_t account = 3; account < 50; ++account) {
    const int sent = Fill(account);
    EXPECT_GE(sent, 4);
    queued += sent;
  }
  EXPECT_LT(queued, 1'024 + 4 * 48);

  testing_support::MemorySnapshot snapshot;
  ASSERT_TRUE(cluster_.engine().WriteSnapshot(snapshot));
  ASSERT_TRUE(cluster_.engine().LoadSnapshot(snapshot).ok());
  EXPECT_EQ(Fill(49), 0);
  cluster_.Send<sbe::TransferDone>(
      [&](auto& c) { c.number(static_cast<std::uint64_t>(queued)).putTarget(std::string("B")); });
  EXPECT_EQ(Fill(49), 1);
  EXPECT_GT(Fill(49, TransferStarter::kCustomer, "C"), 500);  // each target has its own queue
}

TEST_F(TransferQueueTest, FundingAndOperatorsHaveRoomBeyondACustomersOwnTransfers) {
  Activate(kRulesOfTransferQueues);
  EXPECT_EQ(Fill(1), 512);
  EXPECT_EQ(Fill(1, TransferStarter::kCoordinator), 512);
  EXPECT_EQ(Fill(1, TransferStarter::kOperator), kEndless);
  EXPECT_EQ(Fill(3, TransferStarter::kCoordinator), 64);
}

TEST_F(TransferQueueTest, OlderRulesHaveNoSuchShare) {
  Activate(kRulesOfTransferQueues - 1);
  EXPECT_EQ(Fill(1), kEndless);
}

}  // namespace
}  // namespace lockstep::testing_migration
