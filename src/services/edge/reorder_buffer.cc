#include "services/edge/reorder_buffer.h"

#include <algorithm>
#include <utility>

#include "services/edge/stream_numbers.h"

namespace lockstep {

ReorderBuffer::ReorderBuffer(std::string stream)
    : stream_(std::move(stream)), key_(SequenceKeyOf(stream_)) {}

void ReorderBuffer::Add(std::string payload, std::int64_t now_ns) {
  Put(waiting_, std::move(payload), now_ns);
}

void ReorderBuffer::AddSpare(std::string_view payload) {
  Put(spares_, std::string(payload), 0);
  if (spares_.size() > kMaxMessages) {
    spares_.erase(spares_.begin());
  }
}

void ReorderBuffer::Put(Messages& messages, std::string payload, std::int64_t now_ns) const {
  const std::int64_t last = NumberIn(payload, key_);
  if (last > last_) {
    const std::int64_t first = key_ == kLastUpdateKey ? NumberIn(payload, kFirstUpdateKey) : last;
    messages.emplace(last,
                     Message{.first = first, .arrived_ns = now_ns, .payload = std::move(payload)});
  }
}

bool ReorderBuffer::Continues(const Messages& messages) const {
  return !messages.empty() && (last_ == 0 || messages.begin()->second.first <= last_ + 1);
}

std::optional<StreamMessage> ReorderBuffer::Take(std::int64_t now_ns) {
  if (waiting_.empty()) {
    return std::nullopt;
  }
  if (Continues(waiting_)) {
    return PopFirst(waiting_);
  }
  if (Continues(spares_)) {
    return PopFirst(spares_);
  }
  const bool gives_up =
      waiting_.size() > kMaxMessages || now_ns - waiting_.begin()->second.arrived_ns >= kMaxWaitNs;
  return gives_up ? std::optional(PopFirst(waiting_)) : std::nullopt;
}

StreamMessage ReorderBuffer::PopFirst(Messages& messages) {
  auto& [last, next] = *messages.begin();
  if (key_ == kLastUpdateKey) {
    BeginAfter(last_, next.payload);
  }
  StreamMessage message{
      .stream = stream_,
      .payload = std::move(next.payload),
      .range = {.first = static_cast<std::uint64_t>(std::max(next.first, last_ + 1)),
                .last = static_cast<std::uint64_t>(last)}};
  last_ = last;
  for (Messages* const kept : {&waiting_, &spares_}) {
    kept->erase(kept->begin(), kept->upper_bound(last_));
  }
  return message;
}

}  // namespace lockstep
