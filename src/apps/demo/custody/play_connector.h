// Connects the play chain's wallet to an exchange: supplies deposit addresses, reports deposits and
// pays withdrawals. It stores nothing and each step is idempotent, so it may be killed at any point.
//
// Lifetime: the constructor's arguments must outlive this object.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "apps/demo/custody/json_api.h"
#include "apps/demo/custody/play_chain.h"
#include "base/clock.h"
#include "base/status.h"

namespace lockstep {

class PlayConnector {
 public:
  // `api` needs the CUSTODY role.
  PlayConnector(JsonApi& api, PlayChain& chain) : api_(api), chain_(chain) {}

  // Does the work that is due, and prints a line for each payment. A payment that fails is repeated
  // later, and does not hold up the others. An error means that a list could not be read.
  [[nodiscard]] Status RunRound();

 private:
  [[nodiscard]] Status SupplyAddresses();
  [[nodiscard]] Status ReportDeposit(PlayTransfer deposit);
  [[nodiscard]] Status PayWithdrawals(std::string_view state);
  [[nodiscard]] Status Pay(const PlayTransfer& withdrawal, bool is_claimed);
  void Attempt(const std::string& payment, const std::function<Status()>& step);

  JsonApi& api_;
  PlayChain& chain_;
  SystemClock clock_;
  std::map<std::string, std::int64_t> postponed_until_ns_;  // by payment
};

}  // namespace lockstep
