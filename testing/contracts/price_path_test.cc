// Replays the prices of January 2022, one minute per second, for many traders with random leverage.
// LOCKSTEP_CONTRACT_ACCOUNTS sets their number, and LOCKSTEP_CONTRACT_RULES the rules number.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "base/int128.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Reject.h"
#include "testing/contracts/contract_market.h"
#include "testing/model/model_engine.h"
#include "testing/support/january_prices.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kTraders = 2'000;
#else
constexpr std::uint64_t kTraders = 200;
#endif

// Tracks positions from the events, as a client would. The model must produce the same events, and
// so must a replica that often restarts from a snapshot.
class LeveragedCrowd {
 public:
  LeveragedCrowd(std::uint64_t traders, std::int64_t price, std::uint32_t rules)
      : maker_(traders + 1),
        market_(traders + 1, kBalance, price * kUsdt, rules),
        model_(ContractMarket::LimitsFor(maker_)),
        books_(std::max(traders, kFund) + 2) {
    std::int64_t log_position = 0;
    for (const auto& [time_ns, entry] : market_.log) {
      model_.Apply(++log_position, time_ns, entry);
    }
    Send({Bytes(AdjustBalance{
              .target = maker_, .asset = 2, .amount = kMakerBalance, .number = maker_ + 1}),
          Bytes(ChangeHolding{.account = maker_, .change = kWallet, .value = kMakerBalance})});
    for (std::uint64_t account = 1; account < maker_; ++account) {
      Send({Bytes(ChangeHolding{.account = account, .change = kLeverage, .value = 100}),
            Bytes(ChangeHolding{.account = account, .change = kMarginType, .value = Draw(2)}),
            Bytes(ChangeHolding{.account = account, .change = kLeverage, .value = 2 + Draw(99)})});
    }
  }

