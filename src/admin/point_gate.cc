#include "admin/point_gate.h"

#include <chrono>
#include <string>
#include <utility>

#include "base/strings.h"
#include "gateway/api/api_error.h"
#include "protocol/permissions.h"

namespace lockstep {
namespace {

// A request waits only while a leader's first run is being logged.
constexpr std::chrono::milliseconds kPointRetryPause{5};
constexpr int kPointTries = 160;
constexpr std::size_t kMaxWaitingWitnesses = 1'024;

void RefuseWitness(const ApiCall& call, const char* why) {
  ApiError error = MakeError(ErrorKind::kBusy);
  error.message = why;
  ApiResponse response = ErrorResponse(error);
  response.retry_after_s = 1;
  call.reply->Send(std::move(response));
}

}  // namespace

std::string_view PointGate::PointOf(const HttpRequest& request, const Identity& sender) const {
  const bool moves_money =
      (sender.permissions & (kPermissionAdmin | kPermissionCustody | kPermissionRelay)) != 0;
  return keeper_ != nullptr && moves_money ? request.Header(kPointHeader) : std::string_view();
}

void PointGate::Admit(std::string_view point, std::string_view watching, const ApiCall& call,
                      const std::function<void()>& serve) {
  const auto parsed = LogPoint::Parse(point);
  const std::uint64_t claimant = ParseExact<std::uint64_t>(watching).value_or(0);
  if (!parsed || (claimant == 0 && !watching.empty())) {
    return call.Reject(
        MakeError(ErrorKind::kInvalidParameter, parsed ? kWatchingHeader : kPointHeader));
  }
  const auto note_and_serve = [this, claimant, seen = *parsed, now_ns = call.received_ns, serve] {
    if (claimant != 0) {
      keeper_->OnWatching(claimant, seen, now_ns);
    }
    serve();
  };
  Try(*parsed, call, note_and_serve, kPointTries);
}

void PointGate::Try(const LogPoint& point, const ApiCall& call, const std::function<void()>& serve,
                    int tries_left) {
  switch (keeper_->Check(point)) {
    case TimelineKeeper::Finding::kPresent:
      return serve();
    case TimelineKeeper::Finding::kLost:
      return RefuseWitness(call, "The log lacks this point, so a new timeline begins. Try again.");
    case TimelineKeeper::Finding::kOlderRules:
      return RefuseWitness(call, "The log lacks this point. Activate the newest rules.");
    case TimelineKeeper::Finding::kUndecided:
      break;
  }
  if (tries_left == 0 || waiting_ == kMaxWaitingWitnesses) {
    return RefuseWitness(call, "This node cannot check the point yet. Try again.");
  }
  ++waiting_;
  loop_.After(kPointRetryPause, [this, point, call, serve, tries_left] {
    --waiting_;
    Try(point, call, serve, tries_left - 1);
  });
}

void PointGate::Stamp(HttpReply& reply) const {
  const bool is_result = reply.status < 500 && reply.status != 307;
  if (const auto point = keeper_->Point(); point && is_result) {
    reply.headers.emplace_back(kPointHeader, point->ToText());
    reply.headers.emplace_back(kTimelineHeader, std::to_string(keeper_->state().id));
  }
}

}  // namespace lockstep
