// The SenderCompIDs of a node's sessions in Binance's dialect, on both ports. Binance requires each
// to be unique among the active sessions of an account.
//
// Threads: any.
#pragma once

#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "gateway/fix/session/logon.h"

namespace lockstep::fix {

class ActiveCompIds {
 public:
  // Returns false if another session of the account has this SenderCompID.
  [[nodiscard]] bool Claim(const Logon& logon) {
    const std::lock_guard lock(mutex_);
    return claimed_.emplace(logon.account, logon.client_comp_id).second;
  }

  // Call once after a successful Claim.
  void Release(const Logon& logon) {
    const std::lock_guard lock(mutex_);
    claimed_.erase({logon.account, logon.client_comp_id});
  }

 private:
  std::mutex mutex_;
  std::set<std::pair<AccountId, std::string>> claimed_;
};

}  // namespace lockstep::fix
