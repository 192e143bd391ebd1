// Asks the Auth service to give certain account ids to no user, because an operator uses them. The
// confirmation arrives through the key feed, so every node gets it.
//
// Shape: one thread, which repeats a request until the service has taken it.
// Threads: any.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

#include "auth/feed/key_source.h"
#include "base/strong_id.h"
#include "base/threads/condition.h"

namespace lockstep {

class AccountReservations {
 public:
  explicit AccountReservations(std::unique_ptr<KeySource> source);
  ~AccountReservations();
  AccountReservations(const AccountReservations&) = delete;
  AccountReservations& operator=(const AccountReservations&) = delete;

  void Request(AccountId account);
  // The number of ids that the service has not taken yet.
  [[nodiscard]] std::size_t pending() const;

 private:
  void Run();

  const std::unique_ptr<KeySource> source_;
  mutable std::mutex mutex_;  // guards the following members
  Condition changed_;
  std::set<std::uint64_t> pending_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
