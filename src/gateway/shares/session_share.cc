#include "gateway/shares/session_share.h"

#include <mutex>
#include <utility>

#include "base/counter.h"

namespace lockstep {

bool SessionShare::Acquire(CustomerShare* share, SessionKind kind, std::size_t port_connections) {
  if (share == nullptr) {
    return true;
  }
  CustomerShares& all = share->all();
  CustomerShare* const unfunded = share->is_funded() ? nullptr : &all.unfunded();
  const std::uint64_t limit = all.limits().sessions * share->factor();
  kind_ = static_cast<std::size_t>(kind);
  // Drop copies share the order port, but never use up their customer's order entry sessions.
  port_ =
      static_cast<std::size_t>(kind == SessionKind::kFixDropCopy ? SessionKind::kFixOrders : kind);
  const std::lock_guard lock(all.mutex_);
  if (limit != 0 && (share->sessions_[kind_] >= limit ||
                     all.sessions_[port_] >= port_connections - port_connections / 8 ||
                     (unfunded != nullptr && unfunded->sessions_[port_] >= port_connections / 4))) {
    Count(all.hits(ShareLimit::kSessions));
    return false;
  }
  share_ = share;
  unfunded_ = unfunded;
  ++share->sessions_[kind_];
  ++all.sessions_[port_];
  if (unfunded != nullptr) {
    ++unfunded->sessions_[port_];
  }
  return true;
}

void SessionShare::LeaveUnfunded() {
  if (CustomerShare* const unfunded = std::exchange(unfunded_, nullptr)) {
    --unfunded->sessions_[port_];
    unfunded->unread_bytes_ -= unread_bytes_;
  }
}

void SessionShare::Release() {
  LeaveUnfunded();
  if (CustomerShare* const share = std::exchange(share_, nullptr)) {
    --share->sessions_[kind_];
    --share->all().sessions_[port_];
    share->unread_bytes_ -= std::exchange(unread_bytes_, 0);
  }
}

bool SessionShare::ReportUnread(std::size_t bytes) {
  if (share_ == nullptr) {
    return true;
  }
  if (share_->is_funded()) {
    LeaveUnfunded();
  }
  const std::size_t growth = bytes - std::exchange(unread_bytes_, bytes);  // may wrap around
  std::uint64_t total = share_->unread_bytes_ += growth;
  if (unfunded_ != nullptr) {
    total = unfunded_->unread_bytes_ += growth;
  }
  const std::uint64_t limit = (share_->all().limits().unread_mib << 20U) * share_->factor();
  if (limit == 0 || total <= limit || bytes <= kHarmlessUnreadBytes) {
    return true;
  }
  Count(share_->all().hits(ShareLimit::kUnread));
  return false;
}

}  // namespace lockstep
