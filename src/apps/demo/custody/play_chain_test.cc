#include "apps/demo/custody/play_chain.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "base/status.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class PlayChainTest : public testing::Test {
 protected:
  [[nodiscard]] PlayChain Open() const {
    return PlayChain::Open(directory_.Path("chain"), PlayChain::IfMissing::kCreate).value();
  }

  const TemporaryDirectory directory_;
  PlayChain chain_ = Open();
};

TEST_F(PlayChainTest, ADepositIsListedUntilItIsMarked) {
  const std::string address = chain_.NewAddress().value();
  ASSERT_TRUE(chain_.Send("play-stranger", "ETH", "7"));
  const std::string id = chain_.Send(address, "ETH", "999999999999.5").value();
  const auto deposits = Open().UnreportedDeposits().value();
  ASSERT_EQ(deposits.size(), 1U);
  EXPECT_EQ(deposits[0].id, id);
  EXPECT_EQ(deposits[0].amount, "999999999999.50000000");
  ASSERT_TRUE(chain_.MarkReported(id).ok());
  EXPECT_TRUE(chain_.UnreportedDeposits().value().empty());
}

TEST_F(PlayChainTest, AWithdrawalIsPaidOnceAndOnlyFromFunds) {
  PlayTransfer withdrawal{.id = "1", .address = "play-alice", .asset = "BTC", .amount = "1.5"};
  EXPECT_EQ(chain_.PayOnce(withdrawal).error().message(),
            "the wallet is short of 1.50000000 BTC: send funds to play-reserve");
  ASSERT_TRUE(chain_.Send(kPlayReserve, "BTC", "2"));
  const std::optional<std::string> paid = chain_.PayOnce(withdrawal).value();
  ASSERT_TRUE(paid);
  EXPECT_EQ(Open().PayOnce(withdrawal).value(), paid);
  withdrawal.amount = "0.50000001";
  EXPECT_EQ(chain_.PayOnce(withdrawal).error().code(), StatusCode::kAlreadyExists);
  withdrawal.id = "2";
  EXPECT_EQ(chain_.PayOnce(withdrawal).error().code(), StatusCode::kUnavailable);
  withdrawal.address = "elsewhere";
  EXPECT_EQ(chain_.PayOnce(withdrawal).value(), std::nullopt);
  EXPECT_EQ(Open().PayOnce(withdrawal).value(), std::nullopt);
}

TEST_F(PlayChainTest, BadInputChangesNothing) {
  for (const char* amount : {"", "0", "-1", "-0.5", "1e3", "1,5", "0.000000001", "1000000000000"}) {
    EXPECT_FALSE(chain_.Send(kPlayReserve, "BTC", amount)) << amount;
  }
  EXPECT_FALSE(chain_.Send(kPlayReserve, "btc", "1"));
  EXPECT_FALSE(chain_.Send("play'; --", "BTC", "1"));
  EXPECT_FALSE(chain_.HoldsFunds().value());
  EXPECT_FALSE(PlayChain::Open(directory_.Path("other"), PlayChain::IfMissing::kFail));
}

}  // namespace
}  // namespace lockstep
