#include "node/dev/dev_setup.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <filesystem>

#include "base/limits.h"
#include "base/os/data_directory.h"
#include "base/threads/event_ring.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "protocol/entry.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class DevSetupTest : public ::testing::Test {
 protected:
  [[nodiscard]] ExchangeConfig Config() const {
    ExchangeConfig config;
    config.data_directory = data_.path();
    config.dev = true;
    return config;
  }

  Status EnsureKeys(const AccountNumbers& absent) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto store, EmbeddedKeyStore::Open(data_.path()));
    LOCKSTEP_ASSIGN_OR_RETURN(accounts_,
                              EnsureDevKeys(*store, data_.path(), /*with_feeds=*/false, absent));
    return Status::Ok();
  }

  void AskEngine(bool holds_lease) {
    ASSERT_TRUE(setup_.Step().ok());
    setup_.Respond(engine_, holds_lease);
    ASSERT_TRUE(setup_.Step().ok());
  }

  bool Apply(std::span<const std::byte> command) {
    std::array<std::byte, limits::kMaxBatchBytes> bytes{};
    EntryBuilder entry(bytes.data(), bytes.size());
    entry.Begin(1, 1, 1);
    const bool fits = entry.Add(command);
    engine_.Apply(++position_, 1, entry.Finish());
    return fits;
  }

  TemporaryDirectory data_;
  EventRing events_{1 << 20, INT64_MAX / 2, [] {}};
  IngressRing queries_{1 << 16};
  MatchingEngine engine_{EngineLimits(), events_};
  std::int64_t position_ = 0;
  AccountNumbers accounts_;
  DevSetup setup_{Config(), accounts_, queries_,
                  [this](const AccountNumbers& absent) { return EnsureKeys(absent); }};
};

TEST_F(DevSetupTest, OnlyALeaderWithALeaseCreatesKeys) {
  AskEngine(/*holds_lease=*/false);
  EXPECT_FALSE(setup_.is_settled());
  EXPECT_TRUE(accounts_.empty());

  AskEngine(/*holds_lease=*/true);
  EXPECT_TRUE(setup_.is_settled());
  EXPECT_EQ(accounts_, DevAccounts(/*with_feeds=*/false));
  EXPECT_TRUE(ReadKeysFile(data_.Path(kDevKeysFile)).has_value());
}

TEST_F(DevSetupTest, SomebodyElsesAccountGetsNoKey) {
  constexpr std::uint64_t kMaker = 1;
  constexpr std::uint64_t kTaker = 2;
  constexpr std::uint64_t kVisitor = 999;
  ASSERT_TRUE(Apply(CommandBuilder::WithoutRequestIds().CreateAccount(kMaker)));
  AskEngine(/*holds_lease=*/true);
  EXPECT_EQ(accounts_, AccountNumbers{kVisitor});
  EXPECT_FALSE(std::filesystem::exists(data_.Path(kDevKeysFile)));

  ASSERT_TRUE(setup_.SubmitMarket([this](auto command) { return Apply(command); }).has_value());
  EXPECT_TRUE(engine_.HasAccount(AccountId(kVisitor)));
  EXPECT_FALSE(engine_.HasAccount(AccountId(kTaker)));
}

TEST_F(DevSetupTest, AMarketIsNewUntilItsDirectoryHoldsState) {
  const std::string history = data_part::kHistory.In(data_.path());
  std::filesystem::create_directories(history);
  EXPECT_TRUE(BeginsNewMarket(Config()));
  std::filesystem::create_directories(history + "/rows");
  EXPECT_FALSE(BeginsNewMarket(Config()));
}

}  // namespace
}  // namespace lockstep
