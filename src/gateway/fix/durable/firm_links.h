// Tells the engine which sub-accounts belong in a firm's drop copy.
//
// The engine learns most owners from the headers of commands. That leaves out an account whose
// orders are older than rules 9, and one that an operator has attached to the firm.
// Threads: the loop thread.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

class FirmLinks {
 public:
  // Submits LINK steps for the new sub-accounts, at most once a second. Other sessions have none.
  void Update(const SessionContext& context, StepSubmitter& steps) {
    if (!context.logon.includes_sub_accounts || context.services.monotonic_ns < next_update_ns_) {
      return;
    }
    next_update_ns_ = context.services.monotonic_ns + kNsPerSecond;
    std::vector<std::uint64_t> added;
    for (const AccountId account : context.services.keys.SubAccountsOf(context.logon.account)) {
      if (linked_.insert(account).second) {
        added.push_back(account.value());
      }
    }
    for (std::size_t i = 0; i < added.size(); i += kIdsPerStep) {
      const auto ids = std::span(added).subspan(i, std::min(kIdsPerStep, added.size() - i));
      steps.Submit({.kind = StepKind::LINK, .payload = std::as_bytes(ids)});
    }
  }

 private:
  static constexpr std::size_t kIdsPerStep = kMaxNoteBytes / sizeof(std::uint64_t);

  std::set<AccountId> linked_;
  std::int64_t next_update_ns_ = INT64_MIN;
};

}  // namespace lockstep::fix
