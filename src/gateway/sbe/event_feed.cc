#include "gateway/sbe/event_feed.h"

#include <algorithm>
#include <array>

#include "base/limits.h"
#include "gateway/event_headers.h"
#include "gateway/sbe/session_messages.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

// Queues a copy of `framed` after `change` has modified the copy's ReplyHeader.
template <class Change>
void AppendChanged(std::span<const std::byte> framed, OutboundQueue& queue, const Change& change) {
  std::array<std::byte, kFrameHeaderBytes + limits::kMaxEventBytes> copy;
  std::ranges::copy(framed, copy.begin());
  change(ReplyHeaderOf(std::span(copy).first(framed.size()).subspan(kFrameHeaderBytes)));
  queue.Append(std::span(copy).first(framed.size()));
}

}  // namespace

void EventFeed::Begin(AccountId account, std::uint64_t last_sequence) {
  account_ = account;
  next_live_ = last_sequence + 1;
}

bool EventFeed::StartResend(std::uint64_t from, std::uint64_t to) {
  if (resend_.has_value()) {
    return false;
  }
  // Newer events are sent live after the resend, so none is sent twice.
  const std::uint64_t newest = next_live_ - 1;
  const std::uint64_t first = store_.First(account_);
  resend_ = {.from = from,
             .to = to == 0 ? newest : std::min(to, newest),
             .next = std::max(from, first),
             .first_available = first,
             .sent = 0};
  return true;
}

bool EventFeed::TakeLive(std::uint64_t sequence) {
  if (resend_.has_value() || sequence != next_live_) {
    return false;
  }
  ++next_live_;
  return true;
}

std::uint64_t EventFeed::Copy(std::uint64_t from, std::uint64_t to, OutboundQueue& queue) const {
  const std::int64_t sent_ns = clock_.WallNs();
  return store_.Read(account_, from, to, window_bytes_, [&](std::span<const std::byte> event) {
    AppendChanged(event, queue, [sent_ns](sbe::ReplyHeader reply) { reply.sentNs(sent_ns); });
  });
}

void EventFeed::AppendWithoutNumber(std::span<const std::byte> framed, OutboundQueue& queue) {
  AppendChanged(framed, queue, [](sbe::ReplyHeader reply) { reply.privateSequence(0); });
}

bool EventFeed::Pump(OutboundQueue& queue) {
  while (queue.size() < window_bytes_) {
    if (resend_.has_value()) {
      Resend& resend = *resend_;
      if (resend.next > resend.to) {
        queue.Append(
            MakeResendEnd(resend.from, resend.to, resend.first_available, resend.sent).bytes());
        resend_.reset();
        continue;
      }
      if (resend.next < store_.First(account_)) {
        return false;
      }
      const std::uint64_t next = Copy(resend.next, resend.to, queue);
      resend.sent += next - resend.next;
      resend.next = next;
      continue;
    }
    const std::uint64_t newest = store_.Last(account_);
    if (next_live_ > newest) {
      return true;
    }
    if (next_live_ < store_.First(account_)) {
      return false;
    }
    next_live_ = Copy(next_live_, newest, queue);
  }
  return true;
}

}  // namespace lockstep
