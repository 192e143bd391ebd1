// An Auth service and an exchange that receives its keys, as separate processes, plus an operator
// who funds accounts.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>
#include <fstream>
#include <memory>
#include <string>

#include "client/rest/spot_api.h"
#include "testing/support/auth_user.h"
#include "testing/support/limit_order.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {

inline constexpr char kKeyRejected[] = "-2015 Invalid API-key, IP, or permissions for action.";

inline OrderFields Bid() {
  return testing_support::LimitOrder("BUY", 50'000'00'000'000, 1'000'000);
}

class AuthTest : public SystemTest {
 protected:
  void StartAuth() {
    if (secret_.empty()) {
      secret_ = directory() + "/feed.secret";
      ASSERT_EQ(RunLockstep({"auth", "feed-secret", secret_}).exit_code, 0);
    }
    auto service =
        LocalExchange::Launch(Executable(), {"auth", "serve", "--data", AuthData(), "--listen",
                                             auth_address_, "--feed-secret", secret_});
    ASSERT_TRUE(service) << service.error().message();
    auth_ = std::move(*service);
    auth_address_ = auth_->http_address();
  }
  void StartTrading() {
    const std::string config = directory() + "/exchange.toml";
    std::ofstream(config) << "[auth]\nservice = \"" << auth_address_ << "\"\nsecret = \"" << secret_
                          << "\"\n";
    exchange_ = StartExchange({"--config", config});
    ASSERT_NE(exchange_, nullptr);
  }
  void StartBoth() {
    ASSERT_NO_FATAL_FAILURE(StartAuth());
    ASSERT_NO_FATAL_FAILURE(StartTrading());
  }
  // Registers "alice", funds her account, and waits until the exchange has her two keys.
  [[nodiscard]] std::array<Credentials, 2> TwoKeys(AuthUser& alice) const {
    const std::string account = alice.RegisterAndLogIn("alice");
    std::array<Credentials, 2> keys = {alice.CreateKey(), alice.CreateKey()};
    Fund(account);
    AwaitKeys(2);
    return keys;
  }
  [[nodiscard]] std::string AuthData() const { return directory() + "/auth"; }

  [[nodiscard]] Finished Deposit(const std::string& account) const {
    return RunLockstep({"admin", "--http", exchange_->http_address(), "--keys",
                        exchange_->keys_path(), "deposit", account, "USDT", "100000", "--source",
                        "5", "--number", account});
  }
  void Fund(const std::string& account) const {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    for (;;) {  // the exchange knows the account once the key feed reports it
      const Finished done = Deposit(account);
      if (done.exit_code == 0) {
        return;
      }
      ASSERT_THAT(done.output, ::testing::HasSubstr("No such account"));
      ASSERT_LT(std::chrono::steady_clock::now(), end) << done.output;
    }
  }
  // Waits until the exchange has `count` keys from the service. Polling with orders would count
  // towards rate limits.
  void AwaitKeys(int count) const {
    const std::string line = "\nlockstep_key_feed_keys " + std::to_string(count) + "\n";
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (!HttpGet(exchange_->http_address(), "/metrics").body.contains(line)) {
      ASSERT_LT(std::chrono::steady_clock::now(), end)
          << "the exchange never had " << count << " keys";
    }
  }
  // Places an order and returns the error; empty: the order was accepted.
  [[nodiscard]] std::string Trade(const Credentials& key) const {
    SpotApi api(exchange_->http_address(), key);
    const auto order = api.PlaceOrder(Bid());
    return order ? std::string() : order.error().message();
  }
  // Retries an order until the exchange rejects the key.
  void AwaitRejection(const Credentials& key) const {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    for (std::string response; (response = Trade(key)) != kKeyRejected;) {
      ASSERT_LT(std::chrono::steady_clock::now(), end) << "the key still gets: " << response;
    }
  }

  // A user registers, trades with a key and revokes it.
  void ExpectKeyLifecycle(const std::string& auth_address) const {
    AuthUser alice(auth_address);
    const std::string account = alice.RegisterAndLogIn("alice");
    const Credentials key = alice.CreateKey();
    ASSERT_NO_FATAL_FAILURE(Fund(account));
    ASSERT_NO_FATAL_FAILURE(AwaitKeys(1));
    EXPECT_EQ(Trade(key), "");
    alice.Revoke(key);
    AwaitRejection(key);
  }

  std::string secret_;
  std::string auth_address_ = "127.0.0.1:0";
  std::unique_ptr<LocalExchange> auth_;
  std::unique_ptr<LocalExchange> exchange_;
};

}  // namespace lockstep::testing_system
