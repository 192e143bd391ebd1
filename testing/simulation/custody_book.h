// Checks the promise of custody: each deposit is credited once, and each hold is either paid once or
// refunded once. In the end, the exchange's books agree with the custody's.
//
// The book knows nothing of payment ids, states or claims. Every payment of a run has its own
// amount, so a change of a balance shows which payment caused it.
// Threads: one.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "engine/balance_sheet.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

// Only deposits and withdrawals move this asset.
inline constexpr std::uint32_t kCustodyAsset = 4;
inline constexpr std::int64_t kWithdrawalFee = 7;

class CustodyBook {
 public:
  explicit CustodyBook(Verdict& verdict) : verdict_(verdict) {}

  // A customer's funds have reached the custody.
  void OnArrival(std::uint64_t account, std::int64_t amount);
  // The log has changed a balance in kCustodyAsset.
  void OnBalanceChange(std::int64_t change);
  // The custody has sent funds to a customer. `amount` excludes the fee.
  void OnPayout(std::uint64_t account, std::int64_t amount);

  // Describes an uncredited deposit or an open hold; empty if there is none.
  [[nodiscard]] std::string Missing() const;
  // Requires that nothing is missing, and that all payouts are confirmed.
  void Reconcile(const BalanceSheet& sheet) const;
  [[nodiscard]] std::uint64_t payouts() const { return payouts_; }

 private:
  // Adds a step to the history of the payment with this amount, and judges the history.
  void Record(std::int64_t amount, const std::string& step);

  Verdict& verdict_;
  std::map<std::int64_t, std::string> histories_;  // by amount
  std::set<std::int64_t> unfinished_;
  std::map<std::uint64_t, std::int64_t> owed_;  // by account
  std::int64_t vault_ = 0;
  std::uint64_t payouts_ = 0;
};

}  // namespace lockstep::simulation
