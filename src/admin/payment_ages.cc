#include "admin/payment_ages.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "base/strong_id.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"
#include "protocol/query_kind.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

void PaymentAges::CheckTransfers(bool is_watched) {
  const auto on_page = [this](const QueryResponse& page) {
    awaits_transfers_ = false;
    std::int64_t age_ns = 0;
    for (const ListedTransfer& transfer : page.transfers.transfers) {
      if (!transfer.was_refused) {
        age_ns = std::max(age_ns, clock_.WallNs() - transfer.sent_ns);
      }
    }
    transfer_age_ns_ = age_ns;
  };
  if (!is_watched) {
    transfer_age_ns_ = 0;
  } else if (!awaits_transfers_) {
    awaits_transfers_ = queries_.QueryTransfers(AccountId(), "", clock_.WallNs(), on_page);
  }
}

void PaymentAges::CheckClaims(bool is_watched) {
  if (!is_watched) {
    claim_age_ns_ = 0;
  } else if (!awaits_withdrawals_) {
    awaits_withdrawals_ = queries_.QueryCustody(
        QueryKind::kWithdrawals, AccountId(), next_withdrawal_, clock_.WallNs(),
        [this](const QueryResponse& page) { OnWithdrawals(page); });
  }
}

void PaymentAges::CheckShortfalls(bool is_watched) {
  const auto on_page = [this](const QueryResponse& page) {
    awaits_shortfalls_ = false;
    shortfalls_ = page.rows;
  };
  if (!is_watched) {
    shortfalls_ = 0;
  } else if (!awaits_shortfalls_) {
    awaits_shortfalls_ =
        queries_.QueryCustody(QueryKind::kShortfalls, AccountId(), 0, clock_.WallNs(), on_page);
  }
}

void PaymentAges::OnWithdrawals(const QueryResponse& page) {
  awaits_withdrawals_ = false;
  const std::int64_t now_ns = clock_.MonotonicNs();
  for (const Payment& withdrawal : page.custody.withdrawals) {
    if (withdrawal.state == sbe::PaymentState::CLAIMED) {
      const auto known = last_pass_.find(withdrawal.id);
      this_pass_[withdrawal.id] = known == last_pass_.end() ? now_ns : known->second;
    }
  }
  next_withdrawal_ = page.more ? next_withdrawal_ + page.rows : 0;
  if (page.more) {
    return;
  }
  last_pass_ = std::exchange(this_pass_, {});
  std::int64_t age_ns = 0;
  for (const auto& [id, seen_ns] : last_pass_) {
    age_ns = std::max(age_ns, now_ns - seen_ns);
  }
  claim_age_ns_ = age_ns;
}

}  // namespace lockstep
