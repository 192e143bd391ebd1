#include "engine/perpetual/risk/margin_group_queue.h"

namespace lockstep {

void MarginGroupQueue::Append(List list, std::uint32_t group) {
  const std::uint32_t head = HeadOf(list);
  const std::uint32_t at = group + kFirst;
  const std::uint32_t last = links_[head].previous;
  links_[at] = {.previous = last, .next = head};
  links_[last].next = at;
  links_[head].previous = at;
}

void MarginGroupQueue::Remove(std::uint32_t group) {
  Links& links = links_[group + kFirst];
  if (links.next != 0) {
    links_[links.previous].next = links.next;
    links_[links.next].previous = links.previous;
    links = {.previous = 0, .next = 0};
  }
}

void MarginGroupQueue::Clear() {
  BeginSecond();
  while (!IsEmpty(List::kNow)) {
    Remove(First(List::kNow));
  }
}

void MarginGroupQueue::BeginSecond() {
  MoveAllToNow(List::kForced);
  MoveAllToNow(List::kLater);
}

void MarginGroupQueue::MoveAllToNow(List list) {
  if (IsEmpty(list)) {
    return;
  }
  const std::uint32_t now = HeadOf(List::kNow);
  const Links moved = links_[HeadOf(list)];
  const std::uint32_t last = links_[now].previous;
  links_[last].next = moved.next;
  links_[moved.next].previous = last;
  links_[moved.previous].next = now;
  links_[now].previous = moved.previous;
  links_[HeadOf(list)] = {.previous = HeadOf(list), .next = HeadOf(list)};
}

}  // namespace lockstep
