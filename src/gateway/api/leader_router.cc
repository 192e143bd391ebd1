#include "gateway/api/leader_router.h"

#include <algorithm>
#include <string>
#include <utility>

namespace lockstep {
namespace {

// Elections take tenths of a second.
constexpr std::uint32_t kRetryAfterS = 1;

// {"code":…,"msg":…,"leader":…,…}
ApiResponse WithHint(const ApiError& error, const LeaderHint& hint) {
  ApiResponse response = ErrorResponse(error);
  response.body.back() = ',';
  response.body += LeaderJsonMembers(hint) + "}";
  return response;
}

}  // namespace

bool LeaderRouter::Admits(Need need) const {
  return cluster_ == nullptr || Admits(need, cluster_->leadership().read_index());
}

bool LeaderRouter::Admits(Need need, std::uint64_t read_index) const {
  return Leads(need) && (need == Need::kCommands || cluster_->leadership().HasApplied(read_index));
}

bool LeaderRouter::Leads(Need need) const {
  if (in_flight_.has_resigned()) {
    return false;
  }
  return need == Need::kCommands ? cluster_->AcceptsCommands()
                                 : cluster_->MayServeQueries(clock_.MonotonicNs());
}

bool LeaderRouter::Redirect(const ApiCall& call) {
  // A node that accepts commands but has no lease may still be the only leader.
  if (cluster_ == nullptr || cluster_->AcceptsCommands()) {
    return false;
  }
  const LeaderHint hint = cluster_->Hint();
  if (hint.address == nullptr || !redirected_.Count(call.identity.account, call.identity.request_id,
                                                    hint.leader, clock_.MonotonicNs())) {
    return false;
  }
  Count(counters_.redirected);
  ApiResponse response = WithHint(MakeError(ErrorKind::kNotLeader, hint.address->RestUrl()), hint);
  response.redirect_to = hint.address->RestUrl();
  call.reply->Send(std::move(response));
  return true;
}

void LeaderRouter::RejectWithoutLeader(const ApiCall& call) {
  Count(counters_.no_leader);
  ApiResponse response = WithHint(MakeError(ErrorKind::kNoLeader), {.term = cluster_->term()});
  response.retry_after_s = kRetryAfterS;
  call.reply->Send(std::move(response));
}

void LeaderRouter::Hold(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns) {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (held_.size() >= limits_.max_held) {
    RejectWithoutLeader(call);
    return;
  }
  const bool waits_for_leader = need == Need::kCommands || !Leads(need);
  if (waits_for_leader) {
    Count(counters_.held);
  }
  Count(counters_.held_now);
  held_.push_back({.call = call,
                   .need = need,
                   .serve = std::move(serve),
                   .until_ns = std::min(until_ns, now_ns + limits_.hold_ns),
                   .read_index = cluster_->leadership().read_index(),
                   .waits_for_leader = waits_for_leader});
  on_hold_();
}

void LeaderRouter::Divert(const ApiCall& call, Need need, Serve serve, std::int64_t until_ns) {
  if (!Redirect(call)) {
    Hold(call, need, std::move(serve), until_ns);
  }
}

void LeaderRouter::OnApplied() {
  if (!held_.empty() && !std::exchange(review_is_due_, true)) {
    trading_.Post([this] { Review(); });
  }
}

void LeaderRouter::Review() {
  review_is_due_ = false;
  // `serve` may call Hold again.
  for (Held& held : std::exchange(held_, {})) {
    const bool is_admitted = Admits(held.need, held.read_index);
    if (held.serve != nullptr && is_admitted) {
      if (held.waits_for_leader) {
        Count(counters_.served_late);
      }
      held.serve();
    } else if (!Redirect(held.call)) {
      if (held.until_ns > clock_.MonotonicNs() && !is_admitted) {
        held_.push_back(std::move(held));
        continue;
      }
      RejectWithoutLeader(held.call);
    }
    counters_.held_now.fetch_sub(1, std::memory_order_relaxed);
  }
}

}  // namespace lockstep
