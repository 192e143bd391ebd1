#include "gateway/fix/durable/inbound_sequence.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace lockstep::fix {

bool InboundSequence::Hold(std::uint64_t number, std::string_view bytes, std::int64_t now_ns) {
  const std::size_t cost = sizeof(Waiting) + bytes.size();
  if (waiting_bytes_ + cost <= kMaxWaitingBytes &&
      waiting_.try_emplace(number, Waiting{std::string(bytes), now_ns}).second) {
    waiting_bytes_ += cost;
  }
  if (std::exchange(progress_next_, next_) != next_) {
    progress_ns_ = now_ns;
  }
  if (next_ <= gap_end_ && now_ns - progress_ns_ < kResendPatienceNs) {
    return false;
  }
  gap_end_ = number;
  progress_ns_ = now_ns;
  return true;
}

const InboundSequence::Waiting* InboundSequence::Ready() {
  auto first = waiting_.begin();
  for (; first != waiting_.end() && first->first < next_; first = waiting_.erase(first)) {
    waiting_bytes_ -= sizeof(Waiting) + first->second.bytes.size();
  }
  return first != waiting_.end() && first->first == next_ ? &first->second : nullptr;
}

}  // namespace lockstep::fix
