// A user of the SDK's feeds, who keeps the book of BTCUSDT and fails the test on an impossible change.
// Only the watcher's account may have orders in that book.
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>

#include "client/credentials.h"
#include "lockstep/client.h"

namespace lockstep {

class SdkWatcher {
 public:
  static constexpr const char* kSymbol = "BTCUSDT";

  SdkWatcher(sdk::ClientOptions options, const Credentials& key) {
    options.api_key = key.api_key;
    options.api_secret = key.api_secret;
    options.deadline = std::chrono::seconds(30);
    std::string error;
    client_ = sdk::Client::Open(std::move(options), error);
    if (client_ == nullptr) {
      throw std::runtime_error(error);
    }
    // A new cluster opens its ports before it has created the market and funded the accounts.
    for (const sdk::Side side : {sdk::Side::kBuy, sdk::Side::kSell}) {
      sdk::NewOrder probe{.symbol = kSymbol, .side = side, .price = "100", .quantity = "0.1"};
      probe.time_in_force = sdk::TimeInForce::kImmediateOrCancel;
      EXPECT_TRUE(Await([&] { return client_->PlaceOrder(probe).ok(); }));
    }
    client_->SubscribeTrades(kSymbol, [](const sdk::Trade& /*repeated by the order book*/) {});
    client_->SubscribeOrderBook(kSymbol, [this](const auto& change) { Apply(change); });
    client_->SubscribeStatus(kSymbol, [this](const sdk::StatusChange& change) {
      EXPECT_NE(status_.exchange(change.status), change.status);
    });
  }

  [[nodiscard]] sdk::Client& client() { return *client_; }

  // Causes each kind of change, and leaves one more order in the book.
  void Trade() {
    const auto bid = [&](const char* price) {
      const auto placed =
          client_->PlaceOrder({.symbol = kSymbol, .price = price, .quantity = "0.4"});
      EXPECT_TRUE(placed.ok()) << placed.reason;
      return sdk::OrderRef{.order_id = placed.order_id, .client_order_id = {}};
    };
    const sdk::OrderRef order = bid("100");
    EXPECT_TRUE(client_->ReduceOrder(kSymbol, order, "0.3").ok());
    EXPECT_TRUE(client_->ReplaceOrder(kSymbol, order, "101", {}).ok());
    EXPECT_TRUE(client_->CancelOrder(kSymbol, bid("99")).ok());
    EXPECT_TRUE(
        client_
            ->PlaceOrder(
                {.symbol = kSymbol, .side = sdk::Side::kSell, .price = "101", .quantity = "0.1"})
            .ok());
  }

  // Trades until `counter` has risen.
  [[nodiscard]] bool TradeUntil(std::uint64_t sdk::ClientStatistics::* counter) {
    const std::uint64_t before = client_->Statistics().*counter;
    return Await([&] {
      Trade();
      return client_->Statistics().*counter > before;
    });
  }

  // Waits until the book has exactly the account's open orders.
  [[nodiscard]] bool AwaitBook() {
    return Await([&] {
      Book expected;
      for (const auto& order : client_->OpenOrders(kSymbol).orders) {
        expected[order.order_id] = {
            order.price,
            {order.quantity.units() - order.executed_quantity.units(), order.quantity.scale()}};
      }
      const std::lock_guard lock(mutex_);
      return !expected.empty() && book_ == expected;
    });
  }

  [[nodiscard]] bool AwaitStatus(sdk::MarketStatus status) const {
    return Await([&] { return status_ == status; });
  }

  // Waits for up to a minute.
  [[nodiscard]] static bool Await(const std::function<bool()>& condition) {
    for (int attempt = 0; attempt < 1'200 && !::testing::Test::HasFailure(); ++attempt) {
      if (condition()) {
        return true;
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    return false;
  }

 private:
  using Book = std::map<std::uint64_t, std::pair<sdk::Decimal, sdk::Decimal>>;

  void Apply(const sdk::OrderBookChange& change) {
    const std::lock_guard lock(mutex_);
    EXPECT_TRUE(std::exchange(sequence_, change.sequence) < change.sequence || change.is_snapshot);
    if (change.is_snapshot) {
      book_.clear();
    }
    for (const sdk::BookOrder& order : change.orders) {
      EXPECT_EQ(order.side, sdk::Side::kBuy);
      EXPECT_EQ(book_.erase(order.order_id) == 0, order.action == sdk::BookAction::kAdd);
      if (!order.quantity.IsZero()) {
        book_[order.order_id] = {order.price, order.quantity};
      }
    }
  }

  std::mutex mutex_;
  Book book_;
  std::uint64_t sequence_ = 0;
  std::atomic<sdk::MarketStatus> status_ = sdk::MarketStatus::kClosed;
  std::unique_ptr<sdk::Client> client_;
};

}  // namespace lockstep
