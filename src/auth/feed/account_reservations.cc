#include "auth/feed/account_reservations.h"

#include <chrono>
#include <utility>

#include "auth/feed/gateway_report.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"

namespace lockstep {

AccountReservations::AccountReservations(std::unique_ptr<KeySource> source)
    : source_(std::move(source)) {}

AccountReservations::~AccountReservations() { StopThread(thread_, mutex_, stop_, changed_); }

void AccountReservations::Request(AccountId account) {
  const std::lock_guard lock(mutex_);
  if (pending_.insert(account.value()).second && !stop_) {
    // Most exchanges never need the thread.
    if (!thread_.joinable()) {
      thread_ = std::thread([this] { Run(); });
    }
    changed_.NotifyAll();
  }
}

std::size_t AccountReservations::pending() const {
  const std::lock_guard lock(mutex_);
  return pending_.size();
}

void AccountReservations::Run() {
  constexpr std::chrono::milliseconds kPause{200};
  ConfigureThread("reservations", ThreadKind::kNormal);
  std::unique_lock lock(mutex_);
  for (;;) {
    changed_.Wait(lock, [this] { return stop_ || !pending_.empty(); });
    if (stop_) {
      return;
    }
    // The lowest ids first, because the service reaches those first.
    GatewayReport report{.kind = GatewayReport::Kind::kReserve};
    for (auto at = pending_.begin();
         at != pending_.end() && report.accounts.size() < GatewayReport::kMaxItems; ++at) {
      report.accounts.push_back(*at);
    }
    lock.unlock();
    const bool is_taken = source_->Report(report).has_value();
    lock.lock();
    if (is_taken) {
      for (const std::uint64_t account : report.accounts) {
        pending_.erase(account);
      }
    } else {
      changed_.WaitFor(lock, kPause, [this] { return stop_; });
    }
  }
}

}  // namespace lockstep
