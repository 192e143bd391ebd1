#include "services/auth/http/feed_waiters.h"

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include "base/clock.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "services/auth/auth_error.h"

namespace lockstep {
namespace {

// Well below the transport's response timeout.
constexpr std::uint32_t kMaxWaitMs = 10'000;
constexpr std::string_view kParameter = "question=";

HttpReply SealedReply(const MasterKey& secret, const FeedRequest& request,
                      std::span<const std::byte> response) {
  const auto sealed = SealFeedResponse(secret, request, response);
  HttpReply reply;
  reply.body.assign(reinterpret_cast<const char*>(sealed.data()), sealed.size());
  reply.content_type = "application/octet-stream";
  return reply;
}

}  // namespace

FeedWaiters::FeedWaiters(FeedService& feed, MasterKey secret, IoThread& loop)
    : feed_(feed), secret_(std::move(secret)), loop_(loop), thread_([this] { Run(); }) {}

FeedWaiters::~FeedWaiters() { Stop(); }

void FeedWaiters::Stop() {
  StopThread(thread_, mutex_, stop_, wake_);
  if (auto waiting = reports_.Stop(); !waiting.empty()) {
    loop_.Post([waiting = std::move(waiting)] {});  // see Run
  }
}

void FeedWaiters::HandleReport(std::string_view body,
                               const std::shared_ptr<HttpResponder>& responder) {
  auto sent = UnsealReport(secret_, body);
  if (!sent) {
    return responder->Send(ReplyOf(MakeAuthError(AuthErrorKind::kFeedRefused)));
  }
  Waiter waiter{.request = sent->request, .until_ns = 0, .seen_version = 0, .responder = responder};
  const bool is_taken = reports_.TryPost([this, waiter,
                                          report = std::move(sent->report)]() mutable {
    const auto response = feed_.Take(report);
    Respond(waiter, response ? SealedReply(secret_, waiter.request, EncodeReportResponse(*response))
                             : ReplyOf(MakeAuthError(AuthErrorKind::kStoreFailed)));
  });
  if (!is_taken) {
    responder->Send(ReplyOf(MakeAuthError(AuthErrorKind::kBusy)));
  }
}

void FeedWaiters::Handle(std::string_view query, std::shared_ptr<HttpResponder> responder) {
  const auto request = query.starts_with(kParameter)
                           ? UnsealFeedRequest(secret_, query.substr(kParameter.size()))
                           : std::nullopt;
  if (!request) {
    responder->Send(ReplyOf(MakeAuthError(AuthErrorKind::kFeedRefused)));
    return;
  }
  const std::int64_t wait_ms = std::min(request->wait_ms, kMaxWaitMs);
  {
    const std::lock_guard lock(mutex_);
    arrived_.push_back({.request = *request,
                        .until_ns = SystemClock().MonotonicNs() + wait_ms * kNsPerMs,
                        .seen_version = 0,
                        .responder = std::move(responder)});
  }
  wake_.NotifyOne();
}

void FeedWaiters::Respond(Waiter& waiter, HttpReply reply) {
  loop_.Post([responder = std::move(waiter.responder), reply = std::move(reply)] {
    responder->Send(reply);
  });
}

bool FeedWaiters::Serve(Waiter& waiter, std::uint64_t version) {
  const bool is_late = SystemClock().MonotonicNs() >= waiter.until_ns;
  if (waiter.seen_version == version && !is_late) {
    return false;
  }
  const auto response = feed_.Read(waiter.request.known);
  if (!response) {
    Respond(waiter, ReplyOf(MakeAuthError(AuthErrorKind::kStoreFailed)));
    return true;
  }
  waiter.seen_version = version;
  if (!response->HasChanges() && !is_late) {
    return false;
  }
  Respond(waiter, SealedReply(secret_, waiter.request, response->bytes));
  return true;
}

void FeedWaiters::Run() {
  ConfigureThread("key feed out", ThreadKind::kLowLatency);
  std::vector<Waiter> waiters;
  std::unique_lock lock(mutex_);
  for (;;) {
    const auto is_due = [this] { return stop_ || !arrived_.empty(); };
    if (waiters.empty()) {
      wake_.Wait(lock, is_due);
    } else {
      wake_.WaitFor(lock, feed_.PollInterval(), is_due);
    }
    std::ranges::move(arrived_, std::back_inserter(waiters));
    arrived_.clear();
    if (stop_) {
      // Destroying a responder sends its response, which only the loop may do.
      loop_.Post([waiters = std::move(waiters)] {});
      return;
    }
    lock.unlock();
    const auto version = feed_.Version();
    if (version) {
      std::erase_if(waiters, [&](Waiter& waiter) { return Serve(waiter, *version); });
    } else {
      // Fail all waiters together: an unreachable store is slow to fail, and one query per waiter
      // would multiply that delay.
      for (Waiter& waiter : waiters) {
        Respond(waiter, ReplyOf(MakeAuthError(AuthErrorKind::kStoreFailed)));
      }
      waiters.clear();
    }
    lock.lock();
  }
}

}  // namespace lockstep
