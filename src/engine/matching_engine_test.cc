// Tests the engine's public interface with a few commands from end to end. The scenarios and the
// differential test in testing/ test the rules.
#include "engine/matching_engine.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <deque>
#include <string>
#include <vector>

#include "base/crc32c.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

using testing_support::MemorySnapshot;

class MemorySink final : public EventSink {
 public:
  std::byte* ClaimSlowly(std::size_t length) override {
    events.emplace_back(length);
    return events.back().data();
  }
  void CommitSlowly(std::size_t length) override { events.back().resize(length); }

  std::deque<std::vector<std::byte>> events;
};

class MatchingEngineTest : public ::testing::Test {
 protected:
  template <class Codec, class Fill>
  void Send(MatchingEngine& engine, std::uint64_t account, Fill&& fill) {
    std::vector<std::byte> command(512);
    auto codec = Encode<Codec>(command.data(), command.size());
    std::memset(command.data() + kMessageHeaderBytes, 0, Codec::sbeBlockLength());
    codec.header().account(account).requestIdLow(++request_);
    fill(codec);
    command.resize(kMessageHeaderBytes + codec.encodedLength());
    std::vector<std::byte> buffer(2048);
    EntryBuilder builder(buffer.data(), buffer.size());
    ++position_;
    builder.Begin(1, 1, static_cast<std::uint64_t>(position_));
    ASSERT_TRUE(builder.Add(command));
    engine.Apply(position_, position_ * 1000, builder.Finish());
  }

  void Open(MatchingEngine& engine) {
    for (const std::uint32_t asset : {1U, 2U}) {
      Send<sbe::CreateAsset>(engine, 0, [&](auto& c) {
        char name[16] = {'A', static_cast<char>('0' + asset)};
        c.asset(asset).scale(8).putName(name);
      });
    }
    Send<sbe::CreateSymbol>(engine, 0, [&](auto& c) {
      char name[16] = "A1A2";
      c.symbol(1).baseAsset(1).quoteAsset(2).makerFeePpm(1000).takerFeePpm(2000).priceScale(2);
      c.quantityScale(5).status(sbe::TradingStatus::TRADING).putName(name);
    });
    for (const std::uint64_t account : {1U, 2U}) {
      Send<sbe::CreateAccount>(engine, 0, [&](auto& c) { c.newAccount(account); });
      for (const std::uint32_t asset : {1U, 2U}) {
        Send<sbe::Deposit>(engine, 0, [&](auto& c) {
          c.targetAccount(account).amount(1'000'000'000'000).source(1).number(++deposit_);
          c.asset(asset);
        });
      }
    }
  }

  void Order(MatchingEngine& engine, std::uint64_t account, sbe::Side::Value side,
             std::int64_t price, std::int64_t quantity) {
    Send<sbe::NewOrder>(engine, account, [&](auto& c) {
      c.symbol(1).side(side).orderType(sbe::OrderType::LIMIT);
      c.timeInForce(sbe::TimeInForce::GTC).price(price).quantity(quantity);
      c.putClientOrderId("", 0);
    });
  }

  std::uint64_t request_ = 0;
  std::int64_t position_ = 0;
  std::uint64_t deposit_ = 0;
};