  // The book is empty every fourth hour.
  void AdvanceMinute(std::size_t minute, std::size_t minutes, std::int64_t price) {
    Send({Bytes(CancelAll{.account = maker_, .symbol = kPerpetual})});
    const bool has_book = minute / 60 % 4 != 3;
    if (has_book) {
      Place(maker_, kBuy, price - 1, 10'000'000, kGtc);
      Place(maker_, kSell, price + 1, 10'000'000, kGtc);
    }
    std::vector<Command> posts;
    for (std::uint64_t feed = kFirstFeed; feed < kFirstFeed + 3; ++feed) {
      posts.push_back(Bytes(PostPrice{.feed = feed,
                                      .number = minute + 100,
                                      .feed_time_ns = market_.now_ns,
                                      .price = price * kUsdt}));
    }
    Send(posts);
    market_.now_ns += kNsPerSecond;
    do {
      Send({Bytes(Tick{})});
    } while (market_.engine.NextDeadlineNs() <= market_.now_ns);
    if (minute % 97 == 0) {
      ExpectNoMissedLiquidation();
    }
    // Half of the traders open a position immediately, the others gradually.
    for (; has_book && entered_ + 1 < maker_ &&
           entered_ < maker_ * (minutes + minute) / (2 * minutes);
         ++entered_) {
      const bool buys = Draw(2) == 0;
      const std::int64_t lots = 1 + Draw(kBalance / kUsdt * 40 * 1'000 / price);
      Place(entered_ + 1, buys ? kBuy : kSell, buys ? price + 1 : price - 1, lots, kIoc);
    }
  }

  void RestartReplica() {
    testing_support::MemorySnapshot snapshot;
    ASSERT_TRUE((replica_ == nullptr ? market_.engine : *replica_).WriteSnapshot(snapshot));
    replica_ = std::make_unique<MatchingEngine>(ContractMarket::LimitsFor(maker_), replica_sink_);
    const Status loaded = replica_->LoadSnapshot(snapshot);
    ASSERT_TRUE(loaded.ok()) << loaded.message();
    static_cast<void>(replica_sink_.Take());
    ASSERT_EQ(replica_->Digest(), market_.engine.Digest());
    const Status audit = market_.engine.Audit();
    ASSERT_TRUE(audit.ok()) << audit.message();
    for (const Debt& debt : market_.engine.Debts()) {
      EXPECT_FALSE(debt.is_new) << debt.amount;
    }
  }

  [[nodiscard]] int CountOf(sbe::HoldingChange::Value change) { return changes_[change]; }

 private:
  static constexpr std::int64_t kBalance = 500 * kUsdt;
  static constexpr std::int64_t kMakerBalance = 10'000'000'000 * kUsdt;

  struct Book {
    std::int64_t lots = 0;
    std::int64_t cost = 0;
    std::int64_t balance = 0;  // wallet or isolated margin
  };

  ContractMarket::Events Send(const std::vector<Command>& commands) {
    ContractMarket::Events events = market_.Apply(commands);
    if (replica_ != nullptr) {
      replica_->Apply(market_.log_position, market_.now_ns, market_.log.back().second);
      EXPECT_TRUE(replica_sink_.Take() == events) << "at " << market_.log_position;
    }
    EXPECT_TRUE(model_.Apply(market_.log_position, market_.now_ns, market_.log.back().second) ==
                events)
        << "the model differs at " << market_.log_position;
    market_.log.clear();
    for (const std::vector<std::byte>& event : events) {
      const std::uint16_t kind = ReadMessageHeader(event).template_id;
      if (kind == sbe::MarkPrice::sbeTemplateId()) {
        mark_ = Decode<sbe::MarkPrice>(event).mark();
      } else if (kind == sbe::HoldingUpdate::sbeTemplateId()) {
        auto update = Decode<sbe::HoldingUpdate>(event);
        ++changes_[update.change()];
        books_.at(update.header().account()) = {
            .lots = update.quantity(),
            .cost = update.cost(),
            .balance = update.isIsolated() != 0 ? update.isolatedMargin() : update.wallet()};
      }
    }
    return events;
  }

  ContractMarket::Events Place(std::uint64_t account, std::uint8_t side, std::int64_t price,
                               std::int64_t lots, std::uint8_t time_in_force) {
    return Send({Bytes(NewOrder{.account = account,
                                .symbol = kPerpetual,
                                .side = side,
                                .time_in_force = time_in_force,
                                .price = price * 100,
                                .quantity = lots})});
  }

  // A trader with equity at or below the 0.5 % maintenance margin must be in liquidation.
  void ExpectNoMissedLiquidation() {
    for (std::uint64_t account = 1; account < maker_; ++account) {
      const Book book = books_[account];
      const auto value = static_cast<std::int64_t>(Int128{book.lots} * mark_ / 1'000);
      const std::int64_t equity = book.balance + value - book.cost;
      if (book.lots != 0 && equity <= std::abs(value) / 200) {
        EXPECT_GT(equity, 0) << "account " << account;
        const auto response = Place(account, kBuy, 1'000, 1, kIoc).front();
        ASSERT_EQ(ReadMessageHeader(response).template_id, sbe::Reject::sbeTemplateId()) << account;
        EXPECT_EQ(Decode<sbe::Reject>(response).reason(), sbe::RejectReason::IN_LIQUIDATION);
      }
    }
  }

  std::int64_t Draw(std::int64_t below) {
    return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(below));
  }

  const std::uint64_t maker_;
  ContractMarket market_;
  model::ModelEngine model_;
  RecordingSink replica_sink_;
  std::unique_ptr<MatchingEngine> replica_;
  std::vector<Book> books_;  // by account
  std::map<sbe::HoldingChange::Value, int> changes_;
  std::int64_t mark_ = 0;
  std::uint64_t entered_ = 0;
  std::mt19937_64 random_{2'022};
};

TEST(PricePathTest, JanuaryLiquidationsFollowTheRules) {
  const std::vector<std::int64_t> prices = JanuaryPrices();
  if (prices.empty()) {
    GTEST_SKIP() << "../shared/data/klines does not exist";
  }
  ASSERT_EQ(prices.size(), 45'031U);
  const char* const accounts = std::getenv("LOCKSTEP_CONTRACT_ACCOUNTS");
  const char* const rules = std::getenv("LOCKSTEP_CONTRACT_RULES");
  LeveragedCrowd crowd(
      accounts == nullptr ? kTraders : std::stoull(accounts), prices.front(),
      rules == nullptr ? kNewestRules : static_cast<std::uint32_t>(std::stoul(rules)));
  for (std::size_t minute = 0; minute < prices.size() && !HasFailure(); ++minute) {
    crowd.AdvanceMinute(minute, prices.size(), prices[minute]);
    if (minute % 1'500 == 0) {
      crowd.RestartReplica();
    }
  }
  crowd.RestartReplica();
  using Change = sbe::HoldingChange;
  std::printf("%d liquidation fees, %d takeovers, %d deleveragings, %d fundings\n",
              crowd.CountOf(Change::LIQUIDATION_FEE), crowd.CountOf(Change::TAKEOVER),
              crowd.CountOf(Change::DELEVERAGING), crowd.CountOf(Change::FUNDING));
  for (const auto change :
       {Change::LIQUIDATION_FEE, Change::TAKEOVER, Change::DELEVERAGING, Change::FUNDING}) {
    EXPECT_GT(crowd.CountOf(change), 0) << change;
  }
}

}  // namespace
}  // namespace lockstep::testing
