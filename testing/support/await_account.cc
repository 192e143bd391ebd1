#include "testing/support/await_account.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <thread>

#include "client/credentials.h"
#include "client/rest/spot_api.h"

namespace lockstep::testing_support {

void AwaitAccount(const std::string& http_address, const Credentials& key) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point end = Clock::now() + std::chrono::seconds(20);
  while (!SpotApi(http_address, key).Account()) {
    ASSERT_LT(Clock::now(), end) << "the account was never opened";
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

}  // namespace lockstep::testing_support