TEST_F(MatchingEngineTest, TradesAtTheMakersPriceAndKeepsEveryUnit) {
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  Open(engine);
  Order(engine, 1, sbe::Side::SELL, 10'000, 50);
  sink.events.clear();
  Order(engine, 2, sbe::Side::BUY, 10'100, 80);

  ASSERT_EQ(sink.events.size(), 5U);  // NEW, Trade, maker, taker, BookUpdate(ADD)
  const auto trade = Decode<sbe::Trade>(sink.events[1]);
  EXPECT_EQ(trade.price(), 10'000);
  EXPECT_EQ(trade.quantity(), 50);
  auto taker = Decode<sbe::ExecutionReport>(sink.events[3]);
  EXPECT_EQ(taker.leavesQuantity(), 30);
  EXPECT_EQ(taker.lastQuote(), 5'000'000);  // 100.00 × 0.00050 = 0.05 at scale 8
  EXPECT_EQ(taker.fee(), 100);              // 0.2 % of 50,000 base units
  const Status audit = engine.Audit();
  EXPECT_TRUE(audit.ok()) << audit.message();
}

// With this many accounts, the look-ahead reads the account and the symbol of each new order before
// anything has validated them.
TEST_F(MatchingEngineTest, ACrowdedEngineRejectsBadOrdersAndTradesGoodOnes) {
  constexpr std::uint32_t kAccounts = 3'000;
  MemorySink sink;
  EngineLimits engine_limits = EngineLimits::ForTests();
  engine_limits.max_accounts = kAccounts;
  MatchingEngine engine(engine_limits, sink);
  Open(engine);
  for (std::uint64_t account = 3; account <= kAccounts; ++account) {
    Send<sbe::CreateAccount>(engine, 0, [&](auto& c) { c.newAccount(account); });
  }
  const auto last_reason = [&] { return Decode<sbe::Reject>(sink.events.back()).reason(); };

  Order(engine, kAccounts + 1, sbe::Side::SELL, 10'000, 50);
  EXPECT_EQ(last_reason(), sbe::RejectReason::UNKNOWN_ACCOUNT);
  Send<sbe::NewOrder>(engine, 1, [](auto& c) { c.symbol(UINT32_MAX).putClientOrderId("", 0); });
  EXPECT_EQ(last_reason(), sbe::RejectReason::UNKNOWN_SYMBOL);
  Order(engine, kAccounts, sbe::Side::SELL, 10'000, 50);
  EXPECT_EQ(last_reason(), sbe::RejectReason::INSUFFICIENT_BALANCE);

  Order(engine, 1, sbe::Side::SELL, 10'000, 50);
  sink.events.clear();
  Order(engine, 2, sbe::Side::BUY, 10'000, 50);
  ASSERT_EQ(sink.events.size(), 4U);  // NEW, Trade, maker, taker
  EXPECT_EQ(Decode<sbe::Trade>(sink.events[1]).quantity(), 50);
  EXPECT_TRUE(engine.Audit().ok());
}

TEST_F(MatchingEngineTest, ASnapshotRestoresTheSameStateAndBytes) {
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  Open(engine);
  for (int i = 0; i < 200; ++i) {
    Order(engine, 1 + static_cast<std::uint64_t>(i % 2),
          i % 3 == 0 ? sbe::Side::SELL : sbe::Side::BUY, 9'900 + (i * 37) % 300, 1 + i % 7);
  }
  MemorySnapshot first;
  ASSERT_TRUE(engine.WriteSnapshot(first));

  MemorySink other_sink;
  EngineLimits other_limits = EngineLimits::ForTests();
  other_limits.hash_seed = 77;  // another replica may have another seed
  MatchingEngine other(other_limits, other_sink);
  const Status loaded = other.LoadSnapshot(first);
  ASSERT_TRUE(loaded.ok()) << loaded.message();
  EXPECT_EQ(other.Digest(), engine.Digest());
  EXPECT_TRUE(other.Audit().ok());
  MemorySnapshot second;
  ASSERT_TRUE(other.WriteSnapshot(second));
  EXPECT_EQ(first.bytes(), second.bytes());

  sink.events.clear();
  other_sink.events.clear();
  const auto request = request_;
  const auto position = position_;
  Order(engine, 1, sbe::Side::SELL, 9'000, 500);
  request_ = request;
  position_ = position;
  Order(other, 1, sbe::Side::SELL, 9'000, 500);
  EXPECT_EQ(sink.events, other_sink.events);
  EXPECT_EQ(other.Digest(), engine.Digest());
}

// Older programs read these bytes, and this program reads theirs.
TEST_F(MatchingEngineTest, TheBytesOfASnapshotStay) {
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  Open(engine);
  Send<sbe::SetSymbolRules>(engine, 0, [](auto& c) {
    c.symbol(1).makerFeePpm(-10).takerFeePpm(2000).filters().minPrice(2).maxPrice(1'000'000);
    c.filters().tickMultiple(1).minQuantity(1).maxQuantity(1'000'000).lotMultiple(1);
    c.filters().minNotional(3).maxNotional(1'000'000'000'000).bidMultiplierUpPpm(5'000'000);
    c.filters().bidMultiplierDownPpm(100'000).askMultiplierUpPpm(6'000'000);
    c.filters().askMultiplierDownPpm(200'000).maxOpenOrders(100);
  });
  const auto order = [&](std::uint64_t account, std::uint8_t type, std::int64_t price,
                         std::int64_t quantity, const std::string& client_id) {
    Send<sbe::NewOrder>(engine, account, [&](auto& c) {
      c.symbol(1).side(price < 10'000 ? sbe::Side::BUY : sbe::Side::SELL);
      c.orderType(static_cast<sbe::OrderType::Value>(type)).timeInForce(sbe::TimeInForce::GTC);
      c.selfTradePrevention(sbe::SelfTradePrevention::DECREMENT).price(price).quantity(quantity);
      c.putClientOrderId(client_id);
    });
  };
  order(1, 1, 9'000, 50, "an-id-with-thirty-six-characters-123");
  order(1, 3, 9'000, 60, "");
  order(2, 1, 9'100, 70, "b");
  order(1, 1, 10'000, 80, "c");
  Order(engine, 2, sbe::Side::SELL, 9'100, 10);  // decrements its owner's order
  Order(engine, 1, sbe::Side::SELL, 9'100, 20);  // fills a part of it
  Send<sbe::SetAccountStatus>(
      engine, 0, [](auto& c) { c.targetAccount(2).status(sbe::AccountStatus::DISABLED); });
  Send<sbe::CancelReplace>(engine, 1, [](auto& c) {
    c.symbol(1).cancelOrderId(99).side(sbe::Side::BUY).orderType(sbe::OrderType::LIMIT);
    c.timeInForce(sbe::TimeInForce::GTC).price(8'000).quantity(5);
    c.mode(sbe::CancelReplaceMode::ALLOW_FAILURE);
    c.putCancelClientOrderId("", 0).putClientOrderId("d", 1);
  });
  engine.OnLeadership(7, 1);
  MemorySnapshot snapshot;
  ASSERT_TRUE(engine.WriteSnapshot(snapshot));
  EXPECT_EQ(snapshot.bytes().size(), 2'608U);
  EXPECT_EQ(Crc32c(snapshot.bytes()), 0x245da6b4U);
}

class PoolSizesTest : public MatchingEngineTest {
 protected:
  void SetSizes(MatchingEngine& engine, const PoolSizes& sizes) {
    Send<sbe::SetPoolSizes>(engine, 0, [&](auto& c) {
      c.accounts(sizes[0]).assets(sizes[1]).symbols(sizes[2]).orders(sizes[3]);
      c.accountSymbols(sizes[4]).requests(sizes[5]).sources(sizes[6]);
    });
  }
  void CreateAccounts(MatchingEngine& engine, std::uint64_t from, std::uint64_t to) {
    for (std::uint64_t account = from; account <= to; ++account) {
      Send<sbe::CreateAccount>(engine, 0, [&](auto& c) { c.newAccount(account); });
    }
  }
  static std::uint32_t Accounts(const MatchingEngine& engine) {
    PoolFills pools{};
    engine.ReadPools(pools);
    return pools[0].used;
  }
  static PoolSizes SizesIn(const MatchingEngine& engine) {
    PoolFills pools{};
    engine.ReadPools(pools);
    PoolSizes sizes{};
    std::ranges::transform(pools.begin(), pools.begin() + kPools, sizes.begin(),
                           [](const PoolFill& pool) { return pool.size; });
    return sizes;
  }
  // The next commands repeat the previous ones, with the same ids.
  void BeginAgain() {
    request_ = 0;
    position_ = 0;
    deposit_ = 0;
  }
};

TEST_F(PoolSizesTest, AStoredExchangeGoesOnInLargerPools) {
  MemorySink sink;
  MatchingEngine full(EngineLimits::ForTests(), sink);
  Open(full);
  Order(full, 1, sbe::Side::SELL, 10'000, 50);
  CreateAccounts(full, 3, 100);
  EXPECT_EQ(Accounts(full), 64U);
  MemorySnapshot snapshot;
  ASSERT_TRUE(full.WriteSnapshot(snapshot));

  EngineLimits larger = EngineLimits::ForTests();
  larger.max_accounts = 200;
  MatchingEngine engine(larger, sink);
  ASSERT_TRUE(engine.LoadSnapshot(snapshot).ok());
  EXPECT_EQ(engine.Digest(), full.Digest());
  CreateAccounts(engine, 65, 100);
  EXPECT_EQ(Accounts(engine), 100U);
  EXPECT_TRUE(engine.Audit().ok()) << engine.Audit().message();
}

TEST_F(PoolSizesTest, TheLogAloneDecidesWhatIsFull) {
  const auto live = [this](MatchingEngine& engine) {
    BeginAgain();
    PoolSizes sizes = EngineLimits::ForTests().Sizes();
    SetSizes(engine, sizes);
    Open(engine);
    CreateAccounts(engine, 3, 70);
    Order(engine, 70, sbe::Side::BUY, 9'000, 1);
    sizes[0] = 1'000;
    SetSizes(engine, sizes);
    CreateAccounts(engine, 60, 300);
    Order(engine, 1, sbe::Side::SELL, 10'000, 50);
    Order(engine, 2, sbe::Side::BUY, 10'100, 80);
  };
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  live(engine);
  EXPECT_EQ(Accounts(engine), 300U);

  // A replica with smaller settings, and one with larger settings.
  for (const std::uint32_t accounts : {10U, 5'000U}) {
    EngineLimits settings = EngineLimits::ForTests();
    settings.max_accounts = accounts;
    settings.max_orders = accounts;
    settings.hash_seed = accounts;
    MemorySink other_sink;
    MatchingEngine other(settings, other_sink);
    live(other);
    EXPECT_EQ(other.Digest(), engine.Digest());
    EXPECT_EQ(other_sink.events, sink.events);
    EXPECT_TRUE(other.Audit().ok()) << other.Audit().message();
  }
}

TEST_F(PoolSizesTest, ALogWithoutSizesIsOfTheOldDefaults) {
  MemorySink sink;
  const MatchingEngine engine(EngineLimits(), sink);
  EXPECT_EQ(SizesIn(engine), (PoolSizes{65'536, 64, 256, 1U << 21U, 1U << 18U, 1U << 22U, 1'024}));
  EngineLimits settings;
  settings.max_requests = 9'000'000;
  const MatchingEngine other(settings, sink);
  EXPECT_EQ(SizeOf(SizesIn(other), Pool::kRequests), 9'000'000U);
}

TEST_F(PoolSizesTest, ASnapshotNamesThemOnceTheLogDoes) {
  constexpr std::size_t kVersionAt = 8;
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  Open(engine);
  MemorySnapshot before;
  ASSERT_TRUE(engine.WriteSnapshot(before));
  // The version that older programs, which know no sizes, can read.
  EXPECT_EQ(before.bytes()[kVersionAt], std::byte{1});
  PoolSizes sizes = EngineLimits::ForTests().Sizes();
  sizes[0] = 100;
  SetSizes(engine, sizes);
  MemorySnapshot after;
  ASSERT_TRUE(engine.WriteSnapshot(after));
  EXPECT_EQ(after.bytes()[kVersionAt], std::byte{2});

  EngineLimits settings = EngineLimits::ForTests();
  settings.max_accounts = 2;
  MatchingEngine other(settings, sink);
  ASSERT_TRUE(other.LoadSnapshot(after).ok());
  EXPECT_EQ(SizesIn(other), sizes);
  CreateAccounts(other, 3, 200);
  EXPECT_EQ(Accounts(other), 100U);
}

class RulesTest : public MatchingEngineTest {
 protected:
  void Activate(MatchingEngine& engine, std::uint32_t rules) {
    Send<sbe::ActivateRules>(engine, 0, [&](auto& c) { c.rules(rules).knownByAll(rules); });
  }
  static MemorySnapshot SnapshotOf(const MatchingEngine& engine) {
    MemorySnapshot snapshot;
    EXPECT_TRUE(engine.WriteSnapshot(snapshot));
    return snapshot;
  }
  static EngineLimits Knowing(std::uint32_t newest_rules) {
    EngineLimits settings = EngineLimits::ForTests();
    settings.newest_rules = newest_rules;
    return settings;
  }
};

TEST_F(RulesTest, TheNumberIsPartOfTheStateOnceItIsNotZero) {
  constexpr std::size_t kVersionAt = 8;
  MemorySink sink;
  MatchingEngine engine(EngineLimits::ForTests(), sink);
  Open(engine);
  const std::uint64_t digest = engine.Digest();
  Activate(engine, 0);
  EXPECT_EQ(engine.Digest(), digest);
  // The version that older programs can read.
  EXPECT_EQ(SnapshotOf(engine).bytes()[kVersionAt], std::byte{1});

  Activate(engine, 2);
  EXPECT_EQ(engine.Rules().number, 2U);
  EXPECT_NE(engine.Digest(), digest);
  EXPECT_TRUE(engine.Audit().ok()) << engine.Audit().message();
  MemorySnapshot snapshot = SnapshotOf(engine);
  EXPECT_EQ(snapshot.bytes()[kVersionAt], std::byte{4});

  MatchingEngine other(Knowing(2), sink);
  const Status loaded = other.LoadSnapshot(snapshot);
  ASSERT_TRUE(loaded.ok()) << loaded.message();
  EXPECT_EQ(other.Rules().number, 2U);
  EXPECT_EQ(other.Digest(), engine.Digest());
  EXPECT_EQ(SnapshotOf(other).bytes(), snapshot.bytes());
}

TEST_F(RulesTest, AnOlderProgramStopsAtNewerRules) {
  MemorySink sink;
  MatchingEngine engine(Knowing(1), sink);
  Open(engine);
  Activate(engine, 1);
  EXPECT_TRUE(engine.Rules().is_known);
  Activate(engine, 2);
  EXPECT_FALSE(engine.Rules().is_known);
  EXPECT_EQ(engine.Rules().number, 2U);
  const std::uint64_t digest = engine.Digest();
  Order(engine, 1, sbe::Side::SELL, 10'000, 50);
  EXPECT_EQ(engine.Digest(), digest);

  MemorySnapshot snapshot = SnapshotOf(engine);
  MatchingEngine other(Knowing(1), sink);
  const Status loaded = other.LoadSnapshot(snapshot);
  EXPECT_EQ(loaded.code(), StatusCode::kUnimplemented);
  EXPECT_EQ(loaded.message(),
            "engine snapshot: it has rules 2; this program knows rules up to 1. Use a newer "
            "program");
}

}  // namespace
}  // namespace lockstep
