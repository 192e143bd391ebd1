#include "testing/simulation/custody_book.h"

#include <cstdlib>
#include <utility>

namespace lockstep::simulation {

void CustodyBook::Record(std::int64_t amount, const std::string& step) {
  std::string& history = histories_[amount];
  history += (history.empty() ? "" : ", ") + step;
  if (history == "received" || history == "held") {
    unfinished_.insert(amount);
  } else if (history == "received, credited" || history == "held, paid" ||
             history == "held, credited") {
    unfinished_.erase(amount);
  } else {
    verdict_.Fail("the payment of " + std::to_string(amount) + " was " + history);
  }
}

void CustodyBook::OnArrival(std::uint64_t account, std::int64_t amount) {
  Record(amount, "received");
  owed_[account] += amount;
  vault_ += amount;
}

void CustodyBook::OnBalanceChange(std::int64_t change) {
  Record(std::abs(change), change > 0 ? "credited" : "held");
}

void CustodyBook::OnPayout(std::uint64_t account, std::int64_t amount) {
  Record(amount + kWithdrawalFee, "paid");
  owed_[account] -= amount + kWithdrawalFee;
  vault_ -= amount;
  ++payouts_;
}

std::string CustodyBook::Missing() const {
  if (unfinished_.empty()) {
    return {};
  }
  const std::int64_t amount = *unfinished_.begin();
  return "the payment of " + std::to_string(amount) + ", which was only " + histories_.at(amount);
}

void CustodyBook::Reconcile(const BalanceSheet& sheet) const {
  using Book = sbe::LedgerBook;
  std::map<std::pair<Book::Value, std::uint64_t>, std::int64_t> differences;
  differences[{Book::CUSTODY, 0}] = -vault_;
  differences[{Book::SPOT_FEES, 0}] = kWithdrawalFee * static_cast<std::int64_t>(payouts_);
  for (const auto& [account, owed] : owed_) {
    differences[{Book::SPOT, account}] = owed;
  }
  for (const BalanceSheet::Line& line : sheet.lines) {
    differences[{line.book, line.account}] -= line.asset == kCustodyAsset ? line.amount : 0;
  }
  for (const auto& [key, difference] : differences) {
    if (difference != 0) {
      verdict_.Fail(std::string("the book ") + Book::c_str(key.first) + " of account " +
                    std::to_string(key.second) + " differs from the custody's by " +
                    std::to_string(difference));
    }
  }
}

}  // namespace lockstep::simulation
